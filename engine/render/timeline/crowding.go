package timeline

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/engine/render/textwidth"
)

// The server cannot know the width of the lanes. So it fits the dots and their texts into each of several
// widths, and container queries choose among the results.

// widthTiers are those widths. The diagram's style sheet has a query for each.
var widthTiers = []textwidth.Em{18, 22, 24, 26, 28, 32, 36, 40, 44, 48, 52, 56, 60, 64, 68, 72, 76, 84, 96, 108}

const (
	calmBelow    = 32  // narrower lanes have only the texts of the essential names
	leftOverhang = 4.5 // a text may begin above the titles of the lanes
	shiftShare   = 0.5 // of its width, by which a text may leave the middle of its dot, unless it is essential
)

// A label is the text that a name shows in the width tiers from first to last.
type label struct {
	first, last int
	text        string
	shift       float64 // how far the text is moved sideways from its dot
}

func (l label) class() string {
	var classes []string
	if l.first > 0 {
		classes = append(classes, widthTiers[l.first].From())
	}
	if l.last+1 < len(widthTiers) {
		classes = append(classes, widthTiers[l.last+1].Below())
	}
	return strings.Join(classes, " ")
}

// fitNames decides in which tiers each name has its dot and its text. Texts give way before dots do.
func fitNames(names []*name, step int) {
	names, essential := rankNames(names, step)
	for _, n := range names {
		n.brief = n.briefText(names)
	}
	var shown []*name
	for tier, width := range widthTiers {
		for i, n := range names {
			covers := func(other *name) bool { return n.crowds(other, float64(width), i < essential) }
			if n.tier < 0 && !slices.ContainsFunc(shown, covers) {
				n.tier = tier
				shown = append(shown, n)
			}
		}
		shelves := shelveEssentials(names[:essential], step, float64(width))
		if width >= calmBelow {
			for shelf, others := range shownTextsByShelf(names[essential:]) {
				shelves[shelf] = shelveOthers(shelves[shelf], others, float64(width))
			}
		}
		for _, shelf := range shelves {
			for _, p := range shelf {
				p.name.addLabel(label{tier, tier, p.text, math.Round(4*p.shift) / 4})
			}
		}
	}
}

// shelveEssentials places the texts of the essential names, and returns them by shelf. If they do not fit, it
// shortens the cause to "▲ cause", and then also the failure to "✕ failure". The name at the given step is never
// shortened.
func shelveEssentials(names []*name, step int, width float64) (shelves map[int][]placement) {
	for _, brief := range [][]look{nil, {cause}, {cause, failure}} {
		shelves = map[int][]placement{}
		fits := true
		for _, n := range names {
			text := n.text
			count := len(shelves[n.shelf])
			if n.tier < 0 || text == "" {
				continue
			}
			if slices.Contains(brief, n.look) && n.Step != step {
				text = signs[n.look] + string(n.look)
			}
			shelves[n.shelf] = addText(shelves[n.shelf], n, text, width, true)
			mayBeLeftOut := n.look == effect || n.isRemedy
			fits = fits && (len(shelves[n.shelf]) > count || mayBeLeftOut)
		}
		if fits {
			break
		}
	}
	return shelves
}

// shownTextsByShelf groups the names that have both a dot and a text, and keeps their order.
func shownTextsByShelf(names []*name) map[int][]*name {
	groups := map[int][]*name{}
	for _, n := range names {
		if n.tier >= 0 && n.text != "" {
			groups[n.shelf] = append(groups[n.shelf], n)
		}
	}
	return groups
}

// shelveOthers adds the texts of names that are not essential to a shelf. If only a few lack room, it shortens
// a few so that all fit. Otherwise it adds as many whole texts as fit, which read better than a row of fragments.
func shelveOthers(shelf []placement, names []*name, width float64) []placement {
	const mostMissing, mostShortened = 2, 2
	texts := make([]string, len(names))
	fill := func() (filled []placement, missing int) {
		filled = shelf
		for i, n := range names {
			filled = addText(filled, n, texts[i], width, false)
		}
		return filled, len(shelf) + len(names) - len(filled)
	}
	for i, n := range names {
		texts[i] = n.text
	}
	whole, missing := fill()
	if missing == 0 {
		return whole
	}
	if missing > mostMissing {
		return shelveSome(shelf, names, width)
	}

	for i, n := range names {
		texts[i] = n.brief
	}
	best, missing := fill()
	if missing > 0 {
		return shelveSome(shelf, names, width)
	}
	shortened := 0
	for i, n := range names { // the most important gets its whole text back first
		texts[i] = n.text
		if longer, missing := fill(); missing == 0 {
			best = longer
		} else {
			texts[i] = n.brief
			shortened++
		}
	}
	if shortened > mostShortened {
		return shelveSome(shelf, names, width)
	}
	return best
}

// shelveSome adds as many whole texts as fit. It shifts none so far that it seems to name a dot without a text.
func shelveSome(shelf []placement, names []*name, width float64) []placement {
	bare := slices.Clone(names)
	for _, n := range names {
		next := addText(shelf, n, n.text, width, false)
		others := slices.DeleteFunc(slices.Clone(bare), func(other *name) bool { return other == n })
		misleads := func(p placement) bool {
			hasMoved := !slices.Contains(shelf, p)
			return hasMoved && p.isNearerToAny(others, width)
		}
		if len(next) > len(shelf) && !slices.ContainsFunc(next, misleads) {
			shelf = next
			bare = others
		}
	}
	return shelf
}

