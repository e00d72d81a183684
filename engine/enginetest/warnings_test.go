package enginetest

import (
	"slices"
	"testing"
	"testing/fstest"

	"interleave/engine"
	"interleave/scenarios/kit"
)

func TestUnembeddedFiles(t *testing.T) {
	text := &fstest.MapFile{Data: []byte("x")}
	folder := fstest.MapFS{"verdicts.txt": text, "mutants.txt": text, "claims.txt": text, "answer.txt": {}, "other.txt": text}
	if got := unembeddedFiles(folder, &engine.Scenario{ClaimsText: "x"}); !slices.Equal(got, []string{"mutants.txt", "verdicts.txt"}) {
		t.Errorf("unembeddedFiles = %q, want mutants.txt and verdicts.txt", got)
	}
}

func TestUntriedAction(t *testing.T) {
	build := func(setup engine.Setup) engine.Machine {
		return engine.Compile(engine.Model[bool]{
			View: func(*bool, engine.Tallies) engine.View { return engine.View{} },
			Actions: []engine.Action[bool]{{
				Name: "stop", Key: "s", Each: engine.Each(kit.Replicas("n", 2)), Absent: kit.AbsentIf(kit.NotOff(setup, "stops")),
				Unless: func(*bool, engine.At) engine.Reason { return engine.Reason{} }, Do: func(*bool, engine.At, *engine.Recorder) {},
			}},
		})
	}
	for notes, want := range map[string]int{"": 1, "setup stops=on": 0} {
		s := kit.Ready(engine.Scenario{
			ID:       "a",
			Issue:    "a",
			Title:    "a",
			Draft:    true,
			Build:    build,
			Mutants:  notes,
			Settings: []engine.Switch{kit.OnOff("stops", "stops", "")},
		})
		if got := lintWarnings(fstest.MapFS{}, s); len(got) != want {
			t.Errorf("with the notes %q, the warnings are %q, want %d of them", notes, got, want)
		}
		if s.Mistakes != nil {
			t.Errorf("with the notes %q, the scenario has the mistakes %v, want none", notes, s.Mistakes)
		}
	}
}
