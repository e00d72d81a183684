package headline

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/continuation"
	"interleave/engine/render/commentary"
	"interleave/engine/sentences"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/replays"
	"interleave/web/internal/steprun"
	"interleave/web/internal/views/stepview/related"
)

// continuationOf returns what carries r on from the step shown: a follow-up after a failure, or a higher bound at the end.
func continuationOf(r *steprun.Run) (c continuation.Continuation) {
	f := r.OwnExtendedRun()
	find := continuation.WithFollowUp
	if !r.HasFailed() {
		if f.Stop != analysis.AtModelBound || r.Addr().Step != f.Trace.Len() {
			return c
		}
		find = continuation.PastBound
	}
	r.TryModelCall(func() {
		about := replays.Subject{Setup: r.Setup(), Extended: f}
		for _, followUp := range continuation.FollowUps(r.Replays().CachedOnly(), f) {
			about.Topic += followUp.Title + "\n" // a search that ends later may add one
		}
		c = replays.Summary(r.Replays(), about, r.Addr().Schedule, func() continuation.Continuation { return find(r.Replays().CachedOnly(), f) })
	})
	return c
}

// continuationButton returns the main button that plays a continuation of r.
func continuationButton(r *steprun.Run, c continuation.Continuation) controls.Button {
	id := "again"
	label := c.Raised.Again.Label
	opening := label + "\n" + describeWhoRaises(c.Raised)
	if c.FollowUp.IsFollowUp() {
		id = "follow-up"
		label = "See the follow-up"
		opening = followUpOpening(r, c)
	}
	b := related.PlayButton(r, id, label, c.Address(r.Result()), c.From)
	b.Attributes["data-plays-to"] = fmt.Sprint(len(c.Events))
	b.Attributes["data-opening"] = opening
	b.Attributes["data-unseen"] = true
	return b
}

// followUpOpening returns the two lines with which Play begins a follow-up.
func followUpOpening(r *steprun.Run, c continuation.Continuation) string {
	first := "Now with the follow-up"
	if c.Left < r.Addr().Step {
		first = fmt.Sprintf("Back to step %d, now with the follow-up", c.From)
	}
	second := sentences.Sentence("the patch plus " + c.FollowUp.Addition())
	second = page.JoinNonEmpty(" ", second, describeReplaced(c))
	if c.IsReordered {
		second = page.JoinNonEmpty(" ", second, "Some steps change places.")
	}
	return first + "\n" + second
}

// describeReplaced says which fix of the reader's a follow-up replaces, or returns "".
func describeReplaced(c continuation.Continuation) string {
	if c.Replaced == "" {
		return ""
	}
	return "The follow-up replaces “" + c.Replaced + "”."
}

// describeWhoRaises says who lets a run go past a bound in the real system.
func describeWhoRaises(bound engine.Budget) string {
	return fmt.Sprintf("Only %s starts %s.", bound.Again.Who, bound.Again.Extra)
}

// describeExtraNeed returns a sentence on what a run with a follow-up has needed beyond a bound to converge, or "".
func describeExtraNeed(r *steprun.Run, told commentary.Headline) string {
	f := r.OwnExtendedRun()
	var bound engine.Budget
	r.TryModelCall(func() {
		about := replays.Subject{Setup: r.Setup(), Extended: f}
		bound = replays.Summary(r.Replays(), about, r.Addr().Schedule, func() engine.Budget { return continuation.NeededBound(r.Replays().CachedOnly(), f) })
	})
	switch {
	case bound.Again.Extra == "" || !f.HasConverged(r.Addr().Step):
		return ""
	case told.IsFinale:
		return "The replicas have converged, but needed " + bound.Again.Extra + "."
	}
	return "That needed " + bound.Again.Extra + "." // the headline says that they have converged
}
