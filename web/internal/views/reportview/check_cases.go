package reportview

import (
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/explore"
	"interleave/engine/explore/checkplan"
)

// This file chooses the setups whose results the Check page reads. Reading one builds a machine and replays its
// counterexamples, and a report may store over a hundred.

// maxCases is the largest number of declared setups that the table under "Other settings" lists all of.
const maxCases = 12

// declaredSetups returns the setups that the report names, each once.
func (v checkView) declaredSetups() []engine.Setup {
	var all []engine.Setup
	for _, n := range v.Setup.Scenario().Setups {
		if u, _ := v.Setup.Scenario().Named(n.Name); !slices.Contains(all, u) {
			all = append(all, u)
		}
	}
	return all
}

// listedCases returns the declared setups under "Other settings". Of many, those are the ones with the page's versions.
func (v checkView) listedCases() []engine.Setup {
	all := v.declaredSetups()
	if len(all) <= maxCases || !v.hasTable() {
		return all
	}
	return slices.DeleteFunc(all, func(u engine.Setup) bool { return !v.hasOwnVersions(u) })
}

// hasOwnVersions reports whether a setup has the versions of the page's setup.
func (v checkView) hasOwnVersions(setup engine.Setup) bool {
	own, err := setup.With(compare.Versions(v.Setup, setup)...)
	return err == nil && own == setup
}

// sortedCases returns the listed cases: those with the page's versions first, and among them those that fail.
func (v checkView) sortedCases() []engine.Setup {
	rank := func(u engine.Setup) (n int) {
		if !v.hasOwnVersions(u) {
			n += 2
		}
		if !slices.ContainsFunc(v.Search(u).Result.Answers, func(a explore.PropertyResult) bool { return v.judge(u, a).IsViolation() }) {
			n++
		}
		return n
	}
	all := v.listedCases()
	ranks := map[engine.Setup]int{}
	for _, u := range all {
		ranks[u] = rank(u)
	}
	slices.SortStableFunc(all, func(a, b engine.Setup) int { return ranks[a] - ranks[b] })
	return all
}

// sortedAnswers returns the answers of the page's search, with the violations first.
func (v checkView) sortedAnswers() []explore.PropertyResult {
	var violated, others []explore.PropertyResult
	for _, a := range v.ownSearch().Result.Answers {
		if v.judge(v.Setup, a).IsViolation() {
			violated = append(violated, a)
		} else {
			others = append(others, a)
		}
	}
	return append(violated, others...)
}

// neededSetups returns the setups whose results the page shows, the most important first.
func (v checkView) neededSetups() (all []engine.Setup) {
	for _, row := range v.Table.Sets {
		all = append(all, row.Setups...)
	}
	if !v.Setup.Scenario().VerdictsAreCurrent { // otherwise package patch skims them
		for _, search := range v.Table.Grid.Searches() {
			all = append(all, search.Setup)
		}
	}
	all = append(all, v.Table.CandidateSetups()...)
	if own, ok := v.Table.RowOf(v.Setup); ok {
		all = append(all, own.Setups...)
	}
	all = append(all, v.listedCases()...)
	// The advice on upgrading reads the declared setups in which some nodes have a fix.
	upgrades := append(slices.Clone(v.Table.Candidates), v.Table.Patch())
	for _, setup := range v.declaredSetups() {
		for _, upgrade := range upgrades {
			if slices.ContainsFunc(upgrade.Partial(), func(row checkplan.Row) bool { return row.Has(setup) }) {
				all = append(all, setup)
			}
		}
	}
	return all
}

// propertyTitles caches the titles of the properties of declared setups that have no result yet.
type propertyTitles struct{ bySetup sync.Map }

// columnsOf returns the titles of all properties that apply to a listed case. Where one does not apply, it has a longer
// title, which must not get a second column. Those that some case violates come first, because a wide table has its
// last columns out of sight.
func (t *propertyTitles) columnsOf(v checkView) []string {
	var all []string
	isViolated := map[string]bool{}
	for _, setup := range v.listedCases() {
		var titles []string
		for _, a := range v.Search(setup).Result.Answers {
			if a.Inapplicable != "" {
				continue
			}
			titles = append(titles, a.Title)
			isViolated[a.Title] = isViolated[a.Title] || v.judge(setup, a).IsViolation()
		}
		if titles == nil {
			titles = t.of(setup, v.containFailure)
		}
		for _, title := range titles {
			if !slices.Contains(all, title) {
				all = append(all, title)
			}
		}
	}
	violated := slices.DeleteFunc(slices.Clone(all), func(title string) bool { return !isViolated[title] })
	return append(violated, slices.DeleteFunc(all, func(title string) bool { return isViolated[title] })...)
}

func (t *propertyTitles) of(setup engine.Setup, contain func(func())) (titles []string) {
	if cached, ok := t.bySetup.Load(setup); ok {
		return cached.([]string)
	}
	contain(func() {
		for _, verdict := range applicableProperties(setup) {
			titles = append(titles, verdict.Title)
		}
	})
	if !setup.Scenario().FromFile() { // the cache must not keep an opened file alive
		t.bySetup.Store(setup, titles)
	}
	return titles
}
