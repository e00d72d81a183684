package stepview

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/searches"
)

// pageAt returns the step page of an address, as it is before any search.
func (sr slotReader) pageAt(a address.Address) *Page {
	return NewRun(sr.places, sr.replays, a, func(f *engine.Failure) { sr.t.Error(f) }).Page("", page.ShortForm{})
}

// endOfTail returns the page at which Play stops if nothing fails: the last step of the run's tail.
func (sr slotReader) endOfTail(a address.Address) *Page {
	p := sr.pageAt(a)
	for range 5 { // the tail of a longer run may go a little further
		if p.position.step >= p.position.last {
			break
		}
		p = sr.follow(p.position.link(p.position.last))
	}
	return p
}

func (sr slotReader) follow(link page.Link) *Page {
	return sr.pageAt(parseLink(sr.t, strings.TrimPrefix(link.Href, "/s/")))
}

// faultsAt returns the link of each fault that a page's menus offer.
func faultsAt(p *Page) (links []page.Link) {
	for _, e := range p.Next {
		if e.isFault() {
			links = append(links, e.Link)
		}
	}
	for _, f := range p.Run.injections() {
		if f.Reason == "" && isFault(f.Event) {
			links = append(links, injectedEvent(p.Run, f).Link)
		}
	}
	return links
}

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
			sr := newSlotReader(t, a.Scenario)
			end := sr.endOfTail(a).Run.addr
			context := pageContext{places: sr.places, replays: sr.replays, kind: kindOf(end)}
			context.source = sr.replays.Searching(t.Context(), searches.Wait) // the sentence waits for the searches
			if c.isVote {
				context.votedRun = &end
			}
			p := context.shownRun(end).Page("", page.ShortForm{})
			event := ""
			if p.Run.next.wayOn != nil {
				event = p.Run.next.wayOn.Event.Code
			}
			if event != c.event {
				t.Errorf("at %s, Next takes %q, want %q", p.Run.addr, event, c.event)
			}
			if !p.Timeline.next.link.IsSet() && c.event != "" {
				t.Errorf("at %s, Next has no link, want one to %s", p.Run.addr, c.event)
			}
			if got := describeNext(p.Run, p.position); !strings.Contains(got, c.says) || c.says == "" && got != "" {
				t.Errorf("at %s, the page says %q, want %q", p.Run.addr, got, c.says)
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
	sr := newSlotReader(t, a.Scenario)
	context := pageContext{places: sr.places, replays: sr.replays, kind: modelRun}
	context.source = sr.replays.Searching(t.Context(), searches.Wait)
	for range mostPresses {
		p := context.shownRun(a).Page("", page.ShortForm{})
		next := p.Timeline.next.link
		if p.position.step < p.position.last {
			next = p.position.link(p.position.last)
		}
		if !next.IsSet() {
			return
		}
		a = parseLink(t, strings.TrimPrefix(next.Href, "/s/"))
	}
	t.Errorf("Next still goes on at %s", a)
}

// searchedPageAt returns the step page of an address after all its searches.
func (sr slotReader) searchedPageAt(a address.Address) *Page {
	context := pageContext{places: sr.places, replays: sr.replays, kind: kindOf(a), onFailure: func(f *engine.Failure) { sr.t.Error(f) }}
	context.source = sr.replays.Searching(sr.t.Context(), searches.Wait)
	return context.shownRun(a).Page("", page.ShortForm{})
}

// pressNext presses Next until it is disabled, or until stop accepts a page. It returns the last page.
func (sr slotReader) pressNext(a address.Address, stop func(*Page) bool) *Page {
	const mostPresses = 150
	p := sr.searchedPageAt(a)
	for presses := 0; !stop(p) && p.Timeline.next.link.IsSet(); presses++ {
		if presses == mostPresses {
			sr.t.Fatalf("from %s, Next still goes on at %s", a, p.Run.addr)
		}
		p = sr.searchedPageAt(parseLink(sr.t, strings.TrimPrefix(p.Timeline.next.link.Href, "/s/")))
	}
	return p
}

func never(*Page) bool { return false }

