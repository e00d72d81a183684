package value_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine/value"
)

// anyValue draws values as a tool may print them.
func anyValue(depth int) *rapid.Generator[value.Value] {
	return rapid.Custom(func(t *rapid.T) value.Value {
		kinds := []value.Kind{value.Word, value.Number, value.Text}
		if depth > 0 {
			kinds = append(kinds, value.Set, value.Sequence, value.Record, value.Map)
		}
		kind := rapid.SampledFrom(kinds).Draw(t, "kind")
		inner := anyValue(depth - 1)
		switch kind {
		case value.Word:
			return value.Of(kind, rapid.StringMatching(`[a-z][a-z0-9_]{0,5}`).Draw(t, "word"))
		case value.Number:
			return value.Of(kind, rapid.StringMatching(`-?[1-9][0-9]{0,30}`).Draw(t, "number"))
		case value.Text:
			return value.Of(kind, rapid.String().Draw(t, "text"))
		case value.Set, value.Sequence:
			return value.List(kind, rapid.SliceOfN(inner, 0, 4).Draw(t, "items")...)
		case value.Record:
			names := rapid.SliceOfNDistinct(rapid.StringMatching(`[a-z][a-z0-9]{0,5}`), 1, 4, rapid.ID).Draw(t, "fields")
			v := value.Value{Kind: kind}
			for _, name := range names {
				v.Keys = append(v.Keys, value.Of(value.Text, name))
				v.Items = append(v.Items, inner.Draw(t, "field"))
			}
			return v
		}
		keys := rapid.SliceOfNDistinct(inner, 1, 4, value.Value.String).Draw(t, "keys")
		v := value.Value{Kind: value.Map, Keys: keys}
		for range keys {
			v.Items = append(v.Items, inner.Draw(t, "value"))
		}
		return v
	})
}

func TestParseReadsWhatIsPrinted(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		v := anyValue(3).Draw(t, "value")
		got, err := value.Parse(v.String())
		if err != nil {
			t.Fatalf("Parse(%q) failed: %v", v.String(), err)
		}
		if !got.Equal(v) {
			t.Fatalf("%s is read as %s, want an equal value", v, got)
		}
	})
}

// The pieces that Changed does not mark as removed spell the new value. Some piece is marked
// exactly if the two values differ.
func TestChangedKeepsTheValue(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		before := anyValue(2).Draw(t, "before")
		after := anyValue(2).Draw(t, "after")
		var kept strings.Builder
		marked := false
		for _, p := range value.Changed(before, after) {
			marked = marked || p.Mark != value.Same
			if p.Mark != value.Removed {
				kept.WriteString(p.Text)
			}
		}
		if marked == before.Equal(after) {
			t.Fatalf("from %s to %s: marked is %t, want %t", before, after, marked, !marked)
		}
		if kept.String() != after.String() {
			t.Fatalf("from %s to %s: %s is kept, want the new value", before, after, kept.String())
		}
	})
}

func TestChanged(t *testing.T) {
	for _, c := range []struct{ before, after, want string }{
		{`{n1}`, `{n1, n2}`, `{n1, +n2+}`},
		{`{n1, n2}`, `{n2}`, `{n2-, n1-}`},
		{`<<1, 2>>`, `<<1, 2, 3>>`, `<<1, 2, +3+>>`},
		{`<<1, 2, 3>>`, `<<2, 3>>`, `<<-1, -2, 3>>`},
		{`[a |-> 1, b |-> {}]`, `[a |-> 1, b |-> {x}]`, `[a |-> 1, b |-> +{x}+]`},
		{`(n1 :> <<[t |-> 1]>> @@ n2 :> 0)`, `(n1 :> <<[t |-> 2]>> @@ n2 :> 0)`, `(n1 :> <<[t |-> +2+]>> @@ n2 :> 0)`},
	} {
		before := parse(t, c.before)
		after := parse(t, c.after)
		var b strings.Builder
		for _, p := range value.Changed(before, after) {
			sign := []string{"", "+", "-"}[p.Mark]
			b.WriteString(sign + p.Text + sign)
		}
		if b.String() != c.want {
			t.Errorf("from %s to %s: %s, want %s", c.before, c.after, b.String(), c.want)
		}
	}
}

func TestParse(t *testing.T) {
	for text, want := range map[string]value.Kind{
		"1..3": value.Opaque, "[Nodes -> {0, 1}]": value.Opaque, "SUBSET {1, 2}": value.Opaque, "<<>>": value.Sequence,
		"(1)": value.Number, "-12345678901234567890123": value.Number, "TRUE": value.Word, "[a |->\n   1]": value.Record,
	} {
		if got := parse(t, text); got.Kind != want {
			t.Errorf("%s is of kind %d, want %d", text, got.Kind, want)
		}
	}
	inner := parse(t, "<<1..3, {a}>>")
	if len(inner.Items) != 2 || inner.Items[0].Text != "1..3" {
		t.Errorf("an interval in a sequence is read as %s, want two items, the first 1..3", inner)
	}
	for _, text := range []string{"", "<<1", "{1, ", `"open`, "[a |-> ", "(a :> 1 @@", "}", strings.Repeat("{", 1000)} {
		if v, err := value.Parse(text); err == nil {
			t.Errorf("%.20q is read as %s, want an error", text, v)
		}
	}
}

func parse(t *testing.T, text string) value.Value {
	t.Helper()
	v, err := value.Parse(text)
	if err != nil {
		t.Fatalf("Parse(%q) failed: %v", text, err)
	}
	return v
}

// Inside lists only the parts of a value that have changed.
func TestInside(t *testing.T) {
	for _, c := range []struct{ old, now, want string }{
		{`[phase |-> "ask", votes |-> {}]`, `[phase |-> "ask", votes |-> {n1}]`, `.votes + n1`},
		{`("ann" :> FALSE @@ "bob" :> FALSE)`, `("bob" :> TRUE @@ "ann" :> FALSE)`, `[bob] FALSE → TRUE`},
		{`{1, 2}`, `{2, 3}`, `− 1; + 3`},
		{`<<1, 2>>`, `<<1, 2, 2>>`, `+ 2`},
		{`<<1, 2>>`, `<<1>>`, `− 2`},
		{`<<[to |-> 1, ok |-> TRUE]>>`, `<<[to |-> 2, ok |-> TRUE]>>`, `[1].to 1 → 2`},
		{`[a |-> 1]`, `[b |-> 1]`, `[a |-> 1] → [b |-> 1]`},
		{`(k1 :> 1 @@ k2 :> 2)`, `(k2 :> 3 @@ k3 :> 4)`, `[k1] − 1; [k2] 2 → 3; [k3] + 4`},
		{`<<>>`, `([to |-> a] :> 1)`, `[[to |-> a]] + 1`},
		{`[ann |-> 1]`, `[ann |-> 1, bob |-> {}]`, `.bob + {}`},
		{`{1, 2}`, `{2, 1}`, ``},
	} {
		old, _ := value.Parse(c.old)
		now, _ := value.Parse(c.now)
		var got []string
		for _, d := range value.Inside(old, now) {
			text := "→ " + d.Now.String()
			switch {
			case d.Old.Kind == value.None:
				text = "+ " + d.Now.String()
			case d.Now.Kind == value.None:
				text = "− " + d.Old.String()
			default:
				text = d.Old.String() + " " + text
			}
			got = append(got, strings.TrimSpace(d.Path+" "+text))
		}
		if text := strings.Join(got, "; "); text != c.want {
			t.Errorf("from %s to %s: %s, want %s", c.old, c.now, text, c.want)
		}
	}
}
