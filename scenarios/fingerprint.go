package scenarios

import (
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone"
)

// reportSource has the Go files that the models were compiled from. A pattern cannot exclude a
// suffix, so these leave out tests letter by letter.
// TestAllSourceIsEmbedded notices a file that they miss.
//
//go:embed */*[^t].go */*[^s]t.go kit/*/*[^t].go kit/*/*[^s]t.go kit/*/*[^e]st.go fingerprints.txt
var reportSource embed.FS

// modelSource has the source of the reports and of their shared rules, by its path in the module.
type modelSource struct{}

func (modelSource) Open(name string) (fs.File, error) {
	if shared, ok := strings.CutPrefix(name, "engine/ozone/"); ok {
		return ozone.Source.Open(shared)
	}
	return reportSource.Open(strings.TrimPrefix(name, "scenarios/"))
}

const fingerprintsFile = "scenarios/fingerprints.txt"

// Verified is like [All], but sets VerdictsAreCurrent in each report whose model has the recorded
// fingerprint, and removes the stored results of the others.
func Verified() []*engine.Scenario { return verifyStored(modelSource{}, All()) }

func verifyStored(source fs.FS, reports []*engine.Scenario) []*engine.Scenario {
	tree := newSourceTree(source)
	for _, s := range reports {
		s.VerdictsAreCurrent = tree.isRecorded("scenarios/" + strings.ReplaceAll(s.ID, "-", ""))
		if !s.VerdictsAreCurrent {
			s.Verdicts, s.ReportVerdicts, s.AbstractVerdicts = "", "", ""
		}
	}
	return reports
}

// A sourceTree computes the fingerprints of a module's packages, each once.
type sourceTree struct {
	files        fs.FS
	fingerprints map[string]string // by folder
}

func newSourceTree(files fs.FS) sourceTree { return sourceTree{files, map[string]string{}} }

// isRecorded reports whether fingerprintsFile has the fingerprint of the package in a folder.
func (t sourceTree) isRecorded(folder string) bool {
	recorded, _ := fs.ReadFile(t.files, fingerprintsFile)
	return slices.Contains(strings.Split(string(recorded), "\n"), t.line(folder))
}

func (t sourceTree) line(folder string) string { return folder + " " + t.fingerprint(folder) }

// fingerprint hashes the source of a package without its tests, and of the shared rules that it
// imports. A hash of sampled behaviour would survive more edits, but miss one of a rare branch.
func (t sourceTree) fingerprint(folder string) string {
	if known, ok := t.fingerprints[folder]; ok {
		return known
	}
	t.fingerprints[folder] = "" // a comment may name its own package
	hash := sha256.New()
	names, _ := fs.Glob(t.files, folder+"/*.go")
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		text, _ := fs.ReadFile(t.files, name) // an unreadable file changes the hash
		hash.Write(text)
		for _, shared := range sharedImports(text) {
			hash.Write([]byte(t.fingerprint(shared)))
		}
	}
	t.fingerprints[folder] = fmt.Sprintf("%.12x", hash.Sum(nil))
	return t.fingerprints[folder]
}

// sharedImport matches the path of a package with shared rules. Package go/parser would be more exact,
// but would enlarge the engine of a static site.
var sharedImport = regexp.MustCompile(`"interleave/((?:engine/ozone|scenarios)/[^"]+)"`)

// sharedImports returns the folders below engine/ozone and scenarios that a Go file imports.
func sharedImports(text []byte) (folders []string) {
	for _, match := range sharedImport.FindAllSubmatch(text, -1) {
		folders = append(folders, string(match[1]))
	}
	return folders
}