// rankNames returns at most maxSlots names, with the most important first, and how many of them are
// essential: the one at the step, the first failure, cause and effect, and a remedy. Other turning points follow,
// and then those nearest to the step.
func rankNames(names []*name, step int) (ranked []*name, essential int) {
	const leastEssential = -2
	ranks := map[*name]int{}
	firstRanks := map[look]int{failure: -4, cause: -3, effect: leastEssential}
	for _, n := range names {
		switch {
		case n.Step == step || n.isMoved:
			ranks[n] = -5
		case n.look != plain:
			ranks[n] = cmp.Or(firstRanks[n.look], -1)
		case n.isRemedy && n.text != "":
			ranks[n] = leastEssential
		case n.text == "" || n.isAftermath && n.Step > step:
			ranks[n] = 1
		}
		if !n.isMoved {
			delete(firstRanks, n.look)
		}
		if ranks[n] <= leastEssential {
			essential++
		}
	}
	distance := func(n *name) int { return max(2*(n.Step-step)+1, 2*(step-n.Step)) } // the past wins a tie
	ranked = slices.Clone(names)
	slices.SortStableFunc(ranked, func(a, b *name) int { return cmp.Or(ranks[a]-ranks[b], distance(a)-distance(b)) })
	return ranked[:min(len(ranked), maxSlots)], essential
}

// crowds reports whether two dots are too close for a finger. An essential one may touch the other.
func (n *name) crowds(other *name, width float64, isEssential bool) bool {
	const fingerGap, diagonal = 0.32, 1.15
	distance := math.Abs(n.x-other.x) * width
	touching := (n.dotWidth() + other.dotWidth()) / 2
	switch {
	case isEssential:
		return n.lane == other.lane && distance < touching
	case n.lane == other.lane:
		return distance < touching+fingerGap
	}
	return n.shelf == other.shelf && max(n.lane-other.lane, other.lane-n.lane) == 1 && distance < diagonal
}

// addLabel appends a label for one tier. If the previous tier has the same text and shift, it extends that label
// instead.
func (n *name) addLabel(l label) {
	if i := len(n.labels) - 1; i >= 0 && n.labels[i] == (label{n.labels[i].first, l.first - 1, l.text, l.shift}) {
		n.labels[i].last = l.last
	} else {
		n.labels = append(n.labels, l)
	}
}

// A placement is a text on a shelf. A shelf is the line above a lane in which the texts of its dots stand.
type placement struct {
	name                *name
	text                string
	width, shift, limit float64
}

// isNearerToAny reports whether the text stands nearer to one of some dots on its lane than to its own.
func (p placement) isNearerToAny(dots []*name, width float64) bool {
	middle := p.name.x*width + p.shift
	return slices.ContainsFunc(dots, func(dot *name) bool {
		return dot.lane == p.name.lane && math.Abs(dot.x*width-middle) < math.Abs(p.shift)
	})
}

// addText returns the shelf with one more text, or as it was if that has no room. An essential text may
// push the others any distance, so those must be added first.
func addText(shelf []placement, n *name, text string, width float64, isEssential bool) []placement {
	i, _ := slices.BinarySearchFunc(shelf, n.x, func(p placement, x float64) int { return cmp.Compare(p.name.x, x) })
	added := placement{name: n, text: text, width: n.widthOf(text)}
	added.limit = max(shiftShare*added.width, added.width/2-(1-n.x)*width+textGap)
	next := slices.Insert(slices.Clone(shelf), i, added)
	if !spread(next, width) {
		return shelf
	}
	for i, p := range next {
		if isEssential {
			next[i].limit = max(p.limit, math.Abs(p.shift)+textGap)
		} else if math.Abs(p.shift) > p.limit {
			return shelf
		}
	}
	return next
}

// spread shifts the texts of a shelf as little as it can, so that none overlaps another or sticks out.
// It reports whether they fit.
func spread(shelf []placement, width float64) bool {
	// A cluster is a run of texts that touch.
	type cluster struct {
		count       int
		width, pull float64 // pull is the sum of the left edges that its texts ask for
	}
	left := func(c cluster) float64 { return max(-leftOverhang, min(c.pull/float64(c.count), width-c.width)) }
	var clusters []cluster
	for _, p := range shelf {
		c := cluster{1, p.width, p.name.x*width - p.width/2}
		for last := len(clusters) - 1; last >= 0 && left(clusters[last])+clusters[last].width > left(c); last-- {
			before := clusters[last]
			c = cluster{before.count + c.count, before.width + c.width, before.pull + c.pull - float64(c.count)*before.width}
			clusters = clusters[:last]
		}
		clusters = append(clusters, c)
		if c.width > width+leftOverhang {
			return false
		}
	}
	for _, c := range clusters {
		edge := left(c)
		for i, p := range shelf[:c.count] {
			shelf[i].shift = edge + p.width/2 - p.name.x*width
			edge += p.width
		}
		shelf = shelf[c.count:]
	}
	return true
}
