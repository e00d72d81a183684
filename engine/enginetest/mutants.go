package enginetest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/report/mutants"
)

// mutantFile holds the results of `viz mutants`. Each line is about one mutant, property or claim.
const mutantFile = "testdata/mutants.txt"

// Mutants checks testdata/mutants.txt against the model. The file must list every mutant. A mutant that
// nothing detects needs a reason in the notes, and each reason must be used.
//
// It also runs every 16th mutant again if a claim detects it, since that needs no search. Running all mutants
// takes minutes. With -update it runs them all and rewrites the file.
func Mutants(t *testing.T, s *engine.Scenario) {
	t.Helper()
	const oneIn = 16
	lab, err := mutants.New(s)
	if err != nil {
		t.Fatal(err)
	}
	if *update {
		writeMutants(t, lab)
	}
	text, err := os.ReadFile(mutantFile)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	checkMutants(t, lab, lines)
	if *update || t.Failed() {
		return
	}
	for i, m := range lab.Mutations() {
		if i%oneIn != 0 || !strings.Contains(lines[i], "  "+string(mutants.ByClaim)+": ") {
			continue
		}
		n, err := lab.Try(t.Context(), m)
		if err != nil {
			t.Fatal(err)
		}
		if n.String() != lines[i] {
			t.Errorf("%s says\n%s\nand it is\n%s\n%s", mutantFile, lines[i], n, refreshAdvice())
		}
	}
}

// checkMutants compares the list with the mutants that are possible, and with the reasons.
func checkMutants(t *testing.T, lab *mutants.Lab, lines []string) {
	t.Helper()
	var made, tried []string
	for _, m := range lab.Mutations() {
		made = append(made, m.String())
	}
	used := map[string]bool{}
	for _, line := range lines {
		what, by, _ := strings.Cut(line, "  ")
		notice := mutants.By(strings.TrimRight(strings.Fields(by)[0], ":"))
		unnoticed := by == "fails in nothing"
		if notice != "fails" {
			tried = append(tried, what)
			unnoticed = !(mutants.Notice{By: notice}).Noticed()
		}
		if !unnoticed {
			continue
		}
		why, ok := lab.Notes().For(what)
		if !ok {
			t.Errorf("nothing notices %q, and mutants.txt does not say why: add a claim that does, or the line \"%[1]s | REASON\"", what)
		}
		used[why] = true
	}
	if diff := cmp.Diff(made, tried); diff != "" {
		t.Errorf("other mutants are possible than %s has (+ has): %s\n%s", mutantFile, refreshAdvice(), diff)
	}
	for _, why := range lab.Notes().Why {
		if !used[why.Because] {
			t.Errorf("mutants.txt has a reason for nothing: remove the line of %s", why.What)
		}
	}
}

// writeMutants tries all mutants and writes the list.
func writeMutants(t *testing.T, lab *mutants.Lab) {
	t.Helper()
	var lines []string
	var notices []mutants.Notice
	for _, m := range lab.Mutations() {
		n, err := lab.Try(t.Context(), m)
		if err != nil {
			t.Fatal(err)
		}
		notices = append(notices, n)
		lines = append(lines, n.String())
	}
	guards, err := lab.Guards(t.Context(), notices)
	if err != nil {
		t.Fatal(err)
	}
	for _, g := range guards {
		lines = append(lines, g.String())
	}
	if err := os.MkdirAll(filepath.Dir(mutantFile), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(mutantFile, []byte(strings.Join(lines, "\n")+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	t.Log(mutants.Count(notices))
}
