package hdds16832

import "interleave/engine"

// questions are offered on the page about the report.
func questions() []engine.Question {
	return []engine.Question{
		{Words: "Can the snapshot provider of om1 lack one of its peers?", Ask: `a/peers="b c" a/provider=c`},
		{Words: "Can om2 become the leader while the snapshot provider of om1 lacks it?", Ask: "b/role=LEADER a/provider=c"},
		{Words: "Can the leader purge an entry that om1 does not have yet?", Ask: "b/role=LEADER b/log/4=purged a/log/4=-"},
	}
}
