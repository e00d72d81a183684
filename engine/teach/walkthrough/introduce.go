package walkthrough

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/quote"
	"interleave/engine/scene"
)

// introduceMark begins a line that names what the diagram shows from here on:
//
//	{{introduces Raft log, flushed, scm}}
const introduceMark = "{{introduces "

// omitMark begins a line of the first chapter. The line lists the places and nodes that the diagram leaves out,
// except in the chapters for maintainers.
const omitMark = "{{omits "

// drawMark begins a line that lists everything that the diagram draws from this chapter on.
const drawMark = "{{draws "

// placePrefix distinguishes the key of a place from the name of a mark, which may be the same text.
const placePrefix = "place "

// Omits reports whether the diagram leaves a place out and keeps no space for it.
func (p NarratedState) Omits(place scene.Place) bool {
	return slices.Contains(p.omitted, placePrefix+place.ID()) || p.drawn != nil && !slices.Contains(p.drawn, placePrefix+place.ID())
}

// OmitsNode reports whether the diagram leaves a node out and keeps no space for it.
func (p NarratedState) OmitsNode(n scene.Node) bool {
	namesNodes := slices.ContainsFunc(p.drawn, func(key string) bool { return !strings.HasPrefix(key, placePrefix) })
	return slices.Contains(p.omitted, n.Key) || namesNodes && !slices.Contains(p.drawn, n.Key)
}

// Drawn returns the places of a node that the diagram does not omit, in the order of a line {{draws …}}. An arrow
// remains only if it still leads to the same place, directly or through queues that the line has put between the two.
func (p NarratedState) Drawn(n scene.Node) []scene.Place {
	places := slices.DeleteFunc(slices.Clone(n.Places), p.Omits)
	position := func(place scene.Place) int { return slices.Index(p.drawn, placePrefix+place.ID()) }
	slices.SortStableFunc(places, func(a, b scene.Place) int { return position(a) - position(b) })
	hasArrow := make([]bool, len(places))
	for from, place := range places {
		to := slices.IndexFunc(places, func(next scene.Place) bool { return followsIn(n, place, next) })
		if to <= from || slices.ContainsFunc(places[from:to], func(passed scene.Place) bool { return !passed.Flows }) {
			continue
		}
		for i := from; i < to; i++ {
			hasArrow[i] = true
		}
	}
	for i, place := range places {
		if isLast := place.ID() == n.Places[len(n.Places)-1].ID(); !isLast {
			places[i].Flows = hasArrow[i]
		}
		places[i].Descends = place.Descends && (!p.IsArranged() || len(places) == len(n.Places))
	}
	return places
}

// followsIn reports whether a node has next right after place.
func followsIn(n scene.Node, place, next scene.Place) bool {
	i := 1 + slices.IndexFunc(n.Places, func(p scene.Place) bool { return p.ID() == place.ID() })
	return i < len(n.Places) && n.Places[i].ID() == next.ID()
}

// IsArranged reports whether a line {{draws …}} has chosen what the diagram omits.
func (p NarratedState) IsArranged() bool { return p.drawn != nil }

// keepArrangements lets a line {{draws …}} apply to the following main chapters too, until one has its own line. A
// summary does not inherit the line.
func (w *Walkthrough) keepArrangements() {
	var drawn []string
	for i := range w.Chapters[:w.Main()] {
		c := &w.Chapters[i]
		if own := c.First().drawn; own != nil || c.Summary {
			drawn = own
		}
		c.eachPart(func(p *NarratedState) { p.drawn = drawn })
	}
}

// eachPart calls visit with each state of the chapter.
func (c *Chapter) eachPart(visit func(*NarratedState)) {
	visit(&c.Before)
	visit(&c.Shown)
	for i := 0; c.Move != nil && i < len(c.Move.Detours); i++ {
		visit(&c.Move.Detours[i].NarratedState)
	}
	for i := 0; c.Experiment != nil && i < len(c.Experiment.Trials); i++ {
		visit(&c.Experiment.Trials[i].NarratedState)
	}
}

// WithoutOmitted returns a function that removes from a scene the nodes and places that the main
// part of a scenario's walkthrough omits. It plays nothing.
func WithoutOmitted(s *engine.Scenario) func(scene.Scene) scene.Scene {
	var names []string
	if r, _, err := parseStoryFile(s, walkthroughFile); err == nil && len(r.blocks) > 0 {
		for line := range strings.Lines(r.blocks[0].Text) {
			if list, ok := strings.CutPrefix(strings.TrimSpace(line), omitMark); ok {
				names = append(names, splitNames(list)...)
			}
		}
	}
	isOmitted := func(p scene.Place) bool {
		return slices.Contains(names, p.Title) || slices.ContainsFunc(names, p.IsNamed)
	}
	return func(drawing scene.Scene) scene.Scene {
		drawing.Nodes = slices.DeleteFunc(slices.Clone(drawing.Nodes), func(n scene.Node) bool { return slices.Contains(names, n.Key) })
		for i, n := range drawing.Nodes {
			drawing.Nodes[i].Places = slices.DeleteFunc(slices.Clone(n.Places), isOmitted)
		}
		return drawing
	}
}

// splitNames returns the names in the rest of a mark, such as "Raft log, scm}}".
func splitNames(list string) []string {
	names := strings.Split(strings.TrimSuffix(list, "}}"), ",")
	for i, name := range names {
		names[i] = strings.TrimSpace(name)
	}
	return names
}

// IsBlank reports whether a place of a node has not been introduced yet.
func (p NarratedState) IsBlank(n scene.Node, place scene.Place) bool {
	return slices.Contains(p.blank, n.Key) || slices.Contains(p.blank, placePrefix+place.ID())
}

