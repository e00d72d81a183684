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
func (ch shownChapter) chosenDetour() *walkthrough.Detour { return ch.Move.Detour(ch.addr.Answer) }

// showsHarmlessOrder reports whether the reader has chosen the rival of the chapter's move, which is the order that
// does not fail.
func (ch shownChapter) showsHarmlessOrder() bool {
	return ch.chosenDetour() != nil && ch.addr.Answer == walkthrough.RivalKey
}

// headline returns the title of the chapter, or the label of the harmless order if the page shows
// that.
func (ch shownChapter) headline() string {
	if ch.showsHarmlessOrder() {
		return stripTags(ch.renderInline(ch.chosenDetour().Label, ch.Before))
	}
	return ch.Title
}

// detourAddress returns the address that shows a detour. It keeps the reader's guess, so that they
// can return to it.
func (ch shownChapter) detourAddress(d *walkthrough.Detour) address.Chapter {
	at := ch.addressAfterPlayback()
	at.Answer = d.Key
	return at
}

// addressBeforeTurn returns the address at which the chapter waits for the reader's answer or move.
func (ch shownChapter) addressBeforeTurn() address.Chapter {
	at := ch.addressAfterPlayback()
	at.Answer = ""
	if at.Guess == ownOrderGuess {
		at.Guess = ""
	}
	return at
}

// asksOnlyOrder reports whether the chapter's only question is which order fails.
func (ch shownChapter) asksOnlyOrder() bool { return ch.Ask == nil && ch.Move.Rival() != nil }

// showsOrderResult reports whether the page says how the chosen order of events ends. It is false if the page
// gives the answer to a separate question instead.
func (ch shownChapter) showsOrderResult() bool {
	return ch.showsHarmlessOrder() || ch.asksOnlyOrder() && ch.isTurnDone()
}

// orderVerdict is the result that the page shows after an order has played: a bold part, the rest,
// and a CSS class.
type orderVerdict struct{ says, more, tone string }

// orderVerdict returns whether the reader was right, if they have guessed, and then whether the
// order fails.
func (ch shownChapter) orderVerdict() orderVerdict {
	v := orderVerdict{
		says: "This order leads to the failure.",
		more: withFullStop(stripTags(ch.renderInline(ch.Move.Text, ch.Before))),
	}
	if ch.showsHarmlessOrder() {
		v = orderVerdict{says: "This order does not fail."}
		if ch.chosenDetour().Ending.Outcome == analysis.Latent {
			v.more = "The defect is there, but only the other order exposes it."
		}
	}
	switch {
	case ch.addr.Guess != ownOrderGuess:
		return v
	case ch.showsHarmlessOrder():
		return orderVerdict{"No.", strings.TrimSpace(v.says + " " + v.more), "wrong"}
	}
	return orderVerdict{"Right.", v.says, "o"}
}

// harmlessOrderAddress returns the address that shows the harmless order, without counting it as
// the reader's choice.
func (ch shownChapter) harmlessOrderAddress() address.Chapter {
	at := ch.addressBeforeTurn()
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
func (ch shownChapter) offeredOrders() []eventOrder {
	rival := ch.Move.Rival()
	move := ch.addressAfterMove()
	other := ch.detourAddress(rival)
	if ch.asksOnlyOrder() {
		move.Guess = ownOrderGuess
		other.Guess = ownOrderGuess
	}
	all := []eventOrder{{"move", ch.Move.Text, ch.turnButtonAttrs(move)}, {"rival", rival.Label, ch.turnButtonAttrs(other)}}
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
func (ch shownChapter) shownOrderNumber() string {
	if ch.showsHarmlessOrder() == ch.Move.Rival().Leads {
		return "1"
	}
	return "2"
}

// orderNames returns the labels of the two orders, one on each line, for the display of a class's votes.
func (ch shownChapter) orderNames() string {
	all := ch.offeredOrders()
	return stripTags(ch.renderInline(all[0].label, ch.Before)) + "\n" + stripTags(ch.renderInline(all[1].label, ch.Before))
}

// flippedComponents returns the keys of the components whose switches the reader has flipped.
func (ch shownChapter) flippedComponents() []string {
	switch {
	case ch.chosenDetour() != nil:
		return ch.chosenDetour().Components
	case ch.isTurnDone():
		return ch.Move.Components()
	}
	return nil
}

// addressAfterToggle returns the address after the reader has pressed the switch of one component.
func (ch shownChapter) addressAfterToggle(component string) address.Chapter {
	now := ch.flippedComponents()
	next := slices.DeleteFunc(ch.Move.Components(), func(key string) bool { return slices.Contains(now, key) == (key == component) })
	i := slices.IndexFunc(ch.Move.Detours, func(d walkthrough.Detour) bool { return slices.Equal(d.Components, next) })
	switch {
	case i >= 0:
		return ch.detourAddress(&ch.Move.Detours[i])
	case slices.Contains(now, component):
		return ch.addressBeforeTurn()
	}
	return ch.addressAfterMove()
}

// detourVerdict says whether the switches flipped so far prevent the failure. It returns a symbol, a sentence and a
// CSS class.
func (ch shownChapter) detourVerdict() (sign analysis.Sign, says, tone string) {
	end := ch.chosenDetour().Ending
	switch {
	case !end.IsHarmless():
		return analysis.Bad, "That is not enough.", "x"
	case end.Outcome == analysis.Latent:
		return end.Sign, end.Conclusion.String() + ".", "dormant"
	}
	return end.Sign, "That is enough for this run.", "o"
}

// describeDetour returns sentences on the switches that the reader has flipped, how the run then
// ends, and what to flip next.
func (ch shownChapter) describeDetour() string {
	d := ch.chosenDetour()
	says := ch.describeFlippedVersions(d.Components)
	if !d.Ending.IsHarmless() {
		says += " " + d.Ending.Conclusion.String() + "."
	}
	if len(d.Components)+1 < len(ch.Move.Components()) {
		return says + " Now flip the other switches."
	}
	return says + " Now flip the other switch."
}
