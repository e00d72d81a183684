package read

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
)

// newPrefixReader returns a function that gives the text before the object of a line.
func newPrefixReader() func(logLine) string {
	texts := map[*logFile][]string{}
	return func(l logLine) string {
		if texts[l.file] == nil {
			texts[l.file] = strings.Split(l.file.decoded, "\n")
		}
		prefix, _, _ := strings.Cut(trace.TruncateLineForMatching(texts[l.file][l.number-1]), "{")
		return prefix
	}
}

// An origin is what the prefix of a line says about its writer, from the widest part to the narrowest, such as a pod
// and its container. A part may be empty.
type origin [3]string

// namesInPrefixes returns for each line the name of the node that its prefix gives, or "". It uses only the parts of
// the origins that tell nodes apart.
func namesInPrefixes(lines []logLine) column {
	prefixOf := newPrefixReader()
	origins := make([]origin, len(lines))
	for i, l := range lines {
		origins[i] = parseOrigin(prefixOf(l))
	}
	names := make(column, len(lines))
	for part := range len(origin{}) {
		parts := make(column, len(lines))
		for i, o := range origins {
			parts[i] = o[part]
		}
		isPID := part == 2 // it changes with each restart
		if !parts.hasSeveralValues() || names.determines(parts) || isPID && names.hasSeveralValues() {
			continue
		}
		for i, name := range cutCommonEnds(parts) {
			names[i] = strings.Trim(names[i]+"/"+name, "/")
		}
	}
	return names
}

// cutCommonEnds removes the folders, the file name and the number of the replica that all names have in common.
func cutCommonEnds(names column) column {
	sample := cmp.Or(names...)
	cut := func(cutEnd func(name, end string) (string, bool), end string) {
		isCommon := !slices.ContainsFunc(names, func(name string) bool {
			rest, has := cutEnd(name, end)
			return name != "" && (!has || rest == "")
		})
		for i := 0; isCommon && i < len(names); i++ {
			names[i], _ = cutEnd(names[i], end)
		}
	}
	for _, folder := range strings.SplitAfter(sample, "/") {
		cut(strings.CutPrefix, folder)
	}
	for _, last := range slices.Backward(strings.Split(sample, "/")) {
		cut(strings.CutSuffix, "/"+last)
	}
	cut(strings.CutSuffix, "-1")
	cut(strings.CutSuffix, "_1")
	return names
}

// The prefixes of the tools that collect logs.
var (
	kubectlPrefix = regexp.MustCompile(`^\[pod/([^/]+)/([^/]+)\]$`)
	syslogUnit    = regexp.MustCompile(`^(.+)\[(\d+)\]:$`)
	// labelPrefix is the name of a host for pdsh, or that of a file for grep. A line number or a time may follow.
	labelPrefix = regexp.MustCompile(`^([^\[:]+?)(?:\.(?:log|out|txt|(?:nd)?jsonl?)(?:\.\d+)?)?:(?:\[?\d.*)?$`)
	// numberedName is what else may name a node. A word without a number could be a part of a sentence.
	numberedName = regexp.MustCompile(`^(?:node=)?(\d\d?|[A-Za-z][A-Za-z._-]*\d{1,3}(?:[-_.]\w+)*)$`)
)

// parseOrigin returns the origin that a prefix names. Most loggers' own prefixes name none.
func parseOrigin(prefix string) origin {
	words := slices.DeleteFunc(strings.Fields(prefix), isDecoration)
	if len(words) == 0 {
		return origin{}
	}
	if m := kubectlPrefix.FindStringSubmatch(words[0]); m != nil {
		return origin{m[1], m[2]}
	}
	beginsLine := strings.HasPrefix(strings.TrimLeft(prefix, "> \t"), words[0])
	if m := labelPrefix.FindStringSubmatch(words[0]); m != nil && beginsLine && mayNameNode(m[1]) {
		return origin{m[1]}
	}
	if len(words) > 1 && mayNameNode(words[0]) {
		if words[1] == "|" { // docker compose
			return origin{words[0]}
		}
		if m := syslogUnit.FindStringSubmatch(words[1]); m != nil {
			return origin{words[0], m[1], m[2]}
		}
	}
	for _, word := range words {
		if word = strings.Trim(word, "[]():|"); word == "" || !mayNameNode(word) {
			continue
		}
		if m := numberedName.FindStringSubmatch(word); m != nil {
			return origin{m[1]}
		}
		break
	}
	return origin{}
}

// calendarWords are the words that a date or a time may have.
var calendarWords = strings.Fields("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec Mon Tue Wed Thu Fri Sat Sun AM PM UTC GMT")

// isDecoration reports whether a word is a quote mark, a count, or a part of a time.
func isDecoration(word string) bool {
	isAddress := strings.Count(word, ".") == 3
	isRank := word[0] == '[' && len(word) <= len("[99]")
	return strings.Trim(word, "0123456789TZ+-:.,/[]>") == "" && !isAddress && !isRank || slices.Contains(calendarWords, word)
}

// aboutLine matches the words that say something about one line: its level, its direction, or its place in the source.
var aboutLine = regexp.MustCompile(`(?i)^(?:trace|debug|dbg|info?|notice|warn(?:ing)?|wrn|err(?:or)?|fatal|critical|[IWEF]\d{4}|` +
	`std(?:out|err)|sen[dt]|sending|recv|receiv(?:ed?|ing)|got|in|out|[rt]x|req|request|resp?|response|reply|before|after)$|` +
	`\.(?:go|py|rs|java|scala|kt|[jt]s|rb|c|cc|cpp|h|erl|exs?)(?:$|:)`)

func mayNameNode(word string) bool { return !aboutLine.MatchString(word) }
