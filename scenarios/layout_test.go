//go:build long

package scenarios_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/scenarios"
)

// Every report has these files. A long one is split by topic, as in actions_read.go.
var (
	ruleFiles  = []string{"state", "actions", "invariants"}
	otherFiles = []string{"drawing", "wording", "presets"}
)

// What a rule file leaves to drawing.go and wording.go.
var (
	drawingImports = []string{`"interleave/engine/scene"`, `"interleave/engine/render/diagram"`}
	wordingFields  = []string{"Label", "Brief", "Says"}
)

// TestLayout checks that a reader finds the same files in each finished report and in the skeleton,
// and that the rule files neither draw nor word events.
func TestLayout(t *testing.T) {
	folders := []string{"skeleton"}
	for _, s := range scenarios.All() {
		if !s.Draft {
			folders = append(folders, strings.ReplaceAll(s.ID, "-", ""))
		}
	}
	for _, folder := range folders {
		for _, fault := range layoutFaults(t, os.DirFS(folder)) {
			t.Errorf("%s: %s (see docs/finishing-a-report.md)", folder, fault)
		}
	}
}

func TestLayoutFaults(t *testing.T) {
	file := func(text string) *fstest.MapFile { return &fstest.MapFile{Data: []byte("package p\n" + text)} }
	const draws = `import "interleave/engine/scene"`
	got := layoutFaults(t, fstest.MapFS{
		"state.go":        file(""),
		"actions.go":      file(`var a = action{Name: "read", Label: "{0} reads"}`),
		"actions_read.go": file(draws),
		"actions_test.go": file(draws),
		"invariants.go":   file(`var _ = func() { a.Says = nil }`),
		"drawing.go":      file(draws),
		"presets.go":      file(""),
	})
	want := []string{
		"actions.go has a Label",
		`actions_read.go imports "interleave/engine/scene"`,
		"invariants.go has a Says",
		"wording.go is missing",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// layoutFaults returns the files that the folder of a report lacks, and what is misplaced in its rule
// files, in alphabetical order.
func layoutFaults(t *testing.T, folder fs.FS) []string {
	t.Helper()
	var faults []string
	for _, name := range slices.Concat(ruleFiles, otherFiles) {
		if _, err := fs.Stat(folder, name+".go"); err != nil {
			faults = append(faults, name+".go is missing")
		}
	}
	names, _ := fs.Glob(folder, "*.go") // the pattern is sound
	for _, name := range names {
		job, _, _ := strings.Cut(strings.TrimSuffix(name, ".go"), "_")
		if !slices.Contains(ruleFiles, job) || strings.HasSuffix(name, "_test.go") {
			continue
		}
		text, err := fs.ReadFile(folder, name)
		if err != nil {
			t.Fatal(err)
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(parsed, func(n ast.Node) bool {
			if spec, ok := n.(*ast.ImportSpec); ok && slices.Contains(drawingImports, spec.Path.Value) {
				faults = append(faults, name+" imports "+spec.Path.Value)
			}
			if id, ok := n.(*ast.Ident); ok && slices.Contains(wordingFields, id.Name) {
				faults = append(faults, name+" has a "+id.Name)
			}
			return true
		})
	}
	slices.Sort(faults)
	return slices.Compact(faults)
}
