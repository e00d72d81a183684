//go:build browser

package e2e_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"interleave/scenarios"
)

// testFirstClicks makes a visitor's first clicks while the engine does not arrive.
func (s *staticSite) testFirstClicks(t *testing.T) {
	s.withholdEngine(t)
	t.Run("both buttons", func(t *testing.T) {
		tb := newViewer(t, recordPlay)
		for _, sc := range scenarios.All() {
			tb.open(s.base + "/s/" + sc.ID + "/about")
			tb.open(eval[string](tb, `document.querySelector("a[href$='#watch']").href`))
			tb.wait("#with-patch:focus")
			want(t, "the first step shown of "+sc.ID, eval[int](tb, "played[0].step"), 0)
			playSequel(tb, "#with-patch")
			if tb.exists("#converging-run") {
				playSequel(tb, "#converging-run")
			}
			want(t, "whether a notice is shown", visible(tb, "#loading"), false)
			s.wantServerState(t, tb)
		}
	})
	t.Run("shared link", func(t *testing.T) {
		tb := newViewer(t, timersAtOnce("next"))
		tb.open(s.base + "/s/hdds-16810?k=12&p=report")
		awaitStop(tb, "12")
		playSequel(tb, "#with-patch")
	})
	t.Run("shared notes", func(t *testing.T) {
		tb := newViewer(t, "")
		tb.hurries = true
		tb.open(s.base + sharedLink(t, "Theirs"))
		awaitText(tb, "#loading", "shared notes")
	})
	t.Run("chapter", func(t *testing.T) {
		tb := newViewer(t, "")
		tb.open(s.base + "/s/hdds-17458/walk/is-back")
		before := eval[string](tb, shownState)
		tb.click("#move")
		tb.wait("html:not([data-waiting]) #view:not(:has(#move))")
		s.wantServerState(t, tb)
		tb.back()
		tb.wait("#move")
		want(t, "the state after going back", eval[string](tb, shownState), before)

		tb.open(s.base + "/s/hdds-17458/walk/healthy")
		tb.hurries = true
		tb.click("#replay") // its steps need the engine
		tb.wait(`html[data-waiting="press"]`)
		tb.click("#turn-next") // the notice does not cover it
		tb.wait("html:not([data-waiting]) #view:not(:has(#move))")
	})
}

// testEngineJoinsPlay lets the engine arrive in the middle of "Watch it fail".
func (s *staticSite) testEngineJoinsPlay(t *testing.T) {
	release, tb := s.withholdEngine(t), newViewer(t, holdSteps)
	tb.open(s.base + "/")
	tb.click("#hdds-17458 a[href$='#watch']")
	tb.wait(`#view[data-step="0"]`)
	eval[bool](tb, `(view => (self.seen = [], new MutationObserver(() => seen.push(+view.dataset.step)).observe(view, {attributeFilter: ["data-step"]}), true))(document.getElementById("view"))`)
	tb.nextStep()
	tb.wait(`#view:not([data-step="0"])`)
	before := eval[string](tb, shownState)
	release()
	tb.wait("html[data-live]")
	want(t, "the state when the engine has arrived", eval[string](tb, shownState), before)
	releaseSteps(tb)
	awaitStop(tb, "15")
	if seen := eval[[]int](tb, "seen"); !slices.IsSorted(seen) {
		t.Errorf("the steps shown are %v", seen)
	}
}

// testPlayWithBrokenEngine checks that a step which needs the engine says why it does not come, and
// does not hold up the steps that are prerendered.
func (s *staticSite) testPlayWithBrokenEngine(t *testing.T) {
	s.interceptWith(t, func(_ http.ResponseWriter, r *http.Request) bool { return strings.Contains(r.URL.Path, "/engine.") })
	tb := newViewer(t, timersAtOnce("attemptIsDue")+timersAtOnce("next"))
	tb.open(at(s.base, "k=15&p=report"))
	tb.wait(`html[data-site="linked"] #loading.failed`)
	tb.hurries = true
	tb.presses(2)
	tb.awaits("the offer to try again", func() bool { return visible(tb, "#loading button") })
	tb.click("#play")
	awaitStop(tb, "27")
}
