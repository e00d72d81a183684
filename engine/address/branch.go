package address

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/internal/prefix"
	"interleave/engine/quote"
)

// Limits of the branches in an address.
const (
	MaxBranches = 3
	MaxBranch   = 40 // events
)

// Branch is another continuation of the run, which the reader has left and can return to. It shares the first Step
// events with the schedule, and then continues with Events.
type Branch struct {
	Step   int // the number of events that it shares with the schedule
	Events engine.Schedule
}

// Path returns the whole schedule of a branch.
func (a Address) Path(b Branch) engine.Schedule {
	return append(a.Schedule[:b.Step:b.Step], b.Events...)
}

// BranchTo returns the address of a step of another schedule. The old schedule and its branches become branches of the
// new schedule, within the limits [MaxBranches] and [MaxBranch].
func (a Address) BranchTo(schedule engine.Schedule, step int) Address {
	left := []engine.Schedule{a.Schedule}
	for _, b := range a.Branches {
		left = append(left, a.Path(b))
	}
	newest := a.Schedule
	a.Schedule = schedule
	a.Tail = 0
	a.Display.Ending = a.Display.Ending && startsWith(schedule, newest)
	all := slices.DeleteFunc(a.branchesFromPaths(left), func(b Branch) bool { return len(b.Events) > MaxBranch })
	// Keep the run that the reader is leaving, and then the longest branches: a short one is easy to redo.
	slices.SortStableFunc(all, func(x, y Branch) int {
		xIsNewest := slices.Equal(a.Path(x), newest)
		yIsNewest := slices.Equal(a.Path(y), newest)
		if xIsNewest && !yIsNewest {
			return -1
		}
		if yIsNewest && !xIsNewest {
			return 1
		}
		return len(y.Events) - len(x.Events)
	})
	a.Branches = all[:min(len(all), MaxBranches)]
	if a.Play.Name != "" {
		a.Branches = nil // a challenge keeps no branches
	}
	a.sortBranches()
	return a.AtStep(step)
}

// Loses returns the runs that are lost by going from address a to address to. It checks a's schedule
// and each of a's branches. A run is not lost if to.Schedule, or one of to.Branches, begins with it.
func (a Address) Loses(to Address) []engine.Schedule {
	var all []engine.Schedule
	left := []engine.Schedule{a.Schedule}
	for _, b := range a.Branches {
		left = append(left, a.Path(b))
	}
	for _, path := range left {
		held := startsWith(to.Schedule, path)
		for _, b := range to.Branches {
			held = held || startsWith(to.Path(b), path)
		}
		if !held {
			all = append(all, path)
		}
	}
	return all
}

// Turn returns the address with a branch in place of the schedule, at the first step of that
// branch.
func (a Address) Turn(b Branch) Address { return a.BranchTo(a.Path(b), b.Step+1) }

// Without returns the address without one of its branches.
func (a Address) Without(b Branch) Address {
	isSame := func(x Branch) bool { return x.Step == b.Step && slices.Equal(x.Events, b.Events) }
	a.Branches = slices.DeleteFunc(slices.Clone(a.Branches), isSame)
	return a.withoutStaleParts()
}

// branchesFromPaths converts whole runs to branches of the schedule. It leaves out a run that is a prefix of the
// schedule or of another run.
func (a Address) branchesFromPaths(paths []engine.Schedule) []Branch {
	var all []Branch
	for i, path := range paths {
		contained := startsWith(a.Schedule, path)
		for j, other := range paths {
			isPreferred := len(other) > len(path) || j < i // of two equal runs, the first stays
			if !contained && isPreferred {
				contained = startsWith(other, path)
			}
		}
		if !contained {
			n := prefix.CommonLength(a.Schedule, path)
			all = append(all, Branch{n, path[n:]})
		}
	}
	return all
}

// sortBranches sorts the branches by step and then by events, so that equal addresses give equal links.
func (a Address) sortBranches() {
	slices.SortFunc(a.Branches, func(x, y Branch) int {
		if x.Step != y.Step {
			return x.Step - y.Step
		}
		return strings.Compare(a.Scenario.Codes(x.Events), a.Scenario.Codes(y.Events))
	})
}

func startsWith(whole, part engine.Schedule) bool {
	return len(part) <= len(whole) && prefix.CommonLength(whole, part) == len(part)
}

// readBranches reads b, which lists a step number and event codes for each branch: "3.a1.a2.5.f1" has
// two branches. A branch with an unknown event is left out, and the page says so.
func (a *Address) readBranches(b string) error {
	if b == "" {
		return nil
	}
	var paths []engine.Schedule
	items := strings.Split(b, ".")
	for i := 0; i < len(items); {
		step, err := strconv.Atoi(items[i])
		if err != nil || step < 0 {
			return malformedLinkError(a.Scenario, "In b each branch begins with the number of a step, as in 3.a1.a2, not with %s.", quote.Input(items[i]))
		}
		end := i + 1
		for end < len(items) && !isStepNumber(items[end]) {
			end++
		}
		events, unknown := a.Scenario.Schedule(strings.Join(items[i+1:end], "."))
		i = end
		switch {
		case unknown != nil:
			name := quote.Input(unknown[0])
			note := fmt.Sprintf("The branch from step %d is left out: %s has no event %s.", step, a.Scenario.Issue, name)
			a.Warnings = append(a.Warnings, note)
		case step > len(a.Schedule) && a.Unknown != nil:
			a.Warnings = append(a.Warnings, fmt.Sprintf("The branch from step %d is left out: the run ends before it.", step))
		case step > len(a.Schedule):
			return malformedLinkError(a.Scenario, "b has a branch from step %d, but the run ends at step %d.", step, len(a.Schedule))
		case len(events) == 0:
			return malformedLinkError(a.Scenario, "b has a branch from step %d without events.", step)
		case len(events) > MaxBranch:
			return malformedLinkError(a.Scenario, "The branch from step %d has %d events. A link keeps at most %d.", step, len(events), MaxBranch)
		default:
			paths = append(paths, append(a.Schedule[:step:step], events...))
		}
	}
	if len(paths) > MaxBranches {
		return malformedLinkError(a.Scenario, "b has %d branches. A link keeps at most %d.", len(paths), MaxBranches)
	}
	a.Branches = a.branchesFromPaths(paths)
	a.sortBranches()
	return nil
}

// isStepNumber reports whether an item of b begins the next branch.
func isStepNumber(item string) bool { return item != "" && item[0] >= '0' && item[0] <= '9' }

// formatBranches returns the value of b: the step and the codes of each branch.
func (a Address) formatBranches() string {
	var items []string
	for _, b := range a.Branches {
		items = append(items, strconv.Itoa(b.Step), a.Scenario.Codes(b.Events))
	}
	return strings.Join(items, ".")
}
