package board

import (
	"cmp"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/web/internal/steprun"
	"interleave/web/internal/steprun/runtest"
	"interleave/web/internal/views/stepview/related"
)

// slotReader reads the buttons of step pages, without rendering them.
type slotReader struct{ runtest.Replayer }

func newSlotReader(t *testing.T, s *engine.Scenario) slotReader { return slotReader{runtest.New(t, s)} }

// nodesAt returns the buttons at an address. search stands for the results of searches: it may label each event.
func (sr slotReader) nodesAt(a address.Address, search func(*Event)) []*nodeEvents {
	return nodesOf(sr.Known().Run(a), search)
}

// nodesOf is like nodesAt, for a run that is replayed already.
func nodesOf(r *steprun.Run, search func(*Event)) []*nodeEvents {
	describe := func(_ *steprun.Run, e *Event, _ address.Address) { search(e) }
	return newEventNodes(r, newEvents(r, offeredChoices(r, r.Challenge()), describe))
}

func noSearch(*Event) {}

// liveParts yields each button or half of a button that has an event, with the ID of its slot.
func liveParts(n *nodeEvents) iter.Seq2[string, slotPart] {
	return func(yield func(string, slotPart) bool) {
		for i, slot := range n.slots {
			for _, part := range slot.parts {
				if part.event != nil && !yield(n.slotID(i), part) {
					return
				}
			}
		}
	}
}

// slotCodes returns the codes of the events that have a button.
func slotCodes(n *nodeEvents) (codes []string) {
	for _, part := range liveParts(n) {
		codes = append(codes, part.info.Code)
	}
	return codes
}

func allSlotCodes(nodes []*nodeEvents) (text string) {
	for _, n := range nodes {
		for id, part := range liveParts(n) {
			text += id + "=" + part.info.Code + " "
		}
	}
	return text
}

func TestSlotRules(t *testing.T) {
	testSlotRules(t, func(preset string) bool { return preset == "report" || preset == "lesson" })
}

// testSlotRules checks the chosen presets of all reports, and random runs of them and of all challenges.
func testSlotRules(t *testing.T, isChosen func(preset string) bool) {
	for _, s := range reports() {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			sr := newSlotReader(t, s)
			var starts []address.Address
			for _, p := range s.Presets {
				if setup, schedule, _ := s.Preset(p.Name); isChosen(p.Name) {
					sr.checkRun(address.Of(s, setup, schedule), 0, true)
					starts = append(starts, address.Of(s, setup, nil))
				}
			}
			for _, c := range s.Challenges {
				if parsed, _ := s.Challenge(c.Name); !parsed.Mends() {
					starts = append(starts, address.Playing(s, parsed))
				}
			}
			for seed, start := range starts {
				sr.checkRun(withRandomEvents(start, uint64(seed), true), start.Step, false)
			}
		})
	}
}

func withRandomEvents(a address.Address, seed uint64, withFaults bool) address.Address {
	const length = 25
	parsed, _ := a.Plays()
	random := rand.New(rand.NewPCG(seed, 0))
	run := engine.Replay(a.Setup.Machine(), a.Schedule)
	for range length {
		can, _ := run.Next(run.Len())
		can = slices.DeleteFunc(can, func(c engine.CandidateEvent) bool { return parsed.IsTask() && parsed.Button(c.Event.Code) < 0 })
		can = slices.DeleteFunc(can, func(c engine.CandidateEvent) bool { return steprun.IsFault(c.Event) && !withFaults })
		if len(can) == 0 {
			break
		}
		e := can[random.IntN(len(can))].Event.Event
		a = a.Then(e)
		run = run.Further(engine.Schedule{e})
	}
	return a
}

