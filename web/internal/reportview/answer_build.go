package reportview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/abstraction"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/systems"
	"interleave/engine/verdicts"
	"interleave/web/internal/failures"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/searches"
	"interleave/web/internal/setupwords"
)

// Answers makes the answers of a server from snapshots of its searches.
type Answers struct {
	Places   *places.Places
	Failures *failures.Log

	plans searches.ReportCache[*plan]
}

// Of returns the answer about a report. It has no lines for an opened file, or if the model fails.
func (src *Answers) Of(s *engine.Scenario, snap *searches.Snapshot) (a reportAnswer) {
	if s.FromFile() {
		return a
	}
	isPending := false
	search := func(setup engine.Setup) (explore.Result, bool) {
		status := snap.Watch(setup)
		isPending = isPending || status.IsPending
		return status.Result, status.HasResult
	}
	src.Failures.Contain(s, func() {
		j := snap.JudgePatch(search)
		pl := src.plans.Get(s, func(s *engine.Scenario) *plan { return newPlan(src.Places, s, j) })
		for _, setup := range pl.searchedSetups() {
			search(setup)
		}
		a = judge{pl, j, snap}.buildAnswer(isPending)
	})
	return a
}

func (j judge) buildAnswer(isPending bool) reportAnswer {
	var points []answerPoint
	for _, e := range j.entries {
		points = append(points, j.pointWithEvidence(e))
	}
	if j.Fixed == fix.No { // refutedProofs says so under "Not fixed"
		points = slices.DeleteFunc(points, func(p answerPoint) bool { return p.Doubt == patchViolates })
	}
	regressions := j.regressionPoints()
	points = slices.Concat(j.refutedProofs(), points, j.unlistedLimits(), regressions)
	a := reportAnswer{Scenario: j.scenario, IsPending: isPending, Caveat: j.evidenceCaveat(), SetupName: cmp.Or(j.setupName, "the setup of the reported run")}
	a.Provenance = firstSentence(fix.Sign{Says: cmp.Or(j.caveat, "These results are those of a model.")}).Says
	a.ran, _, _ = strings.Cut(j.compared.NoteText("Real")+" ", ". ")
	a.ran = strings.TrimSpace(a.ran)
	if patched, ok := j.scenario.Patched(); ok && j.scenario.Bounds != nil {
		a.bounds = j.scenario.Bounds(patched)
	}
	if a.Verdict, _ = j.Shipped(); j.HasPatch {
		whole := j.Judgement
		if regressions != nil { // They come from setups that a judgement does not search.
			whole.Open = append(slices.Clip(j.Open), fix.Open{Origin: fix.NewWithPatch})
		}
		if isPending { // a regression may still turn up
			whole.Unsure++
		}
		a.Verdict = page.PatchVerdict(whole)
		j.addReportSetupResult(&a)
	}
	for _, topic := range lineOrder {
		own := slices.DeleteFunc(slices.Clone(points), func(p answerPoint) bool { return p.line() != topic })
		for i, p := range own {
			if own[i].Brief = cmp.Or(p.Brief, p.Short, p.Says); p.Short == "-" {
				own[i].Brief = ""
			}
		}
		if len(own) == 0 && j.needsPlaceholder(topic, points) {
			own = []answerPoint{j.placeholderPoint(topic)}
		}
		if len(own) > 0 {
			a.Lines = append(a.Lines, answerLine{topic, own})
		}
	}
	return a
}

// refutedProofs returns a point for each property that the patch must keep and does not.
func (j judge) refutedProofs() []answerPoint {
	var all []answerPoint
	for _, proof := range j.Proofs {
		if proof.Kept != fix.No {
			continue
		}
		p := answerPoint{Topic: topicLeaves, Says: "“" + proof.Title + "” is violated", Method: bySearch}
		if proof.Settings != "" {
			p.Says += " (" + setupwords.Case(proof.Setup) + ")"
		}
		if a, _ := j.snapshot.Search(proof.Setup).Result.Answer(proof.Rule); a.Found() {
			p.Run = address.Of(j.scenario, proof.Setup, a.Schedule)
		}
		all = append(all, p)
	}
	return all
}

// unlistedLimits returns the known limits that no entry names, so that an author cannot omit one.
func (j judge) unlistedLimits() []answerPoint {
	var all []answerPoint
	for _, o := range j.Open {
		if o.Preset != "" && slices.ContainsFunc(j.entries, func(e replayedEntry) bool { return e.preset == o.Preset && e.topic != topicFixes }) {
			continue
		}
		e := replayedEntry{setup: o.Setup, run: j.limits[o.Preset]}
		e.topic, e.says, e.preset, e.rule = topicLeaves, strings.TrimSuffix(o.Says, "."), o.Preset, o.Rule
		if i := slices.IndexFunc(j.scenario.Presets, func(p engine.Preset) bool { return p.Name == o.Preset }); i >= 0 {
			e.says = j.scenario.Presets[i].Title // which has no capital letter yet
		}
		switch {
		case o.Origin.IsAdded():
			e.topic = topicWorsens
		case o.Ours:
			e.topic, e.isNew = topicFinds, true
		}
		if o.FoundIn != "" || o.Ours && e.topic != topicFinds {
			e.says += " (" + o.Source() + ")"
		}
		e.useListedPreset(j.compared)
		all = append(all, j.pointWithEvidence(e))
	}
	if j.Unsure > 0 {
		all = append(all, answerPoint{Topic: topicLeaves, Says: sentences.Count(j.Unsure, "more case", "more cases"), Doubt: notChecked})
	}
	return all
}

