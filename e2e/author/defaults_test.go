//go:build long

package author

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
	"interleave/engine/verdict"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

func replay(t *testing.T, model engine.Scenario, words, events string) *analysis.Result {
	t.Helper()
	s := kit.Ready(model)
	setup, err := s.Setup(words)
	schedule, unknown := s.Schedule(events)
	if err != nil || unknown != nil {
		t.Fatal(s.Mistakes, err, unknown)
	}
	return analysis.Analyze(nil, address.Of(s, setup, schedule))
}

func TestSpentBoundIsNoAllClear(t *testing.T) {
	const othersFlush = ".s1.f1.c3.c3.a3.a3.s3.f3"
	labels := replay(t, firstModel(), "shipped", wrongFlush).Outlook().Labels
	if labels["crash:om1"] != 0 || labels["crash:om3"] != 0 || labels["crash:om2"] == 0 {
		t.Errorf("only the crash of om2 decides anything, but the labels are %v", labels)
	}
	if got := replay(t, firstModel(), "shipped", wrongFlush+othersFlush+".s2").Outlook().Labels["flush:om2"]; got != analysis.EndsWell {
		t.Errorf("the flush that repairs the disk has the label %d, want %d (ends well)", got, analysis.EndsWell)
	}
	own := firstModel()
	own.Ending = func(engine.Setup) engine.Ending {
		return engine.Ending{Spent: func(engine.State) string { return "outages" }}
	}
	for name, c := range map[string]struct {
		model                engine.Scenario
		setup, events, spent string
	}{
		"a bystander crashes":       {firstModel(), "shipped", ".x3", "crashes"},
		"two bystanders crash":      {firstModel(), "crashes=2", ".x3.x1", "crashes"},
		"another crash is harmless": {firstModel(), "shipped", othersFlush + ".x3.s2.f2", ""},
		"patched":                   {firstModel(), "patched", ".x3", ""},
		"the author's own bound":    {own, "shipped", ".x3", "outages"},
	} {
		run := replay(t, c.model, c.setup, wrongFlush+c.events)
		if o := run.Outlook(); o.Failure != analysis.FailureImpossible || o.Spent != c.spent {
			t.Errorf("%s: the outlook is %s and rests on %q, want impossible and %q", name, o.Failure, o.Spent, c.spent)
		}
		if kind := verdict.Of(run).Own().Kind; (kind == verdict.Safe) != (c.spent == "") {
			t.Errorf("%s: the box is of the kind %q, want safe only if no bound is reached", name, kind)
		}
	}
}

func TestSignsOfAFirstModel(t *testing.T) {
	only := func(show func(*node, *cluster.Card)) engine.Scenario {
		return firstModel(func(s *spec) { s.Show = func(t turn, c *cluster.Card) { show(t.Me, c) } })
	}
	counters := scene.Data{Kind: scene.Counters}
	for name, c := range map[string]struct {
		model                engine.Scenario
		setup, events, place string
		want                 string
	}{
		"a counter":        {finishedModel(), "shipped", "", "stored-index", "om1 lags"},
		"a wiped cache":    {finishedModel(), "patched", ".x2", "cached-usedbytes", ""},
		"a surviving log":  {finishedModel(), "patched", ".x2", "raft-log", ""},
		"a surviving disk": {finishedModel(), "patched", ".x2", "stored-usedbytes", "om1 lags"},
		"a restart":        {finishedModel(), "patched", ".x2.r2", "cached-usedbytes", "om2 lags"},
		"the bug":          {finishedModel(), "shipped", ".x2.r2.a2", "cached-usedbytes", "✕ diverged"},
		"no Differs": {finishedModel(func(s *spec) {
			s.Differs = nil
			s.ComparesPlaces = true
		}), "shipped", ".x2.r2.a2", "cached-usedbytes", "✕ diverged"},
		"own counts": {only(func(n *node, c *cluster.Card) {
			c.Value("x", "X", n.flushed).Holds(scene.Data{Kind: scene.Counters, Counts: []int{int(2 - n.flushed)}})
		}), "shipped", "", "x", "om2 lags"},
		"a counter with a name": {only(func(n *node, c *cluster.Card) {
			c.Value("x", "X", entry(n.flushed)).Holds(counters)
		}), "shipped", "", "x", "om1 lags"},
		"counters in an array": {only(func(n *node, c *cluster.Card) {
			c.Value("x", "X", [2]int8{1, n.flushed}).Holds(counters)
		}), "shipped", "", "x", "om1 lags"},
		"a counter that is text": {only(func(n *node, c *cluster.Card) {
			c.Value("x", "X", entry(n.flushed).String()).Holds(counters)
		}), "shipped", "", "x", "≠ differs"},
		"a wiped index": {only(func(n *node, c *cluster.Card) {
			c.Slots("x", "X", n.log, scene.Disk).Holds(scene.Data{Progress: []scene.Progress{{Index: int(n.applied)}}})
		}), "shipped", ".x2", "x", "= same"},
		"a wiped place without Holds": {only(func(n *node, c *cluster.Card) {
			c.Value("x", "X", n.cache)
			c.Value("y", "Y", n.flushed).Holds(counters)
		}), "shipped", ".x2", "x", ""},
	} {
		f := replay(t, c.model, c.setup, wrongFlush+c.events).Extended
		if got := f.Replicas().At(f.StepsBeforeTail).Among(c.place, []string{"om1", "om2"}); got.Key == "" || got.Sign() != c.want {
			t.Errorf("%s: the place %q has the sign %q, want %q", name, got.Key, got.Sign(), c.want)
		}
	}
}

