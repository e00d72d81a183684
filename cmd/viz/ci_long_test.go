//go:build long

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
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

// CI runs each part of ./check exactly once, both on one machine and divided among the workflow's jobs.
func TestCIRunsEachPartOnce(t *testing.T) {
	want := strings.Split(readCapture(t, "check", `use \./check .*\[([a-z |]+)\]\.\.\.`), " | ")
	slices.Sort(want)

	var inJobs []string
	for job := range strings.SplitSeq(readCapture(t, ".github/workflows/ci.yml", `parts: \[(.*)\]`), ", ") {
		inJobs = append(inJobs, partsOfCI(t, job)...)
	}
	for where, got := range map[string][]string{"on one machine": partsOfCI(t), "on GitHub": inJobs} {
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Errorf("%s, CI runs the parts %q, want %q", where, got, want)
		}
	}
}
