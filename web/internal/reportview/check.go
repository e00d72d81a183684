package reportview

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/searches"
)

// checkView holds the data of the check page.
type checkView struct {
	page.Frame
	Places      *places.Places
	Setup       engine.Setup
	Search      func(engine.Setup) searches.Status // reads the page's snapshot
	Simulations map[engine.Setup]searches.Status   // of the setup and of those that it is compared with
	Judgement   fix.Judgement
	Verdict     fix.Sign                                   // on the patch, as on the Report; it also covers the other setups
	Columns     []string                                   // rule titles for the table of all versions
	Excuse      func(engine.Setup, engine.Schedule) excuse // for the counterexample of a liveness property
	MayStall    func() bool                                // reports that the setup may have a stall which no property covers
	OnFailure   func(*engine.Failure)                      // is called if the model fails in a part of the page
	Back        page.Return                                // the step that the reader has left
	Share       page.ReportShare
}

// ownSearch returns the status of the search of the page's setup.
func (v checkView) ownSearch() searches.Status { return v.Search(v.Setup) }

// anySearch reports whether a condition holds for the page's search, its random runs, or the search
// of a declared setup.
func (v checkView) anySearch(is func(searches.Status) bool) bool {
	return is(v.ownSearch()) || is(v.ownSimulation()) || slices.ContainsFunc(v.declaredSetups(), func(u engine.Setup) bool { return is(v.Search(u)) })
}

func (v checkView) awaitsSearchResult() bool {
	return v.anySearch(searches.Status.IsActive) || !v.IsStatic() && v.anySearch(searches.Status.NeedsRefresh)
}

// lacksSomeResults reports whether the table of all versions lacks results of this server.
func (v checkView) lacksSomeResults() bool {
	return slices.ContainsFunc(v.declaredSetups(), func(u engine.Setup) bool {
		s := v.Search(u)
		return !s.IsActive() && (!s.HasResult || s.IsCurrent || s.NeedsRefresh())
	})
}

// declaredSetups returns the versions that the report names.
func (v checkView) declaredSetups() []engine.Setup {
	var all []engine.Setup
	for _, n := range v.Setup.Scenario().Setups {
		u, _ := v.Setup.Scenario().Named(n.Name)
		all = append(all, u)
	}
	return all
}

// tableColumns returns the titles of all properties that a declared setup has, in their order.
// Machines are costly, so a server asks once.
func tableColumns(sc *engine.Scenario, note func(*engine.Failure)) []string {
	var all []string
	v := checkView{Setup: sc.Default(), OnFailure: note}
	for _, u := range v.declaredSetups() {
		v.containFailure(func() {
			m := u.Machine()
			for _, verdict := range m.Check(m.Start()) {
				if !slices.Contains(all, verdict.Title) {
					all = append(all, verdict.Title)
				}
			}
		})
	}
	return all
}

// containFailure runs a part of the page, and reports a panic of the model to OnFailure.
func (v checkView) containFailure(part func()) {
	if f := engine.Contain(part); f != nil {
		v.OnFailure(f.In(v.Setup.Scenario().ID))
	}
}

// progressSentence says how many versions the server has searched since its start.
func (v checkView) progressSentence() string {
	all := v.distinctSetups()
	n := len(slices.DeleteFunc(slices.Clone(all), func(u engine.Setup) bool { return !v.Search(u).HasResult || v.Search(u).IsStored }))
	if n == len(all) {
		return "All of them are checked."
	}
	if !v.IsStatic() && v.Setup.Scenario().VerdictsAreCurrent {
		return fmt.Sprintf("The results were stored with the report. This server has repeated %d of %d searches.", n, len(all))
	}
	if v.IsStatic() {
		return fmt.Sprintf("Your browser has checked %d of %d.", n, len(all))
	}
	return fmt.Sprintf("This server has checked %d of %d since its start.", n, len(all))
}

