package read

import (
	"cmp"
	"slices"
	"strings"
)

// Names that programs give these fields, the likeliest first.
var (
	processNames = []string{
		"process", "nid", "node", "nodeid", "node_id", "proc", "server", "replica", "member", "peer", "actor",
		"self", "instance", "host", "pid", "thread", "id",
	}
	eventNames = []string{"event", "name", "action", "op", "operation", "type", "kind", "msg", "message"}
	// rareEventNames count only if the field with a likelier name would lose lines.
	rareEventNames = []string{"function", "call", "method", "cmd", "command"}
)

// guessAsFirstEdition guesses the fields that are not given as the first releases did. The IDs of logs depend on
// it, so it must not change. known lists all fields in the order of the file, and count says how many lines have
// each.
func (f Fields) guessAsFirstEdition(lines []logLine, known []string, count map[string]int) Fields {
	if f.Process == "" {
		f.Process = guessProcessField(lines, candidateFields(processNames, known, count, f.Event), count)
	}
	if f.Event != "" {
		return f
	}
	events := candidateFields(eventNames, known, count, f.Process)
	if len(events) > 0 {
		events = append(events, candidateFields(rareEventNames, known, count, f.Process)...)
	}
	lines, _ = logLayout{Fields: f}.keepEventLines(lines)
	most := 0
	for _, path := range events {
		if n := countLinesWithField(lines, path); n > most && !isNearlyAsFrequent(most, n) {
			f.Event = path
			most = n
		}
	}
	return f
}

// isNearlyAsFrequent reports whether a field that occurs in fewer lines (most) is as good as a field that occurs in
// n lines. It is if the difference is less than 5% of n. The few other lines are then headers or notes, not events.
func isNearlyAsFrequent(most, n int) bool { return most > 0 && 20*(n-most) < n }

// candidateFields returns the fields that have one of the names, the likeliest first. If several fields have the
// same name, the field that occurs in more lines is likelier.
func candidateFields(names, known []string, count map[string]int, except string) []string {
	const maxPerName = 3
	var all []string
	for _, name := range names {
		var paths []string
		for _, path := range known {
			if path != except && strings.EqualFold(path[strings.LastIndexByte(path, '.')+1:], name) {
				paths = append(paths, path)
			}
		}
		slices.SortStableFunc(paths, func(a, b string) int { return cmp.Compare(count[b], count[a]) })
		all = append(all, paths[:min(len(paths), maxPerName)]...)
	}
	return all
}

// guessProcessField returns the likeliest field that names processes, unless another one keeps more
// than twice as many lines.
func guessProcessField(lines []logLine, paths []string, count map[string]int) string {
	best := ""
	for _, path := range paths {
		if count[path] > 2*count[best] && !looksLikeRequestID(lines, path) {
			best = path
		}
	}
	return best
}

func countLinesWithField(lines []logLine, path string) int {
	n := 0
	for _, l := range lines {
		if _, ok := lookupPath(l.object, path); ok {
			n++
		}
	}
	return n
}

func looksLikeRequestID(lines []logLine, path string) bool {
	return readColumn(lines, path).looksLikeRequestID(path)
}
