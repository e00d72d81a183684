package authorcmd

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/ozone/terms"
	"interleave/engine/report/anchor"
)

const anchorsLong = `List the places in the Ozone and Ratis source that the models are based on. Without a
report, the list includes those that the glossary refers to.

Given a checkout (a clone or a bare repository), the command reports whether each place
is unchanged, moved, changed or gone. It ignores comments, white space and annotations.
Exit status 1 means that a place is gone.`

// Anchors returns the command viz anchors.
func Anchors(p *app.Program) *cobra.Command {
	dirs := map[string]*string{}
	cmd := &cobra.Command{
		Use:               "anchors [REPORT]",
		Short:             "Check that the Ozone code behind the models still exists",
		Long:              anchorsLong,
		Example:           "  viz anchors hdds-17458\n  viz anchors --ozone ~/ozone --ratis ~/ratis",
		ValidArgsFunction: p.CompleteReport,
		RunE: app.CancelOnInterrupt(func(cmd *cobra.Command, args []string) error {
			selected, err := p.SelectScenarios(cmd, args)
			if err != nil {
				return err
			}
			trees := checkouts{byKey: map[string]*anchor.Tree{}}
			for _, r := range anchor.Repositories() {
				if err := trees.addCheckout(cmd.Context(), r, *dirs[r.Key]); err != nil {
					return err
				}
			}
			if len(args) == 0 {
				glossary := &engine.Scenario{Title: "the words of the glossary", Anchors: []string{terms.Anchors()}}
				selected = append(slices.Clip(selected), glossary)
			}
			gone := 0
			for _, s := range selected {
				n, err := checkAndPrintAnchors(p, s, trees)
				if err != nil {
					return err
				}
				gone += n
			}
			return app.ExitErrorFor(gone > 0, false)
		}),
	}
	for _, r := range anchor.Repositories() {
		dirs[r.Key] = cmd.Flags().String(r.Key, "", "`DIR` with a checkout of "+r.Title)
		_ = cmd.MarkFlagDirname(r.Key) // the flag is defined above
	}
	return cmd
}

// AnchorJSON is the JSON output of viz anchors for one use of an anchor.
type AnchorJSON struct {
	Scenario   string        `json:"scenario" says:"ID of the report; empty for the glossary"`
	Kind       anchor.Kind   `json:"kind" says:"event, guard, rule, log or term"`
	Use        string        `json:"use" says:"what refers to the code: an action, a term, a function of the model, or the class of a logger"`
	Level      string        `json:"level" says:"level of a log line: DEBUG, INFO, WARN, ERROR or FATAL; otherwise empty"`
	Words      string        `json:"words" says:"text of a log line, with {} for each value; otherwise the file of the model's function"`
	Repository string        `json:"repository" says:"ozone or ratis"`
	Place      string        `json:"place" says:"class and method; covers all overloads unless parameter types are given"`
	File       string        `json:"file" says:"source file that declares it"`
	Revision   string        `json:"revision" says:"commit at which the code was read"`
	Link       string        `json:"link" says:"URL of the file at that commit"`
	State      *anchor.State `json:"state" says:"there, changed since, moved or gone; null when it was not looked up"`
	MovedTo    string        `json:"movedTo" says:"new file and location, if the code has moved"`
}

// anchorMarks maps the state of an anchor to its symbol. All other states get an arrow.
var anchorMarks = map[anchor.State]string{"": "·", anchor.There: "✓", anchor.Gone: "✕"}

