package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// eachRelease runs a test in the folder of each release whose command lines must keep working.
func eachRelease(t *testing.T, test func(t *testing.T)) {
	releases, err := filepath.Glob("../../../e2e/compat/testdata/*/flags.txt")
	if err != nil || len(releases) == 0 {
		t.Fatalf("no release is recorded: %v", err)
	}
	for _, flags := range releases {
		dir := filepath.Dir(flags)
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Chdir(dir)
			test(t)
		})
	}
}

// readLines returns the lines of a file.
func readLines(t *testing.T, name string) []string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(string(text)), "\n")
}

// TestReleasedFlags checks that the commands and flags of earlier releases are still there, and a
// flag takes a value if it took one.
func TestReleasedFlags(t *testing.T) {
	eachRelease(t, func(t *testing.T) {
		root := new(program).rootCommand()
		for _, line := range readLines(t, "flags.txt") {
			path, flag, _ := strings.Cut(line, " --")
			names := strings.Fields(path)
			cmd, rest, err := root.Find(names[1:])
			if err != nil || len(rest) > 0 {
				t.Errorf("%s is no command any more", path)
				continue
			}
			if flag != "" && flag != describeFlag(cmd, flag) {
				t.Errorf("%s is now %q", line, describeFlag(cmd, flag))
			}
		}
	})
}

// describeFlag describes today's flag of a name as flags.txt does: "file VALUE, -f".
func describeFlag(cmd *cobra.Command, flag string) string {
	cmd.InitDefaultHelpFlag()
	cmd.InitDefaultVersionFlag()
	name := strings.FieldsFunc(flag, func(r rune) bool { return r == ' ' || r == ',' })[0]
	var f *pflag.Flag
	if f = cmd.Flag(name); f == nil {
		return "absent"
	}
	if f.NoOptDefVal == "" {
		name += " VALUE"
	}
	if f.Shorthand != "" {
		name += ", -" + f.Shorthand
	}
	return name
}

// TestReleasedSites checks that publishing again keeps each trace of a release's site under its ID.
func TestReleasedSites(t *testing.T) {
	eachRelease(t, func(t *testing.T) {
		if !slices.Contains(readLines(t, "flags.txt"), "viz site") {
			return
		}
		dir := t.TempDir()
		if err := os.CopyFS(dir, os.DirFS("site")); err != nil {
			t.Fatal(err)
		}
		r, err := publishTraces(t, dir, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range readLines(t, "site.jsonl") {
			var was struct{ ID string }
			if err := json.Unmarshal([]byte(line), &was); err != nil || !slices.Contains(r.Kept, "/s/"+was.ID) || publishedFile(t, dir, was.ID) != publishedTracePath(was.ID) {
				t.Errorf("the site has lost %s: %v", line, err)
			}
		}
	})
}

// publishedFile returns the file from which the worker of a site opens an ID, or "".
func publishedFile(t *testing.T, dir, id string) string {
	t.Helper()
	var settings workerSettings
	for _, line := range readLines(t, filepath.Join(dir, workerName)) {
		if text, ok := strings.CutPrefix(line, "self.site = "); ok {
			if err := json.Unmarshal([]byte(strings.TrimSuffix(text, ";")), &settings); err != nil {
				t.Fatal(err)
			}
		}
	}
	return settings.Traces[id].Path
}

func TestPublishingAgainRestoresOldLinks(t *testing.T) {
	const log, idIn05 = traceFolder + "misread/joined.ndjson", "file-804caeb02beff498b4e5"
	dir := t.TempDir()
	r, err := publishTraces(t, dir, []string{log})
	id := strings.TrimPrefix(r.Traces[log], "/s/")
	if _, noPage := os.Stat(filepath.Join(dir, "s", idIn05, "index.html")); err != nil || noPage != nil || publishedFile(t, dir, idIn05) != publishedTracePath(id) {
		t.Fatalf("a new site with the log lacks its link of release 0.5: %v, %v", err, noPage)
	}
	if r, err = publishTraces(t, dir, nil, id); err != nil || !slices.Contains(r.Ended, "/s/"+idIn05) || publishedFile(t, dir, idIn05) != "" {
		t.Errorf("the old link outlasts the log: %+v, %v", r, err)
	}
}
