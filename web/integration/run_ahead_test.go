//go:build long

package integration

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/statespace"
	"interleave/scenarios/hdds17458"
	"interleave/web"
)

// fetchAhead asks for the step at target as the page's script does before a click.
func fetchAhead(t *testing.T, h http.Handler, target, closed string) *httptest.ResponseRecorder {
	t.Helper()
	path, query, _ := strings.Cut(target, "?")
	r := httptest.NewRequest(http.MethodGet, path+"/ending?"+query, nil)
	r.Header.Set("Prefer", "return=representation")
	r.Header.Set("X-Closed", closed)
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	wantStatus(t, r.URL.String(), w.Code, http.StatusOK)
	return w
}

func TestStepAheadIsWhatAClickGets(t *testing.T) {
	h := start(t, web.Config{Scenarios: listed(), Build: "one", Uploads: web.UploadsOn})
	for _, c := range []struct{ name, target, closed string }{
		{name: "a report", target: "/s/hdds-17458?k=15&p=report", closed: codePanel},
		{name: "all parts", target: "/s/hdds-17458?k=14&p=report"},
		{name: "a run that needs searches", target: "/s/hdds-17458?e=a2.a2.s2.f2", closed: codePanel},
		{name: "a step of the tail", target: "/s/hdds-17458?v=om1.wait.om2.wait&a=1&p=report", closed: codePanel},
		{name: "two runs", target: "/s/hdds-17458?k=3&w=patched&p=report", closed: codePanel},
		{name: "a way back to a chapter", target: "/s/hdds-17458?k=3&p=report&t=purge", closed: codePanel},
		{name: "a way back to no chapter", target: "/s/hdds-17458?k=3&p=report&t=gone", closed: codePanel},
		{name: "a challenge", target: "/s/hdds-17458/challenge/try-it-yourself?e=a1.a2&k=1", closed: "still-panel"},
		{name: "an opened file", target: openFile(t, h) + "?k=1", closed: "still-panel"},
	} {
		t.Run(c.name, func(t *testing.T) {
			ahead := fetchAhead(t, h, c.target, c.closed)
			canonical := c.target
			if to := get(h, c.target).Header.Get("Location"); to != "" {
				canonical = to
			}
			if got := ahead.Header().Get("Content-Location"); got != canonical {
				t.Errorf("the step is at %q, want %q", got, canonical)
			}
			if got := ahead.Header().Get("X-Build"); got != "one" {
				t.Errorf("the step is of the build %q, want one", got)
			}
			clicked := askAsScript(t, h, canonical, c.closed)
			if diff := cmp.Diff(strings.Split(clicked, "<"), strings.Split(ahead.Body.String(), "<")); diff != "" {
				t.Errorf("the fragments differ (-click +ahead):\n%s", diff)
			}
			wantNoText(t, "the fragment", clicked, " data-pending")
		})
	}
}

func TestStepWithANoticeIsNotSentAhead(t *testing.T) {
	for _, query := range []string{"e=a1.unknown", "e=a1&inserted=2"} {
		ahead := fetchAhead(t, reading(), "/s/hdds-17458?"+query, codePanel)
		if ahead.Body.Len() > 0 {
			t.Errorf("%s gets %.100q, want an empty body", query, ahead.Body)
		}
	}
}

// gatedMachine begins each search when its gate is closed.
type gatedMachine struct {
	engine.Machine
	gate chan struct{}
}

func (m gatedMachine) Space(s engine.State, l statespace.Limits) statespace.Space {
	<-m.gate
	return m.Machine.Space(s, l)
}

// A step tells the script not to keep it while a search may change it.
func TestProvisionalSteps(t *testing.T) {
	const step, check = "/s/hdds-17458?k=3&p=report", "/s/hdds-17458/check?v=om1.skip-marker.om2.wait"
	gate := make(chan struct{})
	release := sync.OnceFunc(func() { close(gate) })
	defer release()
	s := hdds17458.Scenario()
	build := s.Build
	s.Build = func(u engine.Setup) engine.Machine { return gatedMachine{build(u), gate} }
	h := start(t, web.Config{Scenarios: []*engine.Scenario{s}})
	wantProvisional := func(what, target, closed string, want bool) {
		t.Helper()
		if got := strings.Contains(askAsScript(t, h, target, closed), " data-provisional"); got != want {
			t.Errorf("whether %s is provisional: got %t, want %t", what, got, want)
		}
	}

	wantProvisional("Code before a search", step, "still-panel", false)
	post(h, "/s/hdds-17458/check", url.Values{"do": {"search"}, "v": {"om1.skip-marker.om2.wait"}})
	wantProvisional("Code during a search", step, "still-panel", true)
	wantProvisional("another tab during a search", step, codePanel, false)
	release()
	await(t, h, check, "The search is complete.")
	wantProvisional("Code after a search", step, "still-panel", false)
	wantProvisional("a question", "/s/hdds-17458?q=om1.bucket.b-is-present", codePanel, true)
}
