package checkcmd

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/export/runjson"
)

const diffModelLong = `Compare the models in two builds of this program: verdicts, state counts, presets and links.

First run each build with --write FILE. This searches every declared setup, and can take
minutes. Then compare the two files. Exit status 1 means that they differ.`

// DiffModel returns the command viz diff-model.
func DiffModel(p *app.Program) *cobra.Command {
	var file string
	cmd := &cobra.Command{
		Use:               "diff-model OLD NEW | --write FILE [REPORT…]",
		Short:             "Compare the models in two builds of this program",
		Long:              diffModelLong,
		Example:           "  viz diff-model --write old.jsonl\n  viz diff-model --write new.jsonl   # with the other build\n  viz diff-model old.jsonl new.jsonl",
		ValidArgsFunction: app.CompleteFiles,
		RunE: app.CancelOnInterrupt(func(cmd *cobra.Command, args []string) error {
			switch {
			case file != "":
				return writeModelFacts(p, cmd, file, args)
			case len(args) != 2:
				return errors.New("diff-model takes two files that --write has written")
			}
			return diffModelFactFiles(p, args[0], args[1])
		}),
	}
	cmd.Flags().StringVar(&file, "write", "", "write this build's results to `FILE`")
	app.MustRegisterCompletion(cmd, "write", app.CompleteFiles)
	return cmd
}

// factKey identifies a line in a file of diff-model --write.
type factKey struct {
	Scenario string `json:"scenario" says:"ID of the report"`
	What     string `json:"what" says:"verdict, count, digest or link"`
	Of       string `json:"of" says:"what changed: a setup, a setup and a property, or a preset"`
}

// modelFact is one line in a file of diff-model --write.
type modelFact struct {
	factKey
	Value string `json:"is"`
}

// writeModelFacts writes to the file what diff-model compares (state counts, verdicts, links and
// hashes of views), one JSON object a line. It covers the scenarios in ids, or all if ids is empty.
func writeModelFacts(p *app.Program, cmd *cobra.Command, file string, ids []string) error {
	selected := p.Scenarios
	if len(ids) > 0 {
		selected = nil
	}
	for _, id := range ids {
		s, err := p.FindScenario(id)
		if err != nil {
			return err
		}
		selected = append(selected, s)
	}
	var text strings.Builder
	for _, s := range selected {
		err := collectModelFacts(p, cmd, s, func(kind, subject, value string) {
			line, _ := runjson.Line(modelFact{factKey{s.ID, kind, subject}, value}) // encoding strings cannot fail
			text.WriteString(line)
		})
		if err != nil {
			return err
		}
	}
	if err := os.WriteFile(file, []byte(text.String()), 0o644); err != nil {
		return fmt.Errorf("%s cannot be written: %w: give another path", file, app.UnwrapOSError(err))
	}
	return nil
}

// collectModelFacts searches each declared setup of s, replays each preset, and calls add with each
// result. kind is "count", "verdict", "link" or "digest" (a hash of each step's view). subject names
// the setup, the setup and a property, or the preset.
func collectModelFacts(p *app.Program, cmd *cobra.Command, s *engine.Scenario, add func(kind, subject, value string)) error {
	for _, n := range s.Setups {
		setup, _ := s.Named(n.Name)
		r := searchSetup(p, cmd, checkOptions{maxMemory: explore.DefaultMaxMemory >> 30}, address.Of(s, setup, nil), nil).result
		switch {
		case r.Panic != nil:
			return r.Panic
		case cmd.Context().Err() != nil:
			return errors.New("interrupted: nothing is written")
		}
		add("count", n.Name, fmt.Sprintf("%s states, %s transitions, depth %d", explore.FormatNumber(r.States), explore.FormatNumber(r.Transitions), r.Depth))
		for _, a := range r.Answers {
			verdict := a.Verdict.Word()
			if a.HasSchedule() {
				verdict += fmt.Sprintf(" after %d events", len(a.Schedule))
				add("link", n.Name+" "+a.Name, address.Of(s, setup, a.Schedule).String())
			}
			add("verdict", n.Name+" "+a.Name, verdict)
		}
	}
	for _, preset := range s.Presets {
		setup, schedule, err := s.Preset(preset.Name)
		if err != nil {
			return err
		}
		add("link", preset.Name, address.Of(s, setup, schedule).String())
		trace := engine.Replay(setup.Machine(), schedule)
		digests := "start=" + trace.View(0).Digest()
		for n := 1; n <= trace.Len(); n++ {
			digests += " " + trace.Event(n).Code + "=" + trace.View(n).Digest()
		}
		add("digest", preset.Name, digests)
	}
	return nil
}

// ChangeJSON is the JSON output of viz diff-model for one difference.
type ChangeJSON struct {
	factKey
	Before string `json:"before" says:"value in the old build; empty if that build lacks it"`
	After  string `json:"after" says:"value in the new build"`
}

// diffModelFactFiles compares two files that writeModelFacts wrote, and prints the entries that differ. They
// come in the order of the second file, followed by the entries that only the first file has. If anything
// differs, it returns the error for exit code 1.
func diffModelFactFiles(p *app.Program, before, after string) error {
	old, err := readModelFacts(before)
	if err != nil {
		return err
	}
	now, err := readModelFacts(after)
	if err != nil {
		return err
	}
	was, is := map[factKey]string{}, map[factKey]string{}
	for _, f := range old {
		was[f.factKey] = f.Value
	}
	for _, f := range now {
		is[f.factKey] = f.Value
	}
	changed := map[factKey]bool{}
	for _, f := range slices.Concat(now, old) {
		c := ChangeJSON{f.factKey, was[f.factKey], is[f.factKey]}
		if c.Before == c.After || changed[f.factKey] {
			continue
		}
		changed[f.factKey] = true
		if c.What == "digest" && c.Before != "" && c.After != "" {
			c.Before, c.After = firstDifferingStep(c.Before, c.After)
		}
		p.Print(c, fmt.Sprintf("%s %s, %s: %s → %s\n", c.Scenario, c.What, c.Of, cmp.Or(c.Before, "none"), cmp.Or(c.After, "none")))
	}
	if len(changed) == 0 {
		p.PrintText(fmt.Sprintf("nothing differs in %d verdicts, counts, digests and links\n", len(now)))
	}
	return app.ExitErrorFor(len(changed) > 0, false)
}

// firstDifferingStep compares two space-separated lists with an EVENT=HASH entry for each step. It
// returns the first differing entry of each, such as "step 3, a1=91be", or "" if that list has ended.
func firstDifferingStep(before, after string) (was, is string) {
	a, b := strings.Fields(before), strings.Fields(after)
	step := func(all []string, n int) string {
		if n >= len(all) {
			return ""
		}
		return fmt.Sprintf("step %d, %s", n, all[n])
	}
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return step(a, n), step(b, n)
}

func readModelFacts(file string) ([]modelFact, error) {
	in, err := app.OpenFile(file)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	var all []modelFact
	for lines := json.NewDecoder(in); ; {
		var f modelFact
		switch err := lines.Decode(&f); {
		case errors.Is(err, io.EOF) && len(all) > 0:
			return all, nil
		case err != nil || f.Scenario == "" || f.What == "":
			return nil, fmt.Errorf("%s is no file that diff-model --write has written", file)
		}
		all = append(all, f)
	}
}
