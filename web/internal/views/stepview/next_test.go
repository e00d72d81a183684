package stepview

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/verdict"
	"interleave/web/internal/steprun"
)

// remarkOnNext matches what the line under the headline may say about Next.
var remarkOnNext = regexp.MustCompile(`^Next .*|at the model’s bound on \w+`)

func TestNextSaysHowItGoesOn(t *testing.T) {
	const twoTerms = "hdds-16832?v=a.add-always.cut.on.crash.on&e=st1.bs2.r1-2.r1-2.c1.l2.cf1.cf2.cf2.el2.r2-1"
	for _, c := range []struct {
		name, link string
		event      string // that Next takes at the end of the tail
		says       string
		isVote     bool
	}{
		{
			name:  "an election within the bound",
			link:  "hdds-17579?v=crash.on&e=cx1",
			event: "el2-3",
			says:  "Next holds an election.",
		},
		{
			name:  "an election that needs a third term",
			link:  "hdds-17579?v=crash.on&e=el2.cx2",
			event: "el1-3",
			says:  "Next holds an election.",
		},
		{
			name:  "a restart, since one of two OMs has no majority",
			link:  twoTerms + ".cx1",
			event: "rs1",
			says:  "Next ends a fault: om1 restarts.",
		},
		{
			name: "no further term",
			link: "hdds-17579?v=terms.3.crash.on&e=el2.el1-3.cx1.rs1",
			says: "at the model’s bound on elections",
		},
		{name: "an open vote", link: "hdds-17579?v=crash.on&e=cx1", isVote: true},
		{name: "Compare", link: "hdds-17579?v=crash.on&e=cx1&w=patched"},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := parseLink(t, c.link)
			reader := newPageReader(t, a.Scenario)
			end := reader.endOfTail(a).Run.Addr()
			in := reader.Searching() // the sentence waits for the searches
			if c.isVote {
				in.VotedRun = &end
			}
			p := pageOf(in.Run(end))
			event := ""
			if p.Run.Next().WayOn != nil {
				event = p.Run.Next().WayOn.Event.Code
			}
			if event != c.event {
				t.Errorf("at %s, Next takes %q, want %q", p.Run.Addr(), event, c.event)
			}
			if reader.nextLink(p) == "" && c.event != "" {
				t.Errorf("at %s, Next has no link, want one to %s", p.Run.Addr(), c.event)
			}
			if got := remarkOnNext.FindString(p.Headline.Verdict().More); got != c.says {
				t.Errorf("at %s, the page says %q, want %q", p.Run.Addr(), got, c.says)
			}
		})
	}
}

// Here a counterexample crashes om2, after which Next restarts it. That must not go on forever.
func TestNextDoesNotCrashAndRestartInTurns(t *testing.T) {
	const mostPresses = 12
	const stalled = "st1.bs2.r1-2.r1-2.c1.l2.cf1.cf2.cf2.bs3.r1-2.r1-3.r1-3.r1-3.c1.l2.l3.cf1.cf2.cf3.cf3.cf3" +
		".cx1.el2.r2-3.c2.l3.cf2.cf3.sn2.cx3.rs1.n2-1.in1.cx2.rs3.el3.rs2"
	a := parseLink(t, "hdds-16832?v=cut.on.crash.on&e="+stalled)
	reader := newPageReader(t, a.Scenario)
	for range mostPresses {
		p := reader.searchedPageAt(a)
		next := reader.nextLink(p)
		if p.position.Step < p.position.Last {
			next = p.position.Link(p.position.Last).Href
		}
		if next == "" {
			return
		}
		a = parseLink(t, next)
	}
	t.Errorf("Next still goes on at %s", a)
}

// In HDDS-13086, the patched version fails first, so that the boxes stop announcing the counterexample.
func TestNextReachesTheBug(t *testing.T) { testNextReachesTheBug(t, "hdds-13086") }

