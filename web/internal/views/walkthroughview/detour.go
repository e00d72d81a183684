package walkthroughview

import (
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/teach/walkthrough"
)

// ownOrderGuess is the value of an address's Guess when the reader has picked the order shown as the one that
// fails. The page then says "Right" or "No". Without this value, it only shows the order.
const ownOrderGuess = "own"

// chosenDetour returns the alternative that the reader has chosen in place of the chapter's move,
// or nil.
func (l shownChapter) chosenDetour() *walkthrough.Detour { return l.Move.Detour(l.at.Answer) }

// showsHarmlessOrder reports whether the reader has chosen the rival of the chapter's move, which is the order that
// does not fail.
func (l shownChapter) showsHarmlessOrder() bool {
	return l.chosenDetour() != nil && l.at.Answer == walkthrough.RivalKey
}

// headline returns the title of the chapter, or the label of the harmless order if the page shows
// that.
func (l shownChapter) headline() string {
	if l.showsHarmlessOrder() {
		return stripTags(l.renderInline(l.chosenDetour().Label, l.Before))
	}
	return l.Title
}

// detourAddress returns the address that shows a detour. It keeps the reader's guess, so that they
// can return to it.
func (l shownChapter) detourAddress(d *walkthrough.Detour) address.Chapter {
	at := l.addressAfterPlayback()
	at.Answer = d.Key
	return at
}

// addressBeforeTurn returns the address at which the chapter waits for the reader's answer or move.
func (l shownChapter) addressBeforeTurn() address.Chapter {
	at := l.addressAfterPlayback()
	at.Answer = ""
	if at.Guess == ownOrderGuess {
		at.Guess = ""
	}
	return at
}

// asksOnlyOrder reports whether the chapter's only question is which order fails.
func (l shownChapter) asksOnlyOrder() bool { return l.Ask == nil && l.Move.Rival() != nil }

// showsOrderResult reports whether the page says how the chosen order of events ends. It is false if the page
// gives the answer to a separate question instead.
func (l shownChapter) showsOrderResult() bool {
	return l.showsHarmlessOrder() || l.asksOnlyOrder() && l.isTurnDone()
}

// orderVerdict is the result that the page shows after an order has played: a bold part, the rest,
// and a CSS class.
type orderVerdict struct{ says, more, tone string }

// orderVerdict returns whether the reader was right, if they have guessed, and then whether the
// order fails.
func (l shownChapter) orderVerdict() orderVerdict {
	v := orderVerdict{
		says: "This order leads to the failure.",
		more: withFullStop(stripTags(l.renderInline(l.Move.Text, l.Before))),
	}
	if l.showsHarmlessOrder() {
		v = orderVerdict{says: "This order does not fail."}
		if l.chosenDetour().Ending.Outcome == analysis.Dormant {
			v.more = "The defect is there, but only the other order exposes it."
		}
	}
	switch {
	case l.at.Guess != ownOrderGuess:
		return v
	case l.showsHarmlessOrder():
		return orderVerdict{"No.", strings.TrimSpace(v.says + " " + v.more), "wrong"}
	}
	return orderVerdict{"Right.", v.says, "o"}
}

// harmlessOrderAddress returns the address that shows the harmless order, without counting it as
// the reader's choice.
func (l shownChapter) harmlessOrderAddress() address.Chapter {
	at := l.addressBeforeTurn()
	at.Answer = walkthrough.RivalKey
	return at
}

// eventOrder is one of the two orders of events between which the reader chooses.
type eventOrder struct {
	id, label string
	attrs     templ.Attributes
}

// offeredOrders returns the failing and the harmless order, in the sequence that the story gives
// them. Their buttons do not reveal which is which.
func (l shownChapter) offeredOrders() []eventOrder {
	rival := l.Move.Rival()
	move := l.addressAfterMove()
	other := l.detourAddress(rival)
	if l.asksOnlyOrder() {
		move.Guess = ownOrderGuess
		other.Guess = ownOrderGuess
	}
	all := []eventOrder{{"move", l.Move.Text, l.turnButtonAttrs(move)}, {"rival", rival.Label, l.turnButtonAttrs(other)}}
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

// shownOrderNumber returns "1" or "2": the position of the order that has played among the two
// offered.
func (l shownChapter) shownOrderNumber() string {
	if l.showsHarmlessOrder() == l.Move.Rival().Leads {
		return "1"
	}
	return "2"
}

// orderNames returns the labels of the two orders, one on each line, for the display of a class's votes.
func (l shownChapter) orderNames() string {
	all := l.offeredOrders()
	return stripTags(l.renderInline(all[0].label, l.Before)) + "\n" + stripTags(l.renderInline(all[1].label, l.Before))
}

// flippedComponents returns the keys of the components whose switches the reader has flipped.
func (l shownChapter) flippedComponents() []string {
	switch {
	case l.chosenDetour() != nil:
		return l.chosenDetour().Components
	case l.isTurnDone():
		return l.Move.Components()
	}
	return nil
}

// addressAfterToggle returns the address after the reader has pressed the switch of one component.
func (l shownChapter) addressAfterToggle(component string) address.Chapter {
	now := l.flippedComponents()
	next := slices.DeleteFunc(l.Move.Components(), func(key string) bool { return slices.Contains(now, key) == (key == component) })
	i := slices.IndexFunc(l.Move.Detours, func(d walkthrough.Detour) bool { return slices.Equal(d.Components, next) })
	switch {
	case i >= 0:
		return l.detourAddress(&l.Move.Detours[i])
	case slices.Contains(now, component):
		return l.addressBeforeTurn()
	}
	return l.addressAfterMove()
}

// detourVerdict says whether the switches flipped so far prevent the failure. It returns a symbol, a sentence and a
// CSS class.
func (l shownChapter) detourVerdict() (sign analysis.Sign, says, tone string) {
	end := l.chosenDetour().Ending
	switch {
	case !end.IsHarmless():
		return analysis.Bad, "That is not enough.", "x"
	case end.Outcome == analysis.Dormant:
		return end.Sign, end.Conclusion.String() + ".", "dormant"
	}
	return end.Sign, "That is enough for this run.", "o"
}

// describeDetour returns sentences on the switches that the reader has flipped, how the run then
// ends, and what to flip next.
func (l shownChapter) describeDetour() string {
	d := l.chosenDetour()
	says := l.describeFlippedVersions(d.Components)
	if !d.Ending.IsHarmless() {
		says += " " + d.Ending.Conclusion.String() + "."
	}
	if len(d.Components)+1 < len(l.Move.Components()) {
		return says + " Now flip the other switches."
	}
	return says + " Now flip the other switch."
}
