package board

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/web/internal/steprun"
)

// buttonTexts returns what the buttons of a node say at a link. An idle part stands in parentheses.
func buttonTexts(t *testing.T, link, node string) (texts []string) {
	t.Helper()
	a := parseLink(t, link)
	for _, n := range newSlotReader(t, a.Scenario).nodesAt(a, noSearch) {
		if n.key != node {
			continue
		}
		for _, slot := range n.slots {
			var parts []string
			for _, part := range slot.parts {
				text := strings.ReplaceAll(part.text, "\u00a0", " ")
				if part.event == nil {
					text = "(" + text + ")"
				}
				parts = append(parts, text)
			}
			texts = append(texts, strings.Join(parts, " | "))
		}
	}
	return texts
}

func TestButtonsFollowTheRoleAndTheChoices(t *testing.T) {
	const untilNotified = "st1.bs2.r1-2.r1-2.c1.l2.cf1.cf2.cf2.bs3.r1-2.r1-3.r1-3.r1-3.c1.l2.l3.cf1.cf2.cf3.cf3.cf3" +
		".el2.r2-3.c2.cf2.sn2.n2-1"
	for _, c := range []struct {
		name, link, node string
		want             []string
	}{
		{
			name: "a choice of peers splits its button",
			link: "hdds-17579?v=before.1.after.0&e=w1",
			node: "om1",
			want: []string{"Send: om2 | om3", "(Commit)", "(Queue)", "(Apply)"},
		},
		{
			name: "the half just taken stays",
			link: "hdds-17579?v=before.1.after.0&e=w1.r1-2",
			node: "om1",
			want: []string{"(Send: om2) | om3", "Commit 2", "(Queue)", "(Apply)"},
		},
		{
			name: "one step later the other half is whole",
			link: "hdds-17579?v=before.1.after.0&e=w1.r1-2.c1",
			node: "om1",
			want: []string{"Send to om3", "(Commit)", "Queue 2", "(Apply)"},
		},
		{
			name: "two elections share one button",
			link: "hdds-17579?v=before.1.after.0&e=w1.r1-2.c1",
			node: "om2",
			want: []string{"Get heartbeat", "Elect", "(Queue)", "(Apply)", "(Flush)"},
		},
		{
			name: "an election that needs another setting has the usual place",
			link: "hdds-17579?v=crash.on&e=el2.cx2",
			node: "om1",
			want: []string{"(Get heartbeat)", "Elect", "(Queue)", "(Apply)"},
		},
		{
			name: "a follower waits for a heartbeat",
			link: "hdds-16832?k=52&p=report",
			node: "a",
			want: []string{"Log the error", "(Elect)", "(Apply)", "(Snapshot)"},
		},
		{
			name: "Reconnect shares the first place with a step of an install",
			link: "hdds-16832?v=cut.on&e=" + untilNotified + ".ct1",
			node: "a",
			want: []string{"Connect | Install", "(Elect)", "(Apply)", "(Snapshot)"},
		},
		{
			name: "a task is arranged like Run",
			link: "hdds-16832/challenge/try-it-yourself",
			node: "b",
			want: []string{"(Send)", "Elect", "(Apply)", "(Snapshot)"},
		},
		{
			name: "each choice with a button of its own has a name while it is idle",
			link: "hdds-16810?k=7&p=report",
			node: "d2",
			want: []string{"(Ask d1 first)", "(Ask d3 first)"},
		},
	} {
		if diff := cmp.Diff(c.want, buttonTexts(t, c.link, c.node)); diff != "" {
			t.Errorf("%s: the buttons of %s at %s (-want +got):\n%s", c.name, c.node, c.link, diff)
		}
	}
}

// electionsOf returns the text and the event of each button for an election that a node has in a run.
func electionsOf(r *steprun.Run, node string) (buttons []string) {
	for _, n := range newEventNodes(r, PossibleEvents([]*steprun.Run{r})) {
		for _, part := range liveParts(n) {
			if n.key == node && steprun.IsElection(part.info) {
				buttons = append(buttons, strings.ReplaceAll(part.text, "\u00a0", " ")+": "+part.info.Code)
			}
		}
	}
	return buttons
}

