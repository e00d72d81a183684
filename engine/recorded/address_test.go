package recorded_test

import (
	"cmp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/recorded"
)

// TestAddress: the address of a step has the file and the step, whatever the run's length.
func TestAddress(t *testing.T) {
	s, err := recorded.Open(long(300))
	if err != nil {
		t.Fatal(err)
	}
	for query, want := range map[string]int{"": 299, "k=7": 7, "k=0": 0} {
		a, err := address.Parse([]*engine.Scenario{s}, "/s/"+s.ID, query)
		if err != nil {
			t.Fatalf("%s: %v", query, err)
		}
		if a.Step != want || a.Query() != query {
			t.Errorf("%q shows step %d and is written %q", query, a.Step, a.Query())
		}
	}
}

// TestStartOfRun: the address of a run without events shows the start, and not the recorded run.
func TestStartOfRun(t *testing.T) {
	s := opened(t, "token.out", "token.dot")
	start := address.Of(s, s.Default(), s.Run).At(0).Dropped()
	path, query, _ := strings.Cut(start.String(), "?")
	if a, err := address.Parse([]*engine.Scenario{s}, path, query); err != nil || a.Step != 0 {
		t.Errorf("%s shows step %d, %v", start, a.Step, err)
	}
}

func TestOnlyAnOlderGuessIsReplaced(t *testing.T) {
	s := opened(t, "../../../e2e/compat/testdata/eba80997/inputs/store.out")
	for _, c := range []struct{ name, query, want string }{
		{name: "older guess", query: "m=7.0&d=84b7", want: "m=7.16&d=84b7&v=lanes.by1-role"},
		{name: "current revision", query: "m=8.0&d=84b7"},
		{name: "sender's own choice", query: "m=7.12&d=84b7&v=lanes.none"},
		{name: "another step", query: "m=7.3&d=84b7&k=0"},
	} {
		a, err := address.Parse([]*engine.Scenario{s}, "/s/"+s.ID, c.query)
		if want := cmp.Or(c.want, c.query); err != nil || a.Query() != want || a.Lost != "" {
			t.Errorf("%s: got %s, %q, %v, want %s", c.name, a.Query(), a.Lost, err, want)
		}
	}
}
