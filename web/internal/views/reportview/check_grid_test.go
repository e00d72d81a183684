package reportview

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore/checkplan"
	"interleave/engine/report/assess"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/kit"
	"interleave/scenarios/testdata/clustertest"
)

// label names a cell in the message of a test.
func (c gridCell) label() string { return c.row + ", " + c.column + " " + c.Sign.String() }

func cellNamed(t *testing.T, v checkView, row, column string) gridCell {
	t.Helper()
	for _, r := range v.gridView.rows {
		for _, c := range r.cells {
			if r.name == row && c.column == column {
				return c
			}
		}
	}
	t.Fatalf("the grid of %s has no cell for %q and %q", v.Setup.Scenario().ID, row, column)
	return gridCell{}
}

// Package patch tests that the run of a cell is a counterexample.
func TestCrossLinksItsRunAndTickListsItsSearches(t *testing.T) {
	v := checkOf(t, "hdds-16810")
	page := markupOf(t, v.Fragment())
	for _, row := range v.gridView.rows {
		for _, c := range row.cells {
			if !c.Sign.IsFailure() {
				setups := map[engine.Setup]bool{}
				for _, s := range c.Searches {
					setups[s.Setup] = true
				}
				if list := plainWords(contentOf(page, c.id)); strings.Count(list, " states") != len(setups) {
					t.Errorf("%s lists %q, want the states of %d searches", c.label(), list, len(setups))
				}
				continue
			}
			link, _ := url.Parse(c.href)
			at, err := address.Parse(reports(), link.Path, link.RawQuery)
			if err != nil {
				t.Fatalf("%s: parsing %s: %v", c.label(), c.href, err)
			}
			if at.Setup != c.Run.Setup || !slices.Equal(at.Schedule, c.Run.Schedule) {
				t.Errorf("%s links %s, want %s", c.label(), c.href, c.Run)
			}
		}
	}
}

func TestDraftHasQuestionMarksUntilItIsSearched(t *testing.T) {
	unsearched := checkViewOf(t, clustertest.Purge("", clustertest.WithoutSecondElection), "")
	for _, c := range unsearched.gridView.rows[0].cells {
		if c.Sign != patch.Unfinished {
			t.Errorf("before any search: %s, want unfinished", c.label())
		}
	}
	searched := searchedView(t, clustertest.Purge("", clustertest.WithoutSecondElection))
	for _, row := range searched.gridView.rows {
		for _, c := range row.cells {
			if c.Sign == patch.Unfinished {
				t.Errorf("after the searches: %s, want an answer", c.label())
			}
		}
	}
	if c := searched.gridView.rows[0].cells[checkplan.PatchColumn]; c.Sign != patch.Passes {
		t.Errorf("after the searches: %s, want it to pass", c.label())
	}
}

func TestOneBugAndOnePatchHaveNoGrid(t *testing.T) {
	if page := markupOf(t, searchedView(t, clustertest.Scenario(clustertest.Options{})).Fragment()); strings.Contains(page, `id="grid"`) {
		t.Error("the page has a grid of two cells, want none")
	}
}

// A rejected fix passes the ticket's bug too, so green would recommend it.
func TestGridHasNoGreenFill(t *testing.T) {
	const greenFill = `class="sign o filled"`
	page := markupOf(t, checkOf(t, "hdds-17458").Fragment())
	for id, want := range map[string]int{"failure-table": 1, "grid-table": 0} {
		if got := strings.Count(contentOf(page, id), greenFill); got != want {
			t.Errorf("%s has %d green cells, want %d", id, got, want)
		}
	}
}

func TestFoldsStartOnThePatchWithFailingCasesFirst(t *testing.T) {
	v := checkOf(t, "hdds-17579")
	if want := PatchedSetup(v.Setup.Scenario()); v.Setup != want {
		t.Fatalf("the folds are about %q, want %q", v.Setup.Label(), want.Label())
	}
	var fails []bool
	for _, setup := range v.sortedCases() {
		if setup != patch.With(setup) {
			t.Errorf("the case %s is listed, want only patched ones", setup.Label())
		}
		failed, _ := assess.CountFailures(v.Search(setup).Result)
		fails = append(fails, failed > 0)
	}
	if got := slices.Compact(fails); !slices.Equal(got, []bool{true, false}) {
		t.Errorf("the cases fail in the order %v, want the failing ones first", got)
	}
}

// With the default settings of HDDS-16092, only om1 stops, so the versions of the others cannot be chosen.
func TestRowSaysWhyItsCounterexampleIsUnpatched(t *testing.T) {
	v := checkViewOf(t, engine.Find(reports(), "hdds-16092"), "")
	for row, want := range map[string]bool{"only om2": true, "only om2 and om3": true, "only om1": false, "none": false} {
		if says := rowNamed(t, v, row).searched[0].Says; strings.Contains(says, "as unpatched") != want {
			t.Errorf("the row %q says %q, want \"as unpatched\" in it: %v", row, says, want)
		}
	}
}

// HDDS-16011 alone closes two failures, but is worse in a third.
func TestAdviceNamesTheFollowUpThatClosesMostAndAddsNothing(t *testing.T) {
	for id, want := range map[string]string{
		"hdds-16810": "“Patch + HDDS-16011 + write the tree first” closes 3 of the 4 failures",
		"hdds-17579": "“Patch + all three follow-ups” closes 5 of the 7 failures",
		"hdds-17458": "",
	} {
		if got := wordsOf(t, checkOf(t, id).Fragment(), "best-follow-up"); !strings.HasPrefix(got, want) || (got == "") != (want == "") {
			t.Errorf("%s advises %q, want %q", id, got, want)
		}
	}
}

// The first view has no room for the author's notes, so the grid has them, even if it has only two columns.
func TestEachNoteOfTheAuthorIsShown(t *testing.T) {
	declared := clustertest.Declaration(clustertest.Options{})
	declared.AnswerText = "fixes: x\n  preset report\ntable: On a row.\n  preset report\ntable: On a column.\n  version patched"
	views := []checkView{searchedView(t, kit.Ready(declared))}
	for _, s := range reports() {
		views = append(views, checkOf(t, s.ID))
	}
	for _, v := range views {
		grid := wordsOf(t, v.Fragment(), "grid")
		for _, note := range v.Table.Grid.Notes {
			if !strings.Contains(grid, note.Says) {
				t.Errorf("the grid of %s lacks the note %q", v.Setup.Scenario().ID, note.Says)
			}
		}
	}
}
