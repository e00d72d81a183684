package reportview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/setupwords"
)

// otherPassingSetups returns the other declared setups with the page's code in which a complete
// search has broken no rule.
func (v checkView) otherPassingSetups() []engine.Setup {
	if answer, _ := v.headlineAndReason(); answer.Tone == fix.Bad || !v.ownSearch().HasResult {
		return nil
	}
	var all []engine.Setup
	for _, u := range v.declaredSetups() {
		r, ok := v.searchResultOf(u)
		if !ok || u == v.Setup || slices.Contains(all, u) || sentences.SetupVersions(u) != sentences.SetupVersions(v.Setup) || r.Failure != nil {
			continue
		}
		isOpen := func(a explore.Answer) bool { return a.Verdict == engine.Unknown || a.Failed() }
		if len(r.Answers) > 0 && !slices.ContainsFunc(r.Answers, isOpen) {
			all = append(all, u)
		}
	}
	return all
}

// failureGroup has the cases in which one rule breaks first.
type failureGroup struct {
	rule  string
	cases []fix.Failure
}

func groupByRule(failures []fix.Failure) []failureGroup {
	var groups []failureGroup
	for _, f := range failures {
		i := slices.IndexFunc(groups, func(g failureGroup) bool { return g.rule == f.Answer.Title })
		if i < 0 {
			i, groups = len(groups), append(groups, failureGroup{rule: f.Answer.Title})
		}
		groups[i].cases = append(groups[i].cases, f)
	}
	return groups
}

// caseName names the settings of a setup at the start of a line.
func caseName(u engine.Setup) string { return sentences.Capitalize(setupwords.Case(u)) }

// distinctSetups returns the declared setups, each once, although it may have several names.
func (v checkView) distinctSetups() []engine.Setup {
	var all []engine.Setup
	for _, u := range v.declaredSetups() {
		if !slices.Contains(all, u) {
			all = append(all, u)
		}
	}
	return all
}
