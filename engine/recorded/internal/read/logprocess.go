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
		all = withPrefixField(all)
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
	better := y.findBetterProcessField(named, current)
	if better == current {
		if !r.hasWholeStates {
			r.trace.warn(y.explainMissingProcess(all)...)
		}
		return named, nil
	}
	r.trace.isRegrouped = true
	if better == prefixField {
		all = withPrefixField(all)
	}
	if y.receiver != "" {
		y.fallbackProcessField = better
		return all, nil
	}
	fields := r.fields
	fields.Process = better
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

// findBetterProcessField returns a field that keeps nodes apart which the current one would join, or else current.
// That may be empty.
func (layout logLayout) findBetterProcessField(lines []logLine, current string) string {
	best, names := current, readColumn(lines, current)
	isUsable := func(path string, c column) bool {
		return c.hasSeveralValues() && 2*c.count() > cmp.Or(names.count(), len(lines)) && !c.looksLikeRequestID(path)
	}
	// The log of a single node may name its peers, or send messages under its own name.
	namesNode := current != "" && !isNamedLike(current, localNames...) && !isNamedLike(current, placeNames...)
	isEnd := func(path string) bool { return slices.Contains(readColumn(lines, path), cmp.Or(names...)) }
	for _, path := range layout.processFields {
		if names.hasSeveralValues() || namesNode && slices.ContainsFunc(layout.endPaths, isEnd) {
			break
		}
		if c := readColumn(lines, path); isUsable(path, c) && !(namesNode && isNamedLike(path, "peer", "id")) {
			best, names = path, c
		}
	}
	for _, path := range slices.Concat(layout.placeFields, []string{prefixField}) {
		if names.hasSeveralValues() && !isNamedLike(best, localNames...) {
			break
		}
		c := readColumn(lines, path)
		if path == prefixField {
			c = namesInPrefixes(lines)
		}
		isPeer := isNamedLike(best, "peer") // each of two nodes has one peer
		if isUsable(path, c) && (isPeer || !names.determines(c)) {
			best, names = path, c
		}
	}
	return best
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
func withPrefixField(lines []logLine) []logLine {
	names := namesInPrefixes(lines)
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
// without start could also be the ID of a transaction.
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
