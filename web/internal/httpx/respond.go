package httpx

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"net/http"

	"github.com/a-h/templ"

	"interleave/engine/export/runjson"
	"interleave/web/internal/catalog"
	"interleave/web/internal/page"
)

// Render responds with a page. It sends nothing before the page is complete.
func (e *Env) Render(w http.ResponseWriter, r *http.Request, status int, c templ.Component) {
	var b bytes.Buffer
	ctx := r.Context()
	if !catalog.NamesUpload(r.URL.Path) {
		ctx = context.WithoutCancel(ctx) // only the page of an opened file can take long
	}
	if e.PublicSite != nil {
		ctx = page.WithPublicLinks(ctx, func(link string) string { return e.publicLink(r, link) })
	}
	if e.guessesOrigin() {
		ctx = page.WithGuessedOrigins(ctx, e.guessedOrigins(r))
	}
	err := c.Render(ctx, &b)
	if err != nil && ctx.Err() != nil { // the client has left
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	if err != nil {
		panic(fmt.Errorf("render %s: %w", r.URL.Path, err))
	}
	markup := b.Bytes()
	if catalog.NamesUpload(r.URL.Path) || r.Method == http.MethodPost { // the answer to a form may quote its files
		markup = escapeControls(markup)
	}
	e.Send(w, r, status, "text/html; charset=utf-8", markup)
}

// SendJSON responds with value, or with the status and message of err if that is not nil.
func (e *Env) SendJSON(w http.ResponseWriter, r *http.Request, status int, value any, err error) {
	if err != nil {
		p := e.toHTTPError(err)
		status = p.status
		value = map[string]string{"error": p.sentence}
	}
	text, err := runjson.Line(value)
	if err != nil {
		panic(err) // encoding structs of strings cannot fail
	}
	e.Send(w, r, status, "application/json", []byte(text))
}

// Send responds with a complete body.
func (e *Env) Send(w http.ResponseWriter, r *http.Request, status int, kind string, text []byte) {
	header := w.Header()
	header.Set("Content-Type", kind)
	header.Set("Cache-Control", cmp.Or(header.Get("Cache-Control"), "no-cache"))
	w.WriteHeader(status)
	e.sendBody(w, r, &File{Content: text})
}

// Redirect responds with a redirect that browsers do not cache.
func Redirect(w http.ResponseWriter, r *http.Request, to string) {
	w.Header().Set("Cache-Control", "no-cache")
	http.Redirect(w, r, to, http.StatusFound)
}
