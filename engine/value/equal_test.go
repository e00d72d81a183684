package value_test

import (
	"strings"
	"testing"

	"interleave/engine/value"
)

func mustParse(t *testing.T, text string) value.Value {
	t.Helper()
	v, err := value.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func TestEqualInAnyOrder(t *testing.T) {
	nested := func(inner string) string { return strings.Repeat("{", 60) + inner + strings.Repeat("}", 60) }
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{"{1, 2, 3, 4, 5, 6, 7, 8, 9}", "{9, 8, 7, 6, 5, 4, 3, 2, 1}", true},
		{"{1, 2, 3, 4, 5, 6, 7, 8, 9}", `{9, 8, 7, 6, 5, 4, 3, 2, "1"}`, false},
		{"{[a |-> {1, 2}, b |-> 0], <<1, 2>>}", "{<<1, 2>>, [b |-> 0, a |-> {2, 1}]}", true},
		{"{[a |-> 1, b |-> 0], <<1, 2>>}", "{<<1, 2>>, [b |-> 1, a |-> 0]}", false},
		{"{<<1, 2>>, <<3>>}", "{<<3>>, <<2, 1>>}", false},
		{nested("1"), nested("2"), false}, // would not end if each level compared its member twice
	} {
		if got := mustParse(t, c.a).Equal(mustParse(t, c.b)); got != c.want {
			t.Errorf("%s = %s is %t, want %t", c.a, c.b, got, c.want)
		}
	}
}

func TestSubtractCountsCopies(t *testing.T) {
	rest := value.Subtract(mustParse(t, "<<a, b, a, c, a>>").Items, mustParse(t, "<<c, a, d, a>>").Items)
	if got := value.List(value.Sequence, rest...).String(); got != "<<b, a>>" {
		t.Errorf("got %s, want <<b, a>>", got)
	}
}