// searchLabel returns the label of the button that searches the page's setup, or "" if it has none.
func (v checkView) searchLabel() string {
	switch own := v.ownSearch(); {
	case own.IsPending || own.IsTooLarge:
		return ""
	case !own.HasResult || own.Result.Ended == explore.Cancelled || own.IsStored && v.IsStatic():
		return "Check this case"
	case own.IsCurrent:
		return "Search again"
	}
	return ""
}

// versionParam returns the part of an address that names the setup, as a form sends it.
func (v checkView) versionParam() string {
	version, _ := strings.CutPrefix(address.Of(v.Setup.Scenario(), v.Setup, nil).Query(), "v=")
	return version
}

// boundsInWords returns the size of the setup, such as "two replicas, four log entries".
func (v checkView) boundsInWords() string {
	if sc := v.Setup.Scenario(); sc.Bounds != nil {
		return sc.Bounds(v.Setup)
	}
	return v.Setup.Scenario().Area
}

// statistic is a value with its unit.
type statistic struct{ value, unit string }

// searchStatistics returns the counts of the running or finished search, each with its unit.
func (v checkView) searchStatistics() []statistic {
	switch own := v.ownSearch(); {
	case own.Stage == searches.Running:
		p := own.Progress
		return []statistic{{explore.Number(p.States), "states"}, {explore.Number(p.Frontier), "still to check"}, {explore.Number(p.Depth), "steps deep"}, {explore.Number(int(p.Rate())), "states a second"}}
	case own.HasResult:
		r := own.Result
		return []statistic{{explore.Number(r.States), "states"}, {explore.Number(r.Transitions), "transitions"}, {explore.Number(r.Depth), "steps deep"}}
	}
	return nil
}

// searchEndSentence says how the search ended, unless it is being repeated.
func (v checkView) searchEndSentence() string {
	if v.ownSearch().Stage == searches.Running {
		return ""
	}
	switch r := v.ownSearch().Result; r.Ended {
	case explore.Exhausted:
		return "The search is complete."
	case explore.Bounded:
		return "The search stopped at its limit of " + string(r.Bound) + "."
	case explore.Cancelled:
		return "The search was cancelled."
	}
	return ""
}

// kindDescriptions says what each kind of rule asks for.
var kindDescriptions = map[engine.Kind]string{
	engine.KindAlways: "invariant: must always hold", engine.KindEventually: "liveness: must eventually happen", engine.KindReachable: "reachability: must be possible",
}

// explainRuleResult says why a rule has its result.
func (v checkView) explainRuleResult(a explore.Answer) string {
	says := v.ownSearch().Result.Sentence(a)
	if a.Verdict == engine.Holds || a.Verdict == engine.NotReached {
		says += ", " + v.boundsInWords()
	}
	return says
}

// checkURL returns the URL of the page of another setup, which leads back to the same step.
func (v checkView) checkURL(setup engine.Setup) string {
	return v.Back.Carry(v.Places.Check(setup))
}

// startURL returns the address of a run at its start.
func (v checkView) startURL(setup engine.Setup, run engine.Schedule) string {
	return v.Places.Href(address.Of(setup.Scenario(), setup, run).At(0))
}

// counterexampleStep is a step of a counterexample.
type counterexampleStep struct{ component, brief string }

// counterexample returns the shortest run that breaks the first promised rule, and does not only
// wait. It has no events if there is none.
func (v checkView) counterexample() (a explore.Answer, events []counterexampleStep) {
	all := v.ownSearch().Result.Answers
	i := slices.IndexFunc(all, func(a explore.Answer) bool {
		return a.Verdict == engine.Broken && !a.Unpromised && v.excuseOf(v.Setup, a).awaited == ""
	})
	if i < 0 {
		return a, nil
	}
	v.containFailure(func() {
		t := engine.Replay(v.Setup.Machine(), all[i].Schedule)
		for n := 1; n <= t.Len(); n++ {
			events = append(events, counterexampleStep{v.Setup.Scenario().TitleOf(t.Event(n).Component), t.PageWords(n).Brief})
		}
	})
	return all[i], events
}
