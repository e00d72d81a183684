package cli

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

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/runjson"
)

const diffModelLong = `Compare the models of two versions of this program: results, numbers of states, presets
and links.

Each version writes its own file with --write FILE. This searches every declared setup,
and can take minutes. Exit status 1 means that something differs.`

func (p *program) diffModelCommand() *cobra.Command {
	var file string
	cmd := &cobra.Command{
		Use:               "diff-model OLD NEW | --write FILE [REPORT…]",
		Short:             "Compare the models of two versions of this program",
		Long:              diffModelLong,
		Example:           "  viz diff-model --write old.jsonl\n  viz diff-model --write new.jsonl   # by the other build\n  viz diff-model old.jsonl new.jsonl",
		ValidArgsFunction: anyFile,
		RunE: interruptible(func(cmd *cobra.Command, args []string) error {
			switch {
			case file != "":
				return p.writeModel(cmd, file, args)
			case len(args) != 2:
				return errors.New("diff-model takes two files that --write has written")
			}
			return p.diffModel(args[0], args[1])
		}),
	}
	cmd.Flags().StringVar(&file, "write", "", "write the results of this version into `FILE`")
	register(cmd, "write", anyFile)
	return cmd
}

// subject is what a line of the file is about.
type subject struct {
	Scenario string `json:"scenario" says:"id of the report, hdds-17458"`
	What     string `json:"what" says:"verdict, count, digest or link"`
	Of       string `json:"of" says:"a setup, with a property or without, or a preset"`
}

// fact is a line of the file: what a version says about a subject.
type fact struct {
	subject
	Is string `json:"is"`
}

// writeModel writes the facts about some reports, or about all.
func (p *program) writeModel(cmd *cobra.Command, file string, ids []string) error {
	listed := p.scenarios
	if len(ids) > 0 {
		listed = nil
	}
	for _, id := range ids {
		s, err := p.scenario(id)
		if err != nil {
			return err
		}
		listed = append(listed, s)
	}
	var text strings.Builder
	for _, s := range listed {
		err := p.facts(cmd, s, func(what, of, is string) {
			line, _ := runjson.Line(fact{subject{s.ID, what, of}, is}) // texts can always be written
			text.WriteString(line)
		})
		if err != nil {
			return err
		}
	}
	if err := os.WriteFile(file, []byte(text.String()), 0o644); err != nil {
		return fmt.Errorf("%s cannot be written: %w: give another path", file, cause(err))
	}
	return nil
}

// facts adds the facts about a report: its setups, and then its presets.
func (p *program) facts(cmd *cobra.Command, s *engine.Scenario, add func(what, of, is string)) error {
	for _, n := range s.Setups {
		u, _ := s.Named(n.Name)
		r := p.search(cmd, checkOptions{maxMemory: explore.DefaultMaxMemory >> 30}, address.Of(s, u, nil), nil).result
		switch {
		case r.Failure != nil:
			return r.Failure
		case cmd.Context().Err() != nil:
			return errors.New("interrupted: nothing is written")
		}
		add("count", n.Name, fmt.Sprintf("%s states, %s transitions, depth %d", explore.Number(r.States), explore.Number(r.Transitions), r.Depth))
		for _, a := range r.Answers {
			verdict := string(a.Verdict)
			if a.Found() {
				verdict += fmt.Sprintf(" after %d events", len(a.Schedule))
				add("link", n.Name+" "+a.Name, address.Of(s, u, a.Schedule).String())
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

// changeJSON is what diff-model prints about a difference.
type changeJSON struct {
	subject
	Before string `json:"before" says:"in the old build; empty: it has no such thing"`
	After  string `json:"after" says:"in the new one"`
}

// diffModel prints the facts that differ, in the order of the new file. Those
// that only the old one has come last.
func (p *program) diffModel(before, after string) error {
	old, err := readFacts(before)
	if err != nil {
		return err
	}
	now, err := readFacts(after)
	if err != nil {
		return err
	}
	was, is := map[subject]string{}, map[subject]string{}
	for _, f := range old {
		was[f.subject] = f.Is
	}
	for _, f := range now {
		is[f.subject] = f.Is
	}
	changed := map[subject]bool{}
	for _, f := range slices.Concat(now, old) {
		c := changeJSON{f.subject, was[f.subject], is[f.subject]}
		if c.Before == c.After || changed[f.subject] {
			continue
		}
		changed[f.subject] = true
		if c.What == "digest" && c.Before != "" && c.After != "" {
			c.Before, c.After = firstApart(c.Before, c.After)
		}
		p.print(c, fmt.Sprintf("%s %s, %s: %s → %s\n", c.Scenario, c.What, c.Of, cmp.Or(c.Before, "none"), cmp.Or(c.After, "none")))
	}
	if len(changed) == 0 {
		p.say(fmt.Sprintf("nothing differs in %d verdicts, counts, digests and links\n", len(now)))
	}
	return outcome(len(changed) > 0, false)
}

// firstApart returns the first step at which two runs look different: "step 3, a1=91be".
func firstApart(before, after string) (was, is string) {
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

func readFacts(file string) ([]fact, error) {
	in, err := openFile(file)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	var all []fact
	for lines := json.NewDecoder(in); ; {
		var f fact
		switch err := lines.Decode(&f); {
		case errors.Is(err, io.EOF) && len(all) > 0:
			return all, nil
		case err != nil || f.Scenario == "" || f.What == "":
			return nil, fmt.Errorf("%s is no file that diff-model --write has written", file)
		}
		all = append(all, f)
	}
}
