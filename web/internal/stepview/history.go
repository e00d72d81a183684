package stepview

import (
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/timeline"
	"interleave/web/internal/page"
)

// historyMenu has the controls that put the history of a value on the timeline.
type historyMenu struct {
	values     []engine.MainValue
	shown      string // the key of the value whose history is drawn, or ""
	omitted    int    // how many lanes of that history the timeline leaves out
	lastChange button
	close      button
}

func newHistoryMenu(at position, shown *timeline.History) *historyMenu {
	r := at.run
	m := &historyMenu{values: r.timeline().MainValues(r.after)}
	if shown == nil {
		return m
	}
	m.shown = r.addr.Look.History
	m.omitted = shown.OmittedLanes()
	m.close = button{"close-history", "Close", historyLink(""), templ.Attributes{"data-replaces": m.shown}}
	if n := shown.LastChange(at.step); n > 0 && n < at.step {
		m.lastChange = button{"last-change", fmt.Sprint("Last changed at step ", n), at.link(n), stepLinkAttributes(n)}
	}
	return m
}

// historyLink returns the link that shows the history of a value, or the key events for "".
func historyLink(key string) page.Link { return page.Link{Go: "history." + key} }

// history returns the changes of the value whose history r's address asks for. It returns nil if there is no such
// value, or if the page must hide later steps, as in a challenge.
func (r *Run) history() (h *timeline.History) {
	if key := r.addr.Look.History; key != "" && r.offers(withFuture) {
		r.tryModelCall(func() { h = summarize(r, key, func() *timeline.History { return r.timeline().History(key) }) })
	}
	return h
}

// historyNotices returns a notice if the timeline cannot show the history that the address asks for, or omits some
// lanes of it.
func (p *Page) historyNotices() []page.Notice {
	menu := p.Timeline.histories
	if menu == nil {
		return nil
	}
	switch key := p.Run.addr.Look.History; {
	case menu.shown != key:
		return []page.Notice{{Text: fmt.Sprintf("This run has no value %s, so the timeline shows its events.", engine.Quote(key))}}
	case menu.omitted > 0:
		return []page.Notice{{Text: fmt.Sprintf("The timeline omits %d of its lanes. The tint and the changes cover all of them.", menu.omitted)}}
	}
	return nil
}
