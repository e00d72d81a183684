package reportview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/report/fix"
	"interleave/engine/systems"
	"interleave/web/internal/failures"
	"interleave/web/internal/places"
	"interleave/web/internal/searches"
)

// Answers builds what the Report and the Check page say about each patch, from the results of the server's
// searches.
type Answers struct {
	Places   *places.Places
	Failures *failures.Log

	plans    searches.ReportCache[*plan]
	outlines searches.ReportCache[[]runOutline]
	examples searches.ReportCache[[]places.Citation]
}

// of returns the answer about a report. It has no lines for an opened file, or if the model fails.
func (src *Answers) of(s *engine.Scenario, snap *searches.Snapshot) (a reportAnswer) {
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
		pl := src.planOf(s, j, snap)
		for _, setup := range pl.searchedSetups() {
			search(setup)
		}
		a = judge{pl, j, snap}.buildAnswer(isPending)
	})
	return a
}

func (src *Answers) planOf(s *engine.Scenario, j fix.Judgement, snap *searches.Snapshot) *plan {
	return src.plans.Get(s, func(s *engine.Scenario) *plan { return newPlan(src.Places, s, j, snap.Table()) })
}

func (j judge) buildAnswer(isPending bool) reportAnswer {
	var points []answerPoint
	for _, e := range j.entries {
		points = append(points, j.pointWithEvidence(e))
	}
	if j.Fixed == fix.No { // refutedProofs lists these under "Not fixed" instead
		points = slices.DeleteFunc(points, func(p answerPoint) bool { return p.Doubt == patchViolates })
	}
	regressions := j.regressionPoints()
	points = slices.Concat(j.refutedProofs(), points, j.followUpPoints(), j.unlistedLimits(), regressions)
	unlisted := j.unlistedFailures(points)
	points = append(points, unlisted...)
	a := reportAnswer{
		Scenario:  j.scenario,
		IsPending: isPending,
		Caveat:    j.evidenceCaveat(),
		SetupName: cmp.Or(j.setupName, "the setup of the reported run"),
	}
	a.severity = j.severity
	a.Provenance = firstSentence(fix.Sign{Says: cmp.Or(j.caveat, "These results are those of a model.")}).Says
	a.ran, _, _ = strings.Cut(j.compared.NoteText("Real")+" ", ". ")
	a.ran = strings.TrimSpace(a.ran)
	if patched, ok := j.scenario.Patched(); ok && j.scenario.Bounds != nil {
		a.bounds = j.scenario.Bounds(patched)
	}
	a.Verdict, _ = j.Unpatched()
	if j.HasPatch {
		whole := j.Judgement
		whole.Open = slices.Clip(j.Open)
		for _, p := range slices.Concat(regressions, unlisted) { // j.Judgement has not searched the setups of these points
			whole.Open = append(whole.Open, p.toLimit())
		}
		if isPending { // a regression may still turn up
			whole.Unsure++
		}
		a.Verdict, _ = whole.Patch()
		j.addReportSetupResult(&a)
	}
	for _, topic := range lineOrder {
		own := slices.DeleteFunc(slices.Clone(points), func(p answerPoint) bool { return p.line() != topic })
		for i, p := range own {
			own[i].Brief = cmp.Or(p.Brief, p.Short, p.Says)
			if p.Short == "-" {
				own[i].Brief = ""
			}
		}
		if len(own) == 0 && j.needsPlaceholder(topic, points) {
			if p := j.placeholderPoint(topic); p.Says != nothingKnown || j.failingSetups() == nil {
				own = []answerPoint{p}
			}
		}
		if len(own) > 0 {
			a.Lines = append(a.Lines, answerLine{topic, own})
		}
	}
	return a
}

// followUpPoints returns a point for each follow-up of the patch. The text for a ticket omits them, since the ticket
// has proposed them.
func (j judge) followUpPoints() (all []answerPoint) {
	for _, f := range j.followUps {
		p := answerPoint{Topic: topicOtherFixes, Says: f.Says, Short: "-", Run: f.Run, Method: byReplay}
		if f.Mistake != nil {
			p.Doubt = f.Mistake.Error()
			p.Method = ""
		}
		all = append(all, p)
	}
	return all
}

// needsPlaceholder reports whether an empty line should show a placeholder, such as "nothing that we know of". A
// point with a kind is listed under its kind and not under its topic. So a topic's line can be empty although the
// topic has points, and "nothing" would then be false.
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

const nothingKnown = "nothing that we know of"

// placeholderPoint returns the point that a line shows if it has no other.
func (j judge) placeholderPoint(topic answerTopic) answerPoint {
	p := answerPoint{Topic: topic, Says: nothingKnown}
	isCompared := func(u engine.Setup) bool {
		return j.lookUpProperty(u, j.Property).method == bySearch && j.lookUpProperty(withoutPatch(u), j.Property).method == bySearch
	}
	switch {
	case topic == topicReproduced || topic == topicFixes:
		p.Says = "no run shows that yet"
	case topic == topicLeaves && slices.ContainsFunc(j.Open, func(o fix.Open) bool { return o.Ours && !o.Origin.IsAdded() }):
		p.Says = "only what this model has found, below"
	case topic == topicWorsens && slices.ContainsFunc(j.Open, func(o fix.Open) bool { return o.Origin.IsAdded() }):
		p.Says = "only what this model has found, below"
	case topic == topicWorsens && slices.ContainsFunc(j.patched, isCompared):
		p.Says = "none found in this model"
		p.Method = bySearch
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
	switch seen := j.lookUpProperty(a.Searched, j.Property); {
	case seen.fails():
		a.OwnSetup = "the bug still shows with the patch"
	case seen.method == byAbstraction:
		proof, _ := results.FindProof(a.Searched)
		a.OwnSetup = "the patch removes the bug, according to " + proof.Evidence()
		a.ownSetupInBrief = "the patch removes the bug, according to a search of an abstraction"
	case seen.method == byRandomRuns:
		a.OwnSetup = "none of " + explore.RandomRuns(r.Simulation.Runs) + " with the patch has the bug, which is not a proof"
	case seen.method == bySearch:
		a.OwnSetup = "none of the " + explore.States(r.States) + " with the patch has the bug"
		a.ownSetupInBrief = "no order with the patch has the bug"
		if r.States > results.MaxStates {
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
