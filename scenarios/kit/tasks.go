package kit

import "interleave/engine"

// Tasks returns the two challenges with which a walkthrough ends, and gives them their names. The first is bug, in which
// the reader must cause the failure. The second has the same start, buttons and goal, but uses the setup named
// by patched, in which the goal cannot be reached.
//
// These fields of bug make it a task:
//
//   - Setup and Property are those of the run that the walkthrough's summary shows.
//   - Start has the first events of that run, so that at most twelve are left.
//   - Buttons has the faults that the bug needs, and harmless events. They may lead to at most 5,000
//     states, in each of the two setups. "*" is a wildcard.
//   - While has the values that the failure needs besides the violated property.
//   - Solution is a shortest counterexample from Start.
func Tasks(bug engine.Challenge, patched string, hints [3]string) []engine.Challenge {
	again := bug
	bug.Name = "lesson"
	again.Name = "lesson-patched"
	again.Setup = patched
	again.Solution = ""
	again.Hints = hints
	again.Goal = "With the patch, can anybody still cause the bug? Try the same order."
	again.Allows = "The goal is as before. " + bug.Goal
	return []engine.Challenge{bug, again}
}
