package patch_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/checkplan"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/hdds16810"
	"interleave/scenarios/hdds17579"
	"interleave/scenarios/testdata/clustertest"
)

// The grid gives such a search a "?", so it cannot confirm a statement either.
func TestCounterexampleAtABoundConfirmsNothing(t *testing.T) {
	table := patch.Of(report("hdds-16810")).Table
	for _, setup := range table.Setups() {
		r, _ := stored(setup)
		i := slices.IndexFunc(r.Answers, func(a explore.PropertyResult) bool { return table.JudgeAnswer(setup, a).Bound != "" })
		if i < 0 || setup.Name() == "" {
			continue
		}
		text := "finds: x; kind note; search " + setup.Name() + "; rule " + r.Answers[i].Name
		if p := pointOf(t, hdds16810.Scenario(), text); p.Doubt == "" || p.IsUnchecked() {
			t.Errorf("%q has the doubt %q, want that its search is inconclusive", text, p.Doubt)
		}
		return
	}
	t.Fatal("no declared setup of HDDS-16810 reaches a bound")
}

// What a report says must not depend on what some reader of the server has searched or simulated.
func TestSearchOfAReaderIsNoEvidence(t *testing.T) {
	for setup, isDeclared := range map[string]bool{"patched-twice": true, "om1=patched om2=never elections=2": false} {
		s := clustertest.Purge("finds: x; kind note; search " + setup)
		plan := patch.Of(s)
		lookup := searching(t)
		randomRuns := func(setup engine.Setup) (explore.Result, bool) {
			r, _ := lookup(setup)
			r.Simulation = &explore.Simulation{Runs: 10}
			return r, true
		}
		p := pointX(t, plan.Points(plan.Judge(lookup), patch.Searches{Lookup: lookup, Simulated: randomRuns}))
		if isConfirmed := p.Doubt == ""; isConfirmed != isDeclared {
			t.Errorf("the point about %q has the doubt %q, want it confirmed: %v", setup, p.Doubt, isDeclared)
		}
	}
}

func TestSharedPropertyPutsNoPointIntoARow(t *testing.T) {
	s := report("kafka-kip-101")
	g := compare(s)
	for preset, want := range map[string]int{"report": 0, "patched": 0, "no-restart": -1} {
		points := pointsOf(s)
		p := points[slices.IndexFunc(points, func(p patch.Point) bool { return p.Value("preset") == preset })]
		if got := g.RowOf(p); got != want {
			t.Errorf("%q stands in row %d, want %d", p.Says, got, want)
		}
	}
}

func TestRecordingShowsOnlyItsOwnCell(t *testing.T) {
	const (
		bug      = "fixes: default reads; row default reads; preset patched\n"
		writes   = bug + "fixes: x; row writes; preset admission; search patched"
		stale    = " client/write/2=OK client/answer/w2=KEY_NOT_FOUND"
		followed = "; recorded patched/limit client/write/1=OK client/answer/w1=KEY_NOT_FOUND"
		found    = "; recorded patched/patched client/answer/w2=FOUND"
	)
	for name, c := range map[string]struct {
		text string
		want []int // the columns that the recording shows
	}{
		"the failure":         {text: bug + "reproduced: x; preset report; recorded report" + stale, want: []int{checkplan.UnpatchedColumn}},
		"the cure":            {text: "fixes: x; preset patched" + found, want: []int{checkplan.PatchColumn}},
		"a remaining failure": {text: bug + "leaves: x; kind limit; preset limit" + followed, want: []int{checkplan.PatchColumn}},
		"no recording":        {text: bug + "reproduced: x; preset report"},
		"another trigger":     {text: bug + "reproduced: x; preset restart; recorded restart" + stale},
		"another cure":        {text: bug + "fixes: x; row services; preset service" + found},
		"a refused request":   {text: writes + "; recorded patched/admission-fixed om2/status=LEADER_AND_READY om2/last=4", want: []int{checkplan.PatchColumn}},
		"no such request":     {text: writes + found},
	} {
		s := withAnswer(hdds17579.Scenario(), c.text)
		g := compare(s)
		p := pointX(t, pointsOf(s))
		if p.Doubt != "" {
			t.Errorf("%s: the point has the doubt %q, want none", name, p.Doubt)
		}
		var got []int
		for _, column := range []int{checkplan.UnpatchedColumn, checkplan.PatchColumn} {
			if row := g.RowOf(p); row >= 0 && patch.Of(s).ShowsCell(p, g.Rows[row], column) {
				got = append(got, column)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the recording shows the columns %v, want %v", name, got, c.want)
		}
	}
}

// The start page and the step pages judge a report on every request, unless its result is kept.
func TestJudgementOfAReportIsKept(t *testing.T) {
	for _, s := range reports() {
		first := compare(s)
		if again := compare(s); &again.Rows[0] != &first.Rows[0] {
			t.Errorf("%s was judged twice", s.ID)
		}
	}
}
