package hdds13086

import "interleave/engine"

// questions are offered on the page about the report.
func questions() []engine.Question {
	return []engine.Question{
		{Words: "Can d1 reconcile the same container twice at once?", Ask: `d1/running="d2+d3 d2+d4"`},
		{Words: "With the patch, can d1 still reconcile it twice at once?", Ask: `d1/running="d2+d3 d2+d4"`, Setup: "patched"},
		{Words: "With the patch, can d1 forget to ask d4?", Ask: "d1/peer/d4=lost", Setup: "patched"},
	}
}
