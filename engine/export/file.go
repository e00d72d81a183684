package export

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/engine/value"
)

// formatOpenedFileITF writes the run of an opened file in ITF, with the variables that the file
// has.
func formatOpenedFileITF(r *replayedRun) string {
	s := r.at.Scenario
	vars := []string{}
	states := []any{}
	for n, step := range r.Trace.Steps {
		record := s.Variables(r.at.Setup, step.State)
		if n == 0 && s.Origin == engine.OriginGraph && r.Trace.Len() > 0 && !slices.ContainsFunc(record.Items, hasValue) {
			continue // no initial state is chosen yet
		}
		meta := map[string]any{"index": len(states)}
		if n > 0 {
			meta["event"] = r.Trace.Event(n).Code
			meta["happened"] = step.Happened()
			words := r.Trace.Words(n)
			meta["actionLabel"] = cmp.Or(words.Original, words.Sentence)
		}
		vars = record.Parts()
		states = append(states, append(orderedObject{{"#meta", meta}}, itfFields(record)...))
	}
	meta := struct {
		Format      string `json:"format"`
		Described   string `json:"format-description"`
		Description string `json:"description"`
		Original    bool   `json:"originalVariables"`
		Head
	}{"ITF", itfDescription, r.title(), true, r.buildHead()}
	document := orderedObject{{"#meta", meta}, {"params", []string{}}, {"vars", vars}, {"states", states}}
	last := r.Trace.Steps[r.Trace.Len()]
	loop := slices.IndexFunc(r.Trace.Steps, func(s engine.Step) bool { return s.State == last.State })
	if !s.Origin.CanBranch() && last.Happened() && loop < r.Trace.Len() {
		document = append(document, member{"loop", loop})
	}
	return marshalByLines(document)
}

func hasValue(v value.Value) bool { return v.Kind != value.None }

// orderedObject is a JSON object whose members keep their order.
type orderedObject []member

type member struct {
	name  string
	value any
}

func (o orderedObject) MarshalJSON() ([]byte, error) {
	var members []string
	for _, m := range o {
		pair, err := json.Marshal([]any{m.name, m.value})
		if err != nil {
			return nil, err
		}
		name, _ := json.Marshal(m.name) // it has just succeeded
		members = append(members, string(name)+":"+string(pair[len(name)+2:len(pair)-1]))
	}
	return []byte("{" + strings.Join(members, ",") + "}"), nil
}

func itfFields(record value.Value) orderedObject {
	fields := orderedObject{}
	for i, key := range record.Keys {
		if hasValue(record.Items[i]) {
			fields = append(fields, member{key.Name(), itfValue(record.Items[i])})
		}
	}
	return fields
}

// itfValue returns a value in its ITF form. A value that was read from ITF gets its original form back.
func itfValue(v value.Value) any {
	if v.Kind == value.Opaque {
		v = v.Expanded()
	}
	items := []any{}
	if v.Kind != value.Record {
		for i, item := range v.Items {
			items = append(items, itfValue(item))
			if v.Kind == value.Map {
				items[i] = []any{itfValue(v.Keys[i]), items[i]}
			}
		}
	}
	switch {
	case v.Kind == value.Record && v.Notation == value.Variant:
		return orderedObject{{"tag", v.Keys[0].Text}, {"value", itfValue(v.Items[0])}}
	case v.Notation == value.Variant:
		return orderedObject{{"tag", v.Text}, {"value", orderedObject{{"#tup", items}}}}
	case v.Notation == value.RecordVariant:
		return orderedObject{{"tag", v.Text}, {"value", orderedObject{}}}
	case v.Notation == value.UnitVariant:
		return orderedObject{{"tag", v.Text}, {"value", "U_OF_UNIT"}}
	case v.Notation == value.Tuple:
		return orderedObject{{"#tup", items}}
	case v.Notation == value.PlainNumber:
		return json.Number(v.Text)
	case v.Kind == value.Word && (v.Text == "TRUE" || v.Text == "FALSE"):
		return v.Text == "TRUE"
	case v.Kind == value.Word || v.Kind == value.Text:
		return v.Text
	case v.Kind == value.Number && !strings.ContainsAny(v.Text, ".eE"):
		return orderedObject{{"#bigint", v.Text}}
	case v.Kind == value.Sequence:
		return items
	case v.Kind == value.Set:
		return orderedObject{{"#set", items}}
	case v.Kind == value.Map:
		return orderedObject{{"#map", items}}
	case v.Kind == value.Record:
		return itfFields(v)
	}
	return orderedObject{{"#unserializable", v.Text}}
}

// formatOpenedFileTestPlan writes the run of an opened file as the plan of a test: each event, with
// the changes to observe after it.
func formatOpenedFileTestPlan(r *replayedRun) string {
	var b strings.Builder
	line := func(format string, args ...any) { b.WriteString(sentences.Escape(fmt.Sprintf(format, args...)) + "\n") }
	end := r.assertionStep()
	line("%s", r.title())
	line("A test of this run: %s, one after the other.", sentences.Count(end, "event", "events"))
	if end < r.Trace.Len() {
		line("The %d events behind them are left out: the assertion is due here.", r.Trace.Len()-end)
	}
	for _, text := range r.statusLines() {
		line("%s", text)
	}
	line("link: %s", r.link)
	line("made: %s", r.made)
	line("")
	width := len(fmt.Sprint(end))
	for n := 1; n <= end; n++ {
		line("%*d  %s", width, n, recordedSentence(r.Trace, n))
		for _, change := range r.at.Scenario.Details(r.Trace, n) {
			line("%*sobserve %s", width+2, "", change)
		}
	}
	line("")
	broken := r.NewViolations(end)
	for _, v := range broken {
		line("assert: %s", v.Title)
		line("  fails: %s", v.Reason)
	}
	if len(broken) == 0 {
		line("assert: write your own assertion, since no property has checked this order")
	}
	return b.String()
}

// recordedSentence is like stepSentence, but prefers the file's name for the step, which a test needs.
func recordedSentence(t engine.Trace, n int) string {
	if original := t.Words(n).Original; original != "" {
		return sentences.Escape(original)
	}
	return stepSentence(t, n)
}
