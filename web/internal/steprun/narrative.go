package steprun

import (
	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/export"
)

// Narrative returns the story of r, which must have an account.
func (r *Run) Narrative() export.Narrative {
	n := &r.cachedNarrative
	if n.Account == nil {
		*n = export.Narrative{Account: r.account}.Judged(true)
	}
	if n.Timeline == nil {
		n.Timeline = r.OwnTimeline()
		n.Step = r.addr.Step
		n.IsOwn = r.isOwn
	}
	return r.cachedNarrative
}

// BareNarrative returns the narrative of r without an [analysis.VersionResults], so that it starts no search and does not
// say how the run can end. An opened file has no other narrative.
func (r *Run) BareNarrative() export.Narrative {
	account := r.account
	if account == nil {
		account = analysis.Analyze(r.source, r.addr.Alone(r.isSecond))
	}
	return export.Narrative{Account: account, Timeline: r.Timeline(), Step: r.addr.Step}
}

// Capitalize begins a clause with a capital letter, unless it begins with a name such as "om2".
func (r *Run) Capitalize(clause string) string { return r.BareNarrative().Capitalize(clause) }

// BriefStepName returns the short name of step n. If an opened file does not name the step, the page makes up a
// sentence for it, and that sentence is returned.
func BriefStepName(s *engine.Scenario, t engine.Trace, n int) string {
	onPage := t.PageWords(n)
	if !s.FromFile() {
		return onPage.Brief
	}
	if inFile := t.Words(n); onPage.Brief == inFile.Brief && onPage.Sentence != inFile.Sentence {
		return onPage.Sentence
	}
	return onPage.Brief
}
