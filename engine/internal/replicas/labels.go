package replicas

import (
	"strings"

	"interleave/engine/scene"
)

// CommittedWord is the word that pages use for the stored entries up to a commit index. The label of the mark for
// that index also begins with it.
const CommittedWord = "committed"

// CountCommitted returns the number of committed entries in a log. It takes that from the log's "committed" mark,
// or else from the position in its data.
func CountCommitted(log scene.Place) int {
	for _, m := range log.Marks {
		if strings.HasPrefix(m.Label, CommittedWord+" ") {
			return m.Through
		}
	}
	if log.Data == nil || log.Data.Kind != scene.Entries {
		return 0
	}
	return log.Data.Position
}

// trimRemark returns a label without its remark in parentheses, which is no part of the value.
func trimRemark(label string) string {
	value, _, _ := strings.Cut(label, " (")
	return value
}