// testNextReachesTheBug presses Next at a link without events.
func testNextReachesTheBug(t *testing.T, link string) {
	a := parseLink(t, link)
	r := newPageReader(t, a.Scenario).pressNext(a, func(p *Page) bool { return p.Run.HasFailed() }).Run
	if !r.HasFailed() {
		t.Fatalf("from %s, Next ends at %s without a failure", link, r.Addr())
	}
	if r.Result().Summarize(r.Addr().Step).IsOtherProblem {
		t.Errorf("from %s, Next leads to %s, which is not the report's bug", link, r.Addr())
	}
}

// The ticket's workaround is to restart om1. A counterexample would then crash a second node.
func TestNextShowsWhatTheReadersFaultDoes(t *testing.T) {
	before := parseLink(t, "hdds-16832?v=crash.on&k=50&p=report")
	crash, _ := before.Scenario.Schedule("cx1")
	p := newPageReader(t, before.Scenario).pressNext(before.Then(crash[0]), never)
	r := p.Run
	if got := countFaults(r)["crash"]; got != 1 {
		t.Errorf("Next ends at %s after %d crashes, want only the reader's", r.Addr(), got)
	}
	if !r.OwnExtendedRun().HasConverged(r.Addr().Step) {
		t.Errorf("Next ends at %s, where the replicas have not converged", r.Addr())
	}
	if !p.Headline.Banner().IsOutcome {
		t.Errorf("the run ends under %q, want its outcome", p.Headline)
	}
}

func TestNextAddsNoSecondFault(t *testing.T) {
	for _, c := range []struct {
		name, link  string
		wantFollows bool
	}{
		{name: "a first fault that the ticket's run lacks", link: "hdds-16810?v=d1-start.4.failures.1", wantFollows: true},
		{name: "no fault after the reader's", link: "hdds-17458?v=pause.on&e=p2", wantFollows: true},
		{name: "a second crash", link: "hdds-17458?v=crash.on&e=cx2"},
		{name: "a second damaged chunk", link: "hdds-16810?v=damage.on&e=st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.f2-3.sc2.dm2-00-x"},
	} {
		a := parseLink(t, c.link)
		reader := newPageReader(t, a.Scenario)
		p := reader.searchedPageAt(a)
		if got := p.Run.Next().Counterexample != nil; got != c.wantFollows {
			t.Errorf("%s: Next follows a counterexample: %t, want %t", c.name, got, c.wantFollows)
		}
		if !strings.Contains(reader.render(sidePanel(p)), `id="show-me"`) {
			t.Errorf("%s: the story lacks Show me", c.name)
		}
	}
}

// Until the search has ended, the page cannot say that Next holds an election. It must not say the opposite either.
func TestPendingHaltDoesNotRepeatForever(t *testing.T) {
	a := parseLink(t, "hdds-17579?v=crash.on&e=el2.cx2")
	p := newPageReader(t, a.Scenario).endOfTail(a)
	if !p.hasPendingSearch() || p.Run.OwnExtendedRun().Stop != analysis.InLoop {
		t.Fatalf("%s must be pending, and end in a loop", p.Run.Addr())
	}
	if got := p.Headline.Verdict().More; got != "" {
		t.Errorf("%s says %q, want nothing on how it goes on", p.Run.Addr(), got)
	}
}

func TestBoxWaitsOnlyForAnElectionThatIsOffered(t *testing.T) {
	for link, want := range map[string]bool{
		"hdds-17579?v=om1.term-check.om2.term-check.crash.on&e=el2.cx2&x=ending":               true,
		"hdds-17579?v=om1.term-check.om2.term-check.cut.on&e=el2.ct2&x=ending":                 true,
		"hdds-17579?v=om1.term-check.om2.term-check.terms.3.crash.on&e=el2.el1-3.cx1&x=ending": false,
	} {
		a := parseLink(t, link)
		for _, box := range newPageReader(t, a.Scenario).pageAt(a).Run.Verdict().Boxes {
			if got := box.Conclusion.WaitsFor == "an election"; got != want {
				t.Errorf("a box of %s says %q, want that it waits for an election: %t", link, box.Conclusion, want)
			}
		}
	}
}