// In HDDS-13086, the patched version fails first, so that the boxes stop announcing the counterexample.
func TestNextReachesTheBug(t *testing.T) { testNextReachesTheBug(t, "hdds-13086") }

// testNextReachesTheBug presses Next at a link without events.
func testNextReachesTheBug(t *testing.T, link string) {
	a := parseLink(t, link)
	r := newSlotReader(t, a.Scenario).pressNext(a, func(p *Page) bool { return hasFailed(p.Run) }).Run
	if !hasFailed(r) {
		t.Fatalf("from %s, Next ends at %s without a failure", link, r.addr)
	}
	if r.account.Summarize(r.addr.Step).IsOtherProblem {
		t.Errorf("from %s, Next leads to %s, which is not the report's bug", link, r.addr)
	}
}

// The ticket's workaround is to restart om1. A counterexample would then crash a second node.
func TestNextShowsWhatTheReadersFaultDoes(t *testing.T) {
	before := parseLink(t, "hdds-16832?v=crash.on&k=50&p=report")
	crash, _ := before.Scenario.Schedule("cx1")
	p := newSlotReader(t, before.Scenario).pressNext(before.Then(crash[0]), never)
	r := p.Run
	if got := countFaults(r.trace, r.addr.Step)["crash"]; got != 1 {
		t.Errorf("Next ends at %s after %d crashes, want only the reader's", r.addr, got)
	}
	if !r.forecast.HasConverged(r.addr.Step) {
		t.Errorf("Next ends at %s, where the replicas have not converged", r.addr)
	}
	if !p.Headline.isOutcome {
		t.Errorf("the run ends under %q, want its outcome", p.Headline.Text)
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
		r := newSlotReader(t, a.Scenario).searchedPageAt(a).Run
		if got := r.next.counterexample != nil; got != c.wantFollows {
			t.Errorf("%s: Next follows a counterexample: %t, want %t", c.name, got, c.wantFollows)
		}
		if !slices.ContainsFunc(waysOnward(r), func(b button) bool { return b.id == showMeID }) {
			t.Errorf("%s: the story lacks Show me", c.name)
		}
	}
}

// Until the search has ended, the page cannot say that Next holds an election. It must not say the opposite either.
func TestPendingHaltDoesNotRepeatForever(t *testing.T) {
	a := parseLink(t, "hdds-17579?v=crash.on&e=el2.cx2")
	p := newSlotReader(t, a.Scenario).endOfTail(a)
	if !p.hasPendingSearch() || p.Run.forecast.Stop != analysis.InLoop {
		t.Fatalf("%s must be pending, and end in a loop", p.Run.addr)
	}
	if got := p.Headline.Verdict.More; got != "" {
		t.Errorf("%s says %q, want nothing on how it goes on", p.Run.addr, got)
	}
}

func TestBoxWaitsOnlyForAnElectionThatIsOffered(t *testing.T) {
	for link, want := range map[string]bool{
		"hdds-17579?v=om1.term-check.om2.term-check.crash.on&e=el2.cx2&x=ending":               true,
		"hdds-17579?v=om1.term-check.om2.term-check.cut.on&e=el2.ct2&x=ending":                 true,
		"hdds-17579?v=om1.term-check.om2.term-check.terms.3.crash.on&e=el2.el1-3.cx1&x=ending": false,
	} {
		a := parseLink(t, link)
		for _, box := range newSlotReader(t, a.Scenario).pageAt(a).Run.guide.Boxes {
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
			sr := newSlotReader(t, s)
			main, _ := places.PictureRun(sr.places, s)
			random := rand.New(rand.NewPCG(13, 0))
			for run := range 2 * runs {
				p := sr.pageAt(main.At(1 + random.IntN(main.Step)))
				lines := countLines(sr, p)
				for range 1 + run%2 {
					if links := faultsAt(p); len(links) > 0 {
						p = sr.follow(links[random.IntN(len(links))])
					}
				}
				for node, count := range countLines(sr, p) {
					if count > lines[node] {
						t.Errorf("%s: %s has %d lines of buttons, and had %d before the fault, want no more",
							p.Run.addr, node, count, lines[node])
					}
				}
				checkEndOfNext(t, sr, p)
			}
		})
	}
}

