//go:build long

package hdds16804

import (
	"errors"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/scenarios/internal/abstractiontest"
)

// abstractMachine returns the same setup with one container. README.md says why, and under which
// settings, that can follow every run.
func abstractMachine(u engine.Setup) engine.Machine {
	one, err := u.Read("containers=1")
	if err != nil {
		panic(err)
	}
	return one.Machine()
}

// containerImages returns a state as each of its containers sees it.
func (m *model) containerImages(s state) (all []state) {
	for c := int8(1); int(c) <= m.containerCount; c++ {
		one := s
		n := 0
		one.requests = requestList{}
		one.commandsLeft = int8(m.commandCount)
		for _, e := range s.requests {
			if e.container == c {
				e.container = 1
				one.requests[n] = e
				n++
				one.commandsLeft -= e.sendCount
			}
		}
		for i := range s.nodes {
			one.nodes[i] = s.nodes[i].Only(c)
		}
		all = append(all, one)
	}
	return all
}

func newCrossCheck(u engine.Setup) abstractiontest.CrossCheck[state] {
	type move = abstractiontest.Move[state]
	return abstractiontest.CrossCheck[state]{
		Model: u.Machine(), Abstract: abstractMachine(u), Images: newModel(u).containerImages,
		// Every run is finite, so it is enough that the abstraction stands still where the model does.
		Justifies: func(_ state, moves []move, _ move) bool {
			return slices.ContainsFunc(moves, func(m move) bool { return m.Fair })
		},
	}
}

func TestLargeAbstraction(t *testing.T) {
	abstractiontest.Verdicts(t, Scenario(), abstractMachine, "patched "+reportSize)
}

// TestLargeAbstractionFollows checks all states of small setups, and random runs at the report's size.
func TestLargeAbstractionFollows(t *testing.T) {
	for words, runs := range map[string]int{
		"shipped": 0, "patched": 0, "requeue-three": 0, "term-in-key-two": 0, "no-term-check-two": 0,
		"patched " + reportSize: 200, reportSize: 50,
	} {
		if err := newCrossCheck(abstractiontest.Setup(t, Scenario(), words)).Run(runs); err != nil {
			t.Errorf("checking the abstraction against the model in the setup %q: %v", words, err)
		}
	}
}

// TestUnsoundAbstractionIsNoticed removes the heartbeat, which stands in for another container's
// command that raises the term.
func TestUnsoundAbstractionIsNoticed(t *testing.T) {
	u := abstractiontest.Setup(t, Scenario(), "patched containers=2 heartbeat=off")
	if err := newCrossCheck(u).Run(0); !errors.Is(err, abstractiontest.ErrCannotFollow) {
		t.Errorf("the cross-check returns %v", err)
	}
}
