package match

import "testing"

// The model's values map to the log's values one-to-one. Ordered values must also keep their numeric order,
// but may have gaps.
func TestAgree(t *testing.T) {
	for _, c := range []struct {
		ordered bool
		a, b    [2]string // of the model, of the log
		want    bool
	}{
		{ordered: true, a: [2]string{"1", "40"}, b: [2]string{"2", "4000"}, want: true},
		{ordered: true, a: [2]string{"1", "40"}, b: [2]string{"2", "9"}, want: false}, // "9" is behind "40" as a text
		{ordered: true, a: [2]string{"1", "40"}, b: [2]string{"2", "40"}, want: false},
		{ordered: true, a: [2]string{"1", "40"}, b: [2]string{"1", "41"}, want: false},
		{ordered: false, a: [2]string{"b", "x"}, b: [2]string{"c", "a"}, want: true},
		{ordered: false, a: [2]string{"b", "x"}, b: [2]string{"c", "x"}, want: false},
		{ordered: false, a: [2]string{"b", "x"}, b: [2]string{"b", "a"}, want: false},
	} {
		kind := valueKind{name: "of", ordered: c.ordered}
		if got := pairsAreCompatible(kind, Value{"of", c.a[0], c.a[1]}, Value{"of", c.b[0], c.b[1]}); got != c.want {
			t.Errorf("%v and %v agree: %v, want %v", c.a, c.b, got, c.want)
		}
	}
}
