package kit

import "interleave/engine"

// Tasks returns the two challenges with which a lesson ends, and names them. The first is bug. The
// second has the same start, buttons and goal in the setup patched, where nobody can reach that goal.
func Tasks(bug engine.Challenge, patched string, hints [3]string) []engine.Challenge {
	again := bug
	bug.Name, again.Name = "lesson", "lesson-patched"
	again.Setup, again.Solution, again.Hints = patched, "", hints
	again.Goal, again.Allows = "With the patch, can anybody still cause the bug? Try the same order.", "The goal is as before. "+bug.Goal
	return []engine.Challenge{bug, again}
}
