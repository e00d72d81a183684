package authorcmd

import (
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/report/claimcheck"
)

const claimsLong = `Test every claim of a report against the model.

Each claim is tested by one run, or by a search of every interleaving. Its label gives the
report's evidence: the author ran it, read it in the code, or argued it. "model" marks a
finding that is in no report. Claims labelled "context" are printed but not tested.

Exit status 1 means that a claim is not confirmed.`

// Claims returns the command viz claims.
func Claims(p *app.Program) *cobra.Command {
	return &cobra.Command{
		Use:               "claims [REPORT]",
		Short:             "Test the claims of a report against the model",
		Long:              claimsLong,
		Example:           "  viz claims\n  viz claims hdds-17458 --json",
		ValidArgsFunction: p.CompleteReport,
		RunE: app.CancelOnInterrupt(func(cmd *cobra.Command, args []string) error {
			selected, err := p.SelectScenarios(cmd, args)
			if err != nil {
				return err
			}
			unmet := false
			for _, s := range selected {
				p.PrintText(s.ID + " · " + s.Title + "\n\n")
				var rows []claimcheck.Row
				search := claimcheck.Once()
				for _, c := range s.Claims {
					r, err := claimcheck.Execute(cmd.Context(), s, c, search)
					if err != nil {
						return err
					}
					rows = append(rows, r)
					p.PrintResult(claimResult{r, s, p.Base.String()})
				}
				score := claimcheck.Count(rows)
				p.PrintText(score.String() + "\n")
				unmet = unmet || score.Unmet > 0
			}
			return app.ExitErrorFor(unmet, false)
		}),
	}
}

// claimResult is the result of testing one claim.
type claimResult struct {
	claimcheck.Row
	scenario *engine.Scenario
	base     string // prefix of links
}

// ClaimJSON is the JSON output of viz claims for one claim.
type ClaimJSON struct {
	ID        string           `json:"id" says:"ID of the claim"`
	Scenario  string           `json:"scenario" says:"ID of the report"`
	Text      string           `json:"text" says:"the claim, in a sentence"`
	Label     claim.Label      `json:"label" says:"the report's evidence: run, read, argued or context; or model for a finding that is in no report"`
	LabelNote string           `json:"labelNote" says:"the rest of the report's label"`
	Shown     claimcheck.Shown `json:"shown" says:"how the model shows the claim: preset, search or context"`
	Link      *string          `json:"link" says:"path and query of the page; null when there is none"`
	Expected  string           `json:"expected" says:"expected result of the claim's test; empty for context"`
	Got       string           `json:"got" says:"actual result"`
	Met       *bool            `json:"met" says:"whether the two are equal; null for context"`
}

func (r claimResult) JSON() any {
	c := r.Claim
	j := ClaimJSON{
		ID:        c.ID,
		Scenario:  r.scenario.ID,
		Text:      c.Text,
		Label:     c.Label,
		LabelNote: c.Note,
		Shown:     r.Shown,
		Expected:  c.Expected,
		Got:       r.Seen.Got,
	}
	if r.Shown != claimcheck.ByContext {
		j.Met = &r.Met
	}
	if r.Seen.Is() {
		link := r.base + r.Seen.At.Check()
		if !r.Seen.Every {
			link = r.base + runarg.StampedLink(r.Seen.At)
		}
		j.Link = &link
	}
	return j
}

// Text formats the claim, its label and its result.
func (r claimResult) Text() string {
	var out app.TextBuilder
	c := r.Claim
	with := func(run string) string { return "with " + strings.ReplaceAll(run, "; ", ", then ") }
	if r.Shown == claimcheck.ByContext {
		out.WriteLine("· ", c.ID, "  ", string(c.Label), "\n    ", c.Text, "\n    not in the model\n")
		return out.String()
	}
	label := string(c.Label)
	if note := claimcheck.SpellNote(c); note != "" {
		label += ", " + note
	}
	out.WriteLine(map[bool]string{true: "✓ ", false: "✕ "}[r.Met], c.ID, "  ", label, "\n    ", c.Text)
	if r.Met {
		out.WriteLine("    as expected, ", with(c.Run), ": ", r.Seen.Got)
	} else {
		out.WriteLine("    expected, ", with(c.Run), ": ", c.Expected, "\n    got: ", r.Seen.Got)
	}
	if c.Why != "" {
		out.WriteLine("    without a search: ", c.Why)
	}
	out.WriteLine("    otherwise, ", with(c.Control), ": ", r.Control.Got, "\n")
	return out.String()
}
