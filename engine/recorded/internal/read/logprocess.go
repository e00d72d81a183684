package read

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/value"
)

// chooseLayout sets r.layout. It returns the lines, with the field for the process if that had to be added.
func (r *logReader) chooseLayout(all []logLine, files int) ([]logLine, error) {
	if r.fields.Process == prefixField {
		prefixes := readPrefixes(all, nil)
		r.trace.hasNewNodes = prefixes.differsFrom023 || prefixes.doubtful != nil
		all = withPrefixField(all, prefixes.withDoubtfulWord())
	}
	named, err := r.guessLayoutByNames(all, files)
	if err != nil || r.fields.Process != "" || r.edition >= ungroupedEdition {
		return named, err
	}
	y := &r.layout
	current := y.Process
	if y.receiver != "" { // only the lines that are no messages need a process
		if !slices.ContainsFunc(all, func(l logLine) bool { return !y.isMessage(l) }) {
			return named, nil
		}
		current = y.fallbackProcessField
	}
	better := r.findBetterProcessField(named, current)
	if better.path == current {
		if !r.hasWholeStates {
			r.trace.warn(y.explainMissingProcess(all)...)
		}
		return named, nil
	}
	r.trace.isRegrouped = true
	if better.path == prefixField {
		all = withPrefixField(all, better.names)
	}
	if y.receiver != "" {
		y.fallbackProcessField = better.path
		return all, nil
	}
	fields := r.fields
	fields.Process = better.path
	*y, _, err = fields.findLayouts(all)
	y.hasThreads = r.trace.hasThreads
	return all, err
}

// guessLayoutByNames sets r.layout by the names of the fields, or else by those of the files. The marker of the log
// says what it has found.
func (r *logReader) guessLayoutByNames(all []logLine, files int) ([]logLine, error) {
	best, first, err := r.fields.findLayouts(all)
	if err == nil && r.edition < unthreadedEdition && hasThreads(all, best) {
		if best.Process == "" {
			fields := r.fields
			fields.Process = threadField
			r.trace.reading = "threads, "
			best, first, err = fields.findLayouts(all)
		}
		best.hasThreads = true
		r.trace.hasThreads = true
	}
	lacksProcess := err == nil && best.Process == ""
	asksForFile := err != nil && r.fields.Process == fileField
	if files > 1 && (lacksProcess || asksForFile) {
		all, r.trace.reading = nameProcessesByFile(all)
		fields := r.fields
		fields.Process = fileField
		best, first, err = fields.findLayouts(all)
	}
	r.layout = best
	if err != nil || best.Fields == first.Fields {
		return all, err
	}
	lines, _ := best.keepEventLines(all)
	firstLines, _ := first.keepEventLines(all)
	if slices.EqualFunc(lines, firstLines, func(a, b logLine) bool { return &a.object.Items[0] == &b.object.Items[0] }) {
		r.trace.IsRevised = true
	} else { // the first releases kept other lines
		r.trace.unsortedReading = "the lines with " + best.Process + " and " + best.Event
		r.trace.reading += r.trace.unsortedReading
	}
	return all, nil
}

var (
	// placeNames are the fields that loggers add to say where a program runs.
	placeNames = []string{"hostname", "host_name", "_hostname", "host", "nodename", "node_name", "pod", "pod_name", "podname", "container_name"}
	// localNames are the fields whose values may repeat from one node to the next.
	localNames = []string{"pid", "thread", threadField, "id", "peer", fileField}
)

// A processField is a field that may name the processes, with its value in each line.
type processField struct {
	path  string // empty if no field names them
	names column
}

func readProcessField(lines []logLine, path string) processField {
	return processField{path, readColumn(lines, path)}
}

// mayJoinNodes reports whether several nodes may share a value of the field.
func (f processField) mayJoinNodes() bool {
	return !f.names.hasSeveralValues() || isNamedLike(f.path, localNames...)
}

// isSplitBy reports whether another field keeps nodes apart that f joins.
func (f processField) isSplitBy(other processField) bool {
	isPeer := isNamedLike(f.path, "peer") // each of two nodes has one peer
	return isPeer || !f.names.determines(other.names)
}

