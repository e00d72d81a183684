package patch_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/explore/checkplan"
	"interleave/engine/explore/results"
	"interleave/engine/report/assess"
	"interleave/engine/verdict"
	"interleave/engine/verdict/patch"
	"interleave/scenarios"
	"interleave/scenarios/hdds17458"
)

// printGrid returns a line for each cell, under its row.
func printGrid(g patch.Grid) string {
	var b strings.Builder
	for _, row := range g.Rows {
		fmt.Fprintf(&b, "\n%s: %s\n", row.Group.ID(), row.Name)
		for i, cell := range row.Cells {
			fmt.Fprintf(&b, "  %s %-8s %s", cell.Sign.Mark(), cell.Sign, g.Columns[i].Title)
			if row.Closer != nil && row.Closer.Column == i {
				b.WriteString(" [closes it]")
			}
			if cell.FailsBeyondPatch {
				b.WriteString(" [where the patch passes]")
			}
			for _, clause := range cell.Unless {
				fmt.Fprintf(&b, " [unless %s]", clause)
			}
			for _, clause := range cell.AsLongAs {
				fmt.Fprintf(&b, " [as long as %s]", clause)
			}
			b.WriteString("\n")
		}
	}
	return b.String()
}

// With -update, TestGridsOfTheReports rewrites testdata/grids.txt.
func TestGridsOfTheReports(t *testing.T) {
	var got string
	for _, s := range reports() {
		got += "# " + s.ID + "\n" + printGrid(compare(s)) + "\n"
	}
	enginetest.Golden(t, "testdata/grids.txt", got)
}

func TestEachCellOfTheReportsHasAStoredResult(t *testing.T) {
	for _, s := range reports() {
		g := compare(s)
		for _, row := range g.Rows {
			for i, cell := range row.Cells {
				if cell.Sign == patch.Unfinished {
					t.Errorf("%s, %s, %s is unfinished, want a stored result", s.ID, row.Name, g.Columns[i].Title)
				}
			}
		}
	}
}

func TestEachCrossViolatesAPropertyOfItsRow(t *testing.T) {
	for _, s := range reports() {
		g := compare(s)
		for _, row := range g.Rows {
			for i, cell := range row.Cells {
				if !cell.Sign.IsFailure() {
					continue
				}
				name := fmt.Sprintf("%s, %s, %s", s.ID, row.Name, g.Columns[i].Title)
				if want, _ := g.Columns[i].On(patch.Without(cell.Run.Setup), row.Nodes); cell.Run.Setup != want {
					t.Errorf("%s plays %s, which has other versions", name, cell.Run)
				}
				if !row.HasProperty(cell.Property) {
					t.Errorf("%s plays a violation of %s, which is not a property of its row", name, cell.Property)
				}
				if !violates(cell.Run, cell.Property) {
					t.Errorf("%s plays %s, which does not violate %s", name, cell.Run, cell.Property)
				}
			}
		}
	}
}

// A box may have ✓ for a fix that leaves a related failure, as the patch does. It must not have one if the fix misses the
// ticket's bug, or is worse where the patch is not.
func TestNoBoxHasATickThatContradictsTheGrid(t *testing.T) {
	for _, s := range reports() {
		report, events, _ := s.Preset(engine.ReportPresetName)
		g := compare(s)
		for i, column := range g.Columns {
			speaksAgainst := func(r patch.Row) bool {
				missesBug := r.IsTicketBug && r.Cells[i].Sign.IsFailure()
				return missesBug || r.Cells[i].FailsBeyondPatch
			}
			setup, isAllowed := column.In(report)
			if !isAllowed || !slices.ContainsFunc(g.Rows, speaksAgainst) {
				continue
			}
			run := analysis.Analyze(analysis.Searching(t.Context()), address.Of(s, setup, events))
			if box := verdict.OfEnding(run).Own(); box.Sign == analysis.Good {
				t.Errorf("%s, %s: the ticket's run has ✓ %q, but the grid speaks against that fix", s.ID, column.Title, box.Label)
			}
		}
	}
}

