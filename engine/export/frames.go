package export

import (
	"context"
	"fmt"
	"slices"
	"strings"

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
	annotator *diagram.Annotator
}

// commentaryAt returns the run's commentary at a step.
func (fr frameDrawer) commentaryAt(step int) commentary.Commentary {
	fr.told.Step = step
	return fr.told
}

// drawFrame returns the frame of a step. It outlines the places that a note points at.
func (fr frameDrawer) drawFrame(id string, step int, pointedAt ...notes.Place) frame {
	at := fr.told.Result.At
	drawn := diagram.New(at.Scenario, fr.trace, step, max(0, step-1))
	fr.annotator.Annotate(drawn, step)
	o := diagram.Options{ID: id, Label: strings.TrimSuffix("the system: "+at.Setup.Words(), ": ")}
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
	var all []string
	start := 0
	for i := range len(markup) - 1 {
		if markup[i] == '<' && beginsPiece(markup[i:]) {
			all = append(all, markup[start:i])
			start = i
		}
	}
	return append(all, markup[start:])
}

// beginsPiece reports whether markup begins with one of [pieceStarts]. The first letter of a tag rules out most.
func beginsPiece(markup string) bool {
	for _, tag := range pieceStarts {
		if tag[1] == markup[1] && strings.HasPrefix(markup, tag) {
			return true
		}
	}
	return false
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
