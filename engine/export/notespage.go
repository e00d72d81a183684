package export

import (
	"github.com/a-h/templ"

	"interleave/engine/render/diagram"
)

// Limits of the steps that a saved walkthrough plays: before one note, and before all of them.
const (
	maxLeadInSteps = 100
	maxPageSteps   = 400
)

// notesPage is a walkthrough as one page that plays without a server.
type notesPage struct {
	shell    // its data has, for each note, the steps that lead up to it
	identity string
	link     string // of the same notes on the server; empty: there is none
	notes    []judgedNote
	legend   templ.Component
}

func (w walkthrough) writeHTML() {
	s := w.source.At.Scenario
	p := notesPage{shell: newShell(s, w.title(), "notes.js"), identity: w.identity, link: w.link}
	p.patch = w.source.judgePatch()
	texts := newTextTable(&p.data, w.out)
	left := maxPageSteps
	var signs diagram.Signs
	for i, n := range w.judgedNotes {
		from := n.State.Step
		if i > 0 {
			from = max(n.from, from-min(left, maxLeadInSteps))
		}
		leadIn, leadInSigns := drawStepsBeforeNote(texts, n, from)
		left -= len(leadIn.Steps)
		signs |= leadInSigns | n.Frame.signs
		p.notes = append(p.notes, n)
		p.data.Runs = append(p.data.Runs, leadIn)
	}
	p.legend = signs.Legend()
	if s.FromFile() {
		p.legend = diagram.TreeLegend(false)
	}
	p.print(w.out, notesDocument(p))
}

// drawStepsBeforeNote draws the steps that lead to a note, beginning at from. The note's own step is left out. It
// also returns the signs that the steps use.
func drawStepsBeforeNote(t *textTable, n judgedNote, from int) (leadIn encodedRun, signs diagram.Signs) {
	leadIn = encodedRun{Steps: []encodedStep{}}
	spliceHeadline := t.newSplicer(markupPieces)
	spliceDiagram := t.newSplicer(markupPieces)
	for step := range t.out.steps(from, n.State.Step-1) {
		f := n.drawFrame(n.id, step)
		leadIn.Steps = append(leadIn.Steps, encodedStep{
			Headline: spliceHeadline(f.renderBanner(n.id + "verdict")),
			Diagram:  spliceDiagram(renderString(f.Diagram)),
		})
		signs |= f.signs
	}
	return leadIn, signs
}
