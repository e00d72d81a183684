package reportview

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/report/fix"
	"interleave/engine/verdict/grid"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/testdata/clustertest"
)

// label names a cell in the message of a test.
func (c gridCell) label() string { return c.row + ", " + c.column.title + " " + c.Sign.String() }

func cellNamed(t *testing.T, v checkView, row, column string) gridCell {
	t.Helper()
	for _, r := range v.gridView.rows {
		for _, c := range r.cells {
			if r.name == row && c.column.title == column {
				return c
			}
		}
	}
	t.Fatalf("the grid of %s has no cell for %q and %q", v.Setup.Scenario().ID, row, column)
	return gridCell{}
}

// Package grid tests that the run of a cell is a counterexample.
func TestCrossLinksItsRunAndTickListsItsSearches(t *testing.T) {
	v := checkOf(t, "hdds-16810")
	page := markupOf(t, v.Fragment())
	for _, row := range v.gridView.rows {
		for _, c := range row.cells {
			if !c.Sign.IsFailure() {
				if list := plainWords(contentOf(page, c.id)); strings.Count(list, " states") != len(c.Searches) {
					t.Errorf("%s lists %q, want the states of %d searches", c.label(), list, len(c.Searches))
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

func TestRejectedFixThatPassesHasNoFill(t *testing.T) {
	v := checkOf(t, "hdds-17458")
	for column, want := range map[string]bool{"The patch": true, "Trust the marker, IDs from RocksDB": true, "Trust the delete marker": false} {
		if c := cellNamed(t, v, "Divergence of the OMs", column); c.Sign != grid.Passes || c.isFilled() != want {
			t.Errorf("%s is filled: %v, want it to pass, and filled: %v", c.label(), c.isFilled(), want)
		}
	}
}

func TestNarrowWindowFoldsOnlyPlainFailuresOfOtherFixes(t *testing.T) {
	v := checkOf(t, "hdds-17579")
	i := slices.IndexFunc(v.gridView.rows, func(r gridRow) bool { return strings.HasPrefix(r.name, "Stale allow-follower") })
	var got []string
	for _, list := range v.gridView.rows[i].bySign() {
		for _, c := range list.folded {
			got = append(got, c.column.title)
		}
	}
	if diff := cmp.Diff([]string{"Patch, no lease on a leader", "As with Ratis 2"}, got); diff != "" {
		t.Errorf("the folded fixes (- want, + got):\n%s", diff)
	}
}

func TestDraftHasQuestionMarksUntilItIsSearched(t *testing.T) {
	unsearched := checkViewOf(t, purgeModel("", withoutSecondElection), "")
	for _, c := range unsearched.gridView.rows[0].cells {
		if c.Sign != grid.Unfinished {
			t.Errorf("before any search: %s, want unfinished", c.label())
		}
	}
	searched := searchedView(t, purgeModel("", withoutSecondElection))
	if searched.gridView.hasSign(grid.Unfinished) || !searched.gridView.hasSign(grid.Passes) {
		t.Errorf("after the searches, the grid has a question mark or no tick:\n%s", searched.gridView.text(markdownMarkup()))
	}
}

func TestOneBugAndOnePatchHaveNoGrid(t *testing.T) {
	if page := markupOf(t, searchedView(t, clustertest.Scenario(clustertest.Options{})).Fragment()); strings.Contains(page, `id="grid"`) {
		t.Error("the page has a grid of two cells, want none")
	}
}

func TestCommentsHaveTheGridAndNameTheTool(t *testing.T) {
	share := checkOf(t, "hdds-17458").Share
	for name, c := range map[string]struct{ text, head string }{
		"Jira":     {text: share.Jira, head: "\n|| Failure || Unpatched || The patch || "},
		"Markdown": {text: share.Markdown, head: "\n|---|---|---|---|---|---|---|\n"},
	} {
		const row = "OM termination | ✓ passes | ✓ passes | ✕ worse | ✕ worse | ✓ passes | ✕ worse |\n"
		for _, want := range []string{c.head, row, "Interleave"} {
			if !strings.Contains(c.text, want) {
				t.Errorf("the comment for %s lacks %q:\n%s", name, want, c.text)
			}
		}
	}
}

func TestCardHasTheToneOfTheHeadline(t *testing.T) {
	for _, s := range reports() {
		line, ok := CardLine(newCheckHandler(t, s).Snapshot(s))
		if want := checkOf(t, s.ID).patchAnswer(); !ok || line.Tone != want.Tone || line.Tone == fix.Neutral {
			t.Errorf("the card of %s says %v, want the tone of %v, and an answer", s.ID, line, want)
		}
	}
}

func TestFoldsStartOnThePatchWithFailingCasesFirst(t *testing.T) {
	v := checkOf(t, "hdds-17579")
	if want := PatchedSetup(v.Setup.Scenario()); v.Setup != want {
		t.Fatalf("the folds are about %q, want %q", v.Setup.Words(), want.Words())
	}
	var fails []bool
	for _, setup := range v.sortedCases() {
		if setup != patch.With(setup) {
			t.Errorf("the case %s is listed, want only patched ones", setup.Words())
		}
		failed, _ := fix.CountFailures(v.Search(setup).Result)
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

func TestFixThatFallsShortOfThePatchHasNoFill(t *testing.T) {
	if c := cellNamed(t, checkOf(t, "hdds-16804"), "The loss of the new leader's command", "No term check"); !c.Closes || c.isFilled() {
		t.Errorf("%s is filled: %v, want it to close the bug without a fill", c.label(), c.isFilled())
	}
}

// HDDS-16011 alone closes two failures, but is worse in a third.
func TestAdviceNamesTheFollowUpThatClosesMostAndAddsNothing(t *testing.T) {
	for id, want := range map[string]string{
		"hdds-16810": "The patch has 4 of these failures. The follow-up “Cap, adopt if equal + write the tree, then raise the BCSID” closes 3, and adds none.",
		"hdds-17579": "The patch has 6 of these failures. The follow-up “All four fixes” closes 4, and adds none.",
		"hdds-17458": "",
	} {
		if got := wordsOf(t, checkOf(t, id).Fragment(), "best-follow-up"); got != want {
			t.Errorf("%s advises %q, want %q", id, got, want)
		}
	}
}