// checkAndPrintAnchors looks up each use of the anchors of s in the given checkouts. It prints the
// results, and how many are there, changed, moved or gone. It returns the number that are gone.
func checkAndPrintAnchors(p *app.Program, s *engine.Scenario, trees checkouts) (gone int, err error) {
	title := strings.TrimPrefix(s.ID+" · "+s.Title, " · ")
	all, err := anchor.Of(s.Anchors)
	if err != nil {
		return 0, fmt.Errorf("anchors of %s: %w", title, err)
	}
	p.PrintText(title + "\n\n")
	rows := 0
	count := map[anchor.State]int{}
	for _, a := range all {
		found := make([]anchor.Finding, len(a.Uses)) // an empty State means not looked up
		if tree := trees.byKey[a.Repository]; tree != nil {
			if found, err = tree.Check(a); err != nil {
				return 0, err
			}
		}
		for i, u := range a.Uses {
			f := &found[i]
			j := AnchorJSON{s.ID, u.Kind, u.Name, u.Level, u.Words, a.Repository, a.Name, a.File, a.Revision, a.Link(), &f.State, f.To}
			text := fmt.Sprintf("%s %s\n    %s\n    %s %s %s\n", cmp.Or(anchorMarks[f.State], "→"), a.Name, u, a.Repository, a.Revision, a.File)
			if f.State == "" {
				j.State = nil
			} else {
				text += "    " + f.String() + "\n"
			}
			p.Print(j, text)
			rows++
			count[f.State]++
		}
	}
	text := fmt.Sprintf("\n%d rows", rows)
	if rows == 1 {
		text = "\n1 row"
	}
	for _, state := range []anchor.State{anchor.There, anchor.Changed, anchor.Moved, anchor.Gone, ""} {
		if n := count[state]; n > 0 && state == "" {
			text += fmt.Sprintf(", %d not looked up", n)
		} else if n > 0 {
			text += fmt.Sprintf(", %d %s", n, state)
		}
	}
	if trees.revisions != nil {
		text += " · against " + strings.Join(trees.revisions, ", ")
	}
	p.PrintText(text + "\n\n")
	return count[anchor.Gone], nil
}

// checkouts holds the source trees in which anchors are looked up.
type checkouts struct {
	byKey     map[string]*anchor.Tree // by the key of the repository
	revisions []string                // such as "Ozone 78d5650c313f"; only for git checkouts
}

// addCheckout adds dir to c as the source code of repository r. For a bare git directory it reads the
// Java files at HEAD. It does nothing if dir is empty.
func (c *checkouts) addCheckout(ctx context.Context, r anchor.Repository, dir string) error {
	if dir == "" {
		return nil
	}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return fmt.Errorf("--%s %s is no folder", r.Key, dir)
	}
	has := func(name string) bool {
		_, err := os.Stat(filepath.Join(dir, name))
		return err == nil
	}
	var files fs.FS = os.DirFS(dir)
	bare := has("HEAD") && has("objects")
	if bare || has(".git") {
		revision, err := runGit(ctx, dir, "rev-parse", "--short=12", "HEAD")
		if err != nil && bare {
			return fmt.Errorf("--%s %s: %w", r.Key, dir, err)
		}
		if err == nil {
			c.revisions = append(c.revisions, r.Title+" "+strings.TrimSpace(string(revision)))
		}
	}
	if bare {
		out, err := runGit(ctx, dir, "archive", "--format=zip", "-1", "HEAD", "--", "*.java")
		if err != nil {
			return fmt.Errorf("--%s %s has no Java sources at its HEAD: %w", r.Key, dir, err)
		}
		if files, err = zip.NewReader(bytes.NewReader(out), int64(len(out))); err != nil {
			return fmt.Errorf("read what git archive gives of %s: %w", dir, err)
		}
	}
	tree, err := anchor.Open(r, files)
	if err != nil {
		return fmt.Errorf("--%s %s: %w", r.Key, dir, err)
	}
	c.byKey[r.Key] = tree
	return nil
}

// runGit runs git in dir and returns its standard output.
func runGit(ctx context.Context, dir string, args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	c := exec.CommandContext(ctx, "git", append([]string{"-C", dir}, args...)...)
	c.Stderr = &stderr
	out, err := c.Output()
	if err != nil {
		return nil, fmt.Errorf("git %s: %w: %s", args[0], err, strings.TrimSpace(stderr.String()))
	}
	return out, nil
}
