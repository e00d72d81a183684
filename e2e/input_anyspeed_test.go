//go:build browser

package e2e_test

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"interleave/e2e/sweep"
	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios"
	"interleave/web"
)

// The tests in this file check that the same inputs give the same run at any speed.

var inputSeed = flag.Uint64("input-seed", 1, "the seed of the sequences of TestRandomInputsAtAnySpeed")

// freshScenarios are those of every server of startFresh. Each server has its own cache of searches.
var freshScenarios = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

// startFresh returns a server that has searched nothing yet.
func startFresh(t *testing.T) (base string) {
	t.Helper()
	const patience = 20 // on a busy machine, a search must still find what it finds on an idle one
	site := web.New(web.Config{Scenarios: freshScenarios(), Log: slog.New(slog.DiscardHandler), Patience: patience})
	server := httptest.NewServer(site)
	t.Cleanup(func() {
		if err := site.Shutdown(context.Background()); err != nil {
			t.Error(err)
		}
		server.Close()
	})
	return server.URL
}

// A position is what a page shows.
type position struct{ Address, Digest string }

// newPromptTab returns a tab whose address never lags behind its page.
func newPromptTab(t *testing.T) *tab {
	t.Helper()
	tb := newTab(t, scriptOn)
	tb.before(timersAtOnce("attempt"))
	return tb
}

// positionOf returns the position of a tab from newPromptTab.
func positionOf(tb *tab) position {
	tb.t.Helper()
	return eval[position](tb, `new Promise((done) => setTimeout(done)).then(() =>
		({Address: location.pathname + location.search, Digest: document.getElementById("view").dataset.digest}))`)
}

// A slowRun is a reader who waits for an idle page after each gesture.
type slowRun struct {
	tb        *tab
	fresh     *holdingProxy // the server of the quick run
	start     string
	gestures  []gesture
	positions []position // before the first gesture, and after each
}

func startSlowRun(t *testing.T, base, start string) *slowRun {
	t.Helper()
	fresh := newHoldingProxy(t, startFresh(t)) // before the tab, so that the tab closes first
	tb := newPromptTab(t)
	openLive(tb, base+start)
	return &slowRun{tb: tb, fresh: fresh, start: start, positions: []position{positionOf(tb)}}
}

func (r *slowRun) add(g gesture) {
	r.tb.t.Helper()
	g.perform(r.tb)
	r.gestures = append(r.gestures, g)
	r.positions = append(r.positions, positionOf(r.tb))
}

func (r *slowRun) end() position { return r.positions[len(r.positions)-1] }

// moves counts the gestures that have had an effect.
func (r *slowRun) moves() int { return len(slices.Compact(slices.Clone(r.positions))) - 1 }

func (r *slowRun) String() string {
	var lines strings.Builder
	for i, g := range r.gestures {
		fmt.Fprintf(&lines, "\n%-44s %s", g, r.positions[i+1].Address)
	}
	return lines.String()
}

// wantSameEndQuickly makes all gestures of a slow run before a fresh server has answered the first.
// So the slow run has used kept steps, and this one uses the queue.
// Searches stay behind for as long as the page can go on without them.
func wantSameEndQuickly(t *testing.T, slow *slowRun) {
	t.Helper()
	front := slow.fresh
	tb := slow.tb // another origin shares no storage, and a new tab is costly
	openLive(tb, front.base+slow.start)
	tb.expireSteps()
	front.answers.hold()
	front.searches.hold()
	tb.hurries = true
	performAll(tb, slow.gestures...)
	want(t, "the position before the first answer", positionOf(tb), slow.positions[0])
	front.answers.release()
	tb.wait(`html:not([data-busy~=step]), #view[data-next-pending]`)
	front.searches.release()
	tb.hurries = false
	tb.wait("html")
	if got := positionOf(tb); got != slow.end() {
		t.Errorf("from %s, the quick run ends at %v, and the slow one at %v:%s", slow.start, got, slow.end(), slow)
	}
}

func slot(name string) gesture { return clickOn("#slot-" + name) }

func times(n int, g gesture) []gesture { return slices.Repeat([]gesture{g}, n) }

