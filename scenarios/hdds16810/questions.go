package hdds16810

import "interleave/engine"

// questions are offered on the page about the report.
func questions() []engine.Question {
	return []engine.Question{
		{Words: "Can d2 report BCSID 4 and lack a chunk?", Ask: "d2/container/bcsid=4 d2/container/held≠4"},
		{Words: "Can SCM force close the replica on d2?", Ask: "scm/force-close=d2"},
		{Words: "With the patch, can SCM still force close the replica on d2?", Ask: "scm/force-close=d2", Setup: "patched"},
	}
}
