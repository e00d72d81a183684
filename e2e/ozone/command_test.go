package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"interleave/engine/report/conformance"
)

func TestOptions(t *testing.T) {
	jars := []string{"/a.jar"}
	const commit = "376c0bac"
	pull := conformance.Change{ID: "12383", Commit: "8701d271"}
	for name, c := range map[string]struct {
		o           options
		command, id string
		isValid     bool
	}{
		"the release":               {options{}, "record", "hdds-16810", true},
		"an unknown report":         {options{}, "live", "hdds-1", false},
		"any jars, live":            {options{jars: jars}, "live", "hdds-17579", true},
		"any patch, live":           {options{jars: jars, hasOwnPatch: true}, "live", "hdds-16810", true},
		"master":                    {options{jars: jars, commit: commit}, "record", "hdds-17458", true},
		"a merged fix":              {options{jars: jars, commit: commit, hasOwnPatch: true}, "record", "hdds-17579", true},
		"a pull request":            {options{jars: jars, commit: commit, change: pull, hasOwnPatch: true}, "record", "hdds-16832", true},
		"a pull request with hooks": {options{jars: jars, commit: commit, change: pull}, "record", "hdds-16832", false},
		"an unnamed pull request":   {options{jars: jars, commit: commit, hasOwnPatch: true}, "record", "hdds-16832", false},
		"another report's change":   {options{jars: jars, commit: commit, change: pull, hasOwnPatch: true}, "record", "hdds-17579", false},
		"a change without a commit": {options{jars: jars, commit: commit, change: conformance.Change{ID: "12383"}, hasOwnPatch: true}, "record", "hdds-16832", false},
		"an unnamed revert":         {options{jars: jars, commit: commit}, "record", "hdds-17579", false},
		"a patch without real code": {options{jars: jars, commit: commit, hasOwnPatch: true}, "record", "hdds-16810", false},
		"a branch as the commit":    {options{jars: jars, commit: "master"}, "record", "hdds-16810", false},
		"no commit":                 {options{jars: jars}, "record", "hdds-16810", false},
		"a commit without jars":     {options{commit: commit}, "record", "hdds-16810", false},
		"a patch without jars":      {options{hasOwnPatch: true}, "live", "hdds-16810", false},
	} {
		if err := c.o.validate(c.command, []string{c.id}); (err == nil) != c.isValid {
			t.Errorf("%s: got the error %v, want valid %v", name, err, c.isValid)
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
	jars := []string{"/a.jar"}
	for _, c := range []struct {
		report *report
		o      options
		want   []string
	}{
		{hdds16810Report(), options{}, []string{"hdds-16810"}},
		{hdds16810Report(), options{jars: jars}, []string{"hdds-16810-master", "hdds-16810-master-patched"}},
		{hdds16804Report(), options{}, []string{"hdds-16804", "hdds-16804-patched"}},
		{hdds16804Report(), options{jars: jars}, []string{"hdds-16804", "hdds-16804-patched"}},
		{hdds16832Report(), options{jars: jars}, []string{"hdds-16832-master"}},
		{hdds17579Report(), options{jars: jars, hasOwnPatch: true}, []string{"hdds-17579-master-patched"}},
		{hdds17579Report(), options{jars: jars, hasOwnPatch: true, change: conformance.Change{ID: "12421"}}, []string{"hdds-17579-lease-fix"}},
	} {
		var got []string
		for _, s := range c.report.suitesFor(c.o) {
			got = append(got, s.name())
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("with %+v the suites are %q, want %q", c.o, got, c.want)
		}
	}
}

func TestOwnPatchTakesPatchedRuns(t *testing.T) {
	s := mustFindSuite(t, "hdds-16810-master-patched")
	rec := mustLoad(t, s)
	for name, want := range map[string]bool{"patched": true, "missing": true, "mixed": false, "never": false} {
		if n, ok := rec.findRun(name); !ok || (options{hasOwnPatch: true}).selectsForLive(s, n) != want {
			t.Errorf("the run %s must exist, and be taken: %v", name, want)
		}
	}
}

func TestFailedRunLosesItsRecording(t *testing.T) {
	plan := []run{{name: "passed"}, {name: "failed"}, {name: "other"}}
	seen := recording{[]conformance.Build{{Release: "2.2.0"}}, []run{{name: "passed", setup: "new"}}}
	for release, want := range map[string][]run{"2.2.0": {seen.runs[0], plan[2]}, "2.1.0": seen.runs} {
		earlier := recording{[]conformance.Build{{Release: release}}, plan}
		got := mergeRecordings(plan, seen, earlier, func(n run) bool { return n.name != "other" })
		if diff := cmp.Diff(want, got.runs, cmp.AllowUnexported(run{})); diff != "" {
			t.Errorf("after a recording of %s, runs mismatch (-want +got):\n%s", release, diff)
		}
	}
}

// A recording names an earlier build only as long as all its runs are those that the build gave.
func TestRecordingNamesEachBuildThatGaveIt(t *testing.T) {
	const (
		release = "build\trelease\trelease=2.2.0\n"
		master  = "build\tmaster\tcommit=376c0bac\n"
		one     = "run\tr\t\na1\tx=1\n"
		two     = "run\tr\t\na1\tx=2\n"
	)
	for _, c := range []struct{ name, earlier, seen, want string }{
		{name: "master agrees", earlier: release + one, seen: master + one, want: "master and release"},
		{name: "the release agrees", earlier: master + one, seen: release + one, want: "master and release"},
		{name: "master agrees again", earlier: master + release + one, seen: master + one, want: "master and release"},
		{name: "master differs", earlier: release + one, seen: master + two, want: "master"},
		{name: "master differs now", earlier: master + release + one, seen: master + two, want: "master"},
	} {
		got := mergeRecordings([]run{{name: "r"}}, mustParse(t, c.seen), mustParse(t, c.earlier), func(run) bool { return true })
		if got.buildNames() != c.want {
			t.Errorf("%s: the recording names %q, want %q", c.name, got.buildNames(), c.want)
		}
	}
}

// TestOutcomes checks what the page is told about some presets.
func TestOutcomes(t *testing.T) {
	limitChange := hdds17579Report().standIns[0].change
	for _, c := range []struct {
		suite, preset string
		want          []conformance.Run
	}{
		{"hdds-17458", "report", []conformance.Run{{Reproduced: true}}},
		{"hdds-17458-master", "report", []conformance.Run{{Reproduced: true}}}, // despite a known difference
		{"hdds-17458-patched", "report", []conformance.Run{{Patched: true, Fixed: true}}},
		{"hdds-17458", "install", nil},
		{"hdds-16832", "control-min-commit", []conformance.Run{{}}}, // a known difference
		{"hdds-16832-master", "control-min-commit", []conformance.Run{{}}},
		{"hdds-17579", "linearizable", []conformance.Run{{}}},
		{"hdds-17579-master", "linearizable", []conformance.Run{{Reproduced: true}}},
		{"hdds-17579-master-patched", "linearizable", []conformance.Run{{Patched: true, IsRealFix: true, Fixed: true}}},
		{"hdds-17579-patched", "limit", []conformance.Run{{Patched: true, Reproduced: true, Change: limitChange}}},
		{"hdds-17579-master-patched", "limit", []conformance.Run{{Patched: true, IsRealFix: true, Reproduced: true}}},
		{"hdds-16810", "report", nil}, // The release has other code.
		{"hdds-16810-master-patched", "missing", []conformance.Run{{Patched: true, Reproduced: true}}},
	} {
		s := mustFindSuite(t, c.suite)
		rec := mustLoad(t, s)
		rec.runs = slices.DeleteFunc(rec.runs, func(n run) bool { return !strings.HasPrefix(n.name, c.preset) })
		for i := range c.want {
			c.want[i].Preset = c.preset
			c.want[i].Build = rec.buildNames()
		}
		got := conformance.Comparison{Runs: s.presetOutcomes(rec, mustCompare(t, s, rec, unchangedMachine))}.Of(c.preset)
		if diff := cmp.Diff(c.want, got, cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("%s says of %s (-want +got):\n%s", c.suite, c.preset, diff)
		}
	}
}
