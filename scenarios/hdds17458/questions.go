package hdds17458

import "interleave/engine"

// questions are offered on the page about the report.
func questions() []engine.Question {
	return []engine.Question{
		{Words: "Can om2 delete the bucket while om1 refuses to?", Ask: "om1/answer/4=CONTAINS_SNAPSHOT om2/answer/4=OK"},
		{Words: "Can the bucket stay in only one RocksDB, after both OMs have flushed everything?", Ask: "om1/flushed=4 om2/flushed=4 bucket/b differs"},
		{Words: "With the patch, can the bucket still stay in only one RocksDB?", Ask: "om1/flushed=4 om2/flushed=4 bucket/b differs", Setup: "patched"},
	}
}
