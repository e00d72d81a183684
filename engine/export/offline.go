package export

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/static"
)

// offline is a run as one page that steps without a server. The page has the step that was
// shown as it is, so it can be read without its script too; the rest is data.
type offline struct {
	sheet
	Style, Script string
	Policy        string // lets those two run and nothing be loaded
	Lanes         []lane
	Data          stepping
	At, Len       int
}

// lane is one run of the page: the only one, or one of two.
type lane struct {
	Name   string
	Wrong  []string // what is broken at the step that is shown
	Now    string   // its event in words
	Frame  frame
	Band   *stage.Band
	Legend templ.Component
	Parts  []part
}

// part is components of a kind side by side.
type part struct {
	Heads []string
	Rows  []line
}

type line struct {
	Group string // title of the table that it begins; empty: it goes on
	Label string
	Cells []cell
}

// cell is a value by its number in the run, as it is at the step that is shown.
type cell struct {
	N    int
	Word word
}

// word is a text that a reader is shown; a bare one stands for no value.
type word struct {
	Text string
	Bare bool
}

// stepping is what the script steps through. Texts stand in it once.
type stepping struct {
	Texts []string `json:"texts"`
	Bare  []int    `json:"bare"` // texts that stand for no value
	Runs  []track  `json:"runs"`
}

// track is one run in numbers of texts.
type track struct {
	Start []int  `json:"start"` // of each cell
	Steps []mark `json:"steps"` // the start first
}

// mark is what one step has: its event in words, the cells that it changes, each followed
// by its new text, what is broken after it, and what was sent and logged.
type mark struct {
	Says  int   `json:"s"`
	Cells []int `json:"c,omitempty"`
	Wrong []int `json:"w,omitempty"`
	Log   []int `json:"l,omitempty"`

	Stage   [][]int `json:"p,omitempty"` // splices of the stage's pieces
	Verdict int     `json:"v"`
	Tone    string  `json:"t,omitempty"`
}

var (
	//go:embed offline.css
	offlineStyle string
	//go:embed offline.js
	offlineScript string
)

func html(r *run) string { return renderString(offlinePage(newOffline(r))) }

func newOffline(r *run) offline {
	p := offline{sheet: r.sheet(), Style: static.Tokens() + static.Content("stage.css") + offlineStyle, Script: static.Content("stage.js") + offlineScript, At: r.at.Step, Len: r.Trace.Len()}
	if r.at.Scenario.FromFile() {
		p.Style += static.Content("tree.css")
	}
	p.Policy = fmt.Sprintf("default-src 'none'; style-src '%s'; script-src '%s'", sum(p.Style), sum(p.Script))
	texts := texts{&p.Data, map[word]int{}}
	p.add(texts, r.account)
	if r.Second != nil {
		p.add(texts, r.account.Second)
	}
	return p
}

// sum names a style or a script in a policy.
func sum(text string) string {
	h := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(h[:])
}

// texts gives each text one number.
type texts struct {
	data    *stepping
	numbers map[word]int
}

func (t texts) number(w word) int {
	n, there := t.numbers[w]
	if !there {
		n = len(t.data.Texts)
		t.numbers[w], t.data.Texts = n, append(t.data.Texts, w.Text)
		if w.Bare {
			t.data.Bare = append(t.data.Bare, n)
		}
	}
	return n
}

func (t texts) all(lines []string) []int {
	var all []int
	for _, l := range lines {
		all = append(all, t.number(word{Text: l}))
	}
	return all
}

// add puts a run on the page. A model's view has the same cells at every step.
func (p *offline) add(t texts, account *analysis.Account) {
	r, forecast := account.Run(), account.Forecast
	s, trace := r.Setup.Scenario(), r.Trace
	k, band, id := track{}, stage.NewBand(s, trace), fmt.Sprint("run", len(p.Lanes), "-")
	if forecast != nil {
		band = stage.NewOutcomeBand(forecast, trace.Len())
	}
	var now, pieces []int
	frames, signs := newFramer(account, band), band.Signs()
	for n := range trace.Steps {
		m := mark{Says: t.number(word{Text: headline(trace, forecast, n)}), Wrong: t.all(violationLines(r, n)), Log: t.all(heard(s, trace, n))}
		f := frames.frame(id, n)
		signs |= f.signs
		next := t.all(f.pieces())
		m.Stage, m.Verdict, m.Tone, pieces = splices(pieces, next), t.number(word{Text: f.Verdict}), f.Tone, next
		for i, w := range wordsOf(trace.View(n)) {
			switch text := t.number(w); {
			case n == 0:
				now = append(now, text)
			case i < len(now) && now[i] != text:
				now[i] = text
				m.Cells = append(m.Cells, i, text)
			}
		}
		if n == 0 {
			k.Start = append(k.Start, now...)
		}
		k.Steps = append(k.Steps, m)
	}
	p.Data.Runs = append(p.Data.Runs, k)
	legend := signs.Legend()
	if s.FromFile() {
		legend = stage.TreeLegend(false)
	}
	p.Lanes = append(p.Lanes, lane{r.Setup.Words(), violationLines(r, p.At), headline(trace, forecast, p.At), frames.frame(id, p.At), band, legend, parts(trace.View(p.At))})
}

// headline is like happening, but says what a model does instead of an event that cannot happen.
func headline(t engine.Trace, forecast *analysis.Forecast, n int) string {
	if forecast == nil || t.Steps[n].Happened() {
		return happening(t, n)
	}
	return sentences.Escape(forecast.Headline(n))
}

// happening is a step in a sentence.
func happening(t engine.Trace, n int) string {
	switch {
	case n == 0:
		return "the start"
	case !t.Steps[n].Happened():
		return sentences.Escape(t.Words(n).Sentence + ": " + didNotHappen + t.Steps[n].Reason)
	}
	return sentences.Escape(t.Words(n).Sentence)
}

func violationLines(r *analysis.Run, n int) []string {
	var all []string
	for _, v := range r.Violations(n) {
		all = append(all, sentences.Escape(v.Title+": "+v.Reason))
	}
	return all
}

// heard is what a step sends and logs.
func heard(s *engine.Scenario, t engine.Trace, n int) []string {
	var all []string
	for _, p := range t.Passages(n) {
		all = append(all, sentences.Escape(s.PassageLine(p)))
	}
	for _, l := range t.Steps[n].Effects.Log {
		all = append(all, s.Written(l))
	}
	return all
}

// wordsOf are the values of a view in the order of its cells.
func wordsOf(v engine.View) []word {
	var all []word
	for c := range v.Cells() {
		all = append(all, wordOf(*c.Cell))
	}
	return all
}

func wordOf(c engine.Cell) word {
	return word{sentences.Escape(c.Said()), c.Value != c.Said() || engine.Bare(c.Value)}
}

// parts are the components of a view by their kind.
func parts(v engine.View) []part {
	numbers := map[string]int{}
	for i, c := range v.Values() {
		numbers[c.Key] = i
	}
	var all []part
	for _, kind := range v.Kinds() {
		panels, rows := v.Aligned(kind)
		var p part
		for _, panel := range panels {
			p.Heads = append(p.Heads, sentences.Escape(panel.Title))
		}
		for n, row := range rows {
			l := line{Label: sentences.Escape(row.Label())}
			for i, c := range row.Cells {
				l.Cells = append(l.Cells, cell{numbers[panels[i].Key+"/"+row.Key], wordOf(c)})
			}
			if n == 0 || row.Table != rows[n-1].Table {
				l.Group = row.Table
			}
			p.Rows = append(p.Rows, l)
		}
		all = append(all, p)
	}
	return all
}
