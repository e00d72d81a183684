package read

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// Fields are the names of the fields of a log that say which process did what, such as
// "event.nid". An empty one is guessed.
type Fields struct {
	// Process may be "none", which reads each line as the state of the whole system.
	Process string `json:"process,omitempty"`
	Event   string `json:"event,omitempty"`
	// Time has a time or a clock, by which the lines are sorted. "none" keeps their order.
	Time string `json:"time,omitempty"`
	// Sender and Receiver have the ends of a message, also in a trace or a state graph.
	Sender   string `json:"sender,omitempty"`
	Receiver string `json:"receiver,omitempty"`
}

// noField is the value of [Fields.Process] and [Fields.Time] that chooses none.
const noField = "none"

// hasLogOnlyField reports whether a field is given that only a log has.
func (f Fields) hasLogOnlyField() bool { return f.Process != "" || f.Event != "" || f.Time != "" }

// fieldsFileName is the name of the file that stores [Fields] beside a log, so that links and
// stored files keep them.
const fieldsFileName = "fields.interleave.json"

// File returns the fields as a file to be opened beside the log.
func (f Fields) File() File {
	content, err := json.Marshal(f)
	if err != nil {
		panic(err) // texts are always JSON
	}
	return File{Name: fieldsFileName, Content: content}
}

// parseFieldsFile parses a file that [Fields.File] has made. It returns false for any other file.
func parseFieldsFile(f File) (fields Fields, ok bool) {
	return fields, f.Name == fieldsFileName && json.Unmarshal(f.Content, &fields) == nil
}

// FieldError is the error about a field that no line of a log has.
type FieldError struct {
	Flag  string // "process"
	Wrong string
	Known []string
}

func (e *FieldError) Error() string {
	const most = 30
	known := e.Known
	if len(known) > most {
		known = append(slices.Clone(known[:most]), "…")
	}
	return fmt.Sprintf("no line of this log has the field %s for --%s. Its fields are %s", e.Wrong, e.Flag, strings.Join(known, ", "))
}

// findLayouts returns the best layout of a log, and the one that the first edition chooses. It
// guesses the fields that are not given, and fails if a given one is in no line.
func (f Fields) findLayouts(lines []logLine) (best, first logLayout, err error) {
	var known []string
	count := map[string]int{}
	for _, l := range lines {
		for _, path := range leafPaths(l.object, "", maxFieldDepth) {
			count[path]++
			if count[path] == 1 {
				known = append(known, path)
			}
		}
	}
	for _, given := range []struct{ flag, path string }{{"process", f.Process}, {"event", f.Event}} {
		if given.path != "" && count[given.path] == 0 {
			return best, first, &FieldError{given.flag, given.path, known}
		}
	}
	for _, given := range []struct{ flag, name string }{{"sender", f.Sender}, {"receiver", f.Receiver}} {
		hasGiven := func(l logLine) bool { return hasField(l.object, trace.LastPathElement(given.name), maxFieldDepth) }
		if given.name != "" && !slices.ContainsFunc(lines, hasGiven) {
			return best, first, &FieldError{given.flag, given.name, known}
		}
	}
	hasTime := func(l logLine) bool { _, ok := lookupPath(l.object, f.Time); return ok }
	if f.Time != "" && f.Time != noField && !slices.ContainsFunc(lines, hasTime) {
		return best, first, &FieldError{"time", f.Time, known}
	}
	return f.guessLayout(lines, known, count), logLayout{Fields: f.guessAsFirstEdition(lines, known, count)}, nil
}

// leafPaths returns the dotted paths of all plain fields of an object, down to the given depth.
func leafPaths(object value.Value, before string, deep int) []string {
	var all []string
	for i, key := range object.Keys {
		switch item := object.Items[i]; {
		case item.Kind == value.Record && len(item.Keys) > 0 && deep > 1:
			all = append(all, leafPaths(item, before+key.Text+".", deep-1)...)
		case item.Kind == value.Text || item.Kind == value.Number || item.Kind == value.Word:
			all = append(all, before+key.Text)
		}
	}
	return all
}

// lookupPath returns the value of the field at a dotted path, and whether there is one.
func lookupPath(object value.Value, path string) (value.Value, bool) {
	if path == "" {
		return value.Value{}, false
	}
	if v := trace.NestedField(object, path); v.Kind != value.None { // a name with a dot in it
		return v, true
	}
	v := trace.NestedField(object, strings.Split(path, ".")...)
	return v, v.Kind != value.None
}

// isNamedLike reports whether a dotted path ends with one of the names, ignoring case.
func isNamedLike(path string, names ...string) bool {
	return trace.ContainsFold(names, trace.LastPathElement(path))
}

// field is a variable of a log with its path: "event.role".
type field struct {
	trace.Var
	path string
}

// otherFields returns the fields of a line other than its process and event, and flattens the
// objects around those two. If there are none, it returns the event as the only field.
func (f Fields) otherFields(object value.Value) []field {
	all := f.flattenOtherFields(object, "")
	if event, ok := lookupPath(object, f.Event); ok && len(all) == 0 {
		return []field{{trace.Var{Name: f.Event[strings.LastIndexByte(f.Event, '.')+1:], Value: event}, f.Event}}
	}
	return all
}

func (f Fields) flattenOtherFields(object value.Value, before string) []field {
	all := make([]field, 0, len(object.Keys))
	for i, key := range object.Keys {
		path := before + key.Text
		if path == f.Process || path == f.Event {
			continue
		}
		if strings.HasPrefix(f.Process, path+".") || strings.HasPrefix(f.Event, path+".") {
			all = append(all, f.flattenOtherFields(object.Items[i], path+".")...)
		} else {
			all = append(all, field{trace.Var{Name: key.Text, Value: object.Items[i]}, path})
		}
	}
	return all
}
