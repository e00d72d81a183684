package read

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// tlcJSON is the format that TLC writes with -dumpTrace json. It names no property, and has no sets.
// Older versions have no object around the counterexample.
var tlcJSON = newJSONFormat("JSON of TLC", func(fields map[string]string) bool {
	if strings.HasPrefix(fields["counterexample"], "{") {
		return true
	}
	return strings.HasPrefix(fields["state"], "[[") && strings.HasPrefix(fields["action"], "[")
}, func(document value.Value) (*ParsedTrace, error) {
	if inner := trace.NestedField(document, "counterexample"); inner.Kind != value.None {
		document = inner
	}
	hasParsedKeys := parseKeys(&document)
	t, err := readCounterexample(document)
	if err == nil {
		t.LacksSets = true
		t.IsCorrected = hasParsedKeys
	}
	return t, err
})

// parseKeys turns each object whose keys are records, tuples or sets back into a function, such as a
// bag of messages. JSON has those keys as text. It reports whether there was any.
func parseKeys(v *value.Value) (found bool) {
	for i := range v.Items {
		found = parseKeys(&v.Items[i]) || found
	}
	var keys []value.Value
	for _, key := range v.Keys {
		if !hasAnyPrefix(key.Text, []string{"[", "<<", "{", "("}) {
			return found
		}
		parsed, err := value.Parse(key.Text)
		if err != nil || !parsed.HasMembers() {
			return found
		}
		keys = append(keys, parsed)
	}
	if keys != nil {
		v.Kind = value.Map
		v.Keys = keys
	}
	return found || keys != nil
}

// readCounterexample reads the record of -dumpTrace, which has a set of numbered states and a set
// of actions between them.
func readCounterexample(record value.Value) (*ParsedTrace, error) {
	t := newRun("TLC")
	for _, pair := range trace.NestedField(record, "state").Items {
		n, vars, ok := parseNumberedState(pair)
		if !ok {
			return nil, errors.New("it has a state without a number")
		}
		s := trace.State{Number: n}
		for i, key := range vars.Keys {
			s.Vars = append(s.Vars, trace.Var{Name: key.Text, Value: vars.Items[i]})
		}
		t.States = append(t.States, s)
	}
	if len(t.States) == 0 {
		return nil, errors.New("it has no states")
	}
	slices.SortStableFunc(t.States, func(a, b trace.State) int { return cmp.Compare(a.Number, b.Number) })
	if err := t.addActions(trace.NestedField(record, "action").Items); err != nil {
		return nil, err
	}
	t.warnOfMissingStates(1)
	t.warnOfMissingVariables()
	t.Module = t.mostCommonModule()
	return t, nil
}

// addActions reads triples of a state, an action and the next state.
func (r *ParsedTrace) addActions(triples []value.Value) error {
	position := map[int]int{}
	for i, s := range r.States {
		position[s.Number] = i
		if i > 0 {
			r.States[i].Action.Name = "Next"
		}
	}
	for _, triple := range triples {
		if len(triple.Items) != 3 {
			return errors.New("it has an action without its two states")
		}
		fromNumber, _, _ := parseNumberedState(triple.Items[0])
		toNumber, _, _ := parseNumberedState(triple.Items[2])
		from, hasFrom := position[fromNumber]
		to, hasTo := position[toNumber]
		switch {
		case !hasFrom || !hasTo:
			r.warn("An action leads from or to a state that the file does not list, and is left out.")
		case to > from:
			r.States[to].Action = actionFromJSON(triple.Items[1])
		case to == from:
			r.Ends = trace.Stuttering
		default:
			r.Ends = trace.Looping
			r.Loop = to
			r.Back = actionFromJSON(triple.Items[1])
		}
	}
	return nil
}

// parseNumberedState splits a pair such as [7, {…}] into the number of a state and its variables.
// It returns false for any other value.
func parseNumberedState(pair value.Value) (int, value.Value, bool) {
	if len(pair.Items) != 2 {
		return 0, value.Value{}, false
	}
	n, err := strconv.Atoi(pair.Items[0].Text)
	return n, pair.Items[1], err == nil
}

func actionFromJSON(v value.Value) trace.Action {
	a := trace.Action{Name: trace.NestedField(v, "name").Text}
	for _, p := range trace.NestedField(v, "parameters").Items {
		a.Args = append(a.Args, trace.NestedField(v, "context", p.Text).Name())
	}
	place := trace.NestedField(v, "location")
	a.Place.Module = trace.NestedField(place, "module").Text
	a.Place.First, _ = strconv.Atoi(trace.NestedField(place, "beginLine").Text)
	a.Place.Last, _ = strconv.Atoi(trace.NestedField(place, "endLine").Text)
	return a
}
