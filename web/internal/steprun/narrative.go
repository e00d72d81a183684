package steprun

import (
	"interleave/engine/analysis"
	"interleave/engine/render/commentary"
	"interleave/engine/verdict"
)

// Narrative returns the story of r, which must have an account.
func (r *Run) Narrative() commentary.Narrative {
	n := &r.cachedNarrative
	if n.Account == nil {
		*n = commentary.New(verdict.OfEnding(r.account))
	}
	if n.Timeline == nil {
		n.Timeline = r.OwnTimeline()
		n.Step = r.addr.Step
		n.IsOwn = r.isOwn
	}
	return r.cachedNarrative
}

// BareNarrative returns the narrative of r without a verdict, so that it starts no search and does not
// say how the run can end. An opened file has no other narrative.
func (r *Run) BareNarrative() commentary.Narrative {
	account := r.account
	if account == nil {
		account = analysis.Analyze(r.source, r.addr.Alone(r.isSecond))
	}
	return commentary.Narrative{Account: account, Timeline: r.Timeline(), Step: r.addr.Step}
}

// Capitalize begins a clause with a capital letter, unless it begins with a name such as "om2".
func (r *Run) Capitalize(clause string) string { return r.BareNarrative().Capitalize(clause) }
