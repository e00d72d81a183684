package read

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// Limits of a log.
const (
	maxLogLines   = 200_000
	maxFieldDepth = 4 // objects in objects, in which names of fields are looked for
)

// readLogs reads logs as one run. It guesses the fields that are not given.
func readLogs(ctx context.Context, files []logFile, o readOptions) (*ParsedTrace, error) {
	r := &logReader{
		readOptions: o,
		trace:       &ParsedTrace{Trace: trace.Trace{Loop: -1, Log: true}, Tool: "your program"},
		positions:   map[string]int{},
		paths:       map[string]string{},
	}
	if o.fields.Process == noField { // the guessed field still labels the steps
		r.fields.Process = ""
		r.hasWholeStates = true
	}
	lines, err := r.readEvents(ctx, files)
	if err != nil {
		return nil, err
	}
	finder := findMessages(lines, r.layout)
	if n := len(finder.processes); n > maxLogProcesses && !o.isLenient {
		return nil, tooManyProcessesError(r.layout.Process, n)
	}
	r.trace.Note = r.layout.describe(o.fields.Process == "" || o.fields.Event == "") + finder.note
	r.trace.isRegrouped = r.trace.isRegrouped || slices.ContainsFunc(lines, hasNewRoute)
	r.trace.warn(finder.warnings()...)
	if lines, err = r.orderLines(ctx, lines); err != nil {
		return nil, err
	}
	r.trace.warn(pairMessages(lines)...)
	for _, l := range lines {
		r.learnNames(l)
	}
	r.trace.Journal = trace.NewJournal(r.names)
	r.trace.States = []trace.State{{}}
	r.trace.messages = make([][]loggedMessage, 1, 1+len(lines))
	for _, l := range lines {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		r.addLineState(l)
	}
	if r.hasWholeStates {
		return r.trace.WithWholeStates(), nil
	}
	r.trace.suggestWholeStates()
	return r.trace, nil
}

// logReader makes a run of a log.
type logReader struct {
	readOptions
	hasWholeStates bool // the user has chosen no field for the process

	layout    logLayout
	trace     *ParsedTrace
	names     []value.Value     // the names of the processes
	positions map[string]int    // the position of each name in names
	paths     map[string]string // of variables, by name; empty: several fields have the name

	fieldNames trace.DistinctNames // must stay stable: links contain the numbered names, in the settings that hide variables
}

// readEvents returns the lines of the files that are events, each with its process.
func (r *logReader) readEvents(ctx context.Context, files []logFile) ([]logLine, error) {
	all, err := r.scanFiles(ctx, files)
	if err != nil {
		return nil, err
	}
	if all, err = r.chooseLayout(all, len(files)); err != nil {
		return nil, err
	}
	r.layout.hasWholeStates = r.hasWholeStates
	lines, warnings := r.layout.keepEventLines(all)
	if len(lines) == 0 {
		return nil, fmt.Errorf("no line of this log has both %s and %s: choose other fields with --process and --event", r.layout.Process, r.layout.Event)
	}
	r.trace.warn(warnings...)
	for i, l := range lines {
		process, _ := lookupPath(l.object, r.layout.fieldsForLine(l).Process)
		lines[i].process = process.Name()
	}
	return lines, nil
}

// scanFiles returns the JSON objects of all files. It sorts the files by their content, because the ID does not
// depend on the order in which they were given.
func (r *logReader) scanFiles(ctx context.Context, files []logFile) (all []logLine, err error) {
	files = slices.SortedFunc(slices.Values(files), func(a, b logFile) int { return strings.Compare(a.decoded, b.decoded) })
	for i, f := range files {
		scan := scanLog(ctx, f.text, maxLogLines+1-len(all))
		warnings := scan.warnings(f.document)
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case len(all)+len(scan.lines) > maxLogLines:
			return nil, fmt.Errorf("this log has more than %d events: open a part of it", maxLogLines)
		case scan.tooDeep:
			err = fmt.Errorf("this JSON cannot be read: %w", errTooDeep)
		case len(scan.lines) == 0:
			err = errors.New("this log has no JSON objects: write one object a line")
		}
		if len(files) > 1 {
			if f.name == "" {
				files[i].name = fmt.Sprint("log ", i+1)
			}
			if err != nil {
				err = fmt.Errorf("%s: %w", files[i].name, err)
			}
			warnings = slices.Concat(warnings, f.warnings)
			for n := range warnings {
				warnings[n] = files[i].name + ": " + warnings[n]
			}
		}
		if err != nil {
			return nil, err
		}
		for n := range scan.lines {
			scan.lines[n].file = &files[i]
		}
		all = append(all, scan.lines...)
		r.trace.warn(warnings...)
	}
	return all, nil
}

