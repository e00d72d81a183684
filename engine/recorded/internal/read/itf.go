package read

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// itf is the Informal Trace Format of Apalache and Quint. It names no property.
var itf = newJSONFormat("trace in ITF", func(fields map[string]string) bool {
	states := fields["states"]
	isList := strings.HasPrefix(states, "[{") || strings.HasPrefix(states, "[]") || states == "["
	hasHeader := strings.HasPrefix(fields["vars"], "[") || fields["#meta"] != ""
	return strings.Contains(fields["#meta"], `"ITF"`) || (isList && hasHeader)
}, readITF)

const noViolation = "No violation was found"

// itfFindings are the values of #meta.status that give a verdict. Quint writes most of them. Our own export writes
// violated, clean and unchecked.
var itfFindings = map[string]Finding{
	"violation": {Kind: Unsaid},
	"violated":  {Kind: Unsaid},
	"failed":    {Kind: Unsaid},
	"failure":   {Kind: Unsaid},
	"error":     {Kind: Unsaid},
	"passed":    {Kind: Passed, Text: "The test passed"},
	"ok":        {Kind: Passed, Text: noViolation},
	"clean":     {Kind: Passed, Text: noViolation},
	"unchecked": {Kind: Unjudged},
}

// itfWriter returns the tool that has written a trace with the given #meta.
func itfWriter(meta value.Value) string {
	description := trace.NestedField(meta, "description").Text
	switch {
	case strings.Contains(description, "Quint"):
		return "Quint"
	case strings.Contains(description, "Apalache"):
		return "Apalache"
	case strings.HasSuffix(trace.NestedField(meta, "source").Text, ".qnt"):
		return "Quint"
	}
	return "another tool"
}

func readITF(document value.Value) (*ParsedTrace, error) {
	meta := trace.NestedField(document, "#meta")
	finding, hasStatus := itfFindings[trace.NestedField(meta, "status").Text]
	if !hasStatus {
		finding.Kind = Unjudged
	}
	t := &ParsedTrace{
		Trace:       trace.Trace{Loop: -1},
		Tool:        itfWriter(meta),
		Module:      moduleNameOfPath(trace.NestedField(meta, "source").Text),
		Finding:     finding,
		lacksStatus: !hasStatus,
		VarTypes:    readITFTypes(meta),
	}
	states := trace.NestedField(document, "states").Items
	if len(states) == 0 {
		return nil, errors.New("it has no states")
	}
	for i, s := range states {
		if s.Kind != value.Record {
			return nil, fmt.Errorf("state %d is no object", i)
		}
		for j, item := range s.Items {
			s.Items[j] = decodeITFValue(item)
		}
	}
	t.addRecordedStates(states, trace.NestedField(document, "params").Items)
	t.warnOfMissingIndexes(states)
	t.warnOfMissingVariables()
	if loop := trace.NestedField(document, "loop"); loop.Kind == value.Number {
		n, err := strconv.Atoi(loop.Text)
		last := len(t.States) - 1
		switch {
		case err != nil || n < 0 || n > last:
			return nil, fmt.Errorf("it goes back to state %.20s, and it has %d states", loop.Text, len(t.States))
		case n == last:
			t.Ends = trace.Stuttering
		case t.sameValues(t.States[n], t.States[last]): // Apalache repeats the state
			t.turnLastStateIntoLoop(n)
		default:
			t.Ends = trace.Looping
			t.Loop = n
			t.Back = trace.Action{Name: "step"}
		}
	}
	t.findApalacheLoop()
	return t, nil
}

// readITFTypes returns the types that a trace's #meta gives to its variables, or nil.
func readITFTypes(meta value.Value) map[string]string {
	listed := trace.NestedField(meta, "varTypes")
	if len(listed.Keys) == 0 {
		return nil
	}
	types := map[string]string{}
	for i, name := range listed.Keys {
		types[name.Text] = listed.Items[i].Name()
	}
	return types
}

