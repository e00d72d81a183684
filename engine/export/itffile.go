package export

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/traceinfo"
	"interleave/engine/value"
)

// writeOpenedFileITF writes the run of an opened file in ITF, with the variables that the file has.
func writeOpenedFileITF(r *replayedRun) {
	s := r.at.Scenario
	recordAt := func(step int) value.Value { return traceinfo.Of(s).Variables(r.at.Setup, r.Trace.Steps[step].State) }
	first := 0
	if traceinfo.Of(s).Origin == traceinfo.OriginGraph && r.Trace.Len() > 0 && !slices.ContainsFunc(recordAt(0).Items, hasValue) {
		first = 1 // step 1 chooses the initial state
	}
	original := recordAt(r.Trace.Len()).Parts()
	vars := distinctNames(original, withoutReservedName)
	nameOf := map[string]string{}
	for i, name := range original {
		nameOf[name] = vars[i]
	}
	document := r.newITFDocument(vars, traceinfo.Of(s).VariableTypes)
	document.Meta["originalVariables"] = "true"
	if step, ok := r.findLoop(); ok {
		document.Loop = new(step - first)
	}
	r.out.printJSON(document, longList{"states", first, r.Trace.Len(), func(n int) string {
		meta := r.newITFStateMeta(n)
		meta.Index -= first
		if n > 0 {
			words := r.Trace.Words(n)
			meta.Label = cmp.Or(words.Original, words.Sentence)
		}
		var e itfEncoder
		e.WriteString(`{"#meta":` + marshal(meta))
		record := recordAt(n)
		for i, key := range record.Keys {
			if hasValue(record.Items[i]) {
				e.WriteByte(',')
				e.writeField(cmp.Or(nameOf[key.Text], key.Text), record.Items[i])
			}
		}
		e.WriteByte('}')
		return e.String()
	}})
}

// findLoop returns the step from which the run of an opened file repeats forever.
func (r *replayedRun) findLoop() (step int, ok bool) {
	s := r.at.Scenario
	last := r.Trace.Steps[r.Trace.Len()]
	isOtherVersion := traceinfo.Of(s).Origin.CanBranch() && r.Status() != analysis.Violated
	if traceinfo.Of(s).Loop != nil && slices.Equal(r.at.Schedule, s.Run) && !isOtherVersion {
		return *traceinfo.Of(s).Loop, true
	}
	// A link may go round the loop of a trace again. In a graph, a state that comes again proves no loop.
	step = slices.IndexFunc(r.Trace.Steps, func(s engine.Step) bool { return s.State == last.State })
	return step, !traceinfo.Of(s).Origin.CanBranch() && last.Happened() && step < r.Trace.Len()
}

func hasValue(v value.Value) bool { return v.Kind != value.None }

// isReservedName reports whether ITF forbids a name for a variable or a field, because it marks its own forms so.
func isReservedName(name string) bool { return strings.HasPrefix(name, "#") }

func withoutReservedName(name string) string {
	if isReservedName(name) {
		return "_" + name
	}
	return name
}

// An itfEncoder writes values in their ITF form. A value that was read from ITF gets its original form back.
type itfEncoder struct{ jsonText }

func (e *itfEncoder) writeValue(v value.Value) {
	if v.Kind == value.Opaque {
		v = v.Expanded()
	}
	switch {
	case v.Kind == value.Record && v.Notation == value.Variant:
		e.beginVariant(v.Keys[0].Text)
		e.writeValue(v.Items[0])
		e.WriteByte('}')
	case v.Notation == value.Variant:
		e.beginVariant(v.Text)
		e.WriteString(`{"#tup":[]}}`)
	case v.Notation == value.RecordVariant:
		e.beginVariant(v.Text)
		e.WriteString(`{}}`)
	case v.Notation == value.UnitVariant:
		e.beginVariant(v.Text)
		e.WriteString(`"U_OF_UNIT"}`)
	case v.Notation == value.Tuple:
		e.writeItems(`{"#tup":[`, v.Items, "]}")
	case v.Notation == value.PlainNumber:
		e.WriteString(v.Text)
	case v.Kind == value.Word && (v.Text == "TRUE" || v.Text == "FALSE"):
		e.WriteString(strings.ToLower(v.Text))
	case v.Kind == value.Word || v.Kind == value.Text:
		e.writeText(v.Text)
	case v.Kind == value.Number && !strings.ContainsAny(v.Text, ".eE"):
		e.writeWrappedText(`{"#bigint":`, v.Text)
	case v.Kind == value.Sequence:
		e.writeItems("[", v.Items, "]")
	case v.Kind == value.Set:
		e.writeItems(`{"#set":[`, v.Items, "]}")
	case v.Kind == value.Map:
		e.writeMap(v)
	case v.Kind == value.Record:
		e.writeRecord(v)
	default:
		e.writeWrappedText(`{"#unserializable":`, v.Text)
	}
}

func (e *itfEncoder) beginVariant(tag string) {
	e.WriteString(`{"tag":`)
	e.writeText(tag)
	e.WriteString(`,"value":`)
}

func (e *itfEncoder) writeItems(opening string, items []value.Value, closing string) {
	e.WriteString(opening)
	for i, item := range items {
		if i > 0 {
			e.WriteByte(',')
		}
		e.writeValue(item)
	}
	e.WriteString(closing)
}

func (e *itfEncoder) writeMap(v value.Value) {
	e.WriteString(`{"#map":[`)
	separator := "["
	for i, key := range v.Keys {
		if hasValue(v.Items[i]) {
			e.writeItems(separator, []value.Value{key, v.Items[i]}, "]")
			separator = ",["
		}
	}
	e.WriteString("]}")
}

// writeRecord writes a record with a reserved name as a map, whose keys may be any text.
func (e *itfEncoder) writeRecord(v value.Value) {
	if slices.ContainsFunc(v.Keys, func(key value.Value) bool { return isReservedName(key.Text) }) {
		e.writeMap(v)
		return
	}
	e.WriteByte('{')
	separator := ""
	for i, key := range v.Keys {
		if hasValue(v.Items[i]) {
			e.WriteString(separator)
			e.writeField(key.Name(), v.Items[i])
			separator = ","
		}
	}
	e.WriteByte('}')
}

func (e *itfEncoder) writeField(name string, v value.Value) {
	e.writeText(name)
	e.WriteByte(':')
	e.writeValue(v)
}

func (e *itfEncoder) writeWrappedText(opening, text string) {
	e.WriteString(opening)
	e.writeText(text)
	e.WriteByte('}')
}
