package storyview

import (
	"slices"
	"strconv"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/walk"
)

// ownOrder is the guess of an address whose order the reader has chosen as the harmful one. Without
// it an order is only shown, and nobody is right or wrong.
const ownOrder = "own"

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
	if at.Guess == ownOrder {
		at.Guess = ""
	}
	return at
}

// asksOnlyOrder reports whether the chapter's one question is which order does harm.
func (l lesson) asksOnlyOrder() bool { return l.Ask == nil && l.Move.Rival() != nil }

// hasPlayedOrder reports whether the page tells how one of two orders ends, and answers no other question.
func (l lesson) hasPlayedOrder() bool { return l.isOnRival() || l.asksOnlyOrder() && l.isDone() }

// orderVerdict is what the page says after an order: a bold part, the rest, and the class of its tone.
type orderVerdict struct{ says, more, tone string }

// orderVerdict says first whether the reader was right, and then what the order does.
func (l lesson) orderVerdict() orderVerdict {
	v := orderVerdict{says: "This order leads to the harm."}
	if l.isOnRival() {
		v = orderVerdict{says: "This order does no harm.", more: "The other one does."}
		if l.detour().Ending.Outcome == analysis.Dormant {
			v.more = "The defect is there, but only the other order exposes it."
		}
	}
	switch {
	case l.at.Guess != ownOrder:
		return v
	case l.isOnRival():
		return orderVerdict{"No.", v.says + " " + v.more, "wrong"}
	}
	return orderVerdict{"Right.", v.says, "o"}
}

// otherOrder returns the address of the rival after the move. The reader only looks at it.
func (l lesson) otherOrder() address.Chapter {
	at := l.takenBack()
	at.Answer = walk.RivalKey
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
	move, other := l.moved(), l.onDetour(rival)
	if l.asksOnlyOrder() {
		move.Guess, other.Guess = ownOrder, ownOrder
	}
	all := []order{{"move", l.Move.Text, l.turnAttrs(move)}, {"rival", rival.Label, l.turnAttrs(other)}}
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

// detourVerdict returns the model's word on some of the switches, with its sign, and the class of its tone.
func (l lesson) detourVerdict() (sign analysis.Sign, says, tone string) {
	end := l.detour().Ending
	switch {
	case !end.IsHarmless():
		return analysis.Bad, "That is not enough.", "x"
	case end.Outcome == analysis.Dormant:
		return end.Sign, end.Says + ".", "dormant"
	}
	return end.Sign, "That is enough for this run.", "o"
}

// detourReport says which switches the reader has flipped, and how that ends.
func (l lesson) detourReport() string {
	d := l.detour()
	says := l.flipReport(d.Components)
	if !d.Ending.IsHarmless() {
		says += " " + d.Ending.Says + "."
	}
	if len(d.Components)+1 < len(l.Move.Components()) {
		return says + " Now flip the other switches."
	}
	return says + " Now flip the other switch."
}