// warnOfMissingIndexes warns if the states' own indexes show that some are missing.
func (r *ParsedTrace) warnOfMissingIndexes(states []value.Value) {
	indexed := ParsedTrace{Trace: trace.Trace{States: make([]trace.State, len(states))}}
	for i, s := range states {
		n, err := strconv.Atoi(trace.NestedField(s, "#meta", "index").Text)
		if err != nil {
			return
		}
		indexed.States[i].Number = n
	}
	indexed.warnOfMissingStates(1) // some tools count from 1
	r.warn(indexed.Warnings...)
	r.LacksBeginning = indexed.LacksBeginning
	if r.LacksBeginning {
		for _, s := range indexed.States {
			r.itfIndexes = append(r.itfIndexes, s.Number)
		}
	}
}

func moduleNameOfPath(path string) string {
	path = path[strings.LastIndexAny(path, `/\`)+1:]
	name, _, _ := strings.Cut(path, ".")
	return name
}

// shortVariableNames maps the name of each variable to that name without its modules, so
// "two::commit::state" becomes "state". Names that would then be equal stay whole.
func shortVariableNames(states []value.Value) map[string]string {
	names := map[string]string{}
	last := map[string]int{}
	for _, s := range states {
		for _, key := range s.Keys {
			if _, known := names[key.Text]; !known {
				name := key.Text[strings.LastIndex(key.Text, "::")+1:]
				name = strings.TrimPrefix(name, ":")
				names[key.Text] = name
				last[name]++
			}
		}
	}
	for long, name := range names {
		if last[name] > 1 { // two modules have it
			names[long] = long
		}
	}
	return names
}

// Quint writes the action and its choices as variables, with --mbt.
const (
	takenField    = "mbt::actionTaken"
	picksField    = "mbt::nondetPicks"
	oldTakenField = "action_taken"
	oldPicksField = "nondet_picks"
)

// addRecordedStates adds a state for each record of Quint or Apalache. params name the constants,
// which only the first record needs to have.
func (r *ParsedTrace) addRecordedStates(records, params []value.Value) {
	names := shortVariableNames(records)
	isParam := map[string]bool{}
	for _, p := range params {
		isParam[names[p.Text]] = true
	}
	r.fullNames = map[string]string{}
	for full, name := range names {
		r.fullNames[name] = full
	}
	var constants []trace.Var
	for n, record := range records {
		s := r.recordedState(n, record, names)
		isConstant := func(v trace.Var) bool { return isParam[v.Name] }
		hasRoom := len(constants) <= maxVariables && n*len(constants) <= maxTraceValues
		if n == 0 {
			constants = slices.DeleteFunc(slices.Clone(s.Vars), func(v trace.Var) bool { return !isConstant(v) })
		} else if hasRoom && !slices.ContainsFunc(s.Vars, isConstant) {
			s.Vars = append(s.Vars, constants...)
		}
		r.States = append(r.States, s)
	}
}

func (r *ParsedTrace) recordedState(n int, record value.Value, names map[string]string) trace.State {
	s := trace.State{Number: n}
	var late []trace.Var // these go last, because the keys of settings contain the positions of the others
	r.toolVars = append(r.toolVars, nil)
	for i, key := range record.Keys {
		v := trace.Var{Name: names[key.Text], Value: record.Items[i]}
		switch key.Text {
		case "#meta":
			if label := trace.NestedField(v.Value, "actionLabel").Text; label != "" { // of our own export
				s.Action = trace.ParseActionCall(label)
			}
		case takenField, oldTakenField:
			if v.Value.Kind != value.Text {
				late = append(late, v)
				continue
			}
			r.toolVars[n] = append(r.toolVars[n], v)
			if n > 0 && v.Value.Text != "init" {
				s.Action.Name = v.Value.Text
			}
		case picksField:
			s.Action.Picks = formatChosenValues(v.Value)
			r.toolVars[n] = append(r.toolVars[n], v)
		case oldPicksField:
			s.Action.Picks = formatChosenValues(v.Value)
			s.Vars = append(s.Vars, v)
			r.markHelperVariable(v.Name)
		default:
			s.Vars = append(s.Vars, v)
		}
	}
	s.Vars = append(s.Vars, late...)
	if n > 0 && s.Action.Name == "" {
		s.Action.Name = "step"
	}
	return s
}

// formatChosenValues returns the fields of a record that are Some(value), as "name = value".
func formatChosenValues(record value.Value) []string {
	var all []string
	for i, key := range record.Keys {
		if chosen := trace.NestedField(record.Items[i], "Some"); chosen.Kind != value.None {
			all = append(all, key.Text+" = "+chosen.Name())
		}
	}
	return all
}

// decodeITFValue converts the JSON of ITF to a value, including its encodings of sets, tuples,
// maps, big integers and variants.
func decodeITFValue(v value.Value) value.Value {
	if v.Kind == value.Sequence {
		return decodeITFItems(value.Sequence, v)
	}
	if v.Kind == value.Number {
		v.Notation = value.PlainNumber
	}
	if v.Kind != value.Record {
		return v
	}
	if len(v.Keys) == 1 {
		switch inner := v.Items[0]; v.Keys[0].Text {
		case "#bigint":
			return value.Of(value.Number, inner.Text)
		case "#unserializable":
			return value.Of(value.Opaque, inner.Text)
		case "#set":
			return decodeITFItems(value.Set, inner)
		case "#tup":
			tuple := decodeITFItems(value.Sequence, inner)
			tuple.Notation = value.Tuple
			return tuple
		case "#map":
			if !slices.ContainsFunc(inner.Items, func(pair value.Value) bool { return len(pair.Items) != 2 }) {
				return decodeITFMap(inner)
			}
		}
	}
	tag := trace.NestedField(v, "tag")
	inner := trace.NestedField(v, "value")
	if len(v.Keys) == 2 && tag.Kind == value.Text && inner.Kind != value.None {
		return decodeITFVariant(tag.Text, inner)
	}
	r := value.Value{Kind: value.Record, Keys: v.Keys}
	for _, item := range v.Items {
		r.Items = append(r.Items, decodeITFValue(item))
	}
	return r
}

// decodeITFVariant returns a variant as a bare tag if its content is empty, and otherwise as a
// tagged value.
func decodeITFVariant(tag string, content value.Value) value.Value {
	inner := decodeITFValue(content)
	switch {
	case inner.Notation == value.Tuple && len(inner.Items) == 0:
		return bareTag(tag, value.Variant)
	case inner.Kind == value.Record && len(inner.Items) == 0:
		return bareTag(tag, value.RecordVariant)
	case inner.Text == "U_OF_UNIT":
		return bareTag(tag, value.UnitVariant)
	}
	return taggedValue(tag, inner)
}

func bareTag(tag string, n value.Notation) value.Value {
	return value.Value{Kind: value.Word, Notation: n, Text: tag}
}

func taggedValue(tag string, content value.Value) value.Value {
	return value.Value{
		Kind:     value.Record,
		Notation: value.Variant,
		Keys:     []value.Value{value.Of(value.Text, tag)},
		Items:    []value.Value{content},
	}
}

func decodeITFItems(kind value.Kind, v value.Value) value.Value {
	all := value.Value{Kind: kind}
	for _, item := range v.Items {
		all.Items = append(all.Items, decodeITFValue(item))
	}
	return all
}

func decodeITFMap(v value.Value) value.Value {
	all := value.Value{Kind: value.Map}
	for _, pair := range v.Items {
		all.Keys = append(all.Keys, decodeITFValue(pair.Items[0]))
		all.Items = append(all.Items, decodeITFValue(pair.Items[1]))
	}
	return all
}
