package recorded_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/recorded"
)

// counterexample returns a module as Apalache writes it, with a state for each conjunction.
func counterexample(name string, states ...string) recorded.File {
	text := "---- MODULE counterexample ----\nEXTENDS Oven\n"
	for i, state := range states {
		text += "\nState" + string(rune('0'+i)) + " == " + state + "\n"
	}
	return recorded.File{Name: name, Content: []byte(text + "\nInvariantViolation == heat = 1\n\n====\n")}
}

func TestModulesWithAnotherRunAreNamed(t *testing.T) {
	const (
		cold    = `heat = 0 /\ door = "shut"`
		hot     = `heat = 1 /\ door = "shut"`
		hotOpen = `heat = 1 /\ door = "open"`
		kettle  = "misread/Kettle_TTrace_1770000000.tla"
		boiling = "State 1:\n/\\ heating = FALSE\n/\\ water = 1\n\nState 2:\n/\\ heating = TRUE\n/\\ water = 1\n\nState 3:\n/\\ heating = TRUE\n/\\ water = 0\n\n"
	)
	output := func(text string) recorded.File { return recorded.File{Name: "Kettle.out", Content: []byte(text)} }
	oven := file(t, "oven/MC.out")
	same := counterexample("same.tla", cold, hot, hotOpen)
	short := counterexample("short.tla", hot, hotOpen)
	other := counterexample("other.tla", cold, cold, hotOpen)
	type files = []recorded.File
	for _, c := range []struct {
		name  string
		files files
		want  []string
	}{
		{name: "two other runs beside an output", files: files{oven, short, other}, want: []string{"short.tla", "other.tla"}},
		{name: "two modules", files: files{short, other}, want: []string{"other.tla"}},
		{name: "beside a graph", files: files{file(t, "oven/Model_1.dot"), same}, want: []string{"same.tla"}},
		{name: "TLC's module of an earlier check", files: files{oven, file(t, kettle)}, want: []string{kettle}},
		{name: "a module alone", files: files{short}},
		{name: "a copy of an output", files: files{same, oven}},
		{name: "a copy of a module", files: files{same, counterexample("copy.tla", cold, hot, `door = "open" /\ heat = 1`)}},
		{name: "TLC's module of a deadlock", files: files{output("Error: Deadlock reached.\n" + boiling), file(t, kettle)}},
		{
			name:  "TLC's module of a loop",
			files: files{output("Error: Temporal properties were violated.\n" + boiling + "Back to state 2: <Fill>\n"), file(t, kettle)},
		},
		{name: "a module whose run is in another file", files: files{oven, edited(t, kettle, "trace == \n    <<", `trace == IODeserialize("a.bin", TRUE)`)}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := recorded.Open(c.files)
			if err != nil {
				t.Fatal(err)
			}
			notices := strings.Join(s.LeavesOut, "\n")
			var named []string
			for _, f := range c.files {
				if strings.Contains(notices, f.Name) {
					named = append(named, f.Name)
				}
			}
			if diff := cmp.Diff(c.want, named); diff != "" {
				t.Errorf("the files in the notices %q differ (-want +got):\n%s", notices, diff)
			}
			if slices.ContainsFunc(s.Warnings, func(w string) bool { return strings.Contains(w, ".tla") }) {
				t.Errorf("the warnings are %q, want the notice outside JSON", s.Warnings)
			}
		})
	}
}

// A server's memory check can refuse the whole form, so a module that is only named must not reach it.
func TestNamedModuleAsksForNoMemory(t *testing.T) {
	sparse := counterexample("sparse.tla", `heat = 0 /\ door = "shut"`, "heat = 1")
	calls := 0
	refuse := func(recorded.Memory) error {
		calls++
		return errors.New("no room")
	}
	if _, err := recorded.OpenWith(t.Context(), []recorded.File{sparse}, recorded.Options{CheckMemory: refuse}); err == nil {
		t.Fatal("the module alone opens, want it to need more memory")
	}
	calls = 0
	s, err := recorded.OpenWith(t.Context(), []recorded.File{file(t, "oven/MC.out"), sparse}, recorded.Options{CheckMemory: refuse})
	if err != nil {
		t.Fatal(err)
	}
	if calls != 0 {
		t.Errorf("the memory check was called %d times, want 0", calls)
	}
	if !strings.Contains(strings.Join(s.LeavesOut, "\n"), sparse.Name) {
		t.Errorf("the notices are %q, want one about %s", s.LeavesOut, sparse.Name)
	}
}
