package export

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/analysis"
	"interleave/engine/notes"
	"interleave/engine/sentences"
	"interleave/engine/stage"
)

// pieceStarts are the tags before which the markup of a stage is cut. Pieces repeat from step to
// step, and between replicas, so the page stores each only once.
var pieceStarts = []string{
	`<div class="node`, `<div class="place`, `<div class="reach`, `<div class="tier`, `<div class="row`, `<div class="column`, `<div class="label`,
	`<li `, `<h1`, `<strong `, `<figure `, `<p data-`, `<a class="beat`, `<b class="word`, `<p class="heads`, `<p class="sent`, `<p class="received`,
	`<span class="sr`, `<span class="index`, `<svg class="wires`, `<svg class="pin`,
}

// frame is one step of a run without a story: under a note, or of an opened file.
type frame struct {
	Stage   templ.Component
	Tone    string // "ok", "warn", "bad" or ""
	Verdict string
	signs   stage.Signs
}

// frameDrawer draws the steps of one run.
type frameDrawer struct {
	run       *analysis.Run
	forecast  *analysis.Forecast // nil for an opened file
	band      *stage.Band
	annotator *stage.Annotator
}

func newFrameDrawer(account *analysis.Account, band *stage.Band) frameDrawer {
	return frameDrawer{account.Run(), account.Forecast.ForPages(), band, stage.NewAnnotator(account)}
}

// drawFrame returns the stage and the verdict of a step. It outlines the places that a note points at.
func (fr frameDrawer) drawFrame(id string, step int, pointedAt ...notes.Place) frame {
	r, forecast, band := fr.run, fr.forecast, fr.band
	drawn := stage.New(r.Setup.Scenario(), r.Trace, step, max(0, step-1))
	fr.annotator.Annotate(drawn, step)
	o := stage.Options{ID: id, Label: "the system: " + r.Setup.Words()}
	if len(pointedAt) > 0 {
		cells := notes.Note{Places: pointedAt}.Cells(drawn.Scene)
		o.Focus = func(key string) bool { return slices.Contains(cells, key) }
	}
	f := frame{Stage: drawn.Render(o), signs: drawn.UsedSigns(o)}
	v, isBroken := r.ViolationAt(step)
	switch {
	case forecast != nil && r.Status() != analysis.Unchecked:
		agreement, differ := band.Agreement(step, drawn.Scene.Outlook)
		agreement = strings.TrimSpace(band.DifferenceMark(step) + " " + agreement)
		f.Tone, f.Verdict = toneAndVerdictOfStep(forecast, step, agreement, differ)
	case isBroken:
		f.Tone, f.Verdict = "bad", "✕ "+sentences.Headline(v.Reason, v.Title)
	case r.Setup.Scenario().Origin.HasRules() && r.Status() != analysis.Unchecked:
		verdict, differ := band.Agreement(step, drawn.Scene.Outlook)
		f.Tone, f.Verdict = "ok", "✓ "+verdict
		if differ {
			f.Tone, f.Verdict = "warn", "≠ "+verdict
		}
	}
	return f
}

// toneAndVerdictOfStep returns the tone and the sentence for a step of a model. It uses agreement
// if the forecast has nothing to say of the step.
func toneAndVerdictOfStep(f *analysis.Forecast, step int, agreement string, differ bool) (tone, verdict string) {
	sign, line := f.Sign(step), f.Now(step)
	if line == "" && (differ || f.At(step) == analysis.Decided) {
		return "", agreement
	}
	tone = map[analysis.Sign]string{analysis.Good: "ok", analysis.Warning: "warn", analysis.Bad: "bad"}[sign]
	if sign == analysis.Bad && f.At(step) != analysis.Harm {
		tone = "warn" // the harm is ahead, or the data is right again
	}
	return tone, strings.TrimSpace(string(sign) + " " + cmp.Or(line, agreement))
}

// markupPieces cuts markup so that the parts can be shared.
func markupPieces(markup string) []string {
	var all []string
	start := 0
	for i := range len(markup) {
		if markup[i] == '<' && slices.ContainsFunc(pieceStarts, func(tag string) bool { return strings.HasPrefix(markup[i:], tag) }) {
			all, start = append(all, markup[start:i]), i
		}
	}
	return append(all, markup[start:])
}

func renderString(c templ.Component) string {
	var b strings.Builder
	if err := c.Render(context.Background(), &b); err != nil {
		panic(fmt.Errorf("write a page: %w", err)) // into memory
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
			i, j = i+1, j+1
			continue
		}
		deleted, inserted := distanceToNextMatch(from[i:], to[j:], lookahead)
		all = append(all, append([]int{j, deleted}, to[j:j+inserted]...))
		i, j = i+deleted, j+inserted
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
