package app

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
)

// FindScenario returns the scenario that id names, in full ("hdds-17458") or by number ("17458"). An
// unknown id is an error. A scenario that failed to load is returned together with its error.
func (p *Program) FindScenario(id string) (*engine.Scenario, error) {
	if s := engine.Find(p.Scenarios, strings.ToLower(id)); s != nil {
		return s, scenarioLoadError(s)
	}
	var ids []string
	for _, s := range p.Scenarios {
		if _, number, _ := strings.Cut(s.ID, "-"); number == id {
			return s, scenarioLoadError(s)
		}
		ids = append(ids, s.ID)
	}
	return nil, fmt.Errorf("there is no report %.40q: %s", id, DidYouMean(id, ids, "viz list prints them"))
}

// SelectScenarios returns the scenario that args names, or all working ones if args is empty.
func (p *Program) SelectScenarios(cmd *cobra.Command, args []string) ([]*engine.Scenario, error) {
	switch len(args) {
	case 0:
		return p.workingScenarios(cmd), nil
	case 1:
		s, err := p.FindScenario(args[0])
		return []*engine.Scenario{s}, err
	}
	return nil, fmt.Errorf("%s takes one report: leave out %.40q", cmd.Name(), args[1])
}

// scenarioLoadError returns the reason why [engine.Scenario.Ready] refused s, or nil. It avoids
// putting a nil pointer into an error.
func scenarioLoadError(s *engine.Scenario) error {
	if s.Mistakes == nil {
		return nil
	}
	return s.Mistakes
}

// workingScenarios returns the scenarios that loaded without errors, and prints a warning for each of
// the others.
func (p *Program) workingScenarios(cmd *cobra.Command) []*engine.Scenario {
	return slices.DeleteFunc(slices.Clone(p.Scenarios), func(s *engine.Scenario) bool {
		if s.Mistakes != nil {
			cmd.PrintErrln("viz: warning: " + DescribeModelPanic(s.Mistakes))
		}
		return s.Mistakes != nil
	})
}

// DescribeModelPanic formats the failure of a model with its source position, if known. Each mistake
// in it gets one line.
func DescribeModelPanic(f *engine.Panic) string {
	lines := strings.Split(strings.TrimSpace(f.Error()), "\n")
	for i := range lines {
		lines[i] = EscapeToOneLine(lines[i])
	}
	text := strings.Join(lines, "\n     ")
	switch where := f.Where(); {
	case where != "":
		return text + " (" + where + "; VIZ_STACK=1 prints the stack)"
	case f.Stack != nil:
		return text + " (VIZ_STACK=1 prints the stack)"
	}
	return text
}

// DraftWalkthroughErrors returns what keeps the walkthrough of a draft from opening.
func DraftWalkthroughErrors(s *engine.Scenario) (all []string) {
	if !s.Draft || !walkthrough.Has(s) {
		return nil
	}
	var err error
	if f := engine.CatchPanic(func() { _, err = walkthrough.Read(s) }); f != nil {
		err = f
	}
	if err != nil {
		for line := range strings.SplitSeq(err.Error(), "\n") {
			all = append(all, "The walkthrough does not open: "+line)
		}
	}
	return all
}
