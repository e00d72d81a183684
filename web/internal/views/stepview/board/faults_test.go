package board

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
)

func TestFaultAddsNoLineOfButtons(t *testing.T) {
	testLinesAfterFaults(t, []*engine.Scenario{engine.Find(reports(), "hdds-17579")}, 1)
}

// testLinesAfterFaults injects a seeded fault, or two, at some steps of each report's main run.
func testLinesAfterFaults(t *testing.T, all []*engine.Scenario, runs int) {
	for _, s := range all {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			sr := newSlotReader(t, s)
			for _, injection := range sr.SeededInjections(runs) {
				before := sr.countLines(injection.Before)
				for node, count := range sr.countLines(injection.After) {
					if count > before[node] {
						t.Errorf("%s: %s has %d lines of buttons, and had %d before the fault, want no more",
							injection.After, node, count, before[node])
					}
				}
			}
		})
	}
}

// countLines returns the number of lines of buttons that each replica has at an address.
func (sr slotReader) countLines(a address.Address) map[string]int {
	r := sr.Known().Run(a)
	lines := map[string]int{}
	for _, n := range nodesOf(r, noSearch) {
		if n.hasButtons && isReplica(r, n.node) {
			lines[n.key] = len(n.plan.lineLengths())
		}
	}
	return lines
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
