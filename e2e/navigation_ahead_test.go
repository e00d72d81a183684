//go:build browser

package e2e_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/scenarios/hdds17458"
)

// The tests in this file check the steps that a page fetches ahead, and those that it keeps.

// keepNoSteps is a script after which each kept step is too old to be used: a minute passes at each look at the clock.
const keepNoSteps = `((now, looks) => (Date.now = () => now() + 60000 * ++looks, true))(Date.now, 0)`

// expireSteps lets the 30 seconds pass for which a page keeps its steps, so that its next input asks the server.
func (tb *tab) expireSteps() {
	tb.t.Helper()
	eval[bool](tb, `((now) => (Date.now = () => now() + 30000, true))(Date.now)`)
}

// countQuestions is a script that counts in self.questions the steps for which a page asks on its socket.
const countQuestions = `{
	const send = WebSocket.prototype.send;
	self.questions = 0;
	WebSocket.prototype.send = function (message) { questions++; send.call(this, message); };
}`

func newAskingTab(t *testing.T) *tab {
	t.Helper()
	tb := newPromptTab(t)
	tb.before(countQuestions)
	return tb
}

// asksServer makes a gesture, and reports whether the page has had to ask for a step.
func asksServer(tb *tab, g gesture) bool {
	tb.t.Helper()
	before := eval[int](tb, "questions")
	g.perform(tb)
	return eval[int](tb, "questions") > before
}

// shownMarkup is a script for the address, the title and the tags of a page, without what depends on the reader's pace.
const shownMarkup = `new Promise((done) => setTimeout(done)).then(() => {
	const copy = document.getElementById("view").cloneNode(true);
	for (const layer of copy.querySelectorAll(".motion")) layer.remove();
	for (const slot of copy.querySelectorAll("[data-held]")) slot.removeAttribute("data-held");
	return [location.href, document.title, ...copy.outerHTML.split("<")];
})`

// twinTabs make the same gestures. Only the first one uses kept steps.
type twinTabs struct{ keeping, asking *tab }

func newTwinTabs(t *testing.T) twinTabs {
	t.Helper()
	twins := twinTabs{keeping: newAskingTab(t), asking: newAskingTab(t)}
	twins.asking.before(keepNoSteps)
	return twins
}

func (w twinTabs) each(do func(*tab)) {
	do(w.keeping)
	do(w.asking)
}

// perform makes a gesture that leads to another page, and checks that both tabs then show the same. isKept says
// whether the first tab has that page without asking.
func (w twinTabs) perform(g gesture, isKept bool) {
	t := w.keeping.t
	t.Helper()
	what := fmt.Sprintf("%s at %s", g, w.keeping.location())
	want(t, "whether "+what+" asks the server", asksServer(w.keeping, g), !isKept)
	want(t, "whether "+what+" asks the server without kept steps", asksServer(w.asking, g), true)
	if diff := cmp.Diff(eval[[]string](w.asking, shownMarkup), eval[[]string](w.keeping, shownMarkup)); diff != "" {
		t.Fatalf("%s leads to another page with kept steps (-without +with):\n%s", what, diff)
	}
}

const (
	isKept  = true
	isAsked = false
)

func TestKeptStepsGiveTheSamePages(t *testing.T) {
	t.Parallel()
	base := common(t)
	next := clickOn("#go-forward")
	for _, c := range []struct {
		name      string
		address   func(*testing.T) string
		goesBack  bool // Back leads to the addresses that Next has shown
		leastStep int  // at which the run ends
	}{
		{name: "a report", address: fixed(at(base, "k=0&p=report")), goesBack: true, leastStep: 27},
		{name: "a counterexample", address: fixed(at(base, "e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2")), leastStep: 15},
		{name: "a tail", address: fixed(at(base, "v=om1.wait.om2.wait&p=report")), leastStep: 29},
		{name: "a challenge", address: fixed(base + "/s/hdds-17458/challenge/try-it-yourself?e=a1.a1.a2.a2&k=0"), goesBack: true, leastStep: 4},
		{name: "an opened file", address: startOfOpenedFile, goesBack: true, leastStep: 7},
	} {
		t.Run(c.name, func(t *testing.T) {
			twins := newTwinTabs(t)
			address := c.address(t)
			twins.each(func(tb *tab) { openLive(tb, address) })
			for twins.keeping.exists("#go-forward[href]") {
				twins.perform(next, isKept)
			}
			if step := eval[int](twins.keeping, `Number(document.getElementById("view").dataset.step)`); step < c.leastStep {
				t.Errorf("Next ends at step %d, want at least %d", step, c.leastStep)
			}
			if c.goesBack {
				twins.perform(clickOn("#go-back"), isKept)
				twins.perform(keyLeft, isKept)
				twins.perform(keyRight, isKept)
			}
		})
	}
}

func fixed(address string) func(*testing.T) string {
	return func(*testing.T) string { return address }
}

func startOfOpenedFile(t *testing.T) string {
	t.Helper()
	tb := openFile(t, scriptOn, "commit-shipped.out", "Commit.tla")
	return eval[string](tb, `location.origin + location.pathname + "?k=0"`)
}

