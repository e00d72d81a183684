// Package helpview has the help page.
package helpview

import (
	"net/http"
	"strconv"

	"interleave/engine"
	"interleave/engine/systems"
	"interleave/web/internal/httpx"
)

// Handler serves the help page.
type Handler struct {
	*httpx.Env
	Commands, JSONKeys []Section
}

// Section documents the flags or the JSON keys of one command.
type Section struct {
	Title, Text string
	Entries     []Entry
}

// Entry is a flag or a JSON key with its description.
type Entry struct{ Name, Says string }

// HandleHelp responds with the help page.
func (h *Handler) HandleHelp(w http.ResponseWriter, r *http.Request) {
	f := h.Frame("Help · Interleave", "help.css")
	f.Here = h.PrintedURL(r, h.Path("/help"))
	h.Render(w, r, http.StatusOK, helpPage(f, h.Commands, h.JSONKeys, systems.Groups(h.Catalog.Reports)))
}

// termID returns the element ID of a term. Systems may share a term, so those after the first one
// add their position.
func termID(t engine.Term, position int) string {
	if position == 0 {
		return t.Key()
	}
	return t.Key() + "-" + strconv.Itoa(position+1)
}
