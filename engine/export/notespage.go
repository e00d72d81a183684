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

// Limits of the steps that a saved walkthrough plays: before one note, and before all of them.
const (
	maxWaySteps  = 100
	maxPageSteps = 400
)

// notesPage is a walkthrough as one page that plays without a server.
type notesPage struct {
	title, style, script string
	link                 string // of the same notes on the server; empty: there is none
	notes                []noted
	legend               templ.Component
	ways                 stepping // for each note, the steps that play before its own
}

func (p notesPage) policy() string {
	return fmt.Sprintf("default-src 'none'; style-src '%s'; script-src '%s'", sum(p.style), sum(p.script))
}

func (w walkthrough) html() string {
	s := w.source.At.Scenario
	p := notesPage{
		title: w.title(),
		style: static.Tokens() + static.Content("stage.css") + offlineStyle, script: static.Content("stage.js") + notesScript,
	}
	if w.source.Base != "" {
		p.link = w.link
	}
	texts, left := texts{&p.ways, map[word]int{}}, maxPageSteps
	var signs stage.Signs
	for i, n := range w.judged {
		from := n.State.Step
		if i > 0 {
			from = max(n.from, from-min(left, maxWaySteps))
		}
		way, waySigns := newWay(texts, n, from)
		left, signs = left-len(way.Steps), signs|waySigns|n.Frame.signs
		p.notes, p.ways.Runs = append(p.notes, n), append(p.ways.Runs, way)
	}
	if p.legend = signs.Legend(); s.FromFile() {
		p.style, p.legend = p.style+static.Content("tree.css"), stage.TreeLegend(false)
	}
	return renderString(notesDocument(p))
}

// newWay draws the steps from one up to that of a note, which is left out. It also returns the
// signs that they use.
func newWay(t texts, n noted, from int) (way track, signs stage.Signs) {
	way = track{Steps: []mark{}}
	var pieces []int
	for step := from; step < n.State.Step; step++ {
		f := n.draw(step)
		next := t.all(f.pieces())
		says := fmt.Sprintf("Step %d: %s", step, n.headline(step))
		way.Steps = append(way.Steps, mark{Says: t.number(word{Text: says}), Stage: splices(pieces, next), Verdict: t.number(word{Text: f.Verdict}), Tone: f.Tone})
		pieces, signs = next, signs|f.signs
	}
	return way, signs
}
