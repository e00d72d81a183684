package stepview

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/sentences"
	"interleave/web/internal/resolve"
	"interleave/web/internal/searches"
)

// HandleExport responds with the requested run as a download. The parameter "format" chooses the
// kind of file, and defaults to "text".
func (h *Handler) HandleExport(w http.ResponseWriter, r *http.Request) error {
	f, file, err := h.buildExportFile(r, cmp.Or(r.URL.Query().Get("format"), "text"), func(a address.Address) address.Address {
		listed := resolve.Unmoved(a)
		listed.Tail = a.Tail // only the saved page has the tail
		return listed
	})
	if err == nil {
		w.Header().Set("Content-Disposition", `attachment; filename="`+file.Name+`"`)
		h.Send(w, r, http.StatusOK, f.Type, []byte(file.Content))
	}
	return err
}

// embedPolicy lets any page frame the embedded run, also a local file, which "frame-ancestors *" would refuse.
// Clickjacking is harmless there: the page
// changes nothing and knows no visitor, and the sandbox keeps it so. A second policy in the page
// limits what it loads.
const embedPolicy = "sandbox allow-scripts allow-popups allow-popups-to-escape-sandbox; base-uri 'none'; form-action 'none'"

// HandleEmbed responds with the HTML export, for a frame in a wiki. Its links open new windows,
// because no other page can be framed.
func (h *Handler) HandleEmbed(w http.ResponseWriter, r *http.Request) error {
	w.Header().Set("Content-Security-Policy", embedPolicy)
	f, file, err := h.buildExportFile(r, "html", func(a address.Address) address.Address { return h.resolve(a).Shown })
	if err == nil {
		h.Send(w, r, http.StatusOK, f.Type, []byte(strings.ReplaceAll(file.Content, `<a href="http`, `<a target="_blank" href="http`)))
	}
	return err
}

// buildExportFile builds, in memory, the export of the run that r addresses. format is the name of
// an export format, such as "text" or "html", and f is that format.
func (h *Handler) buildExportFile(r *http.Request, format string, chooseRun func(address.Address) address.Address) (f export.Format, file export.File, err error) {
	a, err := h.parseFormAddress(r)
	if err == nil && a.Unknown != nil {
		err = &address.Fault{Kind: address.Malformed, Scenario: a.Scenario, Sentence: fmt.Sprintf("%s has no event %s, so this run cannot be saved.", a.Scenario.Issue, engine.Quote(a.Unknown[0]))}
	}
	if err != nil {
		return f, file, err
	}
	if f, err = export.Find(format); err != nil {
		return f, file, &address.Fault{Kind: address.Malformed, Scenario: a.Scenario, Sentence: sentences.Sentence(err.Error())}
	}
	base := h.BaseForOthers(r, a.Scenario)
	if f.Type == "application/json" {
		base = h.FullURL(r, h.Path("")) // a program may ask the link for JSON, which a static host cannot answer
	}
	searching := h.Replays.Searching(r.Context(), searches.Wait)
	file = f.Write(export.Source{At: chooseRun(a), Base: base, Made: time.Now().Format(time.RFC3339), Searches: searching, Notices: h.LinkNotices(a)})
	return f, file, searching.Err()
}

// LinkNotices returns what the step page says if a link is cut, or was made for another model or state.
func (h *Handler) LinkNotices(a address.Address) []string {
	r := Replay(h.Places, h.Replays, h.resolve(a).Shown)
	return slices.DeleteFunc(append([]string{r.addr.Lost}, r.addr.Staleness(r.firstRunView())...), func(notice string) bool { return notice == "" })
}
