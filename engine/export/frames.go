package export

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/render/commentary"
	"interleave/engine/render/diagram"
	"interleave/engine/sentences"
	"interleave/engine/teach/notes"
)

// pieceStarts are the tags before which the markup of a diagram is cut. Pieces repeat from step to
// step, and between replicas, so the page stores each only once.
var pieceStarts = []string{
	`<div class="node`,
	`<div class="place`,
	`<div class="reach`,
	`<div class="tier`,
	`<div class="row`,
	`<div class="column`,
	`<div class="label`,
	`<li `,
	`<h1`,
	`<strong `,
	`<figure `,
	`<p data-`,
	`<h2`,
	`<a class="beat`,
	`<b class="word`,
	`<p class="heads`,
	`<p class="sent`,
	`<p class="received`,
	`<span class="sr`,
	`<span class="index`,
	`<svg class="wires`,
	`<svg class="pin`,
	`<dfn `,
	`</dfn>`,
	`<b>`,
}

// frame is the diagram and the headline of one step.
type frame struct {
	Diagram templ.Component
	banner  commentary.Banner
	signs   diagram.Signs

	// evidence is the link at the end of the banner's note "In other runs". It is nil if the page shows no findings.
	evidence templ.Component
}

// frameDrawer draws the steps of one run.
type frameDrawer struct {
	told      commentary.Commentary
	trace     engine.Trace
	diagrams  *diagram.Sequence
	annotator *diagram.Annotator
}

func newFrameDrawer(told commentary.Commentary, t engine.Trace) frameDrawer {
	return frameDrawer{told, t, diagram.NewSequence(told.Result.Address.Scenario, t, renderString), diagram.NewAnnotator(told.Result)}
}

// commentaryAt returns the run's commentary at a step.
func (fr frameDrawer) commentaryAt(step int) commentary.Commentary {
	fr.told.Step = step
	return fr.told
}

// drawFrame returns the frame of a step. It outlines the places that a note points at.
func (fr frameDrawer) drawFrame(id string, step int, pointedAt ...notes.Place) frame {
	at := fr.told.Result.Address
	drawn := fr.diagrams.At(step)
	fr.annotator.Annotate(drawn, step)
	o := diagram.Options{ID: id, Label: strings.TrimSuffix("the system: "+at.Setup.Label(), ": ")}
	if len(pointedAt) > 0 {
		cells := notes.Note{Places: pointedAt}.Cells(drawn.Scene)
		o.Focus = func(key string) bool { return slices.Contains(cells, key) }
	}
	b := fr.commentaryAt(step).Banner(drawn)
	b.Text = sentences.Escape(b.Text)
	b.Line = sentences.Escape(b.Line)
	return frame{Diagram: drawn.Render(o), banner: b, signs: drawn.UsedSigns(o)}
}

// verdict returns the frame's headline without its event, which a note has in a line of its own.
func (f frame) verdict() string {
	b := f.banner
	b.Skipped = ""
	if !b.IsOutcome {
		b.Text = ""
	}
	return b.String()
}

// renderBanner returns the frame's headline as HTML.
func (f frame) renderBanner(name string) string {
	f.banner.Name = name
	return renderString(bannerWithEvidence(f.banner, f.evidence))
}

// markupPieces cuts markup so that the parts can be shared.
func markupPieces(markup string) []string {
	all := make([]string, 0, len(markup)/64) // a piece has about a hundred bytes
	start := 0
	for i := range len(markup) - 1 {
		if markup[i] == '<' && beginsPiece(markup[i:]) {
			all = append(all, markup[start:i])
			start = i
		}
	}
	return append(all, markup[start:])
}

// pieceStartsByLetter has the [pieceStarts] by the byte after their "<", which rules out most of them.
var pieceStartsByLetter = sync.OnceValue(func() *[256][]string {
	var tags [256][]string
	for _, tag := range pieceStarts {
		tags[tag[1]] = append(tags[tag[1]], tag)
	}
	return &tags
})

// beginsPiece reports whether markup begins with one of [pieceStarts].
func beginsPiece(markup string) bool {
	return slices.ContainsFunc(pieceStartsByLetter()[markup[1]], func(tag string) bool { return strings.HasPrefix(markup, tag) })
}

func renderString(c templ.Component) string {
	var b strings.Builder
	if err := c.Render(context.Background(), &b); err != nil {
		panic(fmt.Errorf("write a page: %w", err)) // writing into memory does not fail
	}
	return b.String()
}

// computeSplices returns the edits that turn one list into another, in the arguments of
// JavaScript's splice: a position, a number to delete, and what to insert. They apply in order.
func computeSplices(from, to []int) [][]int {
	const lookahead = 24
	var all [][]int
	i, j := 0, 0
	for i < len(from) || j < len(to) {
		if i < len(from) && j < len(to) && from[i] == to[j] {
			i++
			j++
			continue
		}
		deleted, inserted := distanceToNextMatch(from[i:], to[j:], lookahead)
		all = append(all, append([]int{j, deleted}, to[j:j+inserted]...))
		i += deleted
		j += inserted
	}
	return all
}

// distanceToNextMatch returns how much to skip of two lists until they agree again. Without a match
// within the lookahead it skips that much of both.
func distanceToNextMatch(from, to []int, lookahead int) (skipFrom, skipTo int) {
	for distance := 1; distance <= lookahead; distance++ {
		for skipFrom := range distance + 1 {
			if skipTo := distance - skipFrom; skipFrom < len(from) && skipTo < len(to) && from[skipFrom] == to[skipTo] {
				return skipFrom, skipTo
			}
		}
	}
	return min(len(from), lookahead), min(len(to), lookahead)
}
