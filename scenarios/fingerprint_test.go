package scenarios

import (
	"cmp"
	"crypto/sha256"
	"flag"
	"fmt"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/scenarios/hdds13086"
)

var sameRules = flag.Bool("same-rules", false, "with -update: repeat no search, because the edits change no behaviour")

// reportsWithResults returns the reports that have stored results.
func reportsWithResults(t *testing.T) []*engine.Scenario {
	reports := slices.DeleteFunc(All(), func(s *engine.Scenario) bool { return s.Verdicts == "" })
	if len(reports) == 0 {
		t.Fatal("no report has stored results")
	}
	return reports
}

// sampleResults hashes the beginning of each stored search, and a few random runs of its setup. It
// notices edits that no fingerprint covers, such as those of package engine.
func sampleResults(t *testing.T, s *engine.Scenario) string {
	const states, runs = 8_000, 40
	hash := sha256.New()
	for _, setup := range storedSetups(s) {
		m := setup.Machine()
		searched := explore.Search(t.Context(), m, explore.Options{MaxStates: states, Threads: 1})
		simulated := explore.Simulate(t.Context(), m, explore.SimulationOptions{Runs: runs, Seed: 1, Threads: 1, UsedUp: explore.UsedUp(setup)})
		fmt.Fprintln(hash, searched.States, searched.Transitions, searched.Depth, searched.Ends, simulated.Simulation.Steps)
		for _, a := range slices.Concat(searched.Answers, simulated.Answers) {
			fmt.Fprintln(hash, a.Name, a.Verdict, a.States, a.Runs, a.Finish, s.Codes(a.Schedule))
		}
	}
	return fmt.Sprintf("%.12x", hash.Sum(nil))
}

// RefreshCommand writes all stored results again. Every test of them names it.
const RefreshCommand = "go test ./scenarios -run Fingerprints -update"