// Writing the tree first prevents the false BCSID that HDDS-16011 alone has, and the grid has ✓ for the two together.
func TestBoxWarnsOfNoFailureThatItsSwitchesPrevent(t *testing.T) {
	s := report("hdds-16810")
	_, events, _ := s.Preset(engine.ReportPresetName)
	for words, want := range map[string]bool{"d*=adopt-any": true, "d*=adopt-any d*-raise=tree-first": false} {
		setup, _ := s.Setup(words)
		box := verdict.OfEnding(analysis.Analyze(analysis.Searching(t.Context()), address.Of(s, setup, events))).Own()
		if got := box.Kind == verdict.Lucky; got != want {
			t.Errorf("with %s, the box warns of another run: %v, want %v", words, got, want)
		}
	}
}

// The shortest counterexample of the unpatched version would show the ticket's bug instead.
func TestCrossInARowWithTheTicketsPropertyPlaysTheRowsPreset(t *testing.T) {
	s := report("hdds-16810")
	_, race, _ := s.Preset("limit-tree-race")
	if got := rowOf(t, compare(s).Result, "limit-tree-race").Unpatched().Run.Schedule; !slices.Equal(got, race) {
		t.Errorf("the unpatched cell plays %s, want %s", s.Codes(got), s.Codes(race))
	}
}

// The stalled read of HDDS-17579 and the restart of a cluster of one OM have two mechanisms, and so two rows. Reads that
// wait in order prevent only the first.
func TestStalledReadAndRestartAreTwoRows(t *testing.T) {
	g := compare(report("hdds-17579"))
	for _, version := range []string{"om*=term-check-in-order", "om*=all-four"} {
		column := columnOf(t, g, version)
		if got := rowOf(t, g.Result, "limit-terms").Cells[column].Sign; got != patch.Passes {
			t.Errorf("with %s, the stalled read has the sign %q, want %q", version, got, patch.Passes)
		}
		if got := rowOf(t, g.Result, "limit-election").Cells[column].Sign; got != patch.Fails {
			t.Errorf("with %s, the restart has the sign %q, want %q", version, got, patch.Fails)
		}
	}
}

// The baseline is the unpatched code, so a follow-up that keeps the patch's regression keeps its word.
func TestFollowUpKeepsTheWordOfARegression(t *testing.T) {
	g := compare(report("hdds-16810"))
	column := columnOf(t, g, "d*=cap d*-raise=tree-first")
	for preset, want := range map[string]patch.Sign{"limit": patch.Adds, "limit-order": patch.Worsens} {
		cell := rowOf(t, g.Result, preset).Cells[column]
		if cell.Sign != want {
			t.Errorf("with the tree written first, the row of %s has the sign %q, want %q", preset, cell.Sign, want)
		}
		if cell.FailsBeyondPatch {
			t.Errorf("the row of %s is said to fail where the patch passes, but the patch fails there too", preset)
		}
	}
}

// HDDS-16011 closes the stuck container, but lets the race of HDDS-12986 reach settings in which the patch alone passes.
func TestCloserThatFailsBeyondThePatchNamesASafeOne(t *testing.T) {
	g := compare(report("hdds-16810"))
	alone := columnOf(t, g, "d*=adopt-any")
	together := columnOf(t, g, "d*=adopt-any d*-raise=tree-first")
	closer := rowOf(t, g.Result, "limit").Closer
	if closer == nil {
		t.Fatal("nothing closes the stuck container")
	}
	if closer.Column != alone || closer.Safe != together {
		t.Errorf("the closer is column %d, and the safe one %d; want %d and %d", closer.Column, closer.Safe, alone, together)
	}
	if !rowOf(t, g.Result, "limit-tree-race").Cells[alone].FailsBeyondPatch {
		t.Error("HDDS-16011 alone is not said to fail where the patch passes")
	}
	if best, _ := g.BestFollowUp(); best != together {
		t.Errorf("the best follow-up is column %d, want %d", best, together)
	}
}

