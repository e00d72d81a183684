package checkcmd

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
)

// checkAll searches each setup that --all selects, and prints its row of the result table as soon as
// the search ends.
func checkAll(p *app.Program, cmd *cobra.Command, o checkOptions, s *engine.Scenario) error {
	var properties []string
	for _, v := range s.Rules() {
		properties = append(properties, v.Property)
	}
	width := len("setup")
	for _, n := range s.Setups {
		width = max(width, len(n.Name))
	}
	p.PrintText(fmt.Sprintf("%-*s  %11s  %s\n", width, "setup", "states", strings.Join(properties, "  ")))
	var checked []checkResult
	failed := 0
	unknown := 0
	cancelled := ""
	var panicked *engine.Panic
	var done []finishedSearch
	var warnings setupWarnings
	for name, setup := range selectedSetups(s, o.all) {
		c := searchOrReuse(p, cmd, o, address.Of(s, setup, nil), &done)
		if p.JSON {
			p.Print(c.JSON(), "")
		}
		p.PrintText(fmt.Sprintf("%-*s  %s\n", width, name, c.tableRow(properties)))
		warnings.add(name, c)
		checked = append(checked, c)
		switch {
		case c.result.Panic != nil:
			failed++
			if panicked == nil {
				panicked = c.result.Panic
			}
		case c.isViolated():
			failed++
		case c.isOpen():
			unknown++
		}
		if cmd.Context().Err() != nil {
			cancelled = "; cancelled, not complete"
			break
		}
	}
	p.PrintText("\n✕ fails, ▲ latent defect, ○ not required, ✓ holds, ? no answer, – does not apply, · not in this setup\n" +
		"A number is the length of the example or counterexample.\n" +
		"viz check " + s.ID + " --setup NAME prints the counterexamples\n")
	if panicked == nil { // the warnings replay presets, which could fail in the same way
		p.PrintText(warnings.text(s))
	}
	if verdict := describePatch(s, checked...); verdict != "" {
		p.PrintText(verdict + "\n")
	}
	p.PrintText(fmt.Sprintf("%d setups searched: %d failed, %d unknown%s\n", len(checked), failed, unknown, cancelled))
	if panicked != nil {
		return panicked
	}
	return app.ExitErrorFor(failed > 0, unknown > 0 || cancelled != "")
}

// finishedSearch is an exhaustive search, cached so that equivalent setups can reuse its result.
type finishedSearch struct {
	machine engine.Machine
	result  explore.Result
}

// maxCachedSearches is how many of the latest finished searches --all keeps for reuse.
const maxCachedSearches = 256

// searchOrReuse returns the result of an equivalent search in done, or else searches the setup. It adds the
// new search to done if the search was exhaustive.
func searchOrReuse(p *app.Program, cmd *cobra.Command, o checkOptions, at address.Address, done *[]finishedSearch) checkResult {
	m := at.Setup.Machine()
	for _, earlier := range *done {
		if engine.SameSearch(earlier.machine, m) {
			return checkResult{at: at.AtStep(0).Truncated(), base: p.Base.String(), result: earlier.result}
		}
	}
	c := searchSetup(p, cmd, o, at, nil)
	if c.result.Ended == explore.Exhausted {
		*done = append((*done)[max(0, len(*done)+1-maxCachedSearches):], finishedSearch{m, c.result})
	}
	return c
}

// tableRow formats the result for the table of --all: the number of states, and a cell for each given
// property, such as "✓", or "✕ 7" for a property that is violated after 7 events.
func (c checkResult) tableRow(properties []string) string {
	states := explore.FormatNumber(c.result.States)
	if !c.result.Complete {
		states = "> " + states
	}
	row := fmt.Sprintf("%11s", states)
	for _, property := range properties {
		cell := "·"
		if a, ok := c.result.Answer(property); ok {
			cell = c.judge(a).Sign
			if a.HasSchedule() {
				cell += fmt.Sprint(" ", len(a.Schedule))
			}
		}
		row += fmt.Sprintf("  %-*s", len(property), cell)
	}
	return strings.TrimRight(row, " ")
}

// selectedSetups yields the name and setup of each declared setup of s, in order. The same setup may
// appear under two names. If the value of --all is "full", it yields every valid combination of
// switches and settings instead.
func selectedSetups(s *engine.Scenario, all string) iter.Seq2[string, engine.Setup] {
	return func(yield func(string, engine.Setup) bool) {
		if all == allFull {
			yieldCombinations(s, nil, func(setup engine.Setup) bool { return yield(setup.Label(), setup) })
			return
		}
		for _, n := range s.Setups {
			if setup, _ := s.Named(n.Name); !yield(n.Name, setup) {
				return
			}
		}
	}
}

// yieldCombinations yields every setup that extends the chosen assignments with a choice for each
// remaining switch and setting. It skips invalid combinations, and returns false if yield does.
func yieldCombinations(s *engine.Scenario, chosen []engine.Assignment, yield func(engine.Setup) bool) bool {
	if len(chosen) == len(s.Choosable()) {
		setup, err := s.Default().With(chosen...)
		return err != nil || yield(setup)
	}
	sw := s.Choosable()[len(chosen)]
	for _, option := range sw.Choices {
		if !yieldCombinations(s, append(slices.Clip(chosen), engine.Assignment{Key: sw.Key, Choice: option.Key}), yield) {
			return false
		}
	}
	return true
}