func TestElectButtons(t *testing.T) {
	const (
		replicated = "hdds-17579?v=before.1.after.0&e=w1.r1-2"
		both       = "Elect: el2, Elect with om3: el2-3"
	)
	for _, c := range []struct {
		name, link, want string
		isVote           bool
	}{
		{name: "the handover, if Next takes no election", link: replicated, want: "Elect: el2"},
		{name: "the run's next election", link: replicated + ".el2-3&k=2", want: "Elect: el2-3"},
		{name: "the only possible election", link: "hdds-17579?v=crash.on&e=cx1", want: "Elect: el2-3"},
		{name: "a vote", link: replicated + ".el2-3&k=2", want: both, isVote: true},
		{name: "a vote before the handover", link: replicated + ".el2&k=2", want: both, isVote: true},
		{
			name:   "a vote between two voters",
			link:   "hdds-17579?v=crash.on&e=cx1.rs1",
			want:   "Elect with om1: el2-1, with om3: el2-3",
			isVote: true,
		},
		{name: "a challenge", link: "hdds-17579/challenge/stale-read?e=w1.r1-2", want: both},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := parseLink(t, c.link)
			in := newSlotReader(t, a.Scenario).Known()
			if c.isVote {
				in.VotedRun = &a
			}
			r := in.Run(a)
			if got := strings.Join(electionsOf(r, "om2"), ", "); got != c.want {
				t.Errorf("at %s, om2 has the buttons %q, want %q", a, got, c.want)
			}
			if c.isVote && slices.ContainsFunc(PossibleEvents([]*steprun.Run{r}), Event.comesNextInRun) {
				t.Errorf("the vote at %s marks the event that Next takes", a)
			}
		})
	}
}

// The counterexample of this run begins with an election that is not the handover.
func TestElectTakesTheElectionOfTheCounterexample(t *testing.T) {
	a := parseLink(t, "hdds-17579?v=before.1.after.0.stall.on&e=w1.st2-1.r1-2.c1.h1")
	r := newSlotReader(t, a.Scenario).Searching().Run(a)
	if got, want := electionsOf(r, "om2"), []string{"Elect: el2-3"}; !slices.Equal(got, want) {
		t.Errorf("at %s, om2 has the buttons %q, want %q", a, got, want)
	}
}

func TestLinesHaveNoHoles(t *testing.T) {
	for _, c := range []struct {
		slots      int
		beginsWide bool
		want       []int
	}{
		{slots: 1, want: []int{1}},
		{slots: 3, want: []int{3}},
		{slots: 3, beginsWide: true, want: []int{2, 1}},
		{slots: 4, want: []int{2, 2}},
		{slots: 5, want: []int{2, 3}},
		{slots: 6, want: []int{3, 3}},
		{slots: 6, beginsWide: true, want: []int{2, 4}},
		{slots: 7, want: []int{2, 2, 3}},
	} {
		plan := make(slotPlan, c.slots)
		plan[0].kind = engine.EventKind{Splits: c.beginsWide}
		if got := plan.lineLengths(); !slices.Equal(got, c.want) {
			t.Errorf("%d slots (the first is wide: %t) have the lines %v, want %v", c.slots, c.beginsWide, got, c.want)
		}
	}
}

func TestShortLabelHasItsCommandAsTheTip(t *testing.T) {
	a := parseLink(t, "hdds-17579?v=before.1.after.0&e=w1")
	om1 := newSlotReader(t, a.Scenario).nodesAt(a, noSearch)[1]
	tip, _ := om1.slots[0].parts[1].liveAttributes("")["data-tip"].(string)
	if first, _, _ := strings.Cut(tip, "\n"); first != "Send to om3" {
		t.Errorf("the tip of the half %q begins with %q, want its whole command", om1.slots[0].parts[1].text, first)
	}
}
