package address_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/address"
)

// Choosing another event keeps the rest of the old run as a branch. Choosing a branch's first event
// returns to that branch.
func TestBranches(t *testing.T) {
	const start = "/s/hdds-17458?e=a1.a1.a1.s1.f1&k=2"
	for _, c := range []struct {
		what string
		do   func(address.Address) address.Address
		want string
	}{
		{"another event", event("a2"), "/s/hdds-17458?e=a1.a1.a2&b=2.a1.s1.f1"},
		{"the next one", event("a1"), "/s/hdds-17458?e=a1.a1.a1.s1.f1&k=3"},
		{"and back on the branch", both(event("a2"), step(2), event("a1")), "/s/hdds-17458?e=a1.a1.a1.s1.f1&k=3&b=2.a2"},
		{"two branches", both(event("a2"), step(2), event("s1")), "/s/hdds-17458?e=a1.a1.s1&b=2.a1.s1.f1.2.a2"},
		{"of a branch", both(event("a2"), event("a2"), step(3), event("s2")), "/s/hdds-17458?e=a1.a1.a2.s2&b=2.a1.s1.f1.3.a2"},
		{"from before both", both(event("a2"), step(1), event("s1")), "/s/hdds-17458?e=a1.s1&b=1.a1.a1.s1.f1.1.a1.a2"},
		{"the first in place", both(event("a2"), turn(0)), "/s/hdds-17458?e=a1.a1.a1.s1.f1&k=3&b=2.a2"},
		{"longer is no branch", both(step(5), event("a2")), "/s/hdds-17458?e=a1.a1.a1.s1.f1.a2"},
		{
			what: "what is ahead forgotten",
			do:   both(event("a2"), event("a2"), step(3), event("s2"), step(2), address.Address.Truncated),
			want: "/s/hdds-17458?e=a1.a1&b=2.a1.s1.f1",
		},
		{
			what: "a branch forgotten",
			do:   both(event("a2"), func(a address.Address) address.Address { return a.Without(a.Branches[0]) }),
			want: "/s/hdds-17458?e=a1.a1.a2",
		},
		{
			what: "the fourth takes the place of the shortest",
			do: both(
				event("a2"), event("a2"),
				step(2), event("s1"), event("f1"),
				step(2), event("s2"), event("f2"),
				step(2), event("p1"),
			),
			want: "/s/hdds-17458?e=a1.a1.p1&b=2.a1.s1.f1.2.a2.a2.2.s2.f2",
		},
	} {
		a, err := parse(t, start)
		if err != nil {
			t.Fatal(err)
		}
		if got := c.do(a).String(); got != c.want {
			t.Errorf("%s: %s, want %s", c.what, got, c.want)
		}
	}
}

func event(code string) func(address.Address) address.Address {
	return func(a address.Address) address.Address {
		events, _ := a.Scenario.Schedule(code)
		return a.Then(events[0])
	}
}

func step(n int) func(address.Address) address.Address {
	return func(a address.Address) address.Address { return a.AtStep(n) }
}

func turn(i int) func(address.Address) address.Address {
	return func(a address.Address) address.Address { return a.Turn(a.Branches[i]) }
}

func both(all ...func(address.Address) address.Address) func(address.Address) address.Address {
	return func(a address.Address) address.Address {
		for _, do := range all {
			a = do(a)
		}
		return a
	}
}

// After any sequence of choices, an address parses back to itself and has at most three branches of 40
// events. No branch is a prefix of another path, and Loses reports exactly the paths that were dropped.
func TestBranchesOfAnyRun(t *testing.T) {
	codes := []string{"a1", "a2", "s1", "s2"}
	rapid.Check(t, func(t *rapid.T) {
		a := address.Of(all[0], all[0].Default(), nil)
		for range rapid.IntRange(1, 60).Draw(t, "steps") {
			before := a
			switch rapid.IntRange(0, 9).Draw(t, "what") {
			case 0:
				a = a.AtStep(rapid.IntRange(0, len(a.Schedule)).Draw(t, "step"))
				continue
			case 1:
				if len(a.Branches) == 0 {
					continue
				}
				a = a.Turn(rapid.SampledFrom(a.Branches).Draw(t, "branch"))
			default:
				a = event(rapid.SampledFrom(codes).Draw(t, "event"))(a)
			}
			holds(t, a)
			lost := before.Loses(a)
			for _, path := range paths(before) {
				said := slices.ContainsFunc(lost, func(l engine.Schedule) bool { return slices.Equal(l, path) })
				held := slices.ContainsFunc(paths(a), func(p engine.Schedule) bool { return hasPrefix(p, path) })
				if held == said {
					t.Fatalf("from %s to %s: Loses reports the path %v: %v, want %v", before, a, path, said, !held)
				}
			}
		}
	})
}

func paths(a address.Address) []engine.Schedule {
	all := []engine.Schedule{a.Schedule}
	for _, b := range a.Branches {
		all = append(all, a.Path(b))
	}
	return all
}

func hasPrefix(path, prefix engine.Schedule) bool {
	return len(path) >= len(prefix) && slices.Equal(path[:len(prefix)], prefix)
}

func holds(t *rapid.T, a address.Address) {
	path, query, _ := strings.Cut(a.String(), "?")
	back, err := address.Parse(all, path, query)
	if err != nil || back.String() != a.String() {
		t.Fatalf("the address is read back as %s, %v, want %s", back, err, a)
	}
	if len(a.Branches) > address.MaxBranches {
		t.Fatalf("%s holds %d branches, want at most %d", a, len(a.Branches), address.MaxBranches)
	}
	for i, p := range paths(a) {
		if i > 0 && len(a.Branches[i-1].Events) > address.MaxBranch {
			t.Fatalf("%s has a branch of %d events, want at most %d", a, len(a.Branches[i-1].Events), address.MaxBranch)
		}
		for j, q := range paths(a) {
			continuesRun := i == 0 && len(p) < len(q) // a branch may go on where the run ends
			if i != j && hasPrefix(q, p) && !continuesRun {
				t.Fatalf("%s holds the path %v also as the beginning of %v, want each path once", a, p, q)
			}
		}
	}
}
