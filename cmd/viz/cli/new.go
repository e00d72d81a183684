package cli

import (
	"errors"
	"fmt"
	"go/format"
	"go/token"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/scenarios/skeleton"
)

const newLong = `Write the folder of a new report. It has a small model that runs, and each of its
sentences says what to write in its place. The report is a draft: the pages show it as
soon as you build the program again.

Take the key of an issue, or any name of letters, digits and hyphens. Run this command
in a clone of this program. docs/adding-a-scenario.md has the next steps.`

func (p *program) newCommand() *cobra.Command {
	return &cobra.Command{
		Use:     "new NAME",
		Short:   "Begin a new report",
		Long:    newLong,
		Example: "  viz new HDDS-13086\n  viz new two-phase-commit",
		Args:    oneArgument("new takes one name, like HDDS-13086 or two-phase-commit"),
		RunE: func(cmd *cobra.Command, args []string) error {
			root, err := moduleRoot()
			if err != nil {
				return err
			}
			text, err := createDraft(root, args[0])
			_, _ = io.WriteString(cmd.OutOrStdout(), text)
			return err
		},
	}
}

// moduleRoot returns the clone of this program that the current folder is in.
func moduleRoot() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", fmt.Errorf("find the folder of this program's source: %w", err)
	}
	for at := dir; ; at = filepath.Dir(at) {
		text, err := os.ReadFile(filepath.Join(at, "go.mod"))
		if err == nil && strings.HasPrefix(string(text), "module interleave\n") {
			return at, nil
		}
		if at == filepath.Dir(at) {
			return "", fmt.Errorf("%s is not in a clone of this program: go to one first", dir)
		}
	}
}

// draftNames has the names of a new report.
type draftNames struct {
	folder string // hdds13086, also its Go package
	id     string // hdds-13086, in links
	issue  string // HDDS-13086, on the pages
}

var (
	ozoneIssuePattern = regexp.MustCompile(`^(?i:hdds-?)?([1-9][0-9]{0,6})$`)
	issuePattern      = regexp.MustCompile(`^(?i:[a-z]+-[0-9]+)$`)
	namePattern       = regexp.MustCompile(`^(?i:[a-z][a-z0-9]*(-[a-z0-9]+)*)$`)
)

// reservedNames lists the names that a package imported by package scenarios cannot have.
var reservedNames = []string{"engine", "init", "internal", "main", "scenarios", "vendor"}

// parseDraftName reads the name of a report. A number alone is an issue of Ozone.
func parseDraftName(name string) (draftNames, error) {
	const maxLength = 40
	if number := ozoneIssuePattern.FindStringSubmatch(name); number != nil {
		name = "HDDS-" + number[1]
	}
	if !namePattern.MatchString(name) || len(name) > maxLength {
		return draftNames{}, fmt.Errorf("%.40q cannot be the name of a report: use up to %d letters, digits and hyphens, and begin with a letter", name, maxLength)
	}
	d := draftNames{id: strings.ToLower(name), issue: name}
	d.folder = strings.ReplaceAll(d.id, "-", "")
	if issuePattern.MatchString(name) {
		d.issue = strings.ToUpper(name)
	}
	if token.IsKeyword(d.folder) || slices.Contains(reservedNames, d.folder) {
		return draftNames{}, fmt.Errorf("%s cannot be the name of a Go package: choose another name", d.folder)
	}
	return d, nil
}

// createDraft writes the folder of a report and lists it. It returns what to do next.
func createDraft(root, arg string) (string, error) {
	d, err := parseDraftName(arg)
	if err != nil {
		return "", err
	}
	name := d.folder
	dir := filepath.Join(root, "scenarios", name)
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return "", fmt.Errorf("scenarios/%s exists already: remove it first, or go on with it", name)
	}
	list := filepath.Join(root, "scenarios", "scenarios.go")
	text, err := os.ReadFile(list)
	if err != nil {
		return "", fmt.Errorf("read the list of reports: %w", err)
	}
	newList, err := addToScenarioList(string(text), name)
	if err != nil {
		return "", fmt.Errorf("list %s in %s: %w", name, list, err)
	}
	written, err := copySkeleton(dir, d)
	if err != nil {
		return "", fmt.Errorf("write the folder of the report: %w", err)
	}
	if err := os.WriteFile(list, []byte(newList), 0o644); err != nil {
		return "", fmt.Errorf("list %s: %w", name, err)
	}
	return fmt.Sprintf("scenarios/%s has %s\nscenarios/scenarios.go lists it\n\ngo test ./scenarios/%s\ngo run ./cmd/viz --open\n", name, strings.Join(written, ", "), name), nil
}

// copySkeleton writes the skeleton's files under the name of a report.
func copySkeleton(dir string, d draftNames) (written []string, err error) {
	s := skeleton.Scenario()
	url := s.URL
	if !issuePattern.MatchString(d.issue) {
		url = "https://example.org/the-report"
	}
	words := strings.NewReplacer(s.URL, strings.ReplaceAll(url, s.Issue, d.issue), "skeleton", d.folder, s.ID, d.id, s.Issue, d.issue)
	for _, from := range []struct {
		folder string
		files  fs.FS
	}{{"", skeleton.Template}, {"stories", s.Stories}} {
		if err := os.MkdirAll(filepath.Join(dir, from.folder), 0o755); err != nil {
			return nil, err
		}
		files, err := fs.Glob(from.files, "*.*")
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			text, err := fs.ReadFile(from.files, file)
			if err != nil {
				return nil, err
			}
			to := filepath.Join(from.folder, words.Replace(file))
			if err := os.WriteFile(filepath.Join(dir, to), []byte(words.Replace(string(text))), 0o644); err != nil {
				return nil, err
			}
			written = append(written, filepath.ToSlash(to))
		}
	}
	return written, nil
}

// addToScenarioList returns the source of scenarios.go with the package name imported and appended
// to All.
func addToScenarioList(text, name string) (string, error) {
	const imports, end = "\t\"interleave/engine\"\n", "\n\t}\n}\n"
	if strings.Contains(text, "/"+name+"\"\n") { // its folder was taken away, to be made anew
		return text, nil
	}
	if strings.Count(text, imports) != 1 || !strings.HasSuffix(text, end) {
		return "", errors.New("it does not end with the list of All")
	}
	text = strings.Replace(text, imports, imports+"\t\"interleave/scenarios/"+name+"\"\n", 1)
	text = strings.TrimSuffix(text, end) + "\n\t\t" + name + ".Scenario()," + end
	out, err := format.Source([]byte(text)) // which puts the imports in order
	return string(out), err
}
