package web

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/engine/sentences"
	"interleave/web/internal/matchview"
)

// Limits of a log that is matched for a page.
const (
	mostLog     = 1 << 20  // bytes of all logs together, packed or not
	mostText    = 64 << 20 // bytes of the text in one of them
	mostMatched = 10 * time.Second
	mostSkew    = 86400 // seconds
)

var matchLimits = match.Limits{States: 60_000, Places: 250_000}

// matching is the page on which somebody gives the logs of a cluster. The form sends them to
// the same address. Nothing of them is kept.
func (s *site) matching(w http.ResponseWriter, r *http.Request) {
	sc := s.named(r)
	if sc == nil {
		s.notFound(w, r)
		return
	}
	v := matchview.View{Frame: s.Frame("Match a log · "+sc.Issue+" · Interleave", "match.css"), Places: s.Places, Scenario: sc, Most: fmt.Sprintf("%d MiB", mostLog>>20)}
	v.Script = s.Path(s.Assets().Path("matched.js"))
	status := http.StatusOK
	if r.Method == http.MethodPost {
		status = s.matched(w, r, &v)
	}
	s.render(w, r, status, v.Whole())
}

// matched adds the runs that fit the logs of a form, or what is wrong with the form.
func (s *site) matched(w http.ResponseWriter, r *http.Request, v *matchview.View) (status int) {
	const around = 64 << 10 // of the form, beside the logs
	r.Body = http.MaxBytesReader(w, r.Body, mostLog+around)
	err := r.ParseMultipartForm(mostLog + around)
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		v.Wrong = fmt.Sprintf("These logs are more than %s; cut out the time that matters, or use viz match on the command line.", v.Most)
		return http.StatusRequestEntityTooLarge
	}
	if err != nil {
		v.Wrong = "This form cannot be read. Press the button again."
		return http.StatusBadRequest
	}
	v.Given = r.Form
	v.Result, err = s.match(r, v.Scenario)
	switch {
	case err == nil:
		return http.StatusOK
	case errors.Is(err, errMatching):
		w.Header().Set("Retry-After", "10")
		status = http.StatusServiceUnavailable
	default:
		status = http.StatusBadRequest
	}
	v.Wrong = sentences.Sentence(err.Error())
	return status
}

// match reads the form and searches.
func (s *site) match(r *http.Request, sc *engine.Scenario) (*matchview.Result, error) {
	skew, err := strconv.ParseFloat(r.FormValue("skew"), 64)
	if err != nil || !(skew >= 0 && skew <= mostSkew) {
		return nil, fmt.Errorf("the clocks differ by a number of seconds from 0 to %d", mostSkew)
	}
	setups := match.Setups(sc)
	if name := r.FormValue("setup"); name != "" {
		u, ok := sc.Named(name)
		if !ok {
			return nil, fmt.Errorf("%s has no setup %s: choose one of the list", sc.ID, engine.Quote(name))
		}
		setups = []engine.Setup{u}
	}
	logs, err := logsOf(r, sc)
	if err != nil {
		return nil, err
	}
	lines, err := match.Of(sc, logs, int64(math.Round(skew*1000)), slices.DeleteFunc(r.Form["about"], func(name string) bool { return name == "" })...)
	if err != nil {
		return nil, err
	}
	usual := s.patient(mostMatched)
	ctx, cancel := context.WithTimeout(r.Context(), 2*usual) // with the turns of others
	defer cancel()
	searching, enough := context.WithCancel(ctx)
	defer enough()
	turn, err := s.matches.enter(ctx, usual*4/5, enough)
	if err != nil {
		return nil, err
	}
	defer turn.leave()
	lines.Yield = turn.yield
	found := &matchview.Result{Lines: lines, Logs: logs, Found: lines.Best(searching, setups, matchLimits), Setups: len(setups)}
	if found.Found.Fit != nil { // what can follow needs some of the time
		after, end := context.WithTimeout(ctx, usual/5)
		defer end()
		found.Ahead = found.Found.Fit.Follow(after)
	}
	return found, nil
}

// logsOf reads the logs of the form: of each component its file, or else its text, and those of any component.
func logsOf(r *http.Request, sc *engine.Scenario) ([]match.Written, error) {
	all, err := match.Collect(sc, mostText)
	if err != nil {
		return nil, err
	}
	given := false
	for _, component := range append([]string{""}, all.Components()...) {
		field := strings.TrimSuffix("-"+component, "-")
		n, err := eachFile(r, "file"+field, func(name string, file io.Reader) error { return all.Add(name, component, file) })
		if err != nil {
			return nil, err
		}
		text := r.FormValue("text" + field)
		given = given || n > 0 || text != ""
		if text != "" && n == 0 {
			if err := all.Add("the text"+strings.TrimSuffix(" of "+component, " of "), component, strings.NewReader(text)); err != nil {
				return nil, err
			}
		}
	}
	if !given {
		return nil, errors.New("no log was given: paste one, or choose a file")
	}
	return all.Logs(), nil
}
