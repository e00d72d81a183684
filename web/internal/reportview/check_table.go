package reportview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/explore"
	"interleave/engine/export"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/setupwords"
)

// A tableRow is a row of the table, in the words of the page.
type tableRow struct {
	fix.TableRow
	name     string
	isOwn    bool   // it has searched the page's own case
	meaning  string // what the version changes
	noteURL  string
	ticket   page.Result   // how the ticket's order ends
	searched []page.Result // what all orders do
}

// A ticketRun is the report's run with the versions of a row.
type ticketRun struct {
	outcome   page.Result
	at        address.Address
	isPending bool // the server was too busy for the search that its ending needs
}

// replayTicket returns the report's run with the versions of each row that has one, by the row's index.
func replayTicket(p *places.Places, source analysis.Source, sc *engine.Scenario, table *fix.Table) map[int]ticketRun {
	report, hasReport := p.ReportRun(sc)
	if !hasReport {
		return nil
	}
	runs := map[int]ticketRun{}
	for i, row := range table.Rows() {
		at, ok := report, false
		if at.Setup, ok = row.In(withoutPatch(report.Setup)); !ok {
			continue
		}
		if runs[i] = newTicketRun(analysis.Replaying(), at); runs[i].isPending {
			runs[i] = newTicketRun(source, at)
		}
	}
	return runs
}

// newTicketRun returns a run at its failure, or else at its end, with the words of its box on the step page.
func newTicketRun(source analysis.Source, at address.Address) ticketRun {
	account := analysis.NewPageAccount(source, at)
	guide, ending := account.Verdict(true), account.RunEnding()
	o := export.Narrative{Account: account, Guide: guide}.Outcome()
	run := ticketRun{page.Result{Mark: string(o.Sign), Tone: o.Tone, Says: o.Label}, continueToEnd(at), ending.IsPending}
	if ending.Conclusion.Caveat == analysis.VersionRejected { // the row says that, and it is no result
		run.outcome = page.Result{Mark: "✓", Tone: fix.Good, Says: "no failure"}
	}
	if o.Sign == analysis.Bad && ending.Step > 0 {
		run.at = at.At(min(ending.Step, len(at.Schedule)))
		run.at.Tail = ending.Step - run.at.Step
	}
	return run
}

// hasTable reports whether the report has a patch, whose rollout the page shows.
func (v checkView) hasTable() bool { return len(v.Table.Sets) > 0 }

// tableRows returns the rows with the sets of patched nodes, those with other versions, and the folded ones.
func (v checkView) tableRows() (sets, versions, aside []tableRow) {
	var all []tableRow
	for i, row := range v.Table.Rows() {
		r := tableRow{TableRow: row, name: cmp.Or(sentences.Capitalize(row.Title), v.nameSet(row.IsPatched))}
		if row.Note == "" && row.IsPatched == nil && row.Setups[0].Rejected() != "" {
			r.Note = "rejected in the ticket"
		}
		for _, sw := range v.Setup.Scenario().Switches {
			if sw.Version && row.IsPatched == nil {
				r.meaning = cmp.Or(r.meaning, sentences.Capitalize(setupwords.Ticket(setupwords.Chosen(row.Setups[0], sw).Note)))
			}
		}
		r.isOwn = v.hasOwnCase() && slices.Contains(row.Setups, v.Setup)
		if run, ok := v.TicketRuns[i]; ok {
			r.ticket = run.outcome
			r.ticket.Href, r.ticket.Action = v.Places.Href(run.at)+places.WatchFragment, "Watch"
		}
		if at, ok := v.Places.Preset(v.Setup.Scenario(), row.Preset); ok {
			r.noteURL = v.Places.Href(at)
		}
		v.containFailure(func() { r.searched = v.searchedResults(row) })
		all = append(all, r)
	}
	first, last := len(v.Table.Sets), len(all)-len(v.Table.Aside)
	return all[:first], all[first:last], all[last:]
}

