package hdds16804

import "interleave/engine"

// questions are offered on the page about the report.
func questions() []engine.Question {
	return []engine.Question{
		{Words: "Can d1 lose a command of the new leader?", Ask: "d1/lost≠empty"},
		{Words: "Can d1 be running a task of term 1 when it knows term 2?", Ask: `d1/term=2 d1/running="c1 reconcile t1"`},
		{Words: "With the patch, can d1 still lose a command?", Ask: "d1/lost≠empty", Setup: "patched"},
	}
}