// regressionPoints returns a point for each rule that fails in a declared setup only with the
// patch, unless a known limit already says so.
func (j judge) regressionPoints() []answerPoint {
	var all []answerPoint
	told := map[string]bool{}
	for _, o := range j.Open {
		told[o.Rule] = told[o.Rule] || o.Origin.IsAdded()
	}
	for _, setup := range j.patched {
		r, _ := j.found(setup)
		for _, a := range r.Answers {
			if !a.Failed() || told[a.Name] || !j.lookUpRule(withoutPatch(setup), a.Name).isProven() {
				continue
			}
			told[a.Name] = true
			says := fmt.Sprintf("“%s” fails (%s)", a.Title, setupwords.Case(setup))
			if violatesLiveness(a) {
				if awaited := j.snapshot.Table().Excuse(setup, a).Awaited; awaited != "" {
					says = fmt.Sprintf("“%s” is violated while the run waits for %s (%s)", a.Title, awaited, setupwords.Case(setup))
				}
			}
			all = append(all, answerPoint{Topic: topicWorsens, Says: says, Run: address.Of(j.scenario, setup, a.Schedule), Method: bySearch})
		}
	}
	return all
}

// needsPlaceholder reports whether a line without points says so. Once points have kinds, they stand
// in other lines than those of their topics, so "nothing" would be false.
func (j judge) needsPlaceholder(topic answerTopic, points []answerPoint) bool {
	switch topic {
	case topicReproduced:
		return j.HasPatch
	case topicFixes:
		return j.HasPatch && j.Fixed != fix.No
	case topicLeaves, topicFinds:
		return j.HasPatch && !slices.ContainsFunc(points, func(p answerPoint) bool { return p.Kind != "" })
	case topicWorsens:
		return j.HasPatch && len(j.regressions) == 0 && !slices.ContainsFunc(points, func(p answerPoint) bool { return p.Topic == topicWorsens })
	}
	return false
}

// placeholderPoint returns the point that a line shows if it has no other.
func (j judge) placeholderPoint(topic answerTopic) answerPoint {
	p := answerPoint{Topic: topic, Says: "nothing that we know of"}
	isCompared := func(u engine.Setup) bool {
		return j.lookUpRule(u, j.Rule).method == bySearch && j.lookUpRule(withoutPatch(u), j.Rule).method == bySearch
	}
	switch {
	case topic == topicReproduced || topic == topicFixes:
		p.Says = "no run shows that yet"
	case topic == topicLeaves && slices.ContainsFunc(j.Open, func(o fix.Open) bool { return o.Ours && !o.Origin.IsAdded() }):
		p.Says = "only what this model has found, below"
	case topic == topicWorsens && slices.ContainsFunc(j.Open, func(o fix.Open) bool { return o.Origin.IsAdded() }):
		p.Says = "only what this model has found, below"
	case topic == topicWorsens && slices.ContainsFunc(j.patched, isCompared):
		p.Says, p.Method = "none found", bySearch
	}
	return p
}

// addReportSetupResult records in a whether the patch removes the bug in the setup of the report's
// run.
func (j judge) addReportSetupResult(a *reportAnswer) {
	if len(j.reportSetups) < 2 {
		return
	}
	a.Searched = j.reportSetups[1]
	r, _ := j.found(a.Searched)
	switch seen := j.lookUpRule(a.Searched, j.Rule); {
	case seen.fails():
		a.OwnSetup = "the bug still shows with the patch"
	case seen.method == byAbstraction:
		proof, _ := abstraction.Find(a.Searched)
		a.OwnSetup = "the patch removes the bug, according to " + proof.Evidence()
	case seen.method == byRandomRuns:
		a.OwnSetup = "none of " + explore.RandomRuns(r.Simulation.Runs) + " with the patch has the bug, which is not a proof"
	case seen.method == bySearch:
		a.OwnSetup = "none of the " + explore.States(r.States) + " with the patch has the bug"
		if r.States > verdicts.MaxStates {
			a.OwnSetup += " (a stored result)"
		}
	}
}

// evidenceCaveat returns sentences on the limits of the evidence, such as that parts of the real
// system were mocked.
func (j judge) evidenceCaveat() string {
	var all []string
	if j.caveat != "" {
		all = append(all, j.caveat)
	}
	switch system := systems.Of(j.scenario).Name; {
	case j.compared.Summary == "":
		all = append(all, "Nothing here was run on real "+system+".")
	case j.compared.NoteText("Mocked") != "":
		all = append(all, "Mocked: "+j.compared.NoteText("Mocked"))
	}
	return strings.Join(all, " ")
}
