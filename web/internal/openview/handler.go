// Package openview opens what a visitor brings: a link, a saved run or the files of another tool.
package openview

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/recorded"
	"interleave/engine/sentences"
	"interleave/web/internal/httpx"
	"interleave/web/internal/linkview"
	"interleave/web/internal/room"
)

// Handler serves the import page and uploads.
type Handler struct {
	*httpx.Env
	Links *linkview.Handler
}

// HandleOpenLink redirects to a pasted link, whatever host it names, or to the class with a code.
// The page then says what was trimmed from the link.
func (h *Handler) HandleOpenLink(w http.ResponseWriter, r *http.Request) error {
	text := r.URL.Query().Get("link")
	if code, ok := room.ParseCode(text); ok {
		http.Redirect(w, r, h.Path("/room/"+code), http.StatusFound)
		return nil
	}
	link, err := h.Links.ParseLink(text)
	if err == nil {
		httpx.Redirect(w, r, h.Path(address.With(link.Path(), address.Told(link.Taken))))
	}
	return err
}

// HandleImportForm shows the form that takes a run as text or as files.
func (h *Handler) HandleImportForm(w http.ResponseWriter, r *http.Request) {
	h.renderForm(w, r, http.StatusOK, importForm{then: r.FormValue("then")})
}

// renderForm responds with the form. It repeats the pasted text, if that is short.
func (h *Handler) renderForm(w http.ResponseWriter, r *http.Request, status int, form importForm) {
	const longest = 100_000
	if len(form.text) > longest {
		form.text = ""
	}
	h.Render(w, r, status, h.importPage(h.Frame("Open your own run · Interleave", "import.css"), form))
}

// HandleImport redirects to the posted run, or says what is wrong with it.
func (h *Handler) HandleImport(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, h.maxUploadBytes())
	files, err := readUpload(r)
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		h.renderForm(w, r, http.StatusRequestEntityTooLarge, importForm{problem: fmt.Sprintf("This file has more than %d MiB. Leave out steps.", h.maxUploadBytes()>>20)})
		return
	}
	if err != nil {
		h.RenderProblem(w, r, http.StatusBadRequest, "This form cannot be read", "Go back, reload the page and press the button again.")
		return
	}
	if len(files) > 1 || recorded.Known(files[0].Content) { // another tool has written them
		h.openTrace(w, r, files)
		return
	}
	text := string(files[0].Content)
	if link := strings.TrimSpace(text); !strings.Contains(link, "\n") && strings.Contains(link, "/s/") { // a link is one line
		http.Redirect(w, r, h.Path("/open?"+url.Values{"link": {link}}.Encode()), http.StatusSeeOther)
		return
	}
	in := r.FormValue("scenario")
	found, err := export.Read(h.Catalog.Reports, engine.Find(h.Catalog.Reports, in), text)
	if err != nil {
		h.renderForm(w, r, http.StatusBadRequest, importForm{text: text, scenario: in, problem: sentences.Sentence(err.Error())})
		return
	}
	http.Redirect(w, r, h.Path(address.With(found.Start().String(), found.Otherwise.Part())), http.StatusSeeOther)
}

// openTrace leads to the run of a trace, or says what is wrong with the files.
func (h *Handler) openTrace(w http.ResponseWriter, r *http.Request, files []recorded.File) {
	refuse := func(status int, problem string) {
		h.renderForm(w, r, status, importForm{problem: problem})
	}
	if !h.TakesFiles {
		refuse(http.StatusForbidden, "This server takes no files. Run viz on your own machine, and open the file there.")
		return
	}
	if h.Writes.Take(r) > 0 {
		refuse(http.StatusTooManyRequests, "Many files came from your network. Wait a moment, and open this one again.")
		return
	}
	path, err := h.Open(files)
	if err != nil {
		refuse(uploadErrorStatus(err), sentences.Sentence(err.Error()))
		return
	}
	// A visitor who came from a link into this file returns to that step.
	if then := r.FormValue("then"); strings.HasPrefix(then, path+"?") {
		path = then
	}
	http.Redirect(w, r, path, http.StatusSeeOther)
}
