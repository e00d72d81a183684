package reportview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/searches"
)

// PatchedSetup returns the version whose page says whether the patch of a report fixes it.
func PatchedSetup(sc *engine.Scenario) engine.Setup {
	if u, ok := sc.Patched(); ok {
		return u
	}
	return sc.Default()
}

// patchVerdict returns the Report's verdict on the patch, and its evidence with settings in words.
func (v checkView) patchVerdict() (answer fix.Sign, because string) {
	j := v.Judgement
	j.Proofs = slices.Clone(j.Proofs)
	for i, p := range j.Proofs {
		if p.Settings != "" {
			j.Proofs[i].Settings = "“" + describeSettings(p.Setup, PatchedSetup(p.Setup.Scenario())) + "”"
		}
	}
	answer, because = page.PatchVerdict(j)
	return cmp.Or(v.Verdict, answer), because
}

// showsPatchAnswerFirst reports whether the answer about the patch stands above that about the
// page's own case.
func (v checkView) showsPatchAnswerFirst() bool {
	return v.Judgement.HasPatch && !v.isPatched() && !v.Setup.Scenario().FromFile()
}

// isPatchVerdict reports whether the answer about the page's own case is the verdict on the patch.
func (v checkView) isPatchVerdict() bool {
	own, _ := v.headlineAndReason()
	verdict, _ := v.patchVerdict()
	return v.isPatched() && own == verdict
}

// headlineAndReason returns the two sentences about the page's own case.
func (v checkView) headlineAndReason() (answer fix.Sign, because string) {
	if answer, because, ok := v.abstractAnswer(); ok {
		return answer, because
	}
	if answer, because, ok := v.simulationAnswer(); ok {
		return answer, because
	}
	shipped, _ := v.Setup.Scenario().Shipped()
	switch own, j := v.ownSearch(), v.Judgement; {
	case !own.HasResult:
		return pendingAnswer(own)
	case own.Result.Failure != nil:
		return fix.Sign{Mark: "✕", Tone: fix.Bad, Says: "The model fails in this case."}, sentences.Capitalize(own.Result.Failure.Error()) + "."
	case v.Setup.Scenario().Origin == engine.OriginGraph:
		return fix.Sign{Tone: fix.Neutral, Says: "A state graph has no properties to check."}, sentences.Coverage(v.Setup.Coverage())
	case v.Setup.Scenario().FromFile() && len(own.Result.Answers) == 0:
		return fix.Sign{Tone: fix.Neutral, Says: "This file has no properties to check."}, "It records a single run, so there are no other interleavings to search."
	case v.isPatched() && j.Fixed != fix.Unknown:
		return v.patchVerdict()
	case v.Setup == shipped && j.Bug != fix.Unknown:
		return j.Shipped()
	default:
		return v.otherVersionAnswer(own.Result)
	}
}

// failuresElsewhere returns the declared setups in which the page's version fails, if the
// headline does not already say that it fails.
func (v checkView) failuresElsewhere() []fix.Failure {
	if answer, _ := v.headlineAndReason(); answer.Tone == fix.Bad || !v.ownSearch().HasResult {
		return nil
	}
	return fix.FailuresElsewhere(v.Setup, v.searchResultOf)
}

// isPatched reports whether the page is the one that judges the patch.
func (v checkView) isPatched() bool {
	return v.Judgement.HasPatch && v.Setup == PatchedSetup(v.Setup.Scenario())
}

// pendingAnswer returns the headline while a search has no result.
func pendingAnswer(own searches.Status) (answer fix.Sign, because string) {
	answer = fix.Sign{Tone: fix.Neutral, Says: "This case has not been checked yet."}
	because = "A check searches every interleaving."
	switch {
	case own.Stage == searches.Queued:
		answer.Says, because = "This check has not begun.", "It is waiting for other searches to finish."
	case own.Stage == searches.Running || own.IsPending:
		answer.Says, because = "This case is being checked.", "The answer comes when the search has ended."
		if own.Progress.States > 0 {
			because = sentences.Capitalize(own.Progress.Outlook()) + "."
		}
	}
	return answer, because
}

// ownProgress says how far a reader's search or random runs of the page's setup have come. It returns
// "" if there are none, or if the headline says so for lack of an earlier result.
func (v checkView) ownProgress() string {
	own, runs := v.ownSearch(), v.ownSimulation()
	headline, _ := v.headlineAndReason()
	pending, _ := pendingAnswer(own)
	switch {
	case headline == pending || headline.Says == simulationIsActive:
		return ""
	case runs.IsActive():
		return simulationIsActive + " " + simulationProgress(runs)
	case own.Stage == searches.Queued:
		return "A new search is waiting for others to finish."
	case own.Stage == searches.Running:
		return "A new search is running: " + explore.States(own.Progress.States) + " so far."
	}
	return ""
}

