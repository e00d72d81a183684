package mutants

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/report/claimcheck"
)

// Guard names what violates a property or changes the answer to a claim. It
// proves that the check can fail.
type Guard struct {
	Name string // "property agreement" or "claim 17458-05"
	By   string // a setup, a mutation, or the claim's control run; empty: nothing does
}

func (g Guard) String() string {
	if g.By == "" {
		return g.Name + "  fails in nothing"
	}
	return g.Name + "  fails in " + g.By
}

// Guards returns, for each property and each claim, what makes it fail. For a property it looks at the unchanged
// setups first, and then at notices. At last it searches the mutants in the setups of the notes. A claim always
// has a control run, in which the same question has another answer.
func (l *Lab) Guards(ctx context.Context, notices []Notice) ([]Guard, error) {
	by, err := l.findWhatViolatesProperties(ctx, notices)
	if err != nil {
		return nil, err
	}
	var all []Guard
	for _, name := range l.propertyNames() {
		all = append(all, Guard{"property " + name, by[name]})
	}
	for _, c := range l.scenario.Claims {
		if c.Context() {
			continue
		}
		g := Guard{Name: "claim " + c.ID}
		if c.Control != "" {
			g.By = "its counter"
		}
		count := 0
		for _, n := range notices {
			if slices.Contains(n.Claims, c.ID) {
				count++
			}
		}
		switch {
		case count > 0:
			g.By += fmt.Sprintf(" and %d mutants", count)
		case claimcheck.Of(c) == claimcheck.BySearch:
			g.By += ", by search"
		}
		all = append(all, g)
	}
	return all, nil
}

// propertyNames returns the names of the properties of the declared setups.
func (l *Lab) propertyNames() []string {
	var names []string
	for _, v := range l.scenario.Rules() {
		names = append(names, v.Property)
	}
	return names
}

// findWhatViolatesProperties returns for each property the first setup or
// mutation that violates it, or makes it unreachable.
func (l *Lab) findWhatViolatesProperties(ctx context.Context, notices []Notice) (map[string]string, error) {
	by := map[string]string{}
	note := func(answers []explore.PropertyResult, complete bool, what string) {
		for _, a := range answers {
			isUnreachable := complete && a.Verdict == engine.NotReached
			if by[a.Name] == "" && (a.Verdict == engine.Violated || isUnreachable) {
				by[a.Name] = what
			}
		}
	}
	for i, u := range l.setups {
		note(l.baselineResult(ctx, i).Answers, true, u.Label())
	}
	left := slices.DeleteFunc(l.propertyNames(), func(name string) bool { return by[name] != "" })
	for _, n := range notices {
		if n.By != ByVerdict && n.By != ByClaim {
			continue
		}
		for _, name := range left {
			if by[name] == "" && n.Failing == name {
				by[name] = n.Mutation.String()
			}
		}
	}
	for _, n := range notices {
		left = slices.DeleteFunc(left, func(name string) bool { return by[name] != "" })
		if len(left) == 0 {
			break
		}
		if n.By == ByPanic || n.By == Equivalent {
			continue
		}
		mutant, panics, err := l.buildMutant(n.Mutation)
		if err != nil {
			return nil, err
		}
		for i, u := range l.notes.Setups {
			if !u.coversAction(n.Mutation.Action) {
				continue
			}
			after, err := l.searchMutant(ctx, mutant, u.Setup, l.baselineResult(ctx, i))
			if err != nil {
				return nil, err
			}
			if !panics.Load() {
				note(after.Answers, after.Complete, n.Mutation.String())
			}
		}
	}
	return by, nil
}

// Count says how many mutations are noticed in each way, such as "122 mutants:
// 43 noticed by a claim, …".
func Count(notices []Notice) string {
	var ways []string
	for _, by := range []By{ByClaim, ByVerdict, ByPanic, ByLength, ByStory, ByNothing, Equivalent} {
		n := 0
		for _, notice := range notices {
			if notice.By == by {
				n++
			}
		}
		ways = append(ways, fmt.Sprintf("%d %s", n, says[by]))
	}
	return fmt.Sprintf("%d mutants: %s", len(notices), strings.Join(ways, ", "))
}

var says = map[By]string{
	ByClaim: "noticed by a claim", ByVerdict: "by a verdict", ByPanic: "by a panic", ByLength: "by the length of a schedule alone",
	ByStory: "by what a story prints alone", ByNothing: "by nothing", Equivalent: "equivalent",
}

// Noticed reports whether a claim, a verdict or a panic reveals the mutation, or the mutant is equivalent. A
// change in the length of a schedule or in a story's output does not count, because only golden files check those.
func (n Notice) Noticed() bool {
	return n.By == ByClaim || n.By == ByVerdict || n.By == ByPanic || n.By == Equivalent
}
