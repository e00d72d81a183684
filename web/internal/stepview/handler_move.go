package stepview

import (
	"fmt"
	"net/http"
	"strconv"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web/internal/page"
)

// movedPage builds the page of the run that results from a move, under the timeline of the original.
func (h *Handler) movedPage(r *http.Request, original *Run) *Page {
	m, refusal := newMovedEvent(original)
	if m == nil {
		p := h.pageOfRun(r, h.newRun(original.source, original.addr.At(original.addr.Step)))
		p.requestNotices = append(p.requestNotices, page.Notice{Text: refusal})
		return p
	}
	run := h.newRun(original.source, m.result())
	run.isMoved = true
	p := h.pageWithLink(r, run, original.addr.Moved(original.addr.Move).Stamped(original.Digest()))
	p.Timeline.moved, p.StepURL, p.Notices = m, h.Href(run.addr), addressNotices(original)
	return p
}

// helpfulMoveAddress answers the command "move.STEP", in which the step is that of a failure.
func (h *Handler) helpfulMoveAddress(a address.Address, step string) (address.Address, error) {
	if failure, _ := strconv.Atoi(step); hasStrips(a) && failure > 0 {
		run := h.newRun(h.Replays.Known(), a)
		run.loadAccount()
		return helpfulMove(run, min(failure, lastTailStep(run.forecast))), nil
	}
	return a, &address.Fault{Kind: address.Malformed, Scenario: a.Scenario,
		Sentence: fmt.Sprintf("move needs a single run of a model and a step, as in move.15, not %s.", engine.Quote(step))}
}

// MovedRun returns the ordinary address of the run that the page of an address shows.
func (h *Handler) MovedRun(a address.Address) address.Address {
	if a.Move.To == 0 {
		return a
	}
	if m, _ := newMovedEvent(h.newRun(h.Replays.Known(), a)); m != nil {
		return m.result()
	}
	return a.At(a.Step)
}