// otherVersionAnswer returns the headline for a version that is neither shipped nor patched.
func (v checkView) otherVersionAnswer(r explore.Result) (answer fix.Sign, because string) {
	failed, undecided := fix.CountFailures(r)
	states := explore.States(r.States)
	first := slices.IndexFunc(r.Answers, func(a explore.Answer) bool { return a.Failed() && a.Unpromised == (failed == 0) })
	isReal := func(a explore.Answer) bool {
		return a.Failed() && !a.Unpromised && !v.failsOnlyByBudget(v.Setup, a) && v.excuseOf(v.Setup, a).awaited == ""
	}
	switch {
	case failed > 0 && !slices.ContainsFunc(r.Answers, isReal) && v.excuseOf(v.Setup, r.Answers[first]).awaited != "":
		return fix.Sign{Tone: fix.Neutral, Says: "This case is inconclusive: a run can wait for the end of a fault."},
			fmt.Sprintf("“%s” is violated, but its shortest counterexample only waits for %s. A longer one may be a real failure.", r.Answers[first].Title, v.excuseOf(v.Setup, r.Answers[first]).awaited)
	case failed > 0 && !slices.ContainsFunc(r.Answers, isReal):
		return fix.Sign{Tone: fix.Neutral, Says: "This case is inconclusive within the model's bounds."},
			fmt.Sprintf("The search found a violation of %s, but its shortest counterexample only reaches a bound: %s. A longer one may be a real failure.", sentences.Count(failed, "liveness property", "liveness properties"), v.excuseOf(v.Setup, r.Answers[first]).budget)
	case failed > 0:
		return fix.Sign{Mark: "✕", Tone: fix.Bad, Says: sentences.Count(failed, "property is violated", "properties are violated") + " in this case."}, v.describeBrokenRules(r)
	case undecided > 0:
		return fix.Sign{Tone: fix.Neutral, Says: "There is no answer yet."}, fmt.Sprintf("The search was stopped after %s. It had found no violation by then.", states)
	case first >= 0:
		return fix.Sign{Tone: fix.Neutral, Says: "No required property is violated in this case."}, fmt.Sprintf("This one is violated, but not required: “%s”.", r.Answers[first].Title)
	}
	because = fmt.Sprintf("All %s were checked.", states)
	if scope := fix.Scope(v.Setup); scope != "" {
		because += " Scope: " + scope + "."
	}
	if slices.ContainsFunc(fix.FailuresElsewhere(v.Setup, v.searchResultOf), func(f fix.Failure) bool { return !v.onlyWaits(f.Setup) }) {
		return fix.Sign{Tone: fix.Neutral, Says: "This version holds here, but fails with other settings."}, because
	}
	return v.allHolds("Every property holds in this case."), because
}

// describeBrokenRules returns a sentence that names the first promised rules that break, beginning
// with those that the patch must keep.
func (v checkView) describeBrokenRules(r explore.Result) string {
	const most = 3
	var judged, others []string
	for _, a := range r.Answers {
		switch {
		case !a.Failed() || a.Unpromised:
		case slices.ContainsFunc(v.Judgement.Proofs, func(p fix.Proof) bool { return p.Rule == a.Name }):
			judged = append(judged, a.Title)
		default:
			others = append(others, a.Title)
		}
	}
	switch titles := append(judged, others...); {
	case len(titles) == 1:
		return "It is " + fix.QuoteRules(titles) + "."
	case len(titles) <= most:
		return "They are " + fix.QuoteRules(titles) + "."
	default:
		return "Among them are " + fix.QuoteRules(titles[:most-1]) + "."
	}
}

// describeFailureContext returns sentences on whether the shipped version fails too, whether the run only
// reaches a bound or waits, and what was searched.
func (v checkView) describeFailureContext(f fix.Failure) string {
	var parts []string
	if says := map[fix.Answer]string{fix.Yes: "The unpatched version violates it too.", fix.No: "It holds in the unpatched version."}[f.AlsoShipped]; says != "" && f.Shipped != f.Setup {
		parts = append(parts, says)
	}
	if e := v.excuseOf(f.Setup, f.Answer); e.budget != "" {
		parts = append(parts, "The shortest counterexample only reaches a bound of the model: "+e.budget+".")
	} else if e.awaited != "" {
		parts = append(parts, "The shortest counterexample only waits for "+e.awaited+", which is no failure.")
	}
	if scope := fix.Scope(f.Setup); scope != "" {
		parts = append(parts, "Scope: "+scope+".")
	}
	return strings.Join(parts, " ")
}

// searchResultOf returns the result that the page has for a setup.
func (v checkView) searchResultOf(u engine.Setup) (explore.Result, bool) {
	return v.Search(u).Result, v.Search(u).HasResult
}