// A reader opens a tab, switches the patch, and has the server restarted, each between two steps.
func TestKeptStepsFollowChanges(t *testing.T) {
	t.Parallel()
	base, stop, again := mortal(t)
	twins := newTwinTabs(t)
	twins.each(func(tb *tab) {
		tb.allowConsole("WebSocket")
		tb.allowConsole("net::ERR_")
		openLive(tb, at(base, "k=10&p=report"))
	})
	twins.perform(keyRight, isKept)
	twins.perform(keyRight, isKept)

	twins.perform(clickOn("#still>summary"), isAsked)
	twins.perform(keyLeft, isAsked) // it was seen without that tab
	twins.perform(keyRight, isKept)
	twins.perform(keyRight, isKept)

	twins.perform(clickOn("#patch-om2"), isAsked)
	twins.perform(keyRight, isKept)
	wantQuery(t, twins.keeping, "v=om2.wait&k=14&p=report")

	stop()
	twins.each(func(tb *tab) { awaitText(tb, "#status", "Reconnecting") })
	again()
	twins.each(func(tb *tab) { tb.wait("html[data-live]:not([data-lost])") })
	twins.perform(keyRight, isKept) // it was fetched from the new server
	twins.perform(keyLeft, isAsked)
}

func TestKeptStepsAreForgotten(t *testing.T) {
	t.Parallel()
	reader := newAskingTab(t)
	for _, c := range []struct {
		name    string
		between func(*tab)
		asks    bool
	}{
		{name: "nothing happens", between: func(*tab) {}},
		{name: "a menu opens and closes", between: func(tb *tab) { performAll(tb, clickOn(more), clickOn(more)) }},
		{name: "30 seconds pass", between: (*tab).expireSteps, asks: true},
		{name: "the tab returns to view", asks: true, between: func(tb *tab) {
			eval[bool](tb, `document.dispatchEvent(new Event("visibilitychange"))`)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			tb := reader.of(t)
			openLive(tb, at(common(t), "k=3&p=report"))
			performAll(tb, keyRight, keyRight)
			c.between(tb)
			want(t, "whether Back asks the server", asksServer(tb, keyLeft), c.asks)
			wantQuery(t, tb, "k=4&p=report")
		})
	}
}

// A click neither waits for the step that is being fetched ahead, nor gets a page that was seen before its searches.
func TestEarlyClickAsksForItself(t *testing.T) {
	t.Parallel()
	front := newHoldingProxy(t, startFresh(t))
	tb := newAskingTab(t)
	front.searches.hold()
	tb.hurries = true
	openLive(tb, at(front.base, "e=a2.a2.s2.f2&k=1"))
	for _, c := range []struct {
		key  keystroke
		step string
	}{{keyRight, "2"}, {keyRight, "3"}, {keyLeft, "2"}} {
		want(t, "whether the way to step "+c.step+" asks the server", asksServer(tb, c.key), true)
		tb.wait(`#view[data-pending][data-step="` + c.step + `"]`)
	}
	front.searches.release()
	tb.hurries = false
	tb.wait("#view:not([data-pending])")
}

// The tab Code quotes the page Check, so it is not kept while a search there is under way.
func TestStepsAreNotKeptDuringACheck(t *testing.T) {
	t.Parallel()
	gate := make(chan struct{})
	s := hdds17458.Scenario()
	build := s.Build
	s.Build = func(u engine.Setup) engine.Machine {
		if u.Is("om1", "skip-marker") && u.Is("om2", "wait") {
			return slowMachine{build(u), gate}
		}
		return build(u)
	}
	base := startScenarios(t, []*engine.Scenario{s})
	t.Cleanup(func() { close(gate) })
	reader := newAskingTab(t)
	openLive(reader, at(base, "k=3&p=report"))
	reader.unfold("code")
	keyRight.perform(reader)
	want(t, "whether Next asks the server before the search", asksServer(reader, keyRight), false)

	checker := newTab(t, scriptOn)
	openLive(checker, base+"/s/hdds-17458/check?v=om1.skip-marker.om2.wait")
	checker.click("#answer button")
	awaitText(checker, "#answer", "Cancel")
	keyRight.perform(reader) // it was fetched before the search
	want(t, "whether Back asks the server during the search", asksServer(reader, keyLeft), true)
	want(t, "whether Next asks the server during the search", asksServer(reader, keyRight), true)
}

// While Play rests, the page fetches the step of Play's next frame, which need not be the next step.
func TestPlayUsesKeptSteps(t *testing.T) {
	t.Parallel()
	tb := newViewer(t, holdSteps+";"+countQuestions)
	openLive(tb, common(t)+"/s/hdds-16832?k=0&p=report")
	tb.click("#play")
	before := eval[int](tb, "questions")
	step := tb.attr("#view", "data-step")
	tb.nextStep()
	tb.wait(`#view:not([data-step="` + step + `"])`)
	want(t, "the number of steps that Play has asked for", eval[int](tb, "questions")-before, 0)
}

// Without a socket, nothing tells a page that its server has stopped. It finds out at the first step that it lacks.
func TestStoppedServerWithKeptSteps(t *testing.T) {
	t.Parallel()
	g := newGateway(t, common(t))
	tb := newHinderedTab(t)
	tb.before("delete self.DecompressionStream") // such a browser opens no socket
	g.put(noObstacle)
	tb.open(at(g.base, "k=3&p=report"))
	g.put(badGateway)
	keyRight.perform(tb)
	want(t, "the step that was kept", tb.attr("#view", "data-step"), "4")
	keyRight.perform(tb)
	awaitText(tb, "#status", "when the server is back")
	g.put(noObstacle)
	tb.wait(`#view[data-step="5"]`)
}
