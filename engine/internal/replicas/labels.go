package replicas

import (
	"strings"

	"interleave/engine/scene"
)

// CommittedWord begins the mark of a commit index, and is what pages call the stored entries before it.
const CommittedWord = "committed"

// CountCommitted returns how many entries of a log are called committed. Its mark decides, or else its data.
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
