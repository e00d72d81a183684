//go:build long

package main

import (
	"os"
	"os/exec"
	"regexp"
	"testing"
)

// fakeGitHub stands for the command gh, and prints the calls that change something. Like GitHub, it
// refuses to create a release twice.
const fakeGitHub = `gh() {
	case $2 in
	view) [[ -v EXISTING ]] && echo "$EXISTING" ;;
	create) [[ ! -v EXISTING ]] && echo "$*" ;;
	*) [[ -v EXISTING ]] && echo "$*" ;;
	esac
}
`

// runReleaseStep runs the script of a step of the release workflow, in a folder with one file.
func runReleaseStep(t *testing.T, name string, env ...string) (string, error) {
	t.Helper()
	workflow, err := os.ReadFile("../../.github/workflows/release.yml")
	if err != nil {
		t.Fatal(err)
	}
	step := regexp.MustCompile(`- name: ` + name + `\n +run: \|\n((?: {10}.*\n|\n)+)`).FindSubmatch(workflow)
	if step == nil {
		t.Fatalf("the workflow has no step %q", name)
	}
	cmd := exec.CommandContext(t.Context(), "bash", "-e", "-c", fakeGitHub+"touch viz\n"+string(step[1]))
	cmd.Dir = t.TempDir()
	cmd.Env = append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// TestReleaseTag checks that only a tag that Go takes for the module's version makes a release.
func TestReleaseTag(t *testing.T) {
	for tag, want := range map[string]bool{
		"v0.12.0":     true,
		"v1.0.0-rc.1": true,
		"v0.12":       false,
		"v0.012.0":    false,
		"v2.0.0":      false,
		"viz":         false,
	} {
		if out, err := runReleaseStep(t, "Check the tag", "GITHUB_REF_NAME="+tag); (err == nil) != want {
			t.Errorf("%s is accepted: %v, want %v\n%s", tag, err == nil, want, out)
		}
	}
}

func TestReleaseGetsFilesAndAdvice(t *testing.T) {
	const advice = "NOTES=Run chmod +x."
	for existing, want := range map[string]string{
		"":                             "release create v0.12.0 --verify-tag --notes Run chmod +x. ./viz\n",
		"EXISTING=News.":               "release upload v0.12.0 --clobber ./viz\nrelease edit v0.12.0 --notes News.\n\nRun chmod +x.\n",
		"EXISTING=News. Run chmod +x.": "release upload v0.12.0 --clobber ./viz\n",
	} {
		env := []string{"GITHUB_REF_NAME=v0.12.0", advice}
		if existing != "" {
			env = append(env, existing)
		}
		if got, err := runReleaseStep(t, "Publish", env...); err != nil || got != want {
			t.Errorf("with %q the calls are %q, %v; want %q", existing, got, err, want)
		}
	}
}
