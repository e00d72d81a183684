package recorded_test

import (
	"cmp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/recorded"
)

// The address of a step names only the file and the step, however long the run is.
func TestAddress(t *testing.T) {
	s, err := recorded.Open(long(300))
	if err != nil {
		t.Fatal(err)
	}
	for query, want := range map[string]int{"": 299, "k=7": 7, "k=0": 0} {
		a, err := address.Parse([]*engine.Scenario{s}, "/s/"+s.ID, query)
		if err != nil {
			t.Fatalf("parsing the query %q failed: %v", query, err)
		}
		if a.Step != want || a.Query() != query {
			t.Errorf("%q shows step %d and is written %q, want step %d and the same query", query, a.Step, a.Query(), want)
		}
	}
}

// The address of a run without events shows the initial state, not the end of the recorded run.
func TestStartOfRun(t *testing.T) {
	s := opened(t, "token.out", "token.dot")
	start := address.Of(s, s.Default(), s.Run).AtStep(0).Truncated()
	path, query, _ := strings.Cut(start.String(), "?")
	a, err := address.Parse([]*engine.Scenario{s}, path, query)
	if err != nil {
		t.Fatalf("parsing %s failed: %v", start, err)
	}
	if a.Step != 0 {
		t.Errorf("%s shows step %d, want 0", start, a.Step)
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
