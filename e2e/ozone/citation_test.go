package main

import "testing"

func mustParse(t *testing.T, text string) recording {
	t.Helper()
	rec, err := parseRecording(text)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

// A citation leads to master if that had the values, and otherwise to the release.
func TestCitationPrefersMaster(t *testing.T) {
	runs := citableRuns{}
	onNewCode := &suite{code: onMaster, isPatched: true, realFix: "fix"}
	runs.add(onNewCode, mustParse(t, "build\tnew\t\nrun\tr\t\na1\tboth=1\n"), comparison{})
	runs.add(&suite{isPatched: true}, mustParse(t, "build\told\t\nrun\tr\t\na1\tboth=1\told=1\n"), comparison{})
	for citation, want := range map[string]string{
		"patched/r both=1":        "new",
		"patched/r old=1":         "old",
		"master-patched/r both=1": "new",
		"master-patched/r old=1":  "",
		"r both=1":                "",
	} {
		got, _ := runs.resolve(citation, "")
		if got.Build != want || got.IsRealFix != (want == "new") {
			t.Errorf("%q leads to the build %q with IsRealFix %t, want %q", citation, got.Build, got.IsRealFix, want)
		}
	}
	cited, err := runs.resolveAll("  recorded patched/r old=1\n  control patched/r both=1\n")
	if err != nil {
		t.Fatal(err)
	}
	if got := cited[1].Build; got != "old" {
		t.Errorf("the control of a run on the old build leads to the build %q, want the same build", got)
	}
}

func TestCitationNeedsTheRunAndItsValues(t *testing.T) {
	const steps = "w1.c1\tx=1\n!a1\na1\tx=2\ty=pending\nf1\n"
	rec := mustParse(t, "run\tr\t\n"+steps+"run\tr-timed\t\n"+steps+"run\tdiffers\t\n"+steps)
	runs := citableRuns{}
	runs.add(&suite{}, rec, comparison{diverged: map[string]bool{"differs": true}})
	for citation, step := range map[string]int{
		"r x=1": 2, "r x=2": 3, "r-timed x=2 y=pending": 3,
		"r": 0, "r x=3": 0, "r z=": 0, "r y=pending": 0, "r-timed x=1 y=pending": 0, "patched/r x=1": 0, "differs x=1": 0,
	} {
		if got, err := runs.resolve(citation, ""); got.Step != step || (err == nil) != (step > 0) {
			t.Errorf("%q is found at step %d with the error %v, want step %d", citation, got.Step, err, step)
		}
	}
}
