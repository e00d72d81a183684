package web

import (
	"net/http"
	"strings"

	"interleave/engine"
	"interleave/web/internal/card"
	"interleave/web/internal/page"
)

// preview is what a chat or a tracker shows of a link to a page: only where the server
// knows under which address others reach it. href is that of the state.
func (s *site) preview(title, says, href string) *page.Preview {
	if s.Base == nil || s.Base.Host == "" {
		return nil
	}
	path, query, _ := strings.Cut(href, "?")
	picture := path + "/picture.png"
	if query != "" {
		picture += "?" + query
	}
	host := s.Base.Scheme + "://" + s.Base.Host
	return &page.Preview{Title: title, Says: strings.TrimSpace(says), Link: host + href, Picture: host + picture}
}

// picture answers with the picture of a state.
func (s *site) picture(w http.ResponseWriter, r *http.Request) {
	a, err := s.state(r, r.URL.RawQuery)
	if err != nil {
		s.fault(w, r, err)
		return
	}
	p := s.stepping(r, a.Alone(false).Looking(a.Look))
	var png []byte
	if f := engine.Contain(func() { png, err = card.Draw(p) }); f != nil || err != nil {
		s.Log.Error("a state cannot be drawn", "at", loggable(r), "failure", f, "err", err)
		s.problem(w, r, http.StatusInternalServerError, "There is no picture", "This state cannot be drawn. Its page still opens.")
		return
	}
	w.Header().Set("Content-Type", "image/png")
	w.Header().Set("Cache-Control", "public, max-age=86400")
	if _, err := w.Write(png); err != nil {
		s.Log.Debug("the reader is gone", "at", loggable(r), "err", err)
	}
}