// countLines returns the number of lines of buttons that each replica of a page has.
func countLines(sr slotReader, p *Page) map[string]int {
	lines := map[string]int{}
	for _, n := range sr.nodesAt(p.Run.addr, noSearch) {
		if n.hasButtons && isReplica(p.Run, n.node) {
			lines[n.key] = len(n.plan.lineLengths())
		}
	}
	return lines
}

// checkEndOfNext presses Next until it is disabled. No fault may then be left to end. If the system has halted, no
// election may end that halt, with any one setting changed, and the page must not ask for one.
func checkEndOfNext(t *testing.T, sr slotReader, p *Page) {
	t.Helper()
	const mostPresses = 20
	start := p.Run.addr
	p = sr.endOfTail(start)
	for presses := 0; p.Run.next.wayOn != nil; presses++ {
		if presses == mostPresses {
			t.Fatalf("%s: Next has not ended after %d elections and remedies", start, presses)
		}
		checkWait(t, p.Run)
		p = sr.endOfTail(sr.follow(p.Timeline.next.link).Run.addr)
	}
	r := p.Run
	if p.position.step < p.position.last {
		return // its tail repeats forever, so Next goes on
	}
	halted := newHaltTest(r.setup)
	isHalted := halted.holds(r.State())
	for _, e := range p.Next {
		if analysis.IsRemedy(e.Event) && (isHalted || r.isOwn) {
			t.Errorf("%s: Next ends at %s, although %s can end a fault", start, r.addr, e.Event.Code)
		}
		if isHalted && isElection(e.Event) && !halted.holds(r.analysis.Peek(r.addr.Step, e.Event.Event).State) {
			t.Errorf("%s: Next ends at %s, although the election %s ends the halt", start, r.addr, e.Event.Code)
		}
	}
	if !isHalted {
		return
	}
	for _, f := range r.injections() {
		if _, endsHalt := r.replayElection(f); endsHalt {
			t.Errorf("%s: Next ends at %s, although %s ends the halt with %v", start, r.addr, f.Event.Code, f.Change)
		}
	}
	waitsForElection := func(b analysis.Box) bool { return b.Setup == r.setup && b.Conclusion.WaitsFor == "an election" }
	if slices.ContainsFunc(r.guide.Boxes, waitsForElection) || strings.Contains(p.Headline.String(), "you start the elections") {
		t.Errorf("%s asks for an election, but none can happen", r.addr)
	}
}

// checkWait checks that a run without a failure says that it waits for an election if Next holds one. Package analysis
// decides the first, and package faults the second.
func checkWait(t *testing.T, r *Run) {
	t.Helper()
	if !isElection(r.next.wayOn.Event) || r.forecast.End != analysis.Well {
		return
	}
	if got := r.forecast.Ending(nil).Conclusion.WaitsFor; got != "an election" {
		t.Errorf("at %s, Next holds an election, but the run waits for %q", r.addr, got)
	}
}

func TestNodeWithoutButtonsShowsRestartBesideItsName(t *testing.T) {
	a := parseLink(t, "hdds-17579?v=crash.on&e=cx3")
	nodes := newSlotReader(t, a.Scenario).nodesAt(a, noSearch)
	om3 := nodes[slices.IndexFunc(nodes, func(n *nodeEvents) bool { return n.key == "om3" })]
	if om3.hasButtons {
		t.Error("om3 has gained a line of buttons")
	}
	if got := slotCodes(om3); !slices.Equal(got, []string{"rs3"}) {
		t.Errorf("beside its name, om3 has %q, want its restart", got)
	}
}

func TestCrashComesFirstAmongTheFaults(t *testing.T) {
	a := parseLink(t, "hdds-17579?p=lesson")
	for _, n := range newSlotReader(t, a.Scenario).nodesAt(a, noSearch) {
		if n.key != "om2" {
			continue
		}
		if got := n.sections()[0].kinds[0].events[0].Event.Code; got != "cx2" {
			t.Errorf("the menu of om2 begins with %s, want its crash", got)
		}
	}
}
