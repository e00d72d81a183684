package patch_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/explore/rollout"
	"interleave/engine/report/checktable"
	"interleave/engine/report/fix"
	"interleave/engine/verdict"
	"interleave/engine/verdict/grid"
	"interleave/scenarios"
	"interleave/scenarios/hdds17458"
)

var reports = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.Verified()) })

var storedResults sync.Map // from a setup to its explore.Result

func stored(setup engine.Setup) (explore.Result, bool) {
	if known, ok := storedResults.Load(setup); ok {
		return known.(explore.Result), true
	}
	r, ok := results.FindInTable(setup)
	if ok {
		storedResults.Store(setup, r)
	}
	return r, ok
}

func planOf(s *engine.Scenario) *grid.Plan { return grid.New(checktable.New(s)) }

// printGrid returns a line for each cell. A star marks a cell that closes a failure of its baseline.
func printGrid(g grid.Grid) string {
	var b strings.Builder
	for _, row := range g.Rows {
		fmt.Fprintf(&b, "\n%s: %s%s\n", []string{"bug", "outside", "side effect"}[row.Group], row.Name, printNotes(row.Notes))
		for i, cell := range row.Cells {
			sign := cell.Sign.Mark() + " " + cell.Sign.String()
			if cell.Closes {
				sign += "*"
			}
			fmt.Fprintf(&b, "  %-10s %s%s\n", sign, g.Columns[i].Title, printNotes(slices.Concat(g.ColumnNotes[i], cell.Notes)))
		}
	}
	for i, note := range g.Notes {
		fmt.Fprintf(&b, "[%d] %s\n", i+1, note.Says)
	}
	return b.String()
}

func printNotes(numbers []int) string {
	if numbers == nil {
		return ""
	}
	return fmt.Sprint(" ", numbers)
}

// With -update, TestGridsOfTheReports rewrites testdata/grids.txt.
func TestGridsOfTheReports(t *testing.T) {
	const golden = "testdata/grids.txt"
	var got string
	for _, s := range reports() {
		got += "# " + s.ID + "\n" + printGrid(planOf(s).Judge(stored)) + "\n"
	}
	if enginetest.Update() {
		if err := os.WriteFile(golden, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), got); diff != "" {
		t.Errorf("the grids differ from %s (- was, + is):\n%s", golden, diff)
	}
}

func TestSummariesOfTheReports(t *testing.T) {
	want := map[string]grid.Summary{
		"hdds-17579":    {Standing: grid.FixedWithLimits, Limits: 6},
		"hdds-16810":    {Standing: grid.AddsFailure, Failure: "a container stuck in QUASI_CLOSED", Limits: 3},
		"hdds-17458":    {Standing: grid.NeedsAllNodes},
		"hdds-16804":    {Standing: grid.FixedWithLimits, Limits: 1},
		"hdds-16832":    {Standing: grid.Fixed},
		"hdds-13086":    {Standing: grid.HasSideEffect, Failure: "a new peer that is not asked", Limits: 1},
		"hdds-16092":    {Standing: grid.Fixed},
		"etcd-13766":    {Standing: grid.FixedWithLimits, Limits: 1},
		"kafka-kip-101": {Standing: grid.FixedWithLimits, Limits: 2},
	}
	got := map[string]grid.Summary{}
	for _, s := range reports() {
		got[s.ID] = planOf(s).Summarize(stored)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the summaries differ (- want, + got):\n%s", diff)
	}
}

func TestEachCrossPlaysItsFailureWithItsFix(t *testing.T) {
	for _, s := range reports() {
		g := planOf(s).Judge(stored)
		for _, row := range g.Rows {
			for i, cell := range row.Cells {
				name := fmt.Sprintf("%s, %s, %s", s.ID, row.Name, g.Columns[i].Title)
				if cell.Sign == grid.Unfinished {
					t.Errorf("%s is unfinished, want a stored result", name)
				}
				if !cell.Sign.IsFailure() {
					continue
				}
				if !g.Columns[i].Has(cell.Run.Setup) {
					t.Errorf("%s plays %s, which has other versions", name, cell.Run)
				}
				if !row.HasProperty(cell.Property) {
					t.Errorf("%s plays a violation of %s, which is not a property of its row", name, cell.Property)
				}
				if fix.Violates(engine.Replay(cell.Run.Setup.Machine(), cell.Run.Schedule), cell.Property) != fix.Yes {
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
		g := planOf(s).Judge(stored)
		for i, column := range g.Columns {
			speaksAgainst := func(r grid.Row) bool {
				missesBug := r.Group == rollout.TicketBug && r.Cells[i].Sign.IsFailure()
				return missesBug || r.Cells[i].Sign == grid.Worse && r.Cells[rollout.PatchColumn].Sign != grid.Worse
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
	s := engine.Find(reports(), "hdds-16810")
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
	s := engine.Find(reports(), "hdds-16810")
	_, race, _ := s.Preset("limit-tree-race")
	g := planOf(s).Judge(stored)
	i := slices.IndexFunc(g.Rows, func(r grid.Row) bool { return slices.Contains(r.Presets, "limit-tree-race") })
	if got := g.Rows[i].Cells[rollout.UnpatchedColumn].Run.Schedule; !slices.Equal(got, race) {
		t.Errorf("the unpatched cell plays %s, want %s", s.Codes(got), s.Codes(race))
	}
}

func TestStoppedSearchGivesNoTick(t *testing.T) {
	s := engine.Find(reports(), "hdds-17458")
	stopped := func(setup engine.Setup) (explore.Result, bool) {
		return explore.Search(t.Context(), setup.Machine(), explore.Options{MaxStates: 10}), true
	}
	for _, row := range planOf(s).Judge(stopped).Rows {
		for _, cell := range row.Cells {
			if cell.Sign == grid.Passes {
				t.Errorf("a cell of %q passes after 10 states, want no tick", row.Name)
			}
		}
	}
	if got := planOf(s).Summarize(stopped).Standing; got != grid.Undecided {
		t.Errorf("the standing is %d, want Undecided", got)
	}
}

// Without answer.txt, the grid still has the side effects of the other fixes.
func TestSearchesAddTheRowOfASideEffect(t *testing.T) {
	s := hdds17458.Scenario()
	s.Answer = ""
	g := planOf(s).Judge(results.FindInTable)
	isTermination := func(r grid.Row) bool { return r.Name == "an OM can terminate" && r.Group == rollout.SideEffects }
	if !slices.ContainsFunc(g.Rows, isTermination) {
		t.Errorf("the grid lacks the side effect \"an OM can terminate\":\n%s", printGrid(g))
	}
}

func TestNoStatementExcusesAFailureInTheDefaultSettings(t *testing.T) {
	s := hdds17458.Scenario()
	s.Answer = "leaves: a known limit\n  kind limit\n  search patched\n"
	g := planOf(s).Judge(results.FindInTable)
	if got := g.Rows[0].Cells[rollout.UnpatchedColumn].Sign; got != grid.Fails {
		t.Errorf("the unpatched version has the sign %q for the ticket's bug, want %q", got, grid.Fails)
	}
}
