package answer

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/systems"
	"interleave/engine/verdicts"
	"interleave/internal/compared"
	"interleave/web/internal/failures"
	"interleave/web/internal/places"
	"interleave/web/internal/results"
	"interleave/web/internal/setupwords"
)

// Source makes the answers of a server from its newest results.
type Source struct {
	Places   *places.Places
	Results  *results.Results
	Failures *failures.Log

	plans results.ReportCache[*plan]
}

// Of returns the answer about a report. It has no lines for an opened file, or if the model fails.
func (src *Source) Of(s *engine.Scenario) (a Answer) {
	if s.FromFile() {
		return a
	}
	src.Failures.Contain(s, func() {
		j := src.Results.JudgePatch(s, src.Results.Lookup)
		pl := src.plans.Get(s, func(s *engine.Scenario) *plan { return newPlan(src.Places, s, j) })
		a = judge{pl, j, src.find}.answer()
	})
	return a
}

// find returns the complete search of a setup, or else its random runs.
func (src *Source) find(setup engine.Setup) (explore.Result, bool) {
	if r, ok := src.Results.Latest(setup); ok && r.Complete {
		return r.Result, true
	}
	runs := src.Results.SimulationStatus(setup)
	return runs.Result, runs.Stage.HasResult() && runs.Result.Simulation != nil && runs.Result.Simulation.Runs > 0
}

func (j judge) answer() Answer {
	var points []Point
	for _, e := range j.entries {
		points = append(points, j.point(e))
	}
	points = slices.Concat(points, j.unlistedLimits(), j.regressions())
	a := Answer{Scenario: j.scenario, Caveat: j.caveat()}
	if a.Verdict, _ = j.Shipped(); j.HasPatch {
		a.Verdict, _ = j.Patch()
		j.addOwnSetup(&a)
	}
	for _, topic := range topics {
		line := newLine(topic, points)
		if line.Groups == nil && j.HasPatch {
			line = newLine(topic, []Point{j.nothing(topic)})
		}
		if line.Groups != nil {
			a.Lines = append(a.Lines, line)
		}
	}
	return a
}

// unlistedLimits returns the known limits that no entry names, so that an author cannot omit one.
func (j judge) unlistedLimits() []Point {
	var all []Point
	for _, o := range j.Open {
		if o.Preset != "" && slices.ContainsFunc(j.entries, func(e replayed) bool { return e.preset == o.Preset && e.topic != Fixes }) {
			continue
		}
		e := replayed{setup: o.Setup, run: j.limits[o.Preset]}
		e.topic, e.says, e.preset, e.rule = Leaves, strings.TrimSuffix(o.Says, "."), o.Preset, o.Rule
		if i := slices.IndexFunc(j.scenario.Presets, func(p engine.Preset) bool { return p.Name == o.Preset }); i >= 0 {
			e.says = j.scenario.Presets[i].Title // which has no capital letter yet
		}
		switch {
		case o.Origin.IsAdded():
			e.topic = Worsens
		case o.Ours:
			e.topic = Finds
		}
		if o.FoundIn != "" || o.Ours && e.topic != Finds {
			e.says += " (" + o.Source() + ")"
		}
		all = append(all, j.point(e))
	}
	if j.Unsure > 0 {
		all = append(all, Point{Topic: Leaves, Says: sentences.Count(j.Unsure, "more case", "more cases"), Doubt: notChecked})
	}
	return all
}

// regressions returns the rules that fail in a declared setup only with the patch, unless a known
// limit already says so.
func (j judge) regressions() []Point {
	var all []Point
	told := map[string]bool{}
	for _, o := range j.Open {
		told[o.Rule] = told[o.Rule] || o.Origin.IsAdded()
	}
	for _, setup := range j.patched {
		r, _ := j.found(setup)
		for _, a := range r.Answers {
			if !a.Failed() || told[a.Name] || !j.outcome(withoutPatch(setup), a.Name).isProven() {
				continue
			}
			told[a.Name] = true
			says := fmt.Sprintf("“%s” fails (%s)", a.Title, setupwords.Case(setup))
			all = append(all, Point{Topic: Worsens, Says: says, Run: address.Of(j.scenario, setup, a.Schedule), Method: Search})
		}
	}
	return all
}

// nothing returns what a line without points says.
func (j judge) nothing(topic Topic) Point {
	p := Point{Topic: topic, Says: "nothing that we know of"}
	isCompared := func(u engine.Setup) bool {
		return j.outcome(u, j.Rule).method == Search && j.outcome(withoutPatch(u), j.Rule).method == Search
	}
	switch {
	case topic == Reproduced || topic == Fixes:
		p.Says = "no run shows that yet"
	case topic == Leaves && slices.ContainsFunc(j.Open, func(o fix.Open) bool { return o.Ours && !o.Origin.IsAdded() }):
		p.Says = "only what this model has found, below"
	case topic == Worsens && slices.ContainsFunc(j.Open, func(o fix.Open) bool { return o.Origin.IsAdded() }):
		p.Says = "only what this model has found, below"
	case topic == Worsens && slices.ContainsFunc(j.patched, isCompared):
		p.Says, p.Method = "no rule was found to break only with the patch", Search
	}
	return p
}

// addOwnSetup says what becomes of the bug with the patch in the setup of the report's run.
func (j judge) addOwnSetup(a *Answer) {
	if len(j.own) < 2 {
		return
	}
	a.Searched = j.own[1]
	r, _ := j.found(a.Searched)
	if r.Simulation != nil {
		a.ownRuns = r.Simulation.Runs
	}
	switch seen := j.outcome(a.Searched, j.Rule); {
	case seen.fails():
		a.OwnSetup = "the bug still shows with the patch"
	case seen.method == RandomRuns:
		a.OwnSetup = "none of " + explore.RandomRuns(a.ownRuns) + " with the patch has the bug, which is no proof"
	case seen.method == Search:
		a.OwnSetup = "none of the " + explore.States(r.States) + " with the patch has the bug"
		if r.States > verdicts.MaxStates {
			a.OwnSetup += ", by an earlier search"
		}
	}
}

// caveat says what the evidence is not.
func (j judge) caveat() string {
	var all []string
	switch {
	case j.HasPatch && j.Merged:
		all = append(all, "The patch is our rendering of the fix, not its code.")
	case j.HasPatch:
		all = append(all, "The patch is our rendering of the report's prose, not the proposed code.")
	}
	switch system := systems.Of(j.scenario).Name; {
	case j.compared.Summary == "":
		all = append(all, "Nothing here was run on real "+system+".")
	case slices.ContainsFunc(j.compared.Notes, func(n compared.Note) bool { return n.Label == "Mocked" }):
		all = append(all, "The runs on real "+system+" mock some parts.")
	}
	return strings.Join(append(all, "A search tries every order of events in a small setup."), " ")
}