func TestNextEndsOnlyWhereNothingCanEndTheHalt(t *testing.T) {
	testNextAfterFaults(t, []*engine.Scenario{engine.Find(reports(), "hdds-17579")}, 1)
}

// testNextAfterFaults injects a seeded fault, or two, at some steps of each report's main run. It then presses Next
// until that is disabled.
func testNextAfterFaults(t *testing.T, all []*engine.Scenario, runs int) {
	for _, s := range all {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			reader := newPageReader(t, s)
			for _, injection := range reader.SeededInjections(runs) {
				checkEndOfNext(t, reader, injection.After)
			}
		})
	}
}

// checkEndOfNext presses Next until it is disabled. No fault may then be left to end. If the system has halted, no
// election may end that halt, with any one setting changed, and the page must not ask for one.
func checkEndOfNext(t *testing.T, reader pageReader, start address.Address) {
	t.Helper()
	const mostPresses = 20
	p := reader.endOfTail(start)
	for presses := 0; p.Run.Next().WayOn != nil; presses++ {
		if presses == mostPresses {
			t.Fatalf("%s: Next has not ended after %d elections and remedies", start, presses)
		}
		checkWait(t, p.Run)
		p = reader.endOfTail(parseLink(t, reader.nextLink(p)))
	}
	r := p.Run
	if p.position.Step < p.position.Last {
		return // its tail repeats forever, so Next goes on
	}
	halted := steprun.NewHaltTest(r.Setup())
	isHalted := halted.Holds(r.State())
	for _, e := range p.Next {
		if analysis.IsRemedy(e.Event) && (isHalted || r.IsOwn()) {
			t.Errorf("%s: Next ends at %s, although %s can end a fault", start, r.Addr(), e.Event.Code)
		}
		if isHalted && steprun.IsElection(e.Event) && !halted.Holds(r.Analysis().Peek(r.Addr().Step, e.Event.Event).State) {
			t.Errorf("%s: Next ends at %s, although the election %s ends the halt", start, r.Addr(), e.Event.Code)
		}
	}
	if !isHalted {
		return
	}
	for _, f := range r.Injections() {
		if e := r.InjectedElection(f.Event.Component); e != nil {
			t.Errorf("%s: Next ends at %s, although %s ends the halt if it %s", start, r.Addr(), e.Event.Code, e.Setting)
		}
	}
	waitsForElection := func(b verdict.Box) bool {
		return b.Setup == r.Setup() && b.Conclusion.WaitsFor == "an election"
	}
	if slices.ContainsFunc(r.Verdict().Boxes, waitsForElection) || strings.Contains(p.Headline.String(), "you start the elections") {
		t.Errorf("%s asks for an election, but none can happen", r.Addr())
	}
}

// checkWait checks that a run without a failure says that it waits for an election if Next holds one. Package analysis
// decides the first, and package faults the second.
func checkWait(t *testing.T, r *steprun.Run) {
	t.Helper()
	if !steprun.IsElection(r.Next().WayOn.Event) || r.OwnExtendedRun().End != analysis.OK {
		return
	}
	if got := r.OwnExtendedRun().Ending(nil).Conclusion.WaitsFor; got != "an election" {
		t.Errorf("at %s, Next holds an election, but the run waits for %q", r.Addr(), got)
	}
}

// countFaults counts the faults that have happened up to the step shown, by their action.
func countFaults(r *steprun.Run) map[string]int {
	counts := map[string]int{}
	for step := 1; step <= r.Addr().Step; step++ {
		if e := r.Trace().Event(step); steprun.IsFault(e) && r.Trace().Steps[step].Happened() {
			counts[e.Action]++
		}
	}
	return counts
}