// checkRun steps through a run. Unless the run is prepared, each page ends at its step, as if a reader had clicked.
func (sr slotReader) checkRun(run address.Address, from int, isPrepared bool) {
	slotOf := map[string]string{}
	parsed, _ := run.Plays()
	random := rand.New(rand.NewPCG(1, 0))
	search := func(e *Event) {
		e.label = labelsByUrgency[random.IntN(len(labelsByUrgency))]
		e.startsTail = random.IntN(2) == 0 && !steprun.IsElection(e.Event) // only the button Elect follows Next
	}
	for step := from; step <= len(run.Schedule); step++ {
		a := run.AtStep(step)
		if !isPrepared {
			a = a.Truncated()
		}
		r := sr.Known().Run(a)
		nodes := nodesOf(r, noSearch)
		pending := allSlotCodes(nodes)
		searched := allSlotCodes(nodesOf(r, search))
		if pending != searched {
			sr.T.Errorf("%s: a search changes %s into %s", a, pending, searched)
			return
		}
		for _, n := range nodes {
			fault := cmp.Or(findSlotFault(n, parsed.IsTask()), findMovedEvent(slotOf, n))
			if fault != "" {
				sr.T.Errorf("%s, %s: %s", a, n.key, fault)
				return
			}
		}
	}
	if last := sr.nodesAt(run, noSearch); allSlotCodes(last) != allSlotCodes(newSlotReader(sr.T, run.Scenario).nodesAt(run, noSearch)) {
		sr.T.Errorf("%s: the slots depend on the pages that were seen before", run)
	}
}

// findSlotFault returns what is wrong with the buttons of one page, or "".
func findSlotFault(n *nodeEvents, isTask bool) string {
	texts := map[string]bool{}
	for _, slot := range n.slots {
		for _, part := range slot.parts {
			if part.text == "" {
				return "a button has no text"
			}
			text := fmt.Sprint(part.text, ", idle: ", part.event == nil)
			if texts[text] {
				return "two buttons say " + text
			}
			texts[text] = true
		}
	}
	for _, e := range n.enabled {
		needsButton := e.Ahead || isTask || e.Event.Action == "restart" || e.Event.Action == "heal"
		if needsButton && !slices.Contains(slotCodes(n), e.Event.Code) {
			return e.Event.Code + " has no button"
		}
	}
	return ""
}

// findMovedEvent names an event that has another slot than earlier in the run, or returns "". It adds to slotOf.
func findMovedEvent(slotOf map[string]string, n *nodeEvents) string {
	for id, part := range liveParts(n) {
		code := part.info.Code
		if was, ok := slotOf[code]; ok && was != id {
			return fmt.Sprintf("%s has moved from %s to %s", code, was, id)
		}
		slotOf[code] = id
	}
	return ""
}

func TestRacingEventsKeepApart(t *testing.T) {
	walkthrough := parseLink(t, "hdds-17579?p=lesson")
	sr := newSlotReader(t, walkthrough.Scenario)
	holder := map[string]string{}
	for step := 10; step <= walkthrough.Step; step++ {
		for _, n := range sr.nodesAt(walkthrough.AtStep(step), noSearch) {
			for id, part := range liveParts(n) {
				code := part.info.Code
				if code != "a2" && code != "cf2" {
					continue
				}
				if other := holder[id]; other != "" && other != code {
					t.Errorf("at step %d, %s has the slot of %s", step, code, other)
				}
				holder[id] = code
			}
		}
	}
	if len(holder) != 2 {
		t.Errorf("the racing events have the slots %v, want 2 slots", holder)
	}
}

func TestSearchMovesNoEvent(t *testing.T) {
	a := parseLink(t, "kafka-kip-101?e=p1.f2.d1-2.d2-1.f2.d1-2")
	sr := newSlotReader(t, a.Scenario)
	slotsWith := func(in steprun.Inputs) (slots string, isPending bool) {
		r := in.Run(a)
		return allSlotCodes(newEventNodes(r, newNextEvents(r, fillEventEffects))), r.Result().IsPending()
	}
	early, wasPending := slotsWith(sr.Known())
	late, isPending := slotsWith(sr.Searching())
	if early != late || !wasPending || isPending {
		t.Errorf("the slots are %s (pending: %v), and then %s (pending: %v); want the same slots, pending only at first",
			early, wasPending, late, isPending)
	}
}

