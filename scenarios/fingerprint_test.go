package scenarios

import (
	"flag"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/engine"
)

var sameRules = flag.Bool("same-rules", false, "with -update: repeat no search, because the edits change no behaviour")

// reportFolders returns the folders of the reports that have stored results.
func reportFolders(t *testing.T) []string {
	folders, err := fs.Glob(os.DirFS(".."), "scenarios/*/verdicts.txt")
	if err != nil || len(folders) == 0 {
		t.Fatalf("found no report: %v", err)
	}
	for i, file := range folders {
		folders[i] = path.Dir(file)
	}
	return folders
}

// With -update, TestFingerprints repeats the stored searches of each edited model, and records its fingerprint.
func TestFingerprints(t *testing.T) {
	update := flag.Lookup("update").Value.String() == "true" // package enginetest declares it
	tree := newSourceTree(modelSource{})
	text := "# A hash of the source from which the stored results of each report come. Written by: go test ./scenarios -run Fingerprints -update\n"
	for _, folder := range reportFolders(t) {
		text += tree.line(folder) + "\n"
		switch {
		case tree.isRecorded(folder):
		case !update:
			t.Errorf("the model in %s was edited, so viz ignores its stored results: run go test ./scenarios -run Fingerprints -update, with -same-rules if no behaviour has changed", folder)
		case !*sameRules:
			search := exec.CommandContext(t.Context(), "go", "test", "-tags", "long,proofs", "../"+folder, "-run", "^TestLarge(Matrix|ReportSetup|Abstraction.*)$", "-update")
			if output, err := search.CombinedOutput(); err != nil {
				t.Fatalf("%s: %v\n%s", search, err, output)
			}
		}
	}
	if update {
		if err := os.WriteFile("../"+fingerprintsFile, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAllSourceIsEmbedded(t *testing.T) {
	embedded, onDisk := newSourceTree(modelSource{}), newSourceTree(os.DirFS(".."))
	for _, folder := range reportFolders(t) {
		if embedded.fingerprint(folder) != onDisk.fingerprint(folder) {
			t.Errorf("modelSource lacks a file of %s or of its imports: add a pattern", folder)
		}
	}
}

func TestEditedModelLosesStoredResults(t *testing.T) {
	for edited, want := range map[string][]string{
		"scenarios/a1/rules_test.go": {"a-1", "b-2"},
		"scenarios/a1/rules.go":      {"b-2"},
		"scenarios/b2/new.go":        {"a-1"},
		"engine/ozone/raft/log.go":   {"b-2"},
		fingerprintsFile:             nil,
	} {
		files := fstest.MapFS{
			"scenarios/a1/rules.go":    {Data: []byte(`package a1; import "interleave/engine/ozone/ha"`)},
			"scenarios/b2/rules.go":    {Data: []byte(`package b2`)},
			"engine/ozone/ha/peers.go": {Data: []byte(`package ha; import "interleave/engine/ozone/raft"`)},
			"engine/ozone/raft/log.go": {Data: []byte(`package raft`)},
		}
		tree := newSourceTree(files)
		files[fingerprintsFile] = &fstest.MapFile{Data: []byte(tree.line("scenarios/a1") + "\n" + tree.line("scenarios/b2"))}
		files[edited] = &fstest.MapFile{Data: []byte("package edited")}
		for id := range strings.FieldsSeq("a-1 b-2 unlisted-3") {
			s := &engine.Scenario{ID: id, Verdicts: "x", ReportVerdicts: "y", AbstractVerdicts: "z"}
			verifyStored(files, []*engine.Scenario{s})
			isCurrent, kept := slices.Contains(want, id), s.Verdicts+s.ReportVerdicts+s.AbstractVerdicts
			if s.VerdictsAreCurrent != isCurrent || isCurrent && kept != "xyz" || !isCurrent && kept != "" {
				t.Errorf("after an edit of %s, %s is current: %v, and keeps %q", edited, id, s.VerdictsAreCurrent, kept)
			}
		}
	}
}
