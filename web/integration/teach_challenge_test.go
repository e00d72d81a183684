//go:build long

package integration

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"interleave/engine"
)

// An unsolved challenge does not give its answer away as a page, as a fragment or as JSON. It shows no
// distance to a failure, no result of a search, no preset and no outcome of another version. Nor does
// it link to the pages of its report that show them.
func TestChallengeKeepsItsAnswer(t *testing.T) { testChallengeKeepsItsAnswer(t, firstCase) }

func testChallengeKeepsItsAnswer(t *testing.T, p portion) {
	h := reading()
	telling := []string{
		`class="event-label`,
		"data-outcome=",
		`class="outcome-cell`,
		"Patched",
		"p=report",
		"w=patched",
		"Shortest solution",
		"Solved",
	}
	first := engine.Find(listed(), "hdds-17458").Challenges[0]
	controls := read(t, "/s/hdds-17458?k=14&p=report")
	controls += read(t, "/s/hdds-17458/check")
	controls += read(t, "/s/hdds-17458/challenge/"+first.Name+"?e=s1."+first.Solution)
	for _, tell := range telling {
		if !strings.Contains(controls, tell) {
			t.Errorf("no page has %q, so its absence shows nothing: name what has replaced it", tell)
		}
	}
	for _, s := range casesOf(p, listed()) {
		for _, c := range s.Challenges {
			path := "/s/" + s.ID + "/challenge/" + c.Name
			if events := strings.Split(c.Solution, "."); !c.Mends() && c.Solution != "" {
				path += "?e=" + strings.Join(events[:len(events)-1], ".")
			}
			spoilers := append(telling, "/s/"+s.ID+"/check", "/s/"+s.ID+"/about", "/s/"+s.ID+"/why")
			if !c.IsTask() { // a task always offers its walkthrough
				spoilers = append(spoilers, "/s/"+s.ID+"/walk")
			}
			for name, header := range map[string][2]string{"page": {}, "fragment": {"X-Fragment", "1"}, "JSON": {"Accept", "application/json"}} {
				r := httptest.NewRequest(http.MethodGet, path, nil)
				r.Header.Set(header[0], header[1])
				w := httptest.NewRecorder()
				h.ServeHTTP(w, r)
				page := body(t, w.Result())
				for _, tell := range spoilers {
					if strings.Contains(page, tell) && !strings.Contains(c.Goal, tell) {
						t.Errorf("%s: the %s has %q, want it hidden until the challenge is solved", path, name, tell)
					}
				}
			}
		}
	}
}

// Unlike a step page, a challenge does not preview the result of an event before it is chosen.
func TestChallengeForetellsNothing(t *testing.T) {
	const state = "/s/hdds-17458%s?e=a1.a1.a1"
	usual := read(t, fmt.Sprintf(state, ""))
	challenge := read(t, fmt.Sprintf(state, "/challenge/two-answers"))
	for _, tells := range []string{`data-preview="[[`, "response if applied now"} {
		if !strings.Contains(usual, tells) {
			t.Errorf("a step page has no %q any more", tells)
		}
		if strings.Contains(challenge, tells) {
			t.Errorf("a challenge has %q, want no preview of a result", tells)
		}
	}
}

// A challenge says whether the answer in its URL solves it, and how well. It refuses a URL that does
// not follow its rules.
func TestChallengeJudges(t *testing.T) {
	h := reading()
	const answers, waits = "/s/hdds-17458/challenge/two-answers", "/s/hdds-17458/challenge/two-waits"
	s := engine.Find(listed(), "hdds-17458")
	solution := s.Challenges[0].Solution
	for _, c := range []struct{ target, says string }{
		{answers, "0 events so far."},
		{answers + "?e=a1.a1.a1&k=2", "2 events so far."},
		{answers, "Nothing has happened yet. Choose an event."},
		{answers + "?x=diagram", "Nothing has happened yet. Choose an event."},
		{answers + "?h=2", "The purge leaves a delete marker in the cache."},
		{answers + "?e=" + solution, "Solved in 15 events. No run is shorter. All were checked."},
		{answers + "?e=a1." + solution[3:] + "&h=1", "Solved in 15 events and 1 hint."},
		{answers + "?e=s1." + solution + "&h=1n", "Solved in 16 events and 1 hint. The shortest has 15 events. With a penalty of 4, the score is 20."},
		{answers + "?h=n", "“Nobody can” is wrong. A counterexample exists. 0 events so far."},
		{answers + "?e=a1.a1.a1.a1.a2.a2.a2.a2&h=n", "“Nobody can” is wrong. The goal is out of reach"},
		{waits + "?h=3n", "Right: nobody can. You took 3 hints. All interleavings"},
		{waits + "?h=n", "Right: nobody can. All interleavings were checked, and none reaches the goal."},
		{"/s/hdds-17458/challenge/fewest?v=om1.wait", "1 component is changed: the replicas have diverged"},
		{"/s/hdds-17458/challenge/fewest?v=om2.wait", "Solved with 1 component changed. Fewer are not enough. Every version was tried on every component."},
		{"/s/hdds-17458/challenge/fewest?v=om1.wait.om2.wait", "Solved with 2 components changed. 1 component is enough."},
	} {
		if page := text(body(t, get(h, c.target))); !strings.Contains(page, c.says) {
			t.Errorf("%s does not say %q", c.target, c.says)
		}
	}
	for _, c := range []struct {
		target string
		status int
		says   string
	}{
		{"/s/hdds-17458/challenge/nothing", 404, "has no challenge"},
		{answers + "?v=om1.wait", 400, "you choose events, not versions"},
		{"/s/hdds-17458/challenge/fewest?e=a1", 400, "you choose versions, not events"},
		{answers + "?p=report", 400, "A challenge begins at its own start. Leave out p"},
		{"/s/hdds-16832/challenge/lesson?e=cx2", 400, "has no button for the event cx2"},
		{answers + "?h=9", 400, "h is the number of hints"},
	} {
		w := get(h, c.target)
		if page := text(body(t, w)); w.StatusCode != c.status || !strings.Contains(page, c.says) {
			t.Errorf("%s answers %d, want %d and %q", c.target, w.StatusCode, c.status, c.says)
		}
	}
}

func TestStartAgainKeepsThePenalty(t *testing.T) {
	const task = "/s/hdds-17458/challenge/two-answers"
	for from, want := range map[string]string{"?e=a1": "", "?e=a1&h=3": "?h=3", "?e=a1&h=1n": "?h=1n"} {
		if got := attributeOf(read(t, task+from), "start-again", "href"); got != task+want {
			t.Errorf("from %s, Start again leads to %s, want %s", from, got, task+want)
		}
	}
}