func TestElectionIsAButtonWithoutALeader(t *testing.T) {
	const threeOMs = "st1.bs2.r1-2.r1-2.c1.l2.cf1.cf2.cf2.bs3.r1-2.r1-3.r1-3.r1-3.c1.l2.l3.cf1.cf2.cf3.cf3.cf3"
	for _, c := range []struct{ name, link, node, want string }{
		{"within the bound", "hdds-17579?v=crash.on&e=cx1", "om2", "v=crash.on&e=cx1.el2-3"},
		{"beyond the bound", "hdds-17579?v=crash.on&e=el2.cx2", "om1", "v=terms.3.crash.on&e=el2.cx2.el1-3&allowed=terms.3"},
		{"in another model", "hdds-16832?v=crash.on&e=" + threeOMs + ".cx1", "b", "el2"},
		{"in a third", "hdds-17458?v=guard.on.crash.on.leader-change.on&e=cx1", "om2", "cx1.el2"},
		{"not while there is a leader", "hdds-17579?v=crash.on&e=el2.cx3", "om1", ""},
		{"not in a comparison", "hdds-17579?v=crash.on&e=el2.cx2&w=patched", "om1", ""},
	} {
		a := parseLink(t, c.link)
		got := ""
		for _, n := range newSlotReader(t, a.Scenario).nodesAt(a, noSearch) {
			for _, part := range liveParts(n) {
				if n.key == c.node && part.info.Sign == engine.Election {
					got = part.event.Link.Href
				}
			}
		}
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: the election leads to %q, want %q", c.name, got, c.want)
		}
	}
}

// ownRuns has, for the presets that readers meet first, events that cause the failure after "Start your own run".
var ownRuns = map[string]string{
	"hdds-17458?p=report": "a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2",
	"hdds-17579?p=report": "w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.cf2.rd2-d",
	"hdds-17579?p=lesson": "w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.cf2.rd2-d",
	"hdds-16832?p=report": "el2.r2-3.c2.cf2.sn2.n2-1.in1",
	"hdds-16804?p=lesson": "s1-2-r.dp1.p1.s1-1-r.dp1.fo2.s1-1-r.dp1.f1-2-r-1.p1.cl1-1-r-1",
	"hdds-16810?p=report": "st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.st3-2-1.f3-2.rp3-2-0.rp3-2-1.ra3",
}

// startOwnRun returns where "Start your own run" leads from a link.
func startOwnRun(t *testing.T, link string) (slotReader, address.Address) {
	a := parseLink(t, link)
	sr := newSlotReader(t, a.Scenario)
	return sr, parseLink(t, related.OwnRunButton(sr.Known().Run(a)).Link.Href)
}

func TestButtonsReachEachFailure(t *testing.T) {
	for link, codes := range ownRuns {
		sr, a := startOwnRun(t, link)
		for code := range strings.SplitSeq(codes, ".") {
			if !slices.ContainsFunc(sr.nodesAt(a, noSearch), func(n *nodeEvents) bool { return slices.Contains(slotCodes(n), code) }) {
				t.Errorf("%s has no button for %s", a, code)
			}
			event, _ := a.Scenario.Schedule(code)
			a = a.Then(event[0])
		}
		end := analysis.Analyze(analysis.ReplayOnly(), a)
		if end.Extended.OutcomeAt(a.Step) != analysis.Failed || end.RunEnding().Conclusion.IsOtherProblem {
			t.Errorf("%s lacks the ticket's failure", a)
		}
	}
}

// TestMostEventsHaveAButton takes random events other than faults, including those that are only in a menu.
func TestMostEventsHaveAButton(t *testing.T) {
	const runs = 10
	for link := range ownRuns {
		sr, start := startOwnRun(t, link)
		possible := 0
		hidden := 0
		for seed := range uint64(runs) {
			run := withRandomEvents(start, seed, false)
			for step := start.Step; step <= run.Step; step++ {
				for _, n := range sr.nodesAt(run.AtStep(step).Truncated(), noSearch) {
					events := slices.DeleteFunc(slices.Clone(n.enabled), Event.isFault)
					possible += len(events)
					hidden += len(slices.DeleteFunc(events, n.hasButton))
				}
			}
		}
		if 100*hidden > 5*possible {
			t.Errorf("%s: %d of %d possible events have no button", start, hidden, possible)
		}
	}
}
