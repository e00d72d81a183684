// Package authorcmd has the commands for authors of models: new, claims, mutants and anchors. It may read
// checkouts, run git, and write drafts into a module. It starts no server.
package authorcmd

import (
	"embed"
	"errors"
	"fmt"
	"go/format"
	"go/token"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/scenarios/skeleton"
)

const newLong = `Create a draft report with a small working model, and placeholders that tell you what to
write. The draft appears in the browser once you rebuild the program. NAME is an issue key,
or any name made of letters, digits and hyphens.

With --one-file, the draft is one Go file with three replicas, which is the quickest start.
Otherwise it has the files of a finished report, a story and tests.

With --module, the report gets its own Go module, whose program has all the pages and
commands of viz. The module builds from a clone of Interleave: the one that you are in,
unless --source names another.

Without --module, the report is added to the clone or the module that you are in.

See docs/adding-a-scenario.md for the next steps.`

// New returns the command viz new.
func New(p *app.Program) *cobra.Command {
	var dir, source string
	var isOneFile bool
	cmd := &cobra.Command{
		Use:     "new NAME",
		Short:   "Create a report, here or in its own Go module",
		Long:    newLong,
		Example: "  viz new etcd-14370\n  viz new --one-file --module ../my-bugs two-phase-commit\n  viz new --module . --source ~/interleave two-phase-commit",
		Args:    app.OneArgumentValidator("new takes one name, like etcd-14370 or two-phase-commit"),
		RunE: func(cmd *cobra.Command, args []string) error {
			d, err := parseDraftName(args[0])
			if err != nil {
				return err
			}
			d.isOneFile = isOneFile
			var text string
			switch {
			case dir != "":
				text, err = createModule(dir, source, d)
			case cmd.Flags().Changed("module"):
				err = errors.New("--module is empty: name a folder")
			case source != "":
				err = errors.New("--source is only for a new module: add --module DIR, or leave it out")
			default:
				text, err = addDraft(d)
			}
			_, _ = io.WriteString(cmd.OutOrStdout(), text)
			return err
		},
	}
	cmd.Flags().BoolVar(&isOneFile, "one-file", false, "write a draft of one file")
	cmd.Flags().StringVar(&dir, "module", "", "create a Go module for the report in `DIR`")
	cmd.Flags().StringVar(&source, "source", "", "`DIR` of the Interleave clone that the module builds from")
	_ = cmd.MarkFlagDirname("module") // the flags are defined above
	_ = cmd.MarkFlagDirname("source")
	return cmd
}

// draftNames holds the three spellings of a new report's name, and whether its draft is a single file.
type draftNames struct {
	folder string // hdds13086, also its Go package
	id     string // hdds-13086, in links
	issue  string // HDDS-13086, on the pages

	isOneFile bool
}

var (
	ozoneIssuePattern = regexp.MustCompile(`^(?i:hdds-?)?([1-9][0-9]{0,6})$`)
	issuePattern      = regexp.MustCompile(`^(?i:[a-z]+-[0-9]+)$`)
	namePattern       = regexp.MustCompile(`^(?i:[a-z][a-z0-9]*(-[a-z0-9]+)*)$`)
)

// reservedNames lists the names that the package of a report cannot have.
var reservedNames = []string{"engine", "init", "enginetest", "internal", "main", "scenarios", "testdata", "testing", "vendor"}

// parseDraftName validates the name of a new report, and returns its folder, ID and issue key. A bare
// number is taken as an HDDS issue: "13086" gives hdds13086, hdds-13086 and HDDS-13086.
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
	if project, _, _ := strings.Cut(name, "-"); issuePattern.MatchString(name) && isOzoneProject(project) {
		d.issue = strings.ToUpper(name)
	}
	if token.IsKeyword(d.folder) || slices.Contains(reservedNames, d.folder) {
		return draftNames{}, fmt.Errorf("%s cannot be the name of a Go package: choose another name", d.folder)
	}
	return d, nil
}

// addDraft adds a draft report to the clone or module that contains the current folder. It returns
// the message for the user, which lists the files and the next commands.
func addDraft(d draftNames) (string, error) {
	m, err := app.FindModule()
	if err != nil {
		return "", fmt.Errorf("%w, or begin a module with --module DIR", err)
	}
	dir := filepath.Join("scenarios", d.folder)
	if _, err := os.Stat(filepath.Join(m.Root, dir)); !errors.Is(err, fs.ErrNotExist) {
		return "", fmt.Errorf("scenarios/%s exists already: remove it first, or go on with it", d.folder)
	}
	list, err := os.ReadFile(filepath.Join(m.Root, scenarioListFile))
	if err != nil {
		return "", fmt.Errorf("read the list of reports: %w", err)
	}
	files, err := draftFiles(m.Path, d, string(list))
	if err != nil {
		return "", err
	}
	if err := writeNewFiles(m.Root, files); err != nil {
		return "", err
	}
	program := "."
	if m.IsClone() {
		program = "./cmd/viz"
	}
	check := "go test ./scenarios/" + d.folder
	if d.isOneFile {
		check = "go run " + program + " check " + d.id
	}
	return fmt.Sprintf("%s\n\n%s\ngo run %s --open\n", describeDraftFiles(d, files), check, program), nil
}

