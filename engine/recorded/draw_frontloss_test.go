package recorded_test

import (
	"fmt"
	"testing"
)

func TestNameAloneHidesNoDifference(t *testing.T) {
	for _, c := range []struct{ name, variable, before, after, want string }{
		{"truncated", "commitIndex", "p, q", "p", "log≠ 1= 2≠ 3<"},
		{"truncated beside an offset", "commitOffset", "p, q", "p", "log≠ 1= 2≠ 3<"},
		{"overwritten beside an offset", "commitOffset", "p, q, r", "p, s", "log≠ 1= 2≠ 3≠ 4<"},
		{"compacted up to an equal entry", "snapshot", "p, p, q", "p, q", "log? 1? 2? 3? 4?"},
		{"compacted among equal entries", "snapshot", "p, p", "p", "log? 1? 2? 3?"},
		{"replaced by a snapshot", "snapshot", "p, q", "s", "log? 1? 2? 3?"},
	} {
		state := func(a, b string, n int) string {
			return fmt.Sprintf("Go: log = (n1 :> <<%s>> @@ n2 :> <<%s>>); %s = (n1 :> 0 @@ n2 :> %d)", a, b, c.variable, n)
		}
		input := tlcTrace(
			state(c.before, c.before, 0),
			state(c.before, c.after, 1),
			state(c.before+", x", c.after, 1),
			state(c.before+", x", c.after+", y", 1),
		)
		if got := outlineColumns(lastColumns(t, openText(t, input))); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