func TestKnownInputsAtAnySpeed(t *testing.T) {
	t.Parallel()
	const task = "/challenge/try-it-yourself"
	apply1 := slot("om1-1")
	flush1 := slot("om1-2")
	evict1 := slot("om1-3")
	apply2 := slot("om2-1")
	for _, c := range []struct {
		name, start, end string // the addresses follow /s/hdds-17458
		gestures         []gesture
	}{
		{
			name: "the clicks that win a task", start: task, end: task + "?e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2",
			gestures: slices.Concat(times(3, apply1), times(4, flush1), times(3, evict1), times(1, apply1), times(4, apply2)),
		},
		{
			name: "two switches", start: "?k=15&p=report", end: "?v=om1.wait.om2.wait&k=15&p=report",
			gestures: []gesture{clickOn("#patch-om1"), clickOn("#patch-om2")},
		},
		{
			name: "a search decides the next event", start: "?e=a2.a2.s2.f2", end: "?e=a2.a2.s2.f2.a2.a1",
			gestures: []gesture{apply2, keyRight},
		},
		{
			name: "the slider returns to the step that is still shown", start: "?k=5&p=report", end: "?k=6&p=report",
			gestures: slices.Concat(times(3, keyRight), []gesture{slideTo(5), keyRight}),
		},
		{
			name: "an event from a menu", start: "?e=a1", end: "?v=pause.on&e=a1.a1.p2",
			gestures: []gesture{apply1, clickOn("#events-om2-button"), clickOn("#in-p2")},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			const report = "/s/hdds-17458"
			slow := startSlowRun(t, common(t), report+c.start)
			for _, g := range c.gestures {
				slow.add(g)
			}
			want(t, "the end of the slow run", slow.end().Address, report+c.end)
			wantSameEndQuickly(t, slow)
		})
	}
}

// gestureDeck returns the kinds of gesture of one sequence, each as the choices that a page offers.
// Events weigh most, because a later jump hides a lost step, but not a lost event.
func gestureDeck(tb *tab) [][]gesture {
	clicks := func(selector, name string) (all []gesture) {
		for _, each := range eval[[]string](tb, "Array.from(document.querySelectorAll("+quote(selector)+"), (e) => "+name+")") {
			all = append(all, clickOn(each))
		}
		return all
	}
	const byID = `"#" + e.id`
	slots := clicks(".stage .event-slot", byID)
	var slides []gesture
	for step := range eval[int](tb, `+(document.getElementById("slider")?.max ?? 0)`) {
		slides = append(slides, slideTo(step+1))
	}
	digits := []gesture{keystroke{key: "1"}, keystroke{key: "2"}, keystroke{key: "3"}}
	jumps := []gesture{
		keystroke{key: "ArrowRight", shifted: true}, keystroke{key: "ArrowLeft", shifted: true},
		keystroke{key: "Home"}, keystroke{key: "End"}, keystroke{key: "v"},
	}
	return [][]gesture{
		slots, slots, slots, slots, slots, digits,
		clicks(".stage .switch[id]", byID),
		append(clicks("#ending-first, #ending-second", byID), keystroke{key: "p"}),
		{clickOn("#go-forward")}, {clickOn("#go-back")}, {keyRight}, {keyRight, keyLeft},
		clicks("a.key-event[data-step]", "`a.key-event[data-step='${e.dataset.step}']`"),
		slides, jumps,
	}
}

func shuffled[T any](random *rand.Rand, items []T) []T {
	items = slices.Clone(items)
	random.Shuffle(len(items), func(i, j int) { items[i], items[j] = items[j], items[i] })
	return items
}

// TestRandomInputsAtAnySpeed chooses gestures during the slow run, because each must be possible on two
// pages: on the first, which is all that the quick reader sees, and on the one that the slow reader has reached.
func TestRandomInputsAtAnySpeed(t *testing.T) { testRandomInputsAtAnySpeed(t, sweep.Sample) }

func testRandomInputsAtAnySpeed(t *testing.T, p sweep.Portion) {
	t.Parallel()
	patient := startFresh(t)
	starts := []string{
		"hdds-17458?k=6&p=report",
		"hdds-17458?e=a2.a2.a1",
		"hdds-17579?k=11&p=lesson",
		"hdds-17579?v=stall.on&e=st2-2.w1.r1-2.r1-3.c1.h1.l2",
		"hdds-16832?k=32&p=report",
		"hdds-16832?v=cut.on&e=st1.bs2.r1-2.r1-2.c1.l2.cf2",
		"hdds-16804?k=6&p=report",
		"hdds-16804",
		"hdds-16810?k=3&p=report",
		"hdds-16810?e=st2-1-3.f2-1.rp2-1-0.rp2-1-1",
		"hdds-17458/challenge/try-it-yourself?e=a1.a1.a2",
	}
	for i, start := range sweep.Cases(p, starts) {
		t.Run(start, func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(*inputSeed, uint64(i)))
			slow := startSlowRun(t, patient, "/s/"+start)
			deck := gestureDeck(slow.tb)
			for kind, choices := range deck {
				deck[kind] = slices.DeleteFunc(shuffled(random, choices), func(g gesture) bool { return !g.isPossible(slow.tb) })
			}
			for _, choices := range shuffled(random, deck) {
				if n := slices.IndexFunc(choices, func(g gesture) bool { return g.isPossible(slow.tb) }); n >= 0 {
					slow.add(choices[n])
				}
			}
			const fewestMoves = 5
			if slow.moves() < fewestMoves || slow.end() == slow.positions[0] {
				t.Errorf("the sequence shows too little, with %d moves:%s", slow.moves(), slow)
			}
			wantSameEndQuickly(t, slow)
		})
	}
}
