package diagram

import (
	"slices"

	"interleave/engine"
	"interleave/engine/scene"
)

// A trip is the animation of a key event. Either something moves from one spot to another, or a check points at the
// spot that decided its result. The diagram only marks both ends, and static/js/motion/motion.js shows
// the way between them.
type trip struct {
	from, to spot // either may be the zero spot
	isCheck  bool
	isFirst  bool // it is animated before the messages of its step
}

// wholePlace is the index of a spot that means a whole place, and not one of its items.
const wholePlace = -1

// findTrip returns the trip of a key event whose subject is known.
func (d *Diagram) findTrip(key engine.KeyEvent, passages []engine.Passage) trip {
	switch {
	case d.subject == spot{} || hasTrees(d.Scene):
		return trip{}
	case key.DecidedBy != "":
		decider := d.findEqualIn(findNamed(d.Scene, key.DecidedBy))
		return trip{from: d.subject, to: decider, isCheck: true, isFirst: d.checksUnprompted(passages)}
	case key.From != "":
		return trip{from: findNamed(d.Scene, key.From), to: d.subject}
	case d.subject.place == "":
		return trip{from: d.findFormerLeader(), to: d.subject}
	case d.subject.isMark:
		return trip{to: d.subject}
	}
	p, _ := placeAt(d.Scene, d.subject.placeKey)
	item := p.Items[d.subject.index]
	if source := d.findSource(item); source != (spot{}) {
		return trip{from: source, to: d.subject}
	}
	if d.isRemovedAt(d.subject, item) {
		return trip{from: d.subject}
	}
	return trip{to: d.subject}
}

// findEqualIn is for a subject that a check has sent to a place for the past, such as a command that was dropped as
// a duplicate. If the check's spot is a whole place that has an item with the subject's text, it returns that item.
// Otherwise it returns at.
func (d *Diagram) findEqualIn(at spot) spot {
	own, _ := placeAt(d.Scene, d.subject.placeKey)
	isItem := !d.subject.isMark && 0 <= d.subject.index && d.subject.index < len(own.Items)
	if at.index != wholePlace || !isItem || !own.Recalls {
		return at
	}
	text := own.Items[d.subject.index].Text
	checked, _ := placeAt(d.Scene, at.placeKey)
	if i := slices.IndexFunc(checked.Items, func(item scene.Item) bool { return item.Text == text }); i >= 0 {
		at.index = i
	}
	return at
}

// checksUnprompted reports whether the subject's node makes its check on its own initiative: it takes the step, and
// receives nothing that was sent earlier. A message that reaches it within the step is then a result of the check,
// as when a node looks up an address and downloads from there.
func (d *Diagram) checksUnprompted(passages []engine.Passage) bool {
	isPrompt := func(p engine.Passage) bool { return p.Phase == engine.Received && p.Named().To == d.actor }
	return d.subject.node == d.actor && !slices.ContainsFunc(passages, isPrompt)
}

// findNamed returns the spot that name refers to, or the zero spot. It tries the keys of nodes, then the first cell
// of each place, and then the first cell or the ID of items and marks.
func findNamed(drawing scene.Scene, name string) spot {
	if drawing.Node(name).Key != "" {
		return spot{placeKey: placeKey{node: name}}
	}
	for _, n := range drawing.Nodes {
		for _, p := range n.Places {
			if slices.Index(p.Cells, name) == 0 {
				return spot{placeKey: placeKeyOf(n, p), index: wholePlace}
			}
		}
	}
	at, _ := findSpot(drawing.Nodes, func(p scene.Place, at spot) bool {
		return p.Placement != scene.Summarized && isNamed(p, at, name)
	})
	return at
}

// isNamed reports whether a spot of p has a name as its first cell, or as its ID.
func isNamed(p scene.Place, at spot, name string) bool {
	if name == "" {
		return false
	}
	if slices.Index(cellsAt(p, at), name) == 0 {
		return true
	}
	return !at.isMark && p.Items[at.index].ID == name
}

// findSource returns the spot that an item came from: the start of an arrow that leads to it, or else its position
// in the earlier scene. It returns the zero spot if there is neither, or if the item stayed in the same place.
func (d *Diagram) findSource(item scene.Item) spot {
	for _, arrow := range d.Scene.Arrows {
		if item.ID != "" && arrow.To == item.ID {
			return findNamed(d.Scene, arrow.From)
		}
	}
	for _, name := range []string{item.ID, item.From} {
		was := findNamed(d.before, name)
		if name == "" || was == (spot{}) {
			continue
		}
		if was.placeKey == d.subject.placeKey {
			return spot{}
		}
		if p, ok := placeAt(d.before, was.placeKey); ok && p.Shape == scene.Queue {
			was.index = wholePlace // its items have moved up
		}
		return was
	}
	return spot{}
}

// findFormerLeader returns the node that led before, if the subject is a node that has just become the leader.
// Otherwise it returns the zero spot.
func (d *Diagram) findFormerLeader() spot {
	heir := d.subject.node
	if !d.Scene.Node(heir).Leads || d.before.Node(heir).Leads {
		return spot{}
	}
	if i := slices.IndexFunc(d.before.Nodes, func(n scene.Node) bool { return n.Leads }); i >= 0 {
		return spot{placeKey: placeKey{node: d.before.Nodes[i].Key}}
	}
	return spot{}
}

// isRemovedAt reports whether the step has emptied a slot, which now has item.
func (d *Diagram) isRemovedAt(at spot, item scene.Item) bool {
	old, _ := placeAt(d.before, at.placeKey)
	isGone := item.Look == scene.Absent || item.Look == scene.Deleted
	if !isGone || at.index >= len(old.Items) {
		return false
	}
	before := old.Items[at.index]
	return before.Look != item.Look && !isAbsent(before)
}

// tripClass returns the CSS class of a spot that is an end of the trip. It returns "" if a chapter or a note has set
// its own focus, or if a question hides values that the trip could give away.
func (r *renderer) tripClass(at spot) string {
	switch {
	case r.Focus != nil || r.Hide != nil:
		return ""
	case at == r.trip.from:
		return "trip-from" + textIf(r.trip.to == spot{} && !r.trip.isCheck, " vanishes") + textIf(r.trip.isFirst, " begins")
	case at == r.trip.to:
		return "trip-to" + textIf(r.trip.isCheck, " decides")
	}
	return ""
}