// With -update, TestFingerprints repeats the stored searches of each model that has changed or lacks a
// result, and records its fingerprint.
func TestFingerprints(t *testing.T) {
	update := flag.Lookup("update").Value.String() == "true" // package enginetest declares it
	tree := newSourceTree(modelSource{})
	text := "# For the stored results of each report: a hash of its rules, and one of sample results. Written by: " + RefreshCommand + "\n"
	for _, s := range All() {
		if s.Draft && s.Verdicts == "" {
			continue
		}
		folder := folderOf(s)
		fingerprint := tree.fingerprint(s)
		sample := sampleResults(t, s)
		text += fmt.Sprintln(folder, fingerprint, sample)
		oldFingerprint, oldSample := tree.recorded(s)
		missing := setupWithoutResult(s)
		if fingerprint == oldFingerprint && sample == oldSample && missing == "" {
			continue
		}
		switch {
		case update && !*sameRules:
			refreshResults(t, folder)
		case missing != "":
			t.Errorf("%s has no stored result of %q that fits its model: run %s", folder, missing, RefreshCommand)
		case sample != oldSample && (!update || oldSample != ""):
			t.Errorf("searches of %s now give other results than the stored ones: if that is meant, run %s, without -same-rules", folder, RefreshCommand)
		case !update:
			t.Errorf("the rules in %s were edited, so viz ignores its stored results: run %s, with -same-rules if no behaviour has changed", folder, RefreshCommand)
		}
	}
	if update && !t.Failed() {
		if err := os.WriteFile("../"+fingerprintsFile, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// setupWithoutResult names a setup of a finished report for which a page would say "not searched", or
// returns "".
func setupWithoutResult(s *engine.Scenario) string {
	searched := results.Read(s)
	simulated := results.ReadSimulations(s)
	for _, setup := range storedSetups(s) {
		_, isSearched := searched[setup]
		_, isSimulated := simulated[setup]
		if isSearched == isSimulated && !s.Draft {
			return cmp.Or(setup.Name(), setup.Label(), "the default")
		}
	}
	return ""
}

// refreshResults runs the long tests of a report that write its stored results.
func refreshResults(t *testing.T, folder string) {
	run := func(args ...string) error {
		cmd := exec.CommandContext(t.Context(), "go", append([]string{"test", "-tags", "long,proofs", "../" + folder, "-run"}, args...)...)
		output, err := cmd.CombinedOutput()
		if err != nil {
			return fmt.Errorf("%s: %w\n%s", cmd, err, output)
		}
		return nil
	}
	if err := run("^TestLarge(Matrix|ReportSetup|Abstraction.*)$", "-update"); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat("../" + folder + "/verdicts.txt"); err != nil {
		t.Fatalf("%s has no TestLargeMatrix, which writes its results: add it, as in scenarios/etcd13766/long_test.go", folder)
	}
	// To try all mutants can take minutes, so that happens only if their list is out of date.
	if run("^TestLargeMutants$") != nil {
		if err := run("^TestLargeMutants$", "-update"); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAllSourceIsEmbedded(t *testing.T) {
	embedded := newSourceTree(modelSource{})
	onDisk := newSourceTree(os.DirFS(".."))
	for _, s := range reportsWithResults(t) {
		if embedded.fingerprint(s) != onDisk.fingerprint(s) {
			t.Errorf("modelSource lacks a file of %s or of its imports: add a pattern", folderOf(s))
		}
	}
}

// A rule in a file of words would make each edit of those words ask for a fingerprint.
func TestWordFilesHaveNoRules(t *testing.T) {
	module := os.DirFS("..")
	folders := []string{"engine/ozone/*", "scenarios/kit", "scenarios/kit/*"}
	for _, s := range reportsWithResults(t) {
		folders = append(folders, folderOf(s))
	}
	for _, folder := range folders {
		names, _ := fs.Glob(module, folder+"/*.go") // the pattern is sound
		for _, name := range names {
			if text, _ := fs.ReadFile(module, name); wordFile.MatchString(path.Base(name)) && hasRules(name, text) {
				t.Errorf("%s has %q: move it to a file of rules, such as actions.go or machine.go", name, findRuleCode(name, text))
			}
		}
	}
}

// An edit of scenario.go keeps the stored results, so no rule may depend on what it declares.
func TestRulesUseNothingOfScenarioFile(t *testing.T) {
	for _, s := range reportsWithResults(t) {
		declared := map[string]bool{}
		users := map[string]string{}                             // a rule file for each name that is declared in another file
		names, _ := filepath.Glob("../" + folderOf(s) + "/*.go") // the pattern is sound
		for _, name := range names {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			file, err := parser.ParseFile(token.NewFileSet(), name, text, 0)
			if err != nil {
				t.Fatal(err)
			}
			if hasRules(filepath.ToSlash(name), text) {
				for _, used := range file.Unresolved {
					users[used.Name] = name
				}
			} else if filepath.Base(name) == "scenario.go" {
				for own := range file.Scope.Objects {
					declared[own] = true
				}
			}
		}
		for own := range declared {
			if users[own] != "" {
				t.Errorf("%s uses %s of scenario.go, which the fingerprint ignores: move it to a file of rules", users[own], own)
			}
		}
	}
}

func TestOnlyEditedRulesLoseStoredResults(t *testing.T) {
	const words, rule = "package edited", "package edited; var a = action{Do: flush}"
	const builder = "package edited; var s = Scenario{Build: func(u engine.Setup) engine.Machine { return buildMachine(patched(u)) }}"
	report := func(id string) *engine.Scenario {
		s := hdds13086.Scenario()
		s.ID = id
		s.Verdicts = "x"
		s.ReportVerdicts = "y"
		s.AbstractVerdicts = "z"
		return s
	}
	for _, c := range []struct {
		file, text string
		current    []string
	}{
		{"scenarios/a1/rules_test.go", rule, []string{"a-1", "b-2"}},
		{"scenarios/a1/drawing_cells.go", words, []string{"a-1", "b-2"}},
		{"scenarios/a1/tasks.go", words, []string{"a-1", "b-2"}},
		{"engine/ozone/raft/wording.go", words, []string{"a-1", "b-2"}},
		{"scenarios/a1/scenario.go", `var s = engine.Scenario{Title: "Edited", Build:   buildMachine, Ending: nil}`, []string{"a-1", "b-2"}},
		{"scenarios/a1/scenario.go", `var s = engine.Scenario{Build: buildOtherMachine}`, []string{"b-2"}},
		{"scenarios/a1/scenario.go", `var s = engine.Scenario{Build: func(u engine.Setup) engine.Machine { return buildMachine(edit(u)) }}`, []string{"b-2"}},
		{"scenarios/a1/presets.go", `func edit(s *engine.Scenario) { s.Build = buildOtherMachine }`, []string{"b-2"}},
		{"scenarios/a1/scenario.go", `func init() { versionsByChoice["patched"] = version{} }`, []string{"b-2"}},
		{"scenarios/a1/tasks.go", rule, []string{"b-2"}},
		{"scenarios/a1/scenario.go", words, []string{"a-1", "b-2"}},
		{"scenarios/a1/scenario.go", builder, []string{"b-2"}},
		{"scenarios/a1/rules.go", words, []string{"b-2"}},
		{"scenarios/b2/new.go", words, []string{"a-1"}},
		{"engine/ozone/raft/log.go", words, []string{"b-2"}},
		{fingerprintsFile, words, nil},
	} {
		files := fstest.MapFS{
			"scenarios/a1/rules.go":    {Data: []byte(`package a1; import "interleave/engine/ozone/ha"`)},
			"scenarios/b2/rules.go":    {Data: []byte(`package b2`)},
			"engine/ozone/ha/peers.go": {Data: []byte(`package ha; import "interleave/engine/ozone/raft"`)},
			"engine/ozone/raft/log.go": {Data: []byte(`package raft`)},
		}
		recorded := ""
		for _, s := range []*engine.Scenario{report("a-1"), report("b-2")} {
			recorded += fmt.Sprintln(folderOf(s), newSourceTree(files).fingerprint(s), "sample")
		}
		files[fingerprintsFile] = &fstest.MapFile{Data: []byte(recorded)}
		files[c.file] = &fstest.MapFile{Data: []byte(c.text)}
		for id := range strings.FieldsSeq("a-1 b-2 unlisted-3") {
			s := report(id)
			verifyStored(newSourceTree(files).matches, []*engine.Scenario{s})
			isCurrent := slices.Contains(c.current, id)
			kept := s.Verdicts + s.ReportVerdicts + s.AbstractVerdicts
			if s.VerdictsAreCurrent != isCurrent {
				t.Errorf("after an edit of %s, %s is current: %v, want %v", c.file, id, s.VerdictsAreCurrent, isCurrent)
			}
			wantKept := ""
			if isCurrent {
				wantKept = "xyz"
			}
			if kept != wantKept {
				t.Errorf("after an edit of %s, %s keeps the verdicts %q, want %q", c.file, id, kept, wantKept)
			}
		}
	}
}

func TestFingerprintCoversSetups(t *testing.T) {
	tree := newSourceTree(modelSource{})
	s := hdds13086.Scenario()
	edited := *s
	edited.Setups = slices.Clone(s.Setups)
	edited.Setups[len(s.Setups)-1].Set = s.Setups[0].Set
	ready, err := edited.Ready()
	if err != nil {
		t.Fatal(err)
	}
	if tree.fingerprint(ready) == tree.fingerprint(s) {
		t.Error("a setup has other choices, and the fingerprint is the same")
	}
}

// BenchmarkVerified measures the loading of the reports, which every start of viz waits for.
func BenchmarkVerified(b *testing.B) {
	for b.Loop() {
		Verified()
	}
}
