package recorded

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/value"
)

// Fields are the names of the fields of a log that say which process did what, such as
// "event.nid". An empty one is guessed.
type Fields struct {
	Process string `json:"process,omitempty"`
	Event   string `json:"event,omitempty"`
	// Time has a time or a clock, by which the lines are sorted. "none" keeps their order.
	Time string `json:"time,omitempty"`
	// Sender and Receiver have the ends of a message, also in a trace or a state graph.
	Sender   string `json:"sender,omitempty"`
	Receiver string `json:"receiver,omitempty"`
}

// areOfLog reports whether a field is given that only a log has.
func (f Fields) areOfLog() bool { return f.Process != "" || f.Event != "" || f.Time != "" }

// fieldsName is the file beside a log that has them: so links and kept files do, too.
const fieldsName = "fields.interleave.json"

// File is the fields as a file beside the log.
func (f Fields) File() File {
	content, err := json.Marshal(f)
	if err != nil {
		panic(err) // texts are always JSON
	}
	return File{Name: fieldsName, Content: content}
}

// fieldsOf reads that file; ok is false for any other.
func fieldsOf(f File) (fields Fields, ok bool) {
	return fields, f.Name == fieldsName && json.Unmarshal(f.Content, &fields) == nil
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

// among returns the layout of a log, and that of its first reading. Fields that are not given are guessed.
func (f Fields) among(lines []logLine) (best, first logLayout, err error) {
	var known []string
	count := map[string]int{}
	for _, l := range lines {
		for _, path := range paths(l.object, "", deepField) {
			if count[path]++; count[path] == 1 {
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
		if given.name != "" && !slices.ContainsFunc(lines, func(l logLine) bool { return hasField(l.object, lastName(given.name), deepField) }) {
			return best, first, &FieldError{given.flag, given.name, known}
		}
	}
	hasTime := func(l logLine) bool { _, ok := found(l.object, f.Time); return ok }
	if f.Time != "" && f.Time != noTime && !slices.ContainsFunc(lines, hasTime) {
		return best, first, &FieldError{"time", f.Time, known}
	}
	return f.layout(lines, known, count), logLayout{Fields: f.guess(lines, known, count)}, nil
}

// paths are the names of all fields that have no fields of their own.
func paths(object value.Value, before string, deep int) []string {
	var all []string
	for i, key := range object.Keys {
		switch item := object.Items[i]; {
		case item.Kind == value.Record && len(item.Keys) > 0 && deep > 1:
			all = append(all, paths(item, before+key.Text+".", deep-1)...)
		case item.Kind == value.Text || item.Kind == value.Number || item.Kind == value.Word:
			all = append(all, before+key.Text)
		}
	}
	return all
}

// found is the value of a field by its path.
func found(object value.Value, path string) (value.Value, bool) {
	if path == "" {
		return value.Value{}, false
	}
	if v := at(object, path); v.Kind != value.None { // a name with a dot in it
		return v, true
	}
	v := at(object, strings.Split(path, ".")...)
	return v, v.Kind != value.None
}

// field is a variable of a log with its path: "event.role".
type field struct {
	Var
	path string
}

// rest are the other fields. The objects around the process and the event are opened.
// Without any, the event is what is known of its process.
func (f Fields) rest(object value.Value) []field {
	all := f.inside(object, "")
	if event, ok := found(object, f.Event); ok && len(all) == 0 {
		return []field{{Var{f.Event[strings.LastIndexByte(f.Event, '.')+1:], event}, f.Event}}
	}
	return all
}

func (f Fields) inside(object value.Value, before string) []field {
	var all []field
	for i, key := range object.Keys {
		path := before + key.Text
		switch {
		case path == f.Process || path == f.Event:
		case strings.HasPrefix(f.Process, path+".") || strings.HasPrefix(f.Event, path+"."):
			all = append(all, f.inside(object.Items[i], path+".")...)
		default:
			all = append(all, field{Var{key.Text, object.Items[i]}, path})
		}
	}
	return all
}
