package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/report/compared"
)

func TestOptions(t *testing.T) {
	jars := []string{"/a.jar"}
	for _, c := range []struct {
		o           options
		command, id string
		isValid     bool
	}{
		{options{}, "record", "hdds-16810", true},
		{options{}, "live", "hdds-1", false},
		{options{jars: jars}, "live", "hdds-17458", true},
		{options{jars: jars, hasOwnPatch: true}, "live", "hdds-16810", true},
		{options{jars: jars, commit: "78d5650c"}, "record", "hdds-16810", true},
		{options{jars: jars, commit: "78d5650c"}, "record", "hdds-17458", false},
		{options{jars: jars, commit: "78d5650c", hasOwnPatch: true}, "record", "hdds-16810", false},
		{options{jars: jars, commit: "master"}, "record", "hdds-16810", false},
		{options{jars: jars}, "record", "hdds-16810", false},
		{options{commit: "78d5650c"}, "record", "hdds-16810", false},
		{options{hasOwnPatch: true}, "live", "hdds-16810", false},
	} {
		if err := c.o.validate(c.command, []string{c.id}); (err == nil) != c.isValid {
			t.Errorf("%s %s with %+v: %v, want valid %v", c.command, c.id, c.o, err, c.isValid)
		}
	}
}

func TestFindJars(t *testing.T) {
	folder := t.TempDir()
	a := filepath.Join(folder, "a.jar")
	b := filepath.Join(folder, "b.jar")
	for _, file := range []string{a, b} {
		if err := os.WriteFile(file, nil, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	const and = string(filepath.ListSeparator)
	for path, want := range map[string][]string{
		b + and + a: {b, a}, filepath.Join(folder, "*.jar"): {a, b}, a + and + filepath.Join(folder, "c.jar"): nil, a + and: nil, "": nil,
	} {
		if got, err := findJars(path); !slices.Equal(got, want) || (err != nil) != (want == nil) {
			t.Errorf("%q has %q, %v; want %q", path, got, err, want)
		}
	}
}

// TestSuitesFitTheJars checks that record leaves a recording alone if it lacks its jars.
func TestSuitesFitTheJars(t *testing.T) {
	for hasJars, want := range map[bool][]string{false: {"hdds-16810"}, true: {"hdds-16810-master", "hdds-16810-master-patched"}} {
		var got []string
		for _, s := range hdds16810Report().suitesFor(hasJars) {
			got = append(got, s.name())
		}
		if !slices.Equal(got, want) {
			t.Errorf("with jars %v the suites are %q, want %q", hasJars, got, want)
		}
	}
}

func TestOwnPatchTakesPatchedRuns(t *testing.T) {
	s := hdds16810Report().suites[2]
	rec := mustLoad(t, s)
	for name, want := range map[string]bool{"patched": true, "missing": true, "mixed": false, "never": false} {
		if n, ok := rec.findRun(name); !ok || (options{hasOwnPatch: true}).selectsForLive(s, n) != want {
			t.Errorf("the run %s must exist, and be taken: %v", name, want)
		}
	}
}

func TestFailedRunLosesItsRecording(t *testing.T) {
	plan := []run{{name: "passed"}, {name: "failed"}, {name: "other"}}
	seen := recording{"2.2.0", []run{{name: "passed", setup: "new"}}}
	for version, want := range map[string][]run{"2.2.0": {seen.runs[0], plan[2]}, "2.1.0": seen.runs} {
		got := mergeRecordings(plan, seen, recording{version, plan}, func(n run) bool { return n.name != "other" })
		if diff := cmp.Diff(want, got.runs, cmp.AllowUnexported(run{})); diff != "" {
			t.Errorf("after a recording of %s, runs mismatch (-want +got):\n%s", version, diff)
		}
	}
}

// TestOutcomes checks what the page is told about some presets.
func TestOutcomes(t *testing.T) {
	const release, master = "Ozone 2.2.0", "Ozone master"
	limitChange := hdds17579Report().standIns[0].change
	for _, c := range []struct {
		report *report
		suite  int
		preset string
		want   []compared.Run
	}{
		{hdds17458Report(), 0, "report", []compared.Run{{Build: release, Reproduced: true}}},
		{hdds17458Report(), 1, "report", []compared.Run{{Build: release, Patched: true, Fixed: true}}},
		{hdds17458Report(), 0, "install", nil},
		{hdds16832Report(), 0, "control-min-commit", []compared.Run{{Build: release}}}, // a known difference
		{hdds17579Report(), 1, "limit", []compared.Run{{Build: release, Patched: true, Reproduced: true, Change: limitChange}}},
		{hdds16810Report(), 0, "report", nil}, // The release has other code.
		{hdds16810Report(), 2, "missing", []compared.Run{{Build: master, Patched: true, Reproduced: true}}},
	} {
		s := c.report.suites[c.suite]
		rec := mustLoad(t, s)
		rec.runs = slices.DeleteFunc(rec.runs, func(n run) bool { return !strings.HasPrefix(n.name, c.preset) })
		rec.version, _, _ = strings.Cut(rec.version, " ")
		for i := range c.want {
			c.want[i].Preset = c.preset
		}
		got := compared.Comparison{Runs: s.presetOutcomes(rec, mustCompare(t, c.report, rec, unchangedMachine))}.Of(c.preset)
		if !slices.Equal(got, c.want) {
			t.Errorf("%s says of %s: %+v, want %+v", s.name(), c.preset, got, c.want)
		}
	}
}
