package read

import (
	"strings"

	"interleave/engine/recorded/internal/trace"
)

// anchors find lines whose beginning a tool is known to write. The first group of each pattern is
// what another program has put in front: a time stamp, the name of a container, a quote mark.
var anchors = []lineMarker{
	newPrefixedLineMarker(": <", `(?:State |STATE )?\d+: <(?:Initial predicate|.*\bline \d+|[^<]*>\s*$)`),
	newPrefixedLineMarker("by the initial state", `(?:Error: )?(?:Invariant|Property) \S+ is violated by the initial state:?\s*$`),
	newPrefixedLineMarker("State ", `\[State \d+\]|State \d+:\s*$`),
	newPrefixedLineMarker("digraph DiskGraph", `(?:strict )?digraph DiskGraph \{\s*$`),
	newPrefixedLineMarker(" ==", `(?:State[01]|STATE_1|CounterExample) ==`),
	newPrefixedLineMarker("_TEAction", `_TEAction \|->`),
	newPrefixedLineMarker("TLC2 Version", `TLC2 Version`),
	newPrefixedLineMarker(`"#meta"`, `\{?\s*"#meta"\s*:`),
	newPrefixedLineMarker(`"counterexample"`, `\{?\s*"counterexample"\s*:`),
	newPrefixedLineMarker(`"vars"`, `\{?\s*"vars"\s*:\s*\[`),
	// A bracket could stand in any sentence, so only quote marks and time stamps count before it.
	newLineMarker("[", commonPrefix+`\[\s*(?:$|\{")`),
	newLineMarker("{", commonPrefix+`\{\s*(?:$|")`),
}

const commonPrefix = `(>[> ]*|\[?\d{4}-\d\d-\d\d[T ][\d:.,]+Z?\]? )\s*`

// newPrefixedLineMarker returns a marker with a prefix that cannot be the beginning of JSON or of a
// string.
func newPrefixedLineMarker(needle, pattern string) lineMarker {
	return newLineMarker(needle, `([^{"]*?)(?:`+pattern+`)`)
}

// removeLinePrefix removes the prefix, such as a time stamp, that another program has put before the lines. It
// takes a sample prefix from a line that [anchors] recognize, and cuts each prefix of the same shape.
func removeLinePrefix(text string) string {
	prefix := findLinePrefix(text)
	if strings.TrimSpace(prefix) == "" {
		return text // every parser ignores indentation
	}
	shape := strings.TrimSpace(prefix)
	padding := len(prefix) - len(strings.TrimRight(prefix, " \t"))
	return mapLines(text, func(line string) string {
		rest, ok := cutSimilarPrefix(strings.TrimLeft(line, " \t"), shape)
		if !ok {
			return line
		}
		spaces := len(rest) - len(strings.TrimLeft(rest, " \t"))
		return rest[min(spaces, padding):]
	})
}

func findLinePrefix(text string) string {
	for _, a := range anchors {
		for _, line := range linesWith(text, a.needle) {
			if m := a.pattern.FindStringSubmatch(trace.TruncateLineForMatching(line)); m != nil {
				return m[1]
			}
		}
	}
	return ""
}

// cutSimilarPrefix cuts off the beginning of a line if it equals shape, apart from the values of
// numbers and the amount of white space.
func cutSimilarPrefix(line, shape string) (rest string, ok bool) {
	const digits, spaces = "0123456789", " \t"
	for shape != "" {
		switch {
		case strings.IndexByte(spaces, shape[0]) >= 0:
			shape = strings.TrimLeft(shape, spaces)
			line = strings.TrimLeft(line, spaces)
		case line == "":
			return "", false
		case strings.IndexByte(digits, shape[0]) >= 0 && strings.IndexByte(digits, line[0]) >= 0:
			shape = strings.TrimLeft(shape, digits)
			line = strings.TrimLeft(line, digits)
		case shape[0] == line[0]:
			shape = shape[1:]
			line = line[1:]
		default:
			return "", false
		}
	}
	return line, true
}
