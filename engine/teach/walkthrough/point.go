package walkthrough

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/quote"
	"interleave/engine/scene"
)

// outlineMark begins a line that lists the places which a part outlines.
const outlineMark = "{{outlines "

// placeName identifies a place of one node or, without a node, of all that have it.
type placeName struct{ node, place string }

// Outlines reports whether the part lists a place in its line {{outlines …}}.
func (p NarratedState) Outlines(n scene.Node, place scene.Place) bool {
	return slices.Contains(p.outlined, placeName{n.Key, place.ID()}) || slices.Contains(p.outlined, placeName{place: place.ID()})
}

func isOutlineLine(line string) bool { return strings.HasPrefix(line, outlineMark) }

// readOutlines adds the places of a line {{outlines …}} to p.
func (p *NarratedState) readOutlines(line string) error {
	for _, name := range splitNames(strings.TrimPrefix(line, outlineMark)) {
		found, err := p.findPlace(name)
		if err != nil {
			return err
		}
		p.outlined = append(p.outlined, found)
	}
	return nil
}

// findPlace resolves a title or a key of a place, which may follow the key of a node: "d3 Merkle tree".
func (p NarratedState) findPlace(name string) (placeName, error) {
	var known []string
	drawing, _ := p.trace.Scene(p.Address.Step)
	for _, n := range drawing.Nodes {
		title, hasNode := strings.CutPrefix(name, n.Key+" ")
		for _, place := range n.Places {
			switch {
			case place.Title != title && !place.IsNamed(title):
				known = append(known, n.Key+" "+place.Title)
			case hasNode:
				return placeName{n.Key, place.ID()}, nil
			default:
				return placeName{place: place.ID()}, nil
			}
		}
	}
	return placeName{}, fmt.Errorf("the stage has no place %s%s", quote.Input(name), engine.Suggest(name, known))
}

// fillPointer fills in the mark {{at TARGET: words}}, whose target is a place or patterns of cells.
func fillPointer(p NarratedState, arg string) (Mark, error) {
	target, words, _ := strings.Cut(arg, ": ")
	if words == "" {
		return Mark{}, errors.New("write a place or cells, a colon, and the words: {{at om2 Table cache: its cache}}")
	}
	if !strings.Contains(target, "/") {
		found, err := p.findPlace(target)
		return Mark{Text: words, Component: found.node, Place: found.place}, err
	}
	for pattern := range strings.FieldsSeq(target) {
		if p.matchingCellKeys(pattern) == nil {
			return Mark{}, p.unknownCellError(pattern)
		}
	}
	return Mark{Text: words, Targets: strings.Join(p.matchingCellKeys(target), " ")}, nil
}
