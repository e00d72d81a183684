package homeview

import (
	"net/http"
	"strconv"

	"interleave/engine"
	"interleave/engine/systems"
	"interleave/web/internal/httpx"
)

// HelpHandler serves the help page and the reference.
type HelpHandler struct {
	*httpx.Env
	Commands, JSONKeys []ReferenceSection
}

// ReferenceSection documents the flags or the JSON keys of one command.
type ReferenceSection struct {
	Title, Text string
	Entries     []ReferenceEntry
}

// ReferenceEntry is a flag or a JSON key with its description.
type ReferenceEntry struct{ Name, Says string }

// ReferencePath is the route of the reference.
const ReferencePath = "/help/reference"

// referenceTopics are the sections of the reference.
var referenceTopics = []struct{ id, title string }{
	{"marks", "Marks"}, {"links", "Links"}, {"command-line", "Command line"}, {"json", "JSON"}, {"labels", "Labels of claims"},
}

// HandleHelp responds with the help page.
func (h *HelpHandler) HandleHelp(w http.ResponseWriter, r *http.Request) {
	f := h.Frame("Help · Interleave", "pages.css")
	f.Here = h.PrintedURL(r, h.Path("/help"))
	h.Render(w, r, http.StatusOK, helpPage(f, h.Path(ReferencePath), systems.Groups(h.Catalog.Reports)))
}

// HandleReference responds with the reference.
func (h *HelpHandler) HandleReference(w http.ResponseWriter, r *http.Request) {
	f := h.Frame("Reference · Interleave", "pages.css")
	f.Here = h.PrintedURL(r, h.Path(ReferencePath))
	h.Render(w, r, http.StatusOK, referencePage(f, h.Commands, h.JSONKeys))
}

// termID returns the element ID of a glossary term. position is the index of the term's system. Several
// systems may have the same term, so every system after the first adds a suffix, such as "-2".
func termID(t engine.Term, position int) string {
	if position == 0 {
		return t.Key()
	}
	return t.Key() + "-" + strconv.Itoa(position+1)
}
