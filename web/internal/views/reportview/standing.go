package reportview

import (
	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/report/fix"
	"interleave/engine/sentences"
	"interleave/engine/verdict/grid"
	"interleave/web/internal/searches"
)

// This file words the summary of the grid, for the headline of Check and for a card of the start page.

// CardLine returns the summary of a report's patch in a few words. It starts no search. ok is false without a patch.
// It panics if the model does.
func CardLine(snap *searches.Snapshot) (line fix.Sign, ok bool) {
	summary := snap.Grid().Summarize(func(setup engine.Setup) (explore.Result, bool) {
		status := snap.Search(setup)
		return status.Result, status.HasResult
	})
	says := map[grid.Standing]string{
		grid.NotFixed:        "Not fixed",
		grid.FailsSafeguard:  "Not fixed",
		grid.PartlyFixed:     "Fixed only in some settings",
		grid.HasSideEffect:   "Fixed, with a side effect: " + summary.Failure,
		grid.Undecided:       "Search unfinished",
		grid.NotReproduced:   "No order searched has the bug, even unpatched",
		grid.AddsFailure:     "Fixed, but adds a failure: " + summary.Failure,
		grid.NeedsAllNodes:   "Fixed once all nodes have the patch",
		grid.FixedWithLimits: "Fixed in every order searched, with limits",
		grid.FixedSoFar:      "Fixed, but related searches are unfinished",
		grid.Fixed:           "Fixed in every order searched",
	}[summary.Standing]
	if summary.Standing == grid.NeedsAllNodes && summary.Limits > 0 {
		says += ", with limits"
	}
	return signOf(summary.Standing, says), summary.Standing != grid.NoPatch
}

// headlineOf returns the summary of a report's patch in sentences.
func headlineOf(s *engine.Scenario, summary grid.Summary) fix.Sign {
	fixed := nameBug(s) + " is fixed in every order searched"
	says := map[grid.Standing]string{
		grid.NotFixed:        "The patch does not fix " + sentences.Uncapitalize(nameBug(s)) + ".",
		grid.FailsSafeguard:  "The patch is no fix: it violates “" + summary.Failure + "”.",
		grid.PartlyFixed:     nameBug(s) + " is fixed with the default settings, but remains with others.",
		grid.HasSideEffect:   nameBug(s) + " is fixed, but the patch has a side effect: " + summary.Failure + ".",
		grid.Undecided:       "There is no answer yet: not all orders were searched.",
		grid.NotReproduced:   "No order searched has the bug, even unpatched.",
		grid.AddsFailure:     nameBug(s) + " is fixed, but the patch adds a failure: " + summary.Failure + ".",
		grid.NeedsAllNodes:   fixed + ", once all nodes have the patch. A partial upgrade adds a failure.",
		grid.FixedWithLimits: fixed + ".",
		grid.FixedSoFar:      fixed + ". Related searches are unfinished.",
		grid.Fixed:           fixed + ".",
	}[summary.Standing]
	sign := signOf(summary.Standing, says)
	if sign.Tone != fix.Good {
		return sign
	}
	if summary.Limits == 1 {
		sign.Says += " A related failure remains."
	} else if summary.Limits > 1 {
		sign.Says += " Related failures remain."
	}
	return sign
}

func signOf(standing grid.Standing, says string) fix.Sign {
	tone := fix.Neutral
	switch standing {
	case grid.NotFixed, grid.FailsSafeguard:
		tone = fix.Bad
	case grid.PartlyFixed, grid.AddsFailure, grid.HasSideEffect:
		tone = fix.Warning
	case grid.NeedsAllNodes, grid.FixedWithLimits, grid.Fixed:
		tone = fix.Good
	}
	return fix.Sign{Mark: tone.Mark(), Tone: tone, Says: says}
}

func nameBug(s *engine.Scenario) string {
	if s.URL == "" {
		return "The reported bug"
	}
	return "The ticket’s bug"
}
