package match

import "testing"

// TestAgree: names are mapped one-to-one, numbers in their order with gaps.
func TestAgree(t *testing.T) {
	for _, c := range []struct {
		ordered bool
		a, b    [2]string // of the model, of the log
		want    bool
	}{
		{true, [2]string{"1", "40"}, [2]string{"2", "4000"}, true},
		{true, [2]string{"1", "40"}, [2]string{"2", "9"}, false}, // "9" is behind "40" as a text
		{true, [2]string{"1", "40"}, [2]string{"2", "40"}, false},
		{true, [2]string{"1", "40"}, [2]string{"1", "41"}, false},
		{false, [2]string{"b", "x"}, [2]string{"c", "a"}, true},
		{false, [2]string{"b", "x"}, [2]string{"c", "x"}, false},
		{false, [2]string{"b", "x"}, [2]string{"b", "a"}, false},
	} {
		if got := pairsAreCompatible(valueKind{name: "of", ordered: c.ordered}, Value{"of", c.a[0], c.a[1]}, Value{"of", c.b[0], c.b[1]}); got != c.want {
			t.Errorf("%v and %v agree: %v, want %v", c.a, c.b, got, c.want)
		}
	}
}
