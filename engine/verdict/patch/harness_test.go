package patch_test

import (
	"context"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/report/assess"
	"interleave/engine/verdict"
	"interleave/engine/verdict/patch"
	"interleave/scenarios"
)

// These tests make much garbage and keep little, so fewer collections save time.
func init() { debug.SetGCPercent(400) }

// reports are shared by the tests that change none, so that each is judged once.
var reports = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.Verified()) })

func report(id string) *engine.Scenario { return engine.Find(reports(), id) }

// withAnswer gives a report that nobody has judged yet another answer.txt, in which "; " begins an indented line.
func withAnswer(s *engine.Scenario, text string) *engine.Scenario {
	s.AnswerText = strings.ReplaceAll(text, "; ", "\n  ")
	s.VerdictsAreCurrent = true
	return enginetest.ReuseMachines([]*engine.Scenario{s})[0]
}

// stored returns the search of a setup that is stored with its report.
func stored(setup engine.Setup) (explore.Result, bool) {
	if r, ok := results.FindInTable(setup); r.Simulation == nil {
		return r, ok
	}
	return nothing(setup)
}

// simulated returns the random runs of a setup that are stored with its report.
func simulated(setup engine.Setup) (explore.Result, bool) {
	r, ok := results.Find(setup)
	return r, ok && r.Simulation != nil
}

func nothing(engine.Setup) (r explore.Result, ok bool) { return r, false }

// searching returns a function that searches each setup of a draft when it is first asked for.
func searching(t *testing.T) assess.ResultLookup {
	return memoize(func(setup engine.Setup) (explore.Result, bool) {
		return explore.Search(t.Context(), setup.Machine(), explore.Options{}), true
	})
}

// memoize returns a function that keeps the results of found.
func memoize(lookup assess.ResultLookup) assess.ResultLookup {
	known := map[engine.Setup]explore.Result{}
	return func(setup engine.Setup) (explore.Result, bool) {
		r, ok := known[setup]
		if !ok {
			r, ok = lookup(setup)
		}
		if ok {
			known[setup] = r
		}
		return r, ok
	}
}

func compare(s *engine.Scenario) patch.Grid { return patch.Of(s).Compare(stored) }

func pointsFrom(s *engine.Scenario, lookup assess.ResultLookup) []patch.Point {
	plan := patch.Of(s)
	return plan.Points(plan.Judge(lookup), patch.Searches{Lookup: lookup, Simulated: simulated})
}

func pointsOf(s *engine.Scenario) []patch.Point { return pointsFrom(s, stored) }

// pointX returns the point that says "x".
func pointX(t *testing.T, points []patch.Point) patch.Point {
	t.Helper()
	i := slices.IndexFunc(points, func(p patch.Point) bool { return p.Says == "x" })
	if i < 0 {
		t.Fatalf("none of the %d points says x", len(points))
	}
	return points[i]
}

// pointOf returns the point that some lines of answer.txt make in a report that nobody has judged yet.
func pointOf(t *testing.T, s *engine.Scenario, text string) patch.Point {
	t.Helper()
	return pointX(t, pointsOf(withAnswer(s, text)))
}

// rowOf returns the row that has a preset.
func rowOf(t *testing.T, r patch.Result, preset string) patch.Row {
	t.Helper()
	i := slices.IndexFunc(r.Rows, func(row patch.Row) bool { return slices.Contains(row.Presets(), preset) })
	if i < 0 {
		t.Fatalf("no row of %s has the preset %s", r.Scenario.ID, preset)
	}
	return r.Rows[i]
}

// columnOf returns the column that has the versions of some choices.
func columnOf(t *testing.T, g patch.Grid, choices string) int {
	t.Helper()
	setup, err := g.Scenario.Setup(choices)
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(g.Columns, func(c patch.Column) bool { return c.Setup == setup })
	if i < 0 {
		t.Fatalf("no column of %s has %s", g.Scenario.ID, choices)
	}
	return i
}

func violates(run address.Address, property string) bool {
	return assess.Violates(engine.Replay(run.Setup.Machine(), run.Schedule), property) == assess.Yes
}

// boxesAt returns the boxes of the step page at an address.
func boxesAt(at address.Address) []verdict.Box {
	return verdict.OfEnding(analysis.Analyze(analysis.Searching(context.Background()), at)).Boxes
}
