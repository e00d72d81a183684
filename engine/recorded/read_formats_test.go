package recorded_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/value"
)

// drawn draws values of some kinds: without members at depth 0.
func drawn(depth int, plain, nested []value.Kind) *rapid.Generator[value.Value] {
	return rapid.Custom(func(t *rapid.T) value.Value {
		kinds := plain
		if depth > 0 {
			kinds = append(kinds[:len(kinds):len(kinds)], nested...)
		}
		kind := rapid.SampledFrom(kinds).Draw(t, "kind")
		inner := drawn(depth-1, plain, nested)
		v := value.Value{Kind: kind}
		switch kind {
		case value.Word:
			v.Text = rapid.SampledFrom([]string{"TRUE", "FALSE"}).Draw(t, "truth")
		case value.Number:
			v.Text = rapid.StringMatching(`-?[1-9][0-9]{0,30}`).Draw(t, "number")
		case value.Text:
			v.Text = rapid.String().Draw(t, "text")
		case value.Record:
			for _, name := range rapid.SliceOfNDistinct(rapid.StringMatching(`[a-s][a-z0-9]{0,5}`), 1, 4, rapid.ID).Draw(t, "fields") {
				v.Keys = append(v.Keys, value.Of(value.Text, name))
				v.Items = append(v.Items, inner.Draw(t, "field"))
			}
		case value.Map:
			v.Keys = rapid.SliceOfNDistinct(inner, 1, 4, value.Value.String).Draw(t, "keys")
			for range v.Keys {
				v.Items = append(v.Items, inner.Draw(t, "value"))
			}
		default:
			v.Items = rapid.SliceOfN(inner, 0, 4).Draw(t, "items")
		}
		return v
	})
}

// asJSON prints a value as TLC and Apalache do. Only ITF has forms for sets, maps and long numbers.
func asJSON(v value.Value) string {
	items := make([]string, len(v.Items))
	for i, item := range v.Items {
		items[i] = asJSON(item)
		switch v.Kind {
		case value.Record:
			items[i] = asJSON(v.Keys[i]) + ": " + items[i]
		case value.Map:
			items[i] = "[" + asJSON(v.Keys[i]) + ", " + items[i] + "]"
		}
	}
	members := strings.Join(items, ", ")
	switch v.Kind {
	case value.Word:
		return strings.ToLower(v.Text)
	case value.Text:
		text, _ := json.Marshal(v.Text)
		return string(text)
	case value.Record:
		return "{" + members + "}"
	case value.Set:
		return `{"#set": [` + members + "]}"
	case value.Map:
		return `{"#map": [` + members + "]}"
	case value.Sequence:
		return "[" + members + "]"
	}
	return v.Text
}

// Any value that is written as ITF or as TLC's JSON is read back as the same value.
func TestFormatsKeepValues(t *testing.T) {
	plain := []value.Kind{value.Word, value.Number, value.Text}
	for _, c := range []struct {
		name, file string // with %s for each of two states
		values     *rapid.Generator[value.Value]
	}{
		{"ITF", `{"#meta": {"format": "ITF"}, "vars": ["x"], "states": [{"x": %s}, {"x": %s}]}`,
			drawn(3, plain, []value.Kind{value.Set, value.Sequence, value.Record, value.Map})},
		{"TLC's JSON", `{"counterexample": {"state": [[1, {"x": %s}], [2, {"x": %s}]], "action": []}}`,
			drawn(3, plain, []value.Kind{value.Sequence, value.Record})},
	} {
		t.Run(c.name, rapid.MakeCheck(func(t *rapid.T) {
			want := []value.Value{c.values.Draw(t, "first"), c.values.Draw(t, "second")}
			text := fmt.Sprintf(c.file, asJSON(want[0]), asJSON(want[1]))
			s, err := recorded.Open([]recorded.File{{Name: "t.json", Content: []byte(text)}})
			if err != nil {
				t.Fatalf("opening %s failed: %v", text, err)
			}
			setup, err := s.Default().Read("lanes=none")
			if err != nil {
				t.Fatal(err)
			}
			run := engine.Replay(setup.Machine(), s.Run)
			for n := range want {
				cell, _ := run.View(n).Cell("shared/x")
				if cell.Data == nil || !cell.Data.Equal(want[n]) {
					t.Fatalf("%s: state %d is read as %v, want %v", text, n, cell, want[n])
				}
			}
		}))
	}
}

// ITF gives an action's name but no source position, so its text is looked up by name in the
// specification that is opened with the trace.
func TestSpecByName(t *testing.T) {
	trace := `{"#meta": {"format": "ITF"}, "vars": ["x"], "states": [{"x": 1}, {"x": 2, "mbt::actionTaken": "Add"}]}`
	for spec, want := range map[string]string{
		"---- MODULE M ----\nAddTwo == x' = x + 2\nAdd(n) ==\n  /\\ x' = x + n\n\nNext == Add(1)\n====": "Add(n) ==\n  /\\ x' = x + n",
		"module m {\n  action Add = all {\n    x' = x + 1,\n  }\n  action AddTwo = x' = x + 2\n}":       "  action Add = all {\n    x' = x + 1,\n  }",
	} {
		s, err := recorded.Open([]recorded.File{{Name: "t.itf.json", Content: []byte(trace)}, {Name: "spec", Content: []byte(spec)}})
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Default().Machine().Events()[0].Source; got != want {
			t.Errorf("the action's text is %q, want %q", got, want)
		}
	}
}

// A variant is shown as its bare tag only if it has no content. An empty list counts as content.
func TestVariants(t *testing.T) {
	const text = `{"#meta": {"format": "ITF"}, "vars": ["x", "y"], "states": [{"x": {"tag": "Some", "value": []}, "y": {"tag": "None", "value": {"#tup": []}}}]}`
	s, err := recorded.Open([]recorded.File{{Content: []byte(text)}})
	if err != nil {
		t.Fatal(err)
	}
	v := replayed(s).View(0)
	x, _ := v.Cell("shared/x")
	y, _ := v.Cell("shared/y")
	if x.Value != "[Some |-> <<>>]" || y.Value != "None" {
		t.Errorf("x is %s and y is %s, want [Some |-> <<>>] and None", x.Value, y.Value)
	}
}
