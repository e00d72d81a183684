package hdds17579

import "interleave/engine"

// questions are offered on the page about the report.
func questions() []engine.Question {
	return []engine.Question{
		{Words: "Can om2 report ready with two writes of term 1 in its apply queue?", Ask: `om2/status=LEADER_AND_READY om2/execution-queue="2 3"`},
		{Words: "Can om2 return KEY_NOT_FOUND for an acknowledged write?", Ask: `om2/would/default="w1 KEY_NOT_FOUND"`},
		{Words: "With the patch, can om2 still return KEY_NOT_FOUND for an acknowledged write?", Ask: `om2/would/default="w1 KEY_NOT_FOUND"`, Setup: "patched"},
	}
}
