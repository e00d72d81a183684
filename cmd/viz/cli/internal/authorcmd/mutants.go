package authorcmd

import (
	"cmp"
	"context"
	"errors"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/export/runjson"
	"interleave/engine/report/mutants"
)

const mutantsLong = `Mutate a model in one place at a time, and print which claims and properties detect each mutant.

A mutant removes one condition from a guard, omits the update of one field, or repeats an
effect. It is detected if a claim is no longer confirmed, or if the search for a property
gives a different result.

This takes minutes. Exit status 1 means that a mutant goes undetected without an explanation
in mutants.txt, or that a property never fails.`

// Mutants returns the command viz mutants.
func Mutants(p *app.Program) *cobra.Command {
	threads := 0
	cmd := &cobra.Command{
		Use:               "mutants [REPORT]",
		Short:             "Mutate the models, and see which claims and properties detect it",
		Long:              mutantsLong,
		Example:           "  viz mutants hdds-17458",
		ValidArgsFunction: p.CompleteReport,
		RunE: app.CancelOnInterrupt(func(cmd *cobra.Command, args []string) error {
			selected, err := p.SelectScenarios(cmd, args)
			if err = cmp.Or(err, app.ValidateThreads(threads)); err != nil {
				return err
			}
			unexplained := 0
			for _, s := range selected {
				n, err := runMutants(cmd.Context(), p, s, threads)
				if cmd.Context().Err() != nil {
					return errors.New("interrupted: the mutants above are tried, the others are not")
				}
				if err != nil {
					return err
				}
				unexplained += n
			}
			return app.ExitErrorFor(unexplained > 0, false)
		}),
	}
	cmd.Flags().IntVar(&threads, "threads", 0, "number of threads per search. 0 means one per processor")
	return cmd
}

// MutantJSON is the JSON output of viz mutants for one mutant, property or claim.
type MutantJSON struct {
	Scenario string   `json:"scenario" says:"ID of the report"`
	Name     string   `json:"name" says:"name of the mutant, property or claim"`
	By       string   `json:"by" says:"for a mutant, what detects it: claim, verdict, panic, length, story or nothing; for a property or claim, whether it can fail: fails or nothing"`
	Where    string   `json:"where" says:"the setup and verdict, or the story, that detects the mutant; or what makes the property or claim fail"`
	Claims   []string `json:"claims" says:"claims that are no longer confirmed"`
	Why      string   `json:"why" says:"the scenario's explanation of why nothing detects it; otherwise empty"`
}

// runMutants tries each mutant of s, a deliberately changed copy of its model, and prints whether the
// change is detected. unexplained counts the undetected mutants, and the properties and claims that never
// fail, for which s gives no reason. threads is per search; 0 means one per processor.
func runMutants(ctx context.Context, p *app.Program, s *engine.Scenario, threads int) (unexplained int, err error) {
	lab, err := mutants.New(s)
	if err != nil {
		return 0, err
	}
	lab.Threads = threads
	p.PrintText(s.ID + " · " + s.Title + "\n")
	row := func(j MutantJSON, text string, noticed bool) {
		if !noticed {
			j.Why, _ = lab.Notes().For(j.Name)
			if j.Why == "" {
				unexplained++
			}
		}
		if j.Why != "" {
			text += "\n    " + j.Why
		}
		p.Print(j, text+"\n")
	}
	var notices []mutants.Notice
	for _, mutation := range lab.Mutations() {
		n, err := lab.Try(ctx, mutation)
		if err != nil {
			return 0, err
		}
		notices = append(notices, n)
		row(MutantJSON{s.ID, mutation.String(), string(n.By), n.What, runjson.Some(n.Claims), ""}, n.String(), n.Noticed())
	}
	guards, err := lab.Guards(ctx, notices)
	if err != nil {
		return 0, err
	}
	for _, guard := range guards {
		by := "fails"
		if guard.By == "" {
			by = string(mutants.ByNothing)
		}
		row(MutantJSON{s.ID, guard.Name, by, guard.By, []string{}, ""}, guard.String(), guard.By != "")
	}
	p.PrintText(mutants.Count(notices) + "\n\n")
	return unexplained, nil
}