// findBetterProcessField returns a field that keeps nodes apart which the current one would join, or else current.
// That may be empty.
func (r *logReader) findBetterProcessField(lines []logLine, current string) processField {
	best := readProcessField(lines, current)
	isUsable := func(f processField) bool {
		isCommon := 2*f.names.count() > cmp.Or(best.names.count(), len(lines))
		return f.names.hasSeveralValues() && isCommon && !f.names.looksLikeRequestID(f.path)
	}
	// The log of a single node may name its peers, or send messages under its own name.
	namesNode := current != "" && !isNamedLike(current, localNames...) && !isNamedLike(current, placeNames...)
	isEnd := func(path string) bool { return slices.Contains(readColumn(lines, path), cmp.Or(best.names...)) }
	for _, path := range r.layout.processFields {
		if best.names.hasSeveralValues() || namesNode && slices.ContainsFunc(r.layout.endPaths, isEnd) {
			break
		}
		if f := readProcessField(lines, path); isUsable(f) && !(namesNode && isNamedLike(path, "peer", "id")) {
			best = f
		}
	}
	for _, path := range r.layout.placeFields {
		if f := readProcessField(lines, path); best.mayJoinNodes() && isUsable(f) && best.isSplitBy(f) {
			best = f
		}
	}
	if !best.mayJoinNodes() {
		return best
	}

	prefixes := readPrefixes(lines, readColumn(lines, r.layout.Event))
	r.trace.hasNewNodes = prefixes.differsFrom023
	prefix := processField{prefixField, prefixes.names}
	losesToField := prefixes.isPlain && (namesNode || best.names.hasSeveralValues())
	var warnings []string
	if isUsable(prefix) && best.isSplitBy(prefix) && !losesToField {
		best = prefix
		warnings = prefixes.explainGuess()
	}
	if !namesNode && !best.names.hasSeveralValues() && r.layout.receiver == "" {
		if threads, ok := r.layout.findThreads(lines); ok {
			best = threads
			r.trace.hasNewNodes = true
		}
	}
	if !r.hasWholeStates {
		r.trace.warn(append(warnings, prefixes.explainDoubt(best.names)...)...)
	}
	return best
}

// threadNames are the fields for a thread that count only if nothing else tells processes apart.
var threadNames = []string{"thread_id", "threadid", "goroutine", threadField}

// findThreads returns the field that has the thread of nearly all lines, if there are several threads.
func (layout logLayout) findThreads(lines []logLine) (processField, bool) {
	for _, path := range layout.threadFields {
		f := readProcessField(lines, path)
		isTransaction := isNamedLike(path, threadField) && f.names.isShortLived()
		isCommon := isNearlyAsFrequent(f.names.count(), len(lines))
		if f.names.hasSeveralValues() && isCommon && !isTransaction && !f.names.looksLikeRequestID(path) {
			return f, true
		}
	}
	return processField{}, false
}

// explainMissingProcess returns a warning if a log has no processes only because they would be too many.
func (layout logLayout) explainMissingProcess(lines []logLine) []string {
	for _, path := range layout.processFields {
		if layout.Process == "" && !isNamedLike(path, "id") && readColumn(lines, path).countValues() > maxLogProcesses {
			return []string{"The field " + path + " has more than 1,000 values, which are too many for processes. All lines are read as those of one."}
		}
	}
	return nil
}

// withPrefixField returns lines with [prefixField].
func withPrefixField(lines []logLine, names column) []logLine {
	names = slices.Clone(names)
	for i := range names {
		names[i] = cmp.Or(names[i], "no prefix")
	}
	return withField(lines, prefixField, names)
}

// The fields of a log that has a line for each operation of a thread.
const (
	threadField     = "tid"
	threadTimeField = "start"
)

// hasThreads reports whether most lines have both tid and start, and no other field names their process. A tid
// without start could also be the ID of a transaction, and is left to [logLayout.findThreads].
func hasThreads(lines []logLine, y logLayout) bool {
	isCommon := func(path string) bool { return 2*countLinesWithField(lines, path) > len(lines) }
	if !isCommon(threadField) || !isCommon(threadTimeField) {
		return false
	}
	return y.Process == threadField || y.Process == "" && !looksLikeRequestID(lines, threadField)
}

// The fields that lines get if only the name of their file, or the text before their object, tells their process.
const (
	fileField   = "file"
	prefixField = "@prefix"
)

// nameProcessesByFile adds [fileField] to each line, with a process name taken from the name of the line's file. The
// marker has these names, and becomes part of the ID.
func nameProcessesByFile(lines []logLine) (named []logLine, marker string) {
	var files []*logFile
	var stems []string
	for _, l := range lines {
		if !slices.Contains(files, l.file) {
			stem, _, _ := strings.Cut(l.file.name, ".")
			files = append(files, l.file)
			stems = append(stems, stem)
		}
	}
	_, names := cutCommonPrefix(stems)
	byLine := make(column, len(lines))
	for i, l := range lines {
		byLine[i] = names[slices.Index(files, l.file)]
	}
	return withField(lines, fileField, byLine), fmt.Sprintf("the processes %q, ", names)
}

// withField returns a copy of lines in which each has a further field.
func withField(lines []logLine, name string, values column) []logLine {
	lines = slices.Clone(lines)
	for i, l := range lines {
		lines[i].object.Keys = slices.Concat([]value.Value{value.Of(value.Text, name)}, l.object.Keys)
		lines[i].object.Items = slices.Concat([]value.Value{value.Of(value.Text, values[i])}, l.object.Items)
	}
	return lines
}