func TestPatchedRunOfAFirstModelConverges(t *testing.T) {
	for _, edit := range []func(*spec){func(*spec) {}, func(s *spec) {
		s.Differs = nil
		s.ComparesPlaces = true
	}} {
		f := replay(t, finishedModel(edit), "patched", wrongFlush+".x2.r2.a2").Extended
		for n := range f.Trace.Steps {
			for _, c := range f.Replicas().At(n).Columns {
				if c.Sign() == "✕ diverged" { // TestSignsOfAFirstModel is the control
					t.Errorf("%s has diverged at step %d", c.Key, n)
				}
			}
		}
		if got := f.Convergence(); got != f.Trace.Len() {
			t.Errorf("the replicas converge at step %d, want %d", got, f.Trace.Len())
		}
	}
}

func TestReportRunOfLivenessIsFound(t *testing.T) {
	model := firstModel(func(s *spec) { s.Steps[3].Fair = false })
	model.Presets = []engine.Preset{{Name: "report", Headline: "flushed"}}
	s := kit.Ready(model)
	if got, ok := s.ReportPreset(); !ok || got.Headline != "flushed" || s.StalePresets() != nil {
		t.Errorf("the report's preset is %+v and the stale presets are %q, want the headline flushed and none stale", got, s.StalePresets())
	}
}

func TestModelsPassTheLints(t *testing.T) {
	for _, s := range []*engine.Scenario{kit.Ready(firstModel()), kit.Ready(finishedModel())} {
		enginetest.Lint(t, s)
		enginetest.Scenes(t, s, nil)
		enginetest.Walkthrough(t, s)
	}
}

func TestWalkthroughNeedsNoCeremony(t *testing.T) {
	for name, c := range map[string]struct {
		from, to string
		starts   []int
	}{
		"patched as a version":         {"om2=fixed", "om2=patched", []int{10, 12, 13}},
		"patched on all nodes":         {"om2=fixed", "om*=patched", []int{10, 12, 13}},
		"no command above a question":  {"> run to 12", "", []int{10, 10, 13}},
		"no command above a move":      {"> run at 13", "", []int{10, 12, 13}},
		"a run to the step it is at":   {"> run at 13", "> run to 13", []int{10, 12, 13}},
		"no text but that of the move": {"{{om2}} now counts more than {{om1}}.", "", []int{10, 12, 13}},
	} {
		model := finishedModel()
		model.Stories = editedWalkthrough(c.from, c.to)
		s := kit.Ready(model)
		w, err := walkthrough.Read(s)
		if err != nil {
			t.Errorf("%s: reading the walkthrough: %v", name, err)
			continue
		}
		var starts []int
		for _, chapter := range w.Chapters {
			starts = append(starts, chapter.First().Address.Step)
		}
		if faults := enginetest.WalkthroughFaults(s, w); faults != nil {
			t.Errorf("%s: the walkthrough has the faults %q, want none", name, faults)
		}
		if !slices.Equal(starts, c.starts) {
			t.Errorf("%s: the chapters start at the steps %v, want %v", name, starts, c.starts)
			continue
		}
		if setup := w.Chapters[2].Shown.Address.Setup; !setup.Is("om2", "fixed") {
			t.Errorf("%s: the third chapter shows the setup %q, want om2=fixed", name, setup.Label())
		}
	}
}
