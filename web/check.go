package web

import (
	"net/http"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/web/internal/checkview"
	"interleave/web/internal/page"
	"interleave/web/internal/results"
)

// checks show what is known of a setup's search. They start nothing, so the same
// address gives the same page to everybody.
func (s *site) checks() kind[engine.Setup] {
	return kind[engine.Setup]{
		parse: func(r *http.Request) (engine.Setup, error) {
			a, err := s.state(r, r.URL.RawQuery)
			return a.Setup, err
		},
		canonical: s.Check,
		whole:     func(r *http.Request, u engine.Setup) templ.Component { return s.checking(r, u).Whole() },
		part:      func(r *http.Request, u engine.Setup) templ.Component { return s.checking(r, u).Part() },
	}
}

func (s *site) checking(r *http.Request, setup engine.Setup) checkview.View {
	sc := setup.Scenario()
	known := map[engine.Setup]results.Snapshot{}
	for _, n := range slices.Backward(sc.Setups) { // the last one is searched first
		u, _ := sc.Named(n.Name)
		known[u] = s.found(u)
	}
	known[setup] = s.found(setup)
	judged := s.judge(sc, func(u engine.Setup) (explore.Result, bool) {
		if _, ok := known[u]; !ok {
			known[u] = s.found(u)
		}
		return known[u].Result, known[u].Stage.Answered()
	})
	v := checkview.View{
		Frame:  s.Frame(sc.Issue+", does the patch fix it? · Interleave", "check.css"),
		Places: s.Places, Setup: setup, Known: known, Judged: judged,
		Columns: s.columns.get(sc, func(sc *engine.Scenario) []string { return checkview.Columns(sc, s.failures.note) }),
		Note:    s.failures.note,
		Link:    s.fullURL(r, s.Check(setup)), Alone: s.startCommand(r),
	}
	v.Here = s.printedURL(r, s.Check(setup))
	return v
}

// full is the search of the check page.
func full(u engine.Setup) results.Key { return results.Key{Setup: u, Kind: results.Full} }

// change starts and cancels searches, and leads back to the page.
func (s *site) change(w http.ResponseWriter, r *http.Request) {
	const largest = 16 << 10 // bytes of a form
	r.Body = http.MaxBytesReader(w, r.Body, largest)
	if err := r.ParseForm(); err != nil {
		s.problem(w, r, http.StatusBadRequest, "This form cannot be read", "Open the page again and press its button.")
		return
	}
	query := ""
	if v := r.PostForm.Get("v"); v != "" {
		query = "v=" + v
	}
	a, err := s.state(r, query)
	if err != nil {
		s.fault(w, r, err)
		return
	}
	taken := true
	switch r.PostForm.Get("do") {
	case "search":
		taken = s.searches.Start(full(a.Setup))
	case "cancel":
		s.searches.Cancel(full(a.Setup))
		for _, n := range a.Scenario.Setups {
			setup, _ := a.Scenario.Named(n.Name)
			s.searches.Cancel(full(setup))
		}
	case "all":
		for _, n := range a.Scenario.Setups {
			setup, _ := a.Scenario.Named(n.Name)
			taken = s.searches.Start(full(setup)) && taken
		}
	}
	if !taken {
		w.Header().Set("Retry-After", "10")
		s.problem(w, r, http.StatusServiceUnavailable, "Too many searches wait", "Try again in a minute.",
			page.Way{Label: "Back to the check page", Href: s.Check(a.Setup)})
		return
	}
	http.Redirect(w, r, s.Check(a.Setup), http.StatusSeeOther)
}
