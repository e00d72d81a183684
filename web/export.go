package web

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"
	"time"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/sentences"
)

// export answers with a run as a file to be saved.
func (s *site) export(w http.ResponseWriter, r *http.Request) error {
	f, file, err := s.file(r, cmp.Or(r.URL.Query().Get("format"), "text"))
	if err == nil {
		w.Header().Set("Content-Disposition", `attachment; filename="`+file.Name+`"`)
		s.send(w, r, http.StatusOK, f.Type, []byte(file.Content))
	}
	return err
}

// framing is the policy of the one page that other sites may show within theirs. Nothing on
// it changes anything or knows who looks, so nobody can be made to press what they do not
// see; the sandbox keeps it so. The page has a policy of its own besides, for what it loads.
const framing = "frame-ancestors *; sandbox allow-scripts allow-popups allow-popups-to-escape-sandbox; base-uri 'none'; form-action 'none'"

// embed answers with a run as a page for the frame of a wiki: the one that steps without a
// server. No other page can be framed, so its links open windows.
func (s *site) embed(w http.ResponseWriter, r *http.Request) error {
	w.Header().Set("Content-Security-Policy", framing)
	f, file, err := s.file(r, "html")
	if err == nil {
		s.send(w, r, http.StatusOK, f.Type, []byte(strings.ReplaceAll(file.Content, `<a href="http`, `<a target="_blank" href="http`)))
	}
	return err
}

// file is the run of an address in a format.
func (s *site) file(r *http.Request, format string) (f export.Format, file export.File, err error) {
	a, err := s.formAddress(r)
	if err == nil && a.Unknown != nil {
		err = &address.Fault{Kind: address.Malformed, Scenario: a.Scenario, Sentence: fmt.Sprintf("%s has no event %s, so this run cannot be saved.", a.Scenario.Issue, engine.Quote(a.Unknown[0]))}
	}
	if err != nil {
		return f, file, err
	}
	if f, err = export.Find(format); err != nil {
		return f, file, &address.Fault{Kind: address.Malformed, Scenario: a.Scenario, Sentence: sentences.Sentence(err.Error())}
	}
	return f, f.Write(export.Source{At: a.At(a.Step), Base: s.fullURL(r, s.Path("")), Made: time.Now().Format(time.RFC3339)}), nil
}
