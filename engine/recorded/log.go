package recorded

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"

	"interleave/engine/value"
)

// Limits of a log.
const (
	mostLines = 200_000
	deepField = 4 // objects in objects, in which names of fields are looked for
)

// readLog reads a log. It guesses the fields that are not given.
func readLog(ctx context.Context, text string, fields Fields) (*Trace, error) {
	scan := scanLog(ctx, text, mostLines+1)
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case scan.tooDeep:
		return nil, fmt.Errorf("this JSON cannot be read: %w", errTooDeep)
	case len(scan.lines) > mostLines:
		return nil, fmt.Errorf("this log has more than %d events: open a part of it", mostLines)
	case len(scan.lines) == 0:
		return nil, errors.New("this log has no JSON objects: write one object a line")
	}
	best, first, err := fields.among(scan.lines)
	if err != nil {
		return nil, err
	}
	r := newLogReader()
	lines, warnings := r.chooseLayout(scan.lines, best, first, wantsFirstReading(ctx))
	isGuessed := fields.Process == "" || fields.Event == ""
	fields = r.layout.Fields
	if len(lines) == 0 {
		return nil, fmt.Errorf("no line of this log has both %s and %s: choose other fields with --process and --event", fields.Process, fields.Event)
	}
	r.trace.warn(append(scan.warnings(), warnings...)...)
	for _, l := range lines {
		r.processes(l)
	}
	if len(r.names) > maxLogProcesses && !isLenient(ctx) {
		return nil, tooManyProcesses(fields.Process, len(r.names))
	}
	r.trace.journal, r.trace.States = newJournal(r.names), []State{{}}
	for _, l := range lines {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		r.line(l)
	}
	r.trace.Note = r.layout.sentence(isGuessed)
	return r.trace, nil
}

// logReader makes a run of a log.
type logReader struct {
	layout logLayout
	trace  *Trace
	names  []value.Value     // of the processes
	at     map[string]int    // place of each
	paths  map[string]string // of variables, by name; empty: several fields have the name

	fieldNames distinctNames // links have the numbered names, in the settings that hide variables

	isState map[string]bool  // the paths of the fields of lines that name no sender or receiver
	passing map[int][]string // by process: the variables that were only about its last line
	post    postOffice
}

func newLogReader() *logReader {
	return &logReader{
		trace: &Trace{Tool: "your program", Loop: -1, Log: true},
		at:    map[string]int{}, paths: map[string]string{}, isState: map[string]bool{}, passing: map[int][]string{},
		post: postOffice{waiting: map[[2]string][]*loggedMessage{}, labels: map[string]bool{}},
	}
}

// chooseLayout takes the best layout, unless a stored link needs the lines of the first one. It
// returns the lines that are events, and warnings about the others.
func (r *logReader) chooseLayout(all []logLine, best, first logLayout, wantsFirst bool) (lines []logLine, warnings []string) {
	r.layout = best
	lines, warnings = best.filter(all)
	if best.Fields == first.Fields {
		return lines, warnings
	}
	firstLines, firstWarnings := first.filter(all)
	switch {
	case slices.EqualFunc(lines, firstLines, func(a, b logLine) bool { return &a.object.Items[0] == &b.object.Items[0] }):
		r.trace.isRevised = true
	case wantsFirst:
		r.layout = first
		return firstLines, append(firstWarnings, "This log is read as when it was stored, so that its links stay. Open the file again for a better guess at its fields.")
	default:
		r.trace.reading = "the lines with " + best.Process + " and " + best.Event
	}
	return lines, warnings
}

// processes collects the names of all processes, so that each state has the same, and those of
// the fields.
func (r *logReader) processes(l logLine) {
	fields := r.layout.fieldsOf(l)
	name, ok := found(l.object, fields.Process)
	if _, known := r.at[name.Name()]; ok && !known {
		r.at[name.Name()] = len(r.names)
		r.names = append(r.names, value.Of(value.Text, name.Name()))
	}
	rest := fields.rest(l.object)
	hasEnd := slices.ContainsFunc(rest, isEndField)
	for _, f := range rest {
		if path, known := r.paths[f.Name]; !known {
			r.paths[f.Name] = f.path
		} else if path != f.path {
			r.paths[f.Name] = ""
		}
		if !hasEnd {
			r.isState[f.path] = true
		}
	}
}

// line adds the state behind an event.
func (r *logReader) line(l logLine) {
	fields, j := r.layout.fieldsOf(l), r.trace.journal
	event, ok := found(l.object, fields.Event)
	process, named := found(l.object, fields.Process)
	action, rest := Action{Name: event.Name()}, fields.rest(l.object)
	if !ok {
		action.Name = "line"
	}
	j.addLine(r.at[process.Name()])
	if named {
		action.Args = []string{process.Name()}
		messages := r.messages(l, process.Name(), event.Name(), rest)
		for i := range messages {
			r.post.post(&messages[i])
		}
		j.lines[len(j.lines)-1].messages = messages
	}
	r.trace.States = append(r.trace.States, State{Number: l.number, Action: action})
	r.write(r.at[process.Name()], rest, r.layout.isMessage(l))
}

// outcomeField matches the fields that say how one event has ended, and are no state of its process.
var outcomeField = regexp.MustCompile(`(?i)^(?:err|error|exception|failure|reason|cause|result|warning|stack|stacktrace)(?:_?(?:msg|message|code|text))?$`)

// write sets the fields of a line. Most keep their value while later lines lack them, but not those
// that are about one event: its outcome, or its message.
func (r *logReader) write(process int, rest []field, isMessage bool) {
	j := r.trace.journal
	var passing []string
	for _, f := range rest {
		isPassing := isMessage || isEndField(f) || outcomeField.MatchString(f.Name)
		if r.paths[f.Name] == "" {
			f.Name = f.path
		}
		name := r.fieldNames.get(f.Name)
		if j.write(name, f.Value); isPassing && (len(r.names) > 0 || !f.Value.HasMembers()) {
			passing = append(passing, name)
		}
	}
	for _, name := range r.passing[process] {
		if j.clearUnwritten(name) {
			r.trace.isRevised = true
		}
	}
	r.passing[process] = passing
}