func TestEachCloserPlaysARunWithoutItsFailure(t *testing.T) {
	closers := 0
	for _, s := range reports() {
		g := compare(s)
		for _, row := range g.Rows {
			if row.Closer == nil {
				continue
			}
			closers++
			run := row.Closer.Run
			switch {
			case run.Scenario == nil:
				t.Errorf("%s, %s: its closer has no run", s.ID, row.Name)
			case !g.Columns[row.Closer.Column].Has(run.Setup):
				t.Errorf("%s, %s: its closer plays %s, which has other versions", s.ID, row.Name, run)
			case violates(run, row.Patched().Property):
				t.Errorf("%s, %s: its closer plays %s, which has that failure", s.ID, row.Name, run)
			}
		}
	}
	if closers == 0 {
		t.Error("no row has a closer")
	}
}

func TestFailureThatUnpatchedHasTooIsNotAdded(t *testing.T) {
	g := compare(report("hdds-16832"))
	if got := g.BugSign(columnOf(t, g, "null-check")); got != patch.Fails {
		t.Errorf("the null check has the sign %q, want %q", got, patch.Fails)
	}
}

// Without answer.txt, the grid still has the side effects of the other fixes.
func TestSearchesAddTheRowOfASideEffect(t *testing.T) {
	g := compare(withAnswer(hdds17458.Scenario(), ""))
	i := slices.IndexFunc(g.Rows, func(r patch.Row) bool { return r.HasProperty("no-termination") })
	if i < 0 {
		t.Fatalf("the grid lacks the termination of an OM:\n%s", printGrid(g))
	}
	if got := g.Rows[i].Group.Effect; got != patch.Absent {
		t.Errorf("the termination has the effect %v, want %v", got, patch.Absent)
	}
	if got := g.Rows[i].Cells[columnOf(t, g, "skip-marker")].Sign; got != patch.Adds {
		t.Errorf("skipping the marker has the sign %q, want %q", got, patch.Adds)
	}
}

func TestNoStatementExcusesAFailureInTheDefaultSettings(t *testing.T) {
	g := compare(withAnswer(hdds17458.Scenario(), "leaves: a known limit; kind limit; search patched"))
	if got := g.BugSign(checkplan.UnpatchedColumn); got != patch.Fails {
		t.Errorf("the unpatched version has the sign %q for the ticket's bug, want %q", got, patch.Fails)
	}
}

// A server judges from skimmed results, and a draft from those of its own searches. Both must come to the same grid.
func TestSkimmedResultsGiveTheSameJudgement(t *testing.T) {
	type judgement struct {
		Summary assess.Sign
		Grid    string
		Runs    []string
		Points  []string
	}
	judge := func(s *engine.Scenario) judgement {
		lookup := memoize(stored)
		g := patch.Of(s).Compare(lookup)
		j := judgement{Summary: g.Summary(), Grid: printGrid(g)}
		for _, row := range g.Rows {
			for _, cell := range row.Cells {
				if cell.Sign.IsFailure() {
					j.Runs = append(j.Runs, cell.Run.String())
				}
			}
		}
		for _, p := range pointsFrom(s, lookup) {
			j.Points = append(j.Points, fmt.Sprint(p.Group.ID(), p.Says, p.Method, p.Doubt))
		}
		return j
	}
	for _, unverified := range enginetest.ReuseMachines(scenarios.All()) {
		verified := report(unverified.ID)
		if _, isSkimmed := results.Skim(verified.Default()); !isSkimmed {
			t.Fatalf("the results of %s are not skimmed, so the test compares nothing", verified.ID)
		}
		if _, isSkimmed := results.Skim(unverified.Default()); isSkimmed {
			t.Fatalf("the results of %s are skimmed although nobody has verified them", verified.ID)
		}
		if diff := cmp.Diff(judge(unverified), judge(verified)); diff != "" {
			t.Errorf("%s (- read in full, + skimmed):\n%s", verified.ID, diff)
		}
	}
}
