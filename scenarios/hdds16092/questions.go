package hdds16092

import "interleave/engine"

// questions are offered on the page about the report.
func questions() []engine.Question {
	return []engine.Question{
		{Words: "Can om1 have flushed more than its transaction index says?", Ask: "om1/index=2 om1/rows=3"},
		{Words: "Can om1 terminate when it restarts?", Ask: "om1/state=TERMINATED"},
		{Words: "With the patch, can om1 still terminate?", Ask: "om1/state=TERMINATED", Setup: "patched"},
	}
}
