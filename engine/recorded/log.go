package recorded

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/value"
)

// Limits of a log.
const (
	mostLines = 200_000
	deepField = 4 // objects in objects, in which names of fields are looked for
)

// programLog is the log of somebody's own program: one JSON object a line. Each is an event of a
// process, with the values that the process has then.
var programLog = format{
	name: "log",
	is: func(text string) bool {
		lines := objects(text, 2)
		return len(lines) == 2 && at(lines[0].object, "scenario").Kind == value.None // which is a run of ours
	},
	read: func(text string) (*Trace, error) { return readLog(text, Fields{}) },
}

// entry is a line of a log.
type logLine struct {
	number int
	object value.Value
}

// objects reads the lines that are JSON objects, up to a number of them. A log may have other
// lines, and a last one that was cut.
func objects(text string, most int) []logLine {
	var all []logLine
	number := 0
	for line := range strings.SplitSeq(text, "\n") {
		number++
		from := strings.IndexByte(line, '{')
		if from < 0 {
			continue
		}
		if v, err := readJSON(strings.TrimSpace(line[from:])); err == nil {
			if all = append(all, logLine{number, v}); len(all) == most {
				break
			}
		}
	}
	return all
}

// readLog reads a log. It guesses the fields that are not given.
func readLog(text string, fields Fields) (*Trace, error) {
	lines := objects(text, mostLines+1)
	switch {
	case len(lines) > mostLines:
		return nil, fmt.Errorf("this log has more than %d events: open a part of it", mostLines)
	case len(lines) == 0:
		return nil, errors.New("this log has no JSON objects: write one object a line")
	}
	fields, guessed, err := fields.among(lines)
	if err != nil {
		return nil, err
	}
	r := logReader{fields: fields, trace: &Trace{Tool: "your program", Loop: -1, Log: true}, at: map[string]int{}, paths: map[string]string{}}
	lines = slices.DeleteFunc(lines, func(l logLine) bool { return !fields.in(l.object) }) // about something else
	for _, l := range lines {
		r.processes(l)
	}
	if len(r.names) > maxLogProcesses {
		return nil, tooManyProcesses(fields.Process, len(r.names))
	}
	r.trace.journal, r.trace.States = newJournal(r.names), []State{{}}
	for _, l := range lines {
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
		r.trace.journal.write(v.Name, v.Value)
	}
}
