package recorded

import (
	"context"
	"errors"
	"fmt"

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
	fields, guessed, err := fields.among(scan.lines)
	if err != nil {
		return nil, err
	}
	r := logReader{fields: fields, trace: &Trace{Tool: "your program", Loop: -1, Log: true}, at: map[string]int{}, paths: map[string]string{}}
	lines, warnings := fields.filter(scan.lines)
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
	r.trace.Note = fields.sentence(guessed)
	return r.trace, nil
}

// logReader makes a run of a log.
type logReader struct {
	fields Fields
	trace  *Trace
	names  []value.Value     // of the processes
	at     map[string]int    // place of each
	paths  map[string]string // of variables, by name; empty: several fields have the name

	fieldNames distinctNames // links have the numbered names, in the settings that hide variables
}

// processes collects the names of all processes, so that each state has the same, and those of
// the fields.
func (r *logReader) processes(l logLine) {
	name, ok := found(l.object, r.fields.Process)
	if _, known := r.at[name.Name()]; ok && !known {
		r.at[name.Name()] = len(r.names)
		r.names = append(r.names, value.Of(value.Text, name.Name()))
	}
	for _, f := range r.fields.rest(l.object) {
		if path, known := r.paths[f.Name]; !known {
			r.paths[f.Name] = f.path
		} else if path != f.path {
			r.paths[f.Name] = ""
		}
	}
}

// line adds the state behind an event.
func (r *logReader) line(l logLine) {
	event, ok := found(l.object, r.fields.Event)
	process, named := found(l.object, r.fields.Process)
	action := Action{Name: event.Name()}
	if !ok {
		action.Name = "line"
	}
	if named {
		action.Args = []string{process.Name()}
	}
	r.trace.States = append(r.trace.States, State{Number: l.number, Action: action})
	r.trace.journal.addLine(r.at[process.Name()])
	for _, v := range r.fields.rest(l.object) {
		if r.paths[v.Name] == "" {
			v.Name = v.path
		}
		r.trace.journal.write(r.fieldNames.get(v.Name), v.Value)
	}
}
