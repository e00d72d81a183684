package timeline

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/render/textwidth"
)

// A name is an event as it is drawn: a dot with the number of its step, and a text above the dot.
type name struct {
	Event
	text     string // "" for a dot alone
	brief    string // stands for the text where that has no room
	id       string // of the first name with its look
	number   int    // shown in the dot: the event's step in the run that the story tells, or -1 if that run lacks it
	lane     int
	shelf    int // the lane above which its text stands
	width, x float64
	tier     int     // the first of widthTiers in which its dot is shown, or -1
	labels   []label // its text, for the tiers in which that has room
	// isAftermath is true of a plain event that comes well after the failure. Its text is dropped first if room is short.
	isAftermath bool
	// isRemedy is true of a restart between the failure and the recovery.
	isRemedy bool
	// While the reader moves an event, isMoved marks its name at the new moment. isTrace marks its old position, and the
	// events that the new run lacks.
	isMoved, isTrace bool
}

func newName(e Event, lane, shelf int) *name {
	n := &name{Event: e, number: e.Step, lane: lane, shelf: shelf, tier: -1}
	if e.Name != "" {
		n.text = e.Text()
		n.width = n.widthOf(n.text)
	}
	return n
}

// widthOf returns the width of a text in the type of the name.
func (n *name) widthOf(text string) float64 {
	const padding, regularType = 0.6, 0.95 // textwidth.Of allows for bold type
	if n.look == plain {
		return regularType*float64(textwidth.Of(text)) + padding
	}
	return float64(textwidth.Of(text)) + padding
}

// briefText returns the result that the text ends with, as in "…found" for "Read: found", or else its first word,
// as in "Flushes…". A text stays whole if it has a sign, or if its first word is as short as "Not". It also stays
// whole if another text begins with that word, since "Pulls…" does not tell "Pulls block 0" from "Pulls block 1".
func (n *name) briefText(all []*name) string {
	const shortestWord = 4
	if n.look != plain {
		return n.text
	}
	if _, result, hasResult := strings.Cut(n.text, ": "); hasResult {
		return "…" + result
	}
	word, _, hasMore := strings.Cut(n.text, " ")
	if !hasMore || len(word) < shortestWord {
		return n.text
	}
	beginsAlike := func(other *name) bool {
		return other.text != n.text && strings.HasPrefix(other.text, n.text[:len(word)+1])
	}
	if slices.ContainsFunc(all, beginsAlike) {
		return n.text
	}
	return strings.TrimSuffix(word, ",") + "…"
}

// dotWidth returns the width of the dot, which grows with a long number.
func (n *name) dotWidth() float64 { return max(1.7, 0.5+0.65*float64(len(strconv.Itoa(n.Step)))) }

// slot returns the room for the name at index i of a lane. A cause that stands next to its failure
// gets more, so that both fit on a tablet.
func (r *row) slot(i int) slot {
	n := r.names[i]
	half := max(n.width, n.dotWidth()+textGap) / 2
	s := slot{step: n.Step, lane: n.shelf, left: half, right: half, isOptional: n.isAftermath}
	if n.look == cause && i+1 < len(r.names) && r.names[i+1].look == failure {
		s.right *= 1.4
	}
	return s
}

func (n *name) boxClass() string {
	if n.tier == 0 {
		return "key-box"
	}
	return "key-box " + widthTiers[n.tier].From()
}

func (n *name) class(step int) string {
	if n.isTrace {
		return "key-event is-trace"
	}
	return "key-event" + n.modifiers("is-", step)
}

func (n *name) dotClass(step int) string {
	if n.isTrace {
		return "num is-ahead"
	}
	return "num" + n.modifiers("", step)
}

// modifiers returns the CSS classes for the look, with a prefix, and for an event after a step.
func (n *name) modifiers(prefix string, step int) (classes string) {
	if n.look != plain && !n.isFutile {
		classes = " " + prefix + string(n.look)
	}
	if step >= 0 && n.Step > step {
		classes += " is-ahead"
	}
	return classes
}

// tooltip returns the step, the text and the note of a name. It repeats the text because the drawing may have no
// room for it.
func (n *name) tooltip() string {
	parts := slices.DeleteFunc([]string{fmt.Sprint("Step ", n.Step), n.text, n.note}, func(part string) bool { return part == "" })
	return strings.Join(parts, ". ")
}