// learnNames records the process and the field names of a line. They are collected in advance, so that every state
// has the same processes.
func (r *logReader) learnNames(l logLine) {
	if _, known := r.positions[l.process]; !known && r.layout.Process != "" {
		r.positions[l.process] = len(r.names)
		r.names = append(r.names, value.Of(value.Text, l.process))
	}
	for _, f := range r.layout.fieldsForLine(l).otherFields(l.object) {
		if path, known := r.paths[f.Name]; !known {
			r.paths[f.Name] = f.path
		} else if path != f.path {
			r.paths[f.Name] = ""
		}
	}
}

// addLineState appends the state after a line to the trace.
func (r *logReader) addLineState(l logLine) {
	fields := r.layout.fieldsForLine(l)
	j := r.trace.Journal
	event, ok := lookupPath(l.object, fields.Event)
	action := trace.Action{Name: event.Name()}
	if !ok {
		action.Name = "line"
	}
	if _, ok := lookupPath(l.object, fields.Process); ok {
		action.Args = []string{l.process}
	}
	j.AddLine(r.positions[l.process])
	r.trace.messages = append(r.trace.messages, l.messages)
	for _, m := range l.messages {
		for _, end := range []string{m.from, m.to} {
			if _, ok := r.positions[end]; !ok && !slices.Contains(j.Silent, end) {
				j.Silent = append(j.Silent, end)
			}
		}
	}
	r.trace.States = append(r.trace.States, trace.State{Number: l.number, Action: action})
	r.writeLineFields(l, fields.otherFields(l.object))
}

// outcomeField matches the fields that describe the outcome of one event, not the state of a process.
var outcomeField = regexp.MustCompile(`(?i)^(?:err|error|exception|failure|reason|cause|result|warning|stack|stacktrace)(?:_?(?:msg|message|code|text))?$`)

// writeLineFields writes the fields of a line to the journal. Most fields keep their value when later lines omit
// them. Fields about a single event, such as its outcome or its message, are cleared by the process's next line.
func (r *logReader) writeLineFields(l logLine, rest []field) {
	j := r.trace.Journal
	ends := r.fields.endFields()
	isMessage := r.layout.isMessage(l)
	for _, f := range rest {
		isGroup := len(l.messages) > 0 && l.messages[0].group != nil && matchesEndName(f.Name, ends.Receivers)
		isPassing := isMessage || isEndField(ends, f) || isGroup || outcomeField.MatchString(f.Name)
		if r.paths[f.Name] == "" {
			f.Name = f.path
		}
		j.Write(r.fieldNames.Unique(f.Name), f.Value, isPassing)
	}
	if j.EndLine() {
		r.trace.IsRevised = true
	}
}

// finishLog checks the size of a log that has been read, and fills in its first state.
func (r *ParsedTrace) finishLog(o readOptions) (*ParsedTrace, error) {
	j := r.Journal
	if err := o.checkSize(1, len(j.Fields)); err != nil {
		return nil, err
	}
	if len(j.Fields)*len(j.Processes) > maxLogCells && !o.isLenient {
		return nil, fmt.Errorf("this log has %d fields for each of %d processes, and at most %d values can be shown at once: leave out fields, or choose another field with --process",
			len(j.Fields), len(j.Processes), maxLogCells)
	}
	r.States[0].Vars = r.VarsAt(0)
	r.FindStableKeys()
	return r, nil
}

// expandLogStates gives every state of a log its variables, as the callers of [FirstRun] expect.
func (r *ParsedTrace) expandLogStates(o readOptions) (*ParsedTrace, error) {
	j := r.Journal
	if j == nil {
		return r, nil
	}
	if err := o.checkSize(len(r.States), len(j.Fields)); err != nil {
		return nil, err
	}
	r.FillLogStates()
	return r, nil
}
