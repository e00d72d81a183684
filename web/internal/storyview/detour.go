package storyview

import (
	"slices"
	"strconv"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/walk"
)

// detour returns what the reader has done in place of the chapter's move, or nil.
func (l lesson) detour() *walk.Detour { return l.Move.Detour(l.at.Answer) }

// isOnRival reports whether the reader has chosen the other order.
func (l lesson) isOnRival() bool { return l.detour() != nil && l.at.Answer == walk.RivalKey }

// headline returns the title of the chapter, or the other order if the reader has chosen that.
func (l lesson) headline() string {
	if l.isOnRival() {
		return stripTags(l.renderInline(l.detour().Label, l.Before))
	}
	return l.Title
}

// onDetour returns the address of a detour. It keeps the reader's guess for the way back.
func (l lesson) onDetour(d *walk.Detour) address.Chapter {
	at := l.end()
	at.Answer = d.Key
	return at
}

// takenBack returns the address of the reader's turn.
func (l lesson) takenBack() address.Chapter {
	at := l.end()
	at.Answer = ""
	return at
}

// order is one of the two orders of events between which the reader chooses.
type order struct {
	id, label string
	attrs     templ.Attributes
}

// orders returns the move and its rival, as the story offers them. Nothing tells which is harmless.
func (l lesson) orders() []order {
	rival := l.Move.Rival()
	all := []order{{"move", l.Move.Text, l.turnAttrs(l.moved())}, {"rival", rival.Label, l.turnAttrs(l.onDetour(rival))}}
	if rival.Leads {
		slices.Reverse(all)
	}
	for i, o := range all {
		o.attrs["aria-keyshortcuts"] = strconv.Itoa(i + 1)
		if o.id == "move" {
			o.attrs["aria-keyshortcuts"] = strconv.Itoa(i+1) + " m"
		}
	}
	return all
}

// shownOrder returns the position of the order that has played among the two, from 1.
func (l lesson) shownOrder() string {
	if l.isOnRival() == l.Move.Rival().Leads {
		return "1"
	}
	return "2"
}

// flippedComponents returns the keys of those whose switches the reader has flipped.
func (l lesson) flippedComponents() []string {
	switch {
	case l.detour() != nil:
		return l.detour().Components
	case l.isDone():
		return l.Move.Components()
	}
	return nil
}

// toggled returns the address after the reader has pressed the switch of one component.
func (l lesson) toggled(component string) address.Chapter {
	now := l.flippedComponents()
	next := slices.DeleteFunc(l.Move.Components(), func(key string) bool { return slices.Contains(now, key) == (key == component) })
	i := slices.IndexFunc(l.Move.Detours, func(d walk.Detour) bool { return slices.Equal(d.Components, next) })
	switch {
	case i >= 0:
		return l.onDetour(&l.Move.Detours[i])
	case slices.Contains(now, component):
		return l.takenBack()
	}
	return l.moved()
}

// detourVerdict returns the model's word on a detour with its sign, and the class of its tone.
func (l lesson) detourVerdict() (sign analysis.Sign, says, tone string) {
	end := l.detour().Ending
	switch {
	case !end.IsHarmless():
		return analysis.Bad, "That is not enough.", "x"
	case l.isOnRival():
		return analysis.Good, "This order does no harm.", "o"
	case end.Outcome == analysis.Dormant:
		return end.Sign, end.Says + ".", "dormant"
	}
	return end.Sign, "That is enough for this run.", "o"
}

// detourReport says which switches the reader has flipped, and how that ends. For a rival it
// points to the other order.
func (l lesson) detourReport() string {
	d := l.detour()
	switch {
	case l.isOnRival() && d.Ending.Outcome == analysis.Dormant:
		return "The defect is there, but only the other order exposes it."
	case l.isOnRival():
		return "The other one does."
	}
	says := l.flipReport(d.Components)
	if !d.Ending.IsHarmless() {
		says += " " + d.Ending.Says + "."
	}
	if len(d.Components)+1 < len(l.Move.Components()) {
		return says + " Now flip the other switches."
	}
	return says + " Now flip the other switch."
}
