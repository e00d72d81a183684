package export

import (
	_ "embed"
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine/stage"
	"interleave/static"
)

//go:embed notes.js
var notesScript string

//go:embed notes.css
var notesStyle string

// Limits of the steps that a saved walkthrough plays: before one note, and before all of them.
const (
	maxWaySteps  = 100
	maxPageSteps = 400
)

// notesPage is a walkthrough as one page that plays without a server.
type notesPage struct {
	title, style, script string
	link                 string // of the same notes on the server; empty: there is none
	notes                []judgedNote
	legend               templ.Component
	ways                 scriptData // for each note, the steps that play before its own
}

func (p notesPage) contentSecurityPolicy() string {
	return fmt.Sprintf("default-src 'none'; font-src data:; style-src '%s'; script-src '%s'", contentHash(p.style), contentHash(p.script))
}

func (w walkthrough) formatHTML() string {
	s := w.source.At.Scenario
	p := notesPage{
		title: w.title(),
		style: static.Tokens() + static.Content("stage.css") + notesStyle, script: static.Content("stage.js") + notesScript,
	}
	if w.source.Base != "" {
		p.link = w.link
	}
	texts, left := textTable{&p.ways, map[shownText]int{}}, maxPageSteps
	var signs stage.Signs
	for i, n := range w.judgedNotes {
		from := n.State.Step
		if i > 0 {
			from = max(n.from, from-min(left, maxWaySteps))
		}
		way, waySigns := drawStepsBeforeNote(texts, n, from)
		left, signs = left-len(way.Steps), signs|waySigns|n.Frame.signs
		p.notes, p.ways.Runs = append(p.notes, n), append(p.ways.Runs, way)
	}
	if p.legend = signs.Legend(); s.FromFile() {
		p.style, p.legend = p.style+static.Content("tree.css"), stage.TreeLegend(false)
	}
	return renderString(notesDocument(p))
}

// drawStepsBeforeNote draws the steps from one up to that of a note, which is left out. It also
// returns the signs that they use.
func drawStepsBeforeNote(t textTable, n judgedNote, from int) (way encodedRun, signs stage.Signs) {
	way = encodedRun{Steps: []encodedStep{}}
	var pieces []int
	for step := from; step < n.State.Step; step++ {
		f := n.drawFrame(n.id, step)
		next := t.internAll(markupPieces(renderString(f.Stage)))
		says := fmt.Sprintf("Step %d: %s", step, n.headline(step))
		way.Steps = append(way.Steps, encodedStep{Says: t.intern(shownText{Text: says}), Stage: computeSplices(pieces, next), Verdict: t.intern(shownText{Text: f.verdict()}), Tone: string(f.banner.Tone)})
		pieces, signs = next, signs|f.signs
	}
	return way, signs
}
