package timelinebar

import (
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/quote"
	"interleave/engine/render/timeline"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

// historyMenu has the controls that put the history of a value on the timeline.
type historyMenu struct {
	values     []engine.MainValue
	shown      string // the key of the value whose history is drawn, or ""
	omitted    int    // how many lanes of that history the timeline leaves out
	lastChange controls.Button
	close      controls.Button
}

func newHistoryMenu(at steprun.Position, shown *timeline.History) *historyMenu {
	r := at.Run
	m := &historyMenu{values: r.Timeline().MainValues(r.After())}
	if shown == nil {
		return m
	}
	m.shown = r.Addr().Display.History
	m.omitted = shown.OmittedLanes()
	m.close = controls.Button{ID: "close-history", Label: "Close", Link: steprun.HistoryLink(""), Attributes: templ.Attributes{"data-replaces": m.shown}}
	if n := shown.LastChange(at.Step); n > 0 && n < at.Step {
		m.lastChange = controls.Button{ID: "last-change", Label: fmt.Sprint("Last changed at step ", n), Link: at.Link(n), Attributes: controls.StepLinkAttributes(n)}
	}
	return m
}

// history returns the changes of the value whose history r's address asks for. It returns nil if there is no such
// value, or if the page must hide later steps, as in a challenge.
func history(r *steprun.Run) (h *timeline.History) {
	if key := r.Addr().Display.History; key != "" && r.Offers(steprun.FeatureFuture) {
		r.TryModelCall(func() { h = steprun.Summarize(r, key, func() *timeline.History { return r.Timeline().History(key) }) })
	}
	return h
}

// Notices returns a notice if the timeline cannot show the history that the address asks for, or omits some
// lanes of it.
func (t Timeline) Notices(r *steprun.Run) []page.Notice {
	menu := t.histories
	if menu == nil {
		return nil
	}
	switch key := r.Addr().Display.History; {
	case menu.shown != key:
		return []page.Notice{{Text: fmt.Sprintf("This run has no value %s, so the timeline shows its events.", quote.Input(key))}}
	case menu.omitted > 0:
		return []page.Notice{{Text: fmt.Sprintf("The timeline omits %d of its lanes. The tint and the changes cover all of them.", menu.omitted)}}
	}
	return nil
}
