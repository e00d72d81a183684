package stepview

import (
	"fmt"
	"net/http"
	"strconv"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/web/internal/resolve"
)

// newMovedPage builds the page on which the reader has moved an event to another step. The stage shows the
// resulting run, and the timeline shows the original run.
func (h *Handler) newMovedPage(r *http.Request, source analysis.Source, meant resolve.Run) *Page {
	c := h.newContext(source, meant.Shown)
	c.kind = movedRun
	m := &movedEvent{Move: meant.Move, original: c.shownRun(meant.Asked), result: c.shownRun(meant.Shown)}
	p := h.pageWithLink(r, m.result, meant.Asked.Moved(meant.Asked.Move).Stamped(m.original.Digest()))
	p.Timeline.moved = m
	p.StepURL = h.Href(meant.Shown)
	p.Notices = addressNotices(m.original)
	return p
}

// helpfulMoveAddress answers the command "move.STEP", in which the step is that of a failure.
// No page offers it, but links of release 0.10 have it.
func (h *Handler) helpfulMoveAddress(a address.Address, step string) (address.Address, error) {
	if failure, _ := strconv.Atoi(step); kindOf(a).offers(withStrips) && failure > 0 {
		run := h.newRun(h.Replays.Known(), a)
		return helpfulMove(run, min(failure, lastTailStep(run.forecast))), nil
	}
	return a, &address.Fault{Kind: address.Malformed, Scenario: a.Scenario,
		Sentence: fmt.Sprintf("move needs a single run of a model and a step, as in move.15, not %s.", engine.Quote(step))}
}
