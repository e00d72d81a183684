package steprun

import (
	"interleave/engine/analysis"
	"interleave/engine/render/commentary"
	"interleave/engine/verdict"
)

// Commentary returns the story of r, which must have a [Run.Result].
func (r *Run) Commentary() commentary.Commentary {
	n := &r.cachedCommentary
	if n.Result == nil {
		*n = commentary.New(verdict.OfEnding(r.result))
	}
	if n.Timeline == nil {
		n.Timeline = r.OwnTimeline()
		n.Step = r.addr.Step
		n.IsOwn = r.isOwn
	}
	return r.cachedCommentary
}

// BareCommentary returns the commentary of r without a verdict, so that it starts no search and does not
// say how the run can end. An opened file has no other commentary.
func (r *Run) BareCommentary() commentary.Commentary {
	result := r.result
	if result == nil {
		result = analysis.Analyze(r.backend, r.addr.SingleRun(r.isSecond))
	}
	return commentary.Commentary{Result: result, Timeline: r.Timeline(), Step: r.addr.Step}
}

// Capitalize begins a clause with a capital letter, unless it begins with a name such as "om2".
func (r *Run) Capitalize(clause string) string { return r.BareCommentary().Capitalize(clause) }