// Introduces reports whether the part names a place among those that it introduces.
func (p NarratedState) Introduces(place scene.Place) bool {
	return slices.Contains(p.introduces, placePrefix+place.ID())
}

// IsBlankMark reports whether a mark under a place has not been introduced yet.
func (p NarratedState) IsBlankMark(m scene.Mark) bool {
	return slices.Contains(p.blank, labelWithoutNumber(m))
}

// labelWithoutNumber returns the label of a mark without its number.
func labelWithoutNumber(m scene.Mark) string { return strings.TrimRight(m.Label, " 0123456789–") }

// readIntroducedAndOmitted records in p the names that the blocks from..to-1 introduce, omit or outline. It
// is an error if the diagram of p lacks one of them.
func (r reader) readIntroducedAndOmitted(p *NarratedState, from, to int) error {
	for i := from; i < to; i++ {
		for line := range strings.Lines(r.blocks[i].Text) {
			line = strings.TrimSpace(line)
			if isOutlineLine(line) {
				if err := p.readOutlines(line); err != nil {
					return r.errorAtLine(i, i+1, line, err)
				}
			}
			names := &p.introduces
			list, ok := strings.CutPrefix(line, introduceMark)
			if !ok {
				names = &p.drawn
				list, ok = strings.CutPrefix(line, drawMark)
			}
			if !ok && i == 0 {
				names = &p.omitted
				list, ok = strings.CutPrefix(line, omitMark)
			}
			if !ok {
				continue
			}
			for _, name := range splitNames(list) {
				key, err := p.resolveDiagramName(name)
				if patched, ok := p.Address.Scenario.Patched(); err != nil && ok && names == &p.drawn {
					if other, missing := NewPart(address.Of(p.Address.Scenario, patched, nil), "").resolveDiagramName(name); missing == nil {
						key = other
						err = nil
					}
				}
				if err != nil {
					return r.errorAtLine(i, i+1, line, err)
				}
				*names = append(*names, key)
			}
		}
	}
	return nil
}

// resolveDiagramName returns the key of the node or place, or the name of the mark, that a story's
// name refers to. A story may name a place by its title or its key, so that a reworded title need
// not change it.
func (p NarratedState) resolveDiagramName(name string) (string, error) {
	var titles, others []string
	key := ""
	drawing, _ := p.trace.Scene(p.Address.Step)
	for _, n := range drawing.Nodes {
		others = append(others, n.Key)
		for _, place := range n.Places {
			titles = append(titles, place.Title)
			if place.Title == name || key == "" && place.IsNamed(name) {
				key = placePrefix + place.ID()
			}
			for _, m := range place.Marks {
				others = append(others, labelWithoutNumber(m))
			}
		}
	}
	switch {
	case slices.Contains(others, name) && !slices.Contains(titles, name):
		return name, nil
	case key != "":
		return key, nil
	}
	known := slices.Compact(slices.Sorted(slices.Values(append(titles, others...))))
	return "", fmt.Errorf("the stage has no %s: write one of %s", quote.Input(name), strings.Join(known, ", "))
}

// hideUntilIntroduced marks as blank, in each part, the names that only a later part introduces.
// What a chapter introduces before the reader's turn stays visible after it.
func (w *Walkthrough) hideUntilIntroduced() {
	var later []string
	omitted := w.Chapters[0].First().omitted
	without := func(names ...[]string) []string {
		drawn := slices.Concat(names...)
		return slices.DeleteFunc(slices.Clone(later), func(name string) bool { return slices.Contains(drawn, name) })
	}
	for i := range slices.Backward(w.Chapters) {
		c := &w.Chapters[i]
		if !c.Maintainers {
			c.Before.omitted = omitted
			c.Shown.omitted = omitted
		}
		c.Shown.blank = without(c.Before.introduces, c.Shown.introduces)
		later = append(later, c.Shown.introduces...)
		c.Before.blank = without(c.Before.introduces)
		if c.Move != nil {
			for j := range c.Move.Detours {
				d := &c.Move.Detours[j]
				d.blank = without(c.Before.introduces, d.changedPlacesInText())
				d.omitted = c.Before.omitted
			}
		}
		if c.Experiment != nil {
			c.eachPart(func(p *NarratedState) {
				p.blank = c.Before.blank
				p.omitted = c.Before.omitted
			})
		}
		later = append(later, c.Before.introduces...)
	}
}

// changedPlacesInText returns the keys of the places that the detour changes and whose cells its
// text mentions. The reader sees these even before the chapter that introduces them.
func (d *Detour) changedPlacesInText() (keys []string) {
	told, _ := d.Told()
	start, _ := d.trace.Scene(d.From)
	end, _ := d.trace.Scene(d.Address.Step)
	for _, n := range end.Nodes {
		for _, place := range n.Places {
			isTold := slices.ContainsFunc(place.AllCells(), func(key string) bool { return slices.Contains(told, key) })
			if isTold && !reflect.DeepEqual(place.Items, start.Node(n.Key).Place(place.Title).Items) {
				keys = append(keys, placePrefix+place.ID())
			}
		}
	}
	return keys
}

// Unseen returns the cells that the text of a part mentions, although all places that show them are
// blank or omitted.
func (p NarratedState) Unseen() []string {
	told, _ := p.Told()
	drawing, _ := p.trace.Scene(p.Address.Step)
	isDrawn := map[string]bool{}
	for _, n := range drawing.Nodes {
		for _, place := range n.Places {
			isHidden := p.IsBlank(n, place) || p.Omits(place) || p.OmitsNode(n)
			for _, key := range place.AllCells() {
				isDrawn[key] = isDrawn[key] || !isHidden
			}
		}
	}
	return slices.DeleteFunc(told, func(key string) bool {
		drawn, hasPlace := isDrawn[key]
		return drawn || !hasPlace
	})
}
