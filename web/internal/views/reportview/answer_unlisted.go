package reportview

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/report/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/places"
	"interleave/web/internal/setupwords"
)

// This file adds what speaks against the patch and is missing from answer.txt.

// refutedProofs returns a point for each property that the patch must keep and does not.
func (j judge) refutedProofs() []answerPoint {
	var all []answerPoint
	for _, proof := range j.Proofs {
		if proof.Kept != fix.No {
			continue
		}
		p := answerPoint{Topic: topicLeaves, Says: "“" + proof.Title + "” is violated", Method: bySearch, setup: proof.Setup, property: proof.Property}
		if proof.Settings != "" {
			p.Says += " (" + setupwords.Case(proof.Setup) + ")"
		}
		if a, _ := j.snapshot.Search(proof.Setup).Result.Answer(proof.Property); a.Found() {
			p.Run = places.FoundRun(proof.Setup, a.Schedule)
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
		e.topic = topicLeaves
		e.says = strings.TrimSuffix(o.Says, ".")
		e.preset = o.Preset
		e.property = o.Property
		if i := slices.IndexFunc(j.scenario.Presets, func(p engine.Preset) bool { return p.Name == o.Preset }); i >= 0 {
			e.says = describePreset(j.scenario, j.scenario.Presets[i]) // unlike o.Says, the title is not capitalized
		}
		switch {
		case o.Origin.IsAdded():
			e.topic = topicWorsens
		case o.Ours:
			e.topic = topicFinds
			e.isNew = true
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

// regressionPoints returns a point for each property that fails in a declared setup only with the
// patch, unless a known limit already says so.
func (j judge) regressionPoints() []answerPoint {
	var all []answerPoint
	told := map[string]bool{}
	for _, o := range j.Open {
		told[o.Property] = told[o.Property] || o.Origin.IsAdded()
	}
	for _, setup := range j.patched {
		r, _ := j.found(setup)
		for _, a := range r.Answers {
			if !a.Failed() || told[a.Name] || !j.lookUpProperty(withoutPatch(setup), a.Name).isProven() {
				continue
			}
			told[a.Name] = true
			says := fmt.Sprintf("“%s” fails (%s)", a.Title, setupwords.Case(setup))
			if violatesLiveness(a) {
				if awaited := j.table.Excuse(setup, a).Awaited; awaited != "" {
					says = fmt.Sprintf("“%s” is violated while the run waits for %s (%s)", a.Title, awaited, setupwords.Case(setup))
				}
			}
			run := places.FoundRun(setup, a.Schedule)
			all = append(all, answerPoint{Topic: topicWorsens, Says: says, Run: run, Method: bySearch, setup: setup, property: a.Name, isUnlisted: true})
		}
	}
	return all
}

// failingSetups returns the setups in which the patch is known to violate the property by which it is judged.
func (j judge) failingSetups() (all []engine.Setup) {
	for _, setup := range j.patchedSetups() {
		if j.lookUpProperty(setup, j.Property).fails() {
			all = append(all, setup)
		}
	}
	return all
}

// unlistedFailures returns a point for each failing setup that none of the listed points covers.
func (j judge) unlistedFailures(listed []answerPoint) (all []answerPoint) {
	for _, setup := range j.failingSetups() {
		if !isCovered(setup, j.Property, listed) {
			all = append(all, j.failurePoint(setup))
		}
	}
	return all
}

// isCovered reports whether one of the points already describes the violation of a property in a patched setup. A
// point does so if it is about that setup, or if its run fails in that setup too. For example, a run with one crash
// also fails in a setup that allows two crashes.
func isCovered(setup engine.Setup, property string, points []answerPoint) bool {
	alike := slices.DeleteFunc(slices.Clone(points), func(p answerPoint) bool {
		return p.Doubt != "" || p.property != property || p.isAboutFix() || p.Topic == topicReproduced
	})
	if slices.ContainsFunc(alike, func(p answerPoint) bool { return p.setup == setup }) {
		return true
	}
	return slices.ContainsFunc(alike, func(p answerPoint) bool {
		return p.hasRun() && p.Run.Setup == withPatch(p.Run.Setup) && violates(setup, p.Run.Schedule, property)
	})
}

// failurePoint returns the point about a failing setup. It is a regression only if the unpatched version is proven to
// hold there.
func (j judge) failurePoint(setup engine.Setup) answerPoint {
	seen := j.lookUpProperty(setup, j.Property)
	p := answerPoint{Topic: topicLeaves, Method: seen.method, setup: setup, property: j.Property, isUnlisted: true}
	p.Says = fmt.Sprintf("“%s” is violated (%s)", seen.Title, setupwords.Case(setup))
	if j.lookUpProperty(withoutPatch(setup), j.Property).isProven() {
		p.Topic = topicWorsens
	}
	if !seen.Found() {
		return p
	}
	p.Run = places.FoundRun(setup, seen.Schedule)
	assumption := j.table.AssumptionOf(setup)
	excuse := j.table.Excuse(setup, seen.Answer)
	switch {
	case assumption != "":
		p.Kind = fix.Note
		p.Says += ", so the patch holds only as long as " + assumption
	case excuse.Awaited != "":
		p.Kind = fix.Note
		p.Says += " while the run waits for " + excuse.Awaited
	case excuse.Bound != "":
		p.Says += ", but the shortest counterexample only reaches a bound: " + excuse.Bound
	case excuse.IsOtherProblem:
		p.Kind = fix.OtherBug
	}
	return p
}

// toLimit returns as much of a point as the verdict on the patch needs.
func (p answerPoint) toLimit() fix.Open {
	if p.Topic == topicWorsens {
		return fix.Open{Origin: fix.NewWithPatch, Kind: p.Kind}
	}
	return fix.Open{Kind: p.Kind}
}
