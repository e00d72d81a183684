//go:build long

package main

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// partsOfCI runs .ci/run beside stand-ins for go and ./check. It returns the parts that the script
// asks for, where go test counts as the part unit.
func partsOfCI(t *testing.T, arguments ...string) []string {
	t.Helper()
	script, err := os.ReadFile("../../.ci/run")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, ".ci"), 0o755); err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string]string{
		".ci/run": string(script),
		"go":      "#!/bin/sh\n[ \"$1\" != test ] || echo part unit\n",
		"check":   "#!/bin/sh\nprintf 'part %s\\n' \"$@\"\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.CommandContext(t.Context(), "bash", append([]string{".ci/run"}, arguments...)...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "PATH="+dir+string(os.PathListSeparator)+os.Getenv("PATH"))
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf(".ci/run %q failed: %v\n%s", arguments, err, out)
	}
	var parts []string
	for _, m := range regexp.MustCompile(`(?m)^part (\w+)$`).FindAllSubmatch(out, -1) {
		parts = append(parts, string(m[1]))
	}
	return parts
}

// readCapture returns the first group of a pattern in a file at the root of the module.
func readCapture(t *testing.T, file, pattern string) string {
	t.Helper()
	text, err := os.ReadFile("../../" + file)
	if err != nil {
		t.Fatal(err)
	}
	m := regexp.MustCompile(pattern).FindSubmatch(text)
	if m == nil {
		t.Fatalf("%s has no match of %s", file, pattern)
	}
	return string(m[1])
}

// The scheduled workflow runs each part of ./check exactly once. A change gets the parts of a plain ./check,
// both on one machine and divided among the workflow's jobs.
func TestCIRunsEachPartOnce(t *testing.T) {
	everyPart := strings.Split(readCapture(t, "check", `use \./check .*\[([a-z |]+)\]\.\.\.`), " | ")
	quickParts := []string{"lint", "unit", "long", "race", "browser"}

	var inJobs []string
	for job := range strings.SplitSeq(readCapture(t, ".github/workflows/ci.yml", `parts: \[(.*)\]`), ", ") {
		inJobs = append(inJobs, partsOfCI(t, job)...)
	}
	scheduled := readCapture(t, ".github/workflows/all.yml", `(?s)\n  schedule:.*run: bash \.ci/run (\w+)`)

	for _, c := range []struct {
		name      string
		got, want []string
	}{
		{name: ".ci/run", got: partsOfCI(t), want: quickParts},
		{name: "the workflow for a change", got: inJobs, want: quickParts},
		{name: ".ci/run all", got: partsOfCI(t, "all"), want: everyPart},
		{name: "the scheduled workflow", got: partsOfCI(t, scheduled), want: everyPart},
	} {
		got := slices.Sorted(slices.Values(c.got))
		want := slices.Sorted(slices.Values(c.want))
		if !slices.Equal(got, want) {
			t.Errorf("%s runs the parts %q, want %q", c.name, got, want)
		}
	}
}

// sweepsWith returns the sorted names of the sweeps that the files with a matching name call with a portion of their cases.
func sweepsWith(t *testing.T, portion, glob string) []string {
	t.Helper()
	call := regexp.MustCompile(`(\w+)\(t, sweep\.` + portion + `\)`)
	var names []string
	err := filepath.WalkDir("../..", func(file string, _ fs.DirEntry, err error) error {
		if isMatch, _ := filepath.Match(glob, filepath.Base(file)); err != nil || !isMatch {
			return err
		}
		text, err := os.ReadFile(file)
		for _, m := range call.FindAllSubmatch(text, -1) {
			names = append(names, filepath.Dir(file)+" "+string(m[1]))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(names) == 0 {
		t.Fatalf("%s calls no sweep with %s, want some", glob, portion)
	}
	slices.Sort(names)
	return names
}

// If a sweep lacked one of its two tests, some of its cases would never run, and nothing would fail.
func TestCIRunsBothPortionsOfEachSweep(t *testing.T) {
	sampled := sweepsWith(t, "Sample", "*_test.go")
	large := sweepsWith(t, "Rest", "sweeps_large_test.go")
	if diff := cmp.Diff(sampled, large); diff != "" {
		t.Errorf("the parts run different sweeps (-each change +sweeps):\n%s", diff)
	}
}