// scenarioListFile is the file of a module that lists its reports.
const scenarioListFile = "scenarios/scenarios.go"

// newFile is a file to write. Its path is slash-separated and relative to the module root.
type newFile struct{ path, text string }

func writeNewFiles(root string, files []newFile) error {
	for _, f := range files {
		to := filepath.Join(root, f.path)
		err := os.MkdirAll(filepath.Dir(to), 0o755)
		if err == nil {
			err = os.WriteFile(to, []byte(f.text), 0o644)
		}
		if err != nil {
			return fmt.Errorf("cannot write %s: %w", to, app.UnwrapOSError(err))
		}
	}
	return nil
}

// describeDraftFiles returns two lines that list the files of a new report.
func describeDraftFiles(d draftNames, files []newFile) string {
	var names []string
	for _, f := range files {
		if name, ok := strings.CutPrefix(f.path, "scenarios/"+d.folder+"/"); ok {
			names = append(names, name)
		}
	}
	return fmt.Sprintf("scenarios/%s has %s\n%s lists it", d.folder, strings.Join(names, ", "), scenarioListFile)
}

// oneFileDraft is the template of --one-file. It has the placeholders of scenarios/skeleton.
//
//go:embed internal/onefile/scenario.go
var oneFileDraft embed.FS

// draftFiles returns the files of the new report d in the module modulePath, copied from its
// template. The string list is the current text of scenarios.go. The last file returned
// is that text with the report added.
func draftFiles(modulePath string, d draftNames, list string) ([]newFile, error) {
	list, err := addToScenarioList(list, modulePath, d.folder)
	if err != nil {
		return nil, fmt.Errorf("cannot list %s in %s: %w", d.folder, scenarioListFile, err)
	}
	var files []newFile
	words := d.skeletonReplacer()
	var template fs.FS = skeleton.Template
	if d.isOneFile {
		template, _ = fs.Sub(oneFileDraft, "internal/onefile") // the name is valid
	}
	err = fs.WalkDir(template, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(template, name)
		text = []byte(words.Replace(string(text)))
		if err == nil && path.Ext(name) == ".go" {
			text, err = format.Source(text) // which puts the imports in order
		}
		files = append(files, newFile{path.Join("scenarios", d.folder, words.Replace(name)), string(text)})
		return err
	})
	return append(files, newFile{scenarioListFile, list}), err
}

// skeletonReplacer returns a replacer that adapts the template scenarios/skeleton to the report d: it replaces
// the template's names. The project of an issue key, such as "etcd", becomes the system's name. Ozone's projects get
// systems.Ozone() instead.
func (d draftNames) skeletonReplacer() *strings.Replacer {
	s := skeleton.Scenario()
	system := d.issue
	if issuePattern.MatchString(d.issue) {
		system, _, _ = strings.Cut(d.issue, "-")
	}
	var pairs []string
	if isOzoneProject(system) {
		next := "\"interleave/scenarios/kit/cluster\"\n)\n\n//go:embed"
		if d.isOneFile {
			next = "\"interleave/scenarios/kit/cluster\"\n"
		}
		pairs = []string{fmt.Sprintf("engine.System{Name: %q}", s.System.Name), "systems.Ozone()", next, "\"interleave/engine/systems\"\n" + next}
	}
	return strings.NewReplacer(append(pairs,
		"skeleton", d.folder, "onefile", d.folder, s.ID, d.id, s.Issue, d.issue, s.System.Name, system)...)
}

// isOzoneProject reports whether key is a Jira project whose issues count as Ozone bugs.
func isOzoneProject(key string) bool {
	return strings.EqualFold(key, "HDDS") || strings.EqualFold(key, "RATIS")
}

// addToScenarioList returns text, the source of scenarios.go, with modulePath/scenarios/name imported
// and its scenario appended to All. If that is already imported, text is unchanged.
func addToScenarioList(text, modulePath, name string) (string, error) {
	const imports, end = "\t\"interleave/engine\"\n", "\n\t}\n}\n"
	if strings.Contains(text, "/scenarios/"+name+"\"\n") { // already listed: its folder was deleted to start again
		return text, nil
	}
	if strings.Count(text, imports) != 1 || !strings.HasSuffix(text, end) {
		return "", errors.New("it does not end with the list of All")
	}
	text = strings.Replace(text, imports, imports+"\t\""+modulePath+"/scenarios/"+name+"\"\n", 1)
	text = strings.TrimSuffix(text, end) + "\n\t\t" + name + ".Scenario()," + end
	out, err := format.Source([]byte(text)) // which puts the imports in order
	return string(out), err
}