// nameSet names the patched nodes of a row: "none", "only om1", "both".
func (v checkView) nameSet(isPatched []bool) string {
	var nodes []string
	for i, is := range isPatched {
		if is {
			nodes = append(nodes, v.Table.Nodes[i])
		}
	}
	switch {
	case len(isPatched) == 1:
		return map[bool]string{false: setupwords.Unpatched, true: setupwords.Patched}[isPatched[0]]
	case nodes == nil:
		return "none"
	case len(nodes) < len(isPatched):
		return "only " + sentences.JoinWithAnd(nodes)
	case len(nodes) == 2:
		return "both"
	}
	return "all"
}

// searchedResults returns the lines of a row's cell in the column of all orders. A ✓ leads to its largest search.
func (v checkView) searchedResults(row fix.TableRow) (all []page.Result) {
	cell := v.Table.Judge(row, v.searchResultOf)
	for _, f := range cell.Failures {
		all = append(all, v.resultOfFinding(f))
	}
	details := v.checkURL(row.Setups[0]) + "#answer"
	switch {
	case all != nil:
		return all
	case cell.Doubt != nil:
		return []page.Result{v.resultOfFinding(*cell.Doubt)}
	case cell.IsUnsearched && v.isSearchingRow(row):
		return []page.Result{{Says: "searching…"}}
	case cell.IsUnsearched:
		i := slices.IndexFunc(row.Setups, func(u engine.Setup) bool { return !v.Search(u).HasResult })
		return []page.Result{{Says: "not searched yet", Href: v.checkURL(row.Setups[i]), Action: "Search"}}
	case cell.IsUnfinished:
		return []page.Result{{Mark: "?", Says: "not fully searched", Href: details, Action: "Details"}}
	}
	says := v.passingWords()
	if cell.Shared != nil {
		says += ", except with " + strings.Join(cell.Shared, " or ")
	} else if cell.Spared != nil {
		says += ", even with " + strings.Join(cell.Spared, " or ")
	}
	largest := row.Setups[0]
	for i, setup := range row.Setups {
		if v.Search(setup).Result.States > v.Search(largest).Result.States && !slices.Contains(cell.Shared, v.Table.Cases[i]) {
			largest = setup
		}
	}
	if largest != row.Setups[0] {
		details = v.checkURL(largest)
	}
	return []page.Result{{Mark: "✓", Tone: fix.Good, Says: says, Href: details, Action: explore.States(v.Search(largest).Result.States), IsQuiet: true}}
}

func (v checkView) isSearchingRow(row fix.TableRow) bool {
	return slices.ContainsFunc(row.Setups, func(u engine.Setup) bool { return v.Search(u).IsPending || v.Search(u).IsActive() })
}

// passingWords say that a search has found no violation. A model may have stalls that its properties do not cover.
func (v checkView) passingWords() string {
	if sc := v.Setup.Scenario(); sc.Ending != nil && sc.Ending(sc.Default()).Stalled != nil {
		return "no order has this bug"
	}
	return "no order fails"
}

func (v checkView) resultOfFinding(f fix.TableFinding) page.Result {
	r := page.Result{Mark: "?", Says: v.describeFinding(f)}
	if f.IsFailure() {
		r.Mark, r.Tone = "✕", fix.Bad
	}
	if f.Run.Scenario != nil {
		r.Href, r.Action = v.Places.Href(f.Run)+places.WatchFragment, "Watch, "+sentences.Count(len(f.Run.Schedule), "step", "steps")
	}
	return r
}

// describeFinding returns a clause on a violation, with its settings and its excuse.
func (v checkView) describeFinding(f fix.TableFinding) string {
	says := sentences.Spell(v.Setup.Scenario(), f.Risk)
	switch {
	case f.Awaited != "":
		says = "a run can wait for " + f.Awaited
	case f.Budget != "":
		says = "inconclusive within the model's bounds"
	case f.IsOtherProblem:
		says += ", but not by this bug"
	case f.IsLatent:
		says = "a latent defect: " + says
	}
	if f.Settings != "" {
		says = "with " + f.Settings + ", " + says
	}
	return says
}
