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
	"interleave/engine/timeline"
	"interleave/static"
)

// offlinePageData holds a run for one page that steps without a server. The shown step is in the
// markup, so it can be read without the script, and the other steps are data.
type offlinePageData struct {
	sheet
	Style, Script string
	Policy        string // lets those two run and nothing be loaded
	Lanes         []lane
	Data          scriptData
	At, Len       int
	Property      *engine.Definition // that an opened trace violates, or nil
}

// lane is one run of the page: the only one, or one of two.
type lane struct {
	Name   string
	Wrong  []string // what is broken at the step that is shown
	Now    string   // its event in words
	Frame  frame
	Track  timeline.Track
	Legend templ.Component
	Parts  []valueTable
}

// valueTable shows the values of the components of one kind side by side.
type valueTable struct {
	Heads []string
	Rows  []valueRow
}

type valueRow struct {
	Group string // title of the table that it begins; empty: it goes on
	Label string
	Cells []valueCell
}

// valueCell is a value at the step that is shown, with its number in the run.
type valueCell struct {
	N    int
	Word shownText
}

// shownText is a text that a reader is shown; a bare one stands for no value.
type shownText struct {
	Text string
	Bare bool
}

// scriptData holds the runs that the page's script steps through. Each text is stored once.
type scriptData struct {
	Texts []string     `json:"texts"`
	Bare  []int        `json:"bare"` // texts that stand for no value
	Runs  []encodedRun `json:"runs"`
}

// encodedRun is one run, with numbers in place of its texts.
type encodedRun struct {
	Start []int         `json:"start"` // of each cell
	Steps []encodedStep `json:"steps"` // the start first
}

// encodedStep describes one step by numbers of texts: its event in words, each cell that it changes
// followed by the new text, what is broken after it, and what was sent and logged.
type encodedStep struct {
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

func formatHTML(r *replayedRun) string { return renderString(offlinePage(newOfflinePageData(r))) }

func newOfflinePageData(r *replayedRun) offlinePageData {
	p := offlinePageData{sheet: r.buildSheet(), Style: static.Tokens() + static.Content("stage.css") + offlineStyle, Script: static.Content("stage.js") + static.Content("timeline.js") + offlineScript, At: r.at.Step, Len: r.Trace.Len()}
	if r.at.Scenario.FromFile() {
		p.Style += static.Content("tree.css")
		p.Property = r.at.Scenario.Definition
	}
	p.Policy = fmt.Sprintf("default-src 'none'; font-src data:; style-src '%s'; script-src '%s'", contentHash(p.Style), contentHash(p.Script))
	texts := textTable{&p.Data, map[shownText]int{}}
	p.addRun(texts, r.account)
	if r.Second != nil {
		p.addRun(texts, r.account.Second)
	}
	return p
}

// timeline returns the timeline of the page's runs. The script moves its cursor.
func (p offlinePageData) timeline() templ.Component {
	d := timeline.Drawing{Step: p.At, Last: p.Len, Control: stepAnchor, Slider: offlineSlider(p.At, p.Len)}
	for _, l := range p.Lanes {
		if len(p.Lanes) > 1 {
			l.Track.Caption = l.Name
		}
		d.Tracks = append(d.Tracks, l.Track)
	}
	return d.Render()
}

// contentHash returns the hash by which a Content-Security-Policy allows a style or a script.
func contentHash(text string) string {
	h := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(h[:])
}

// textTable gives each text one number.
type textTable struct {
	data    *scriptData
	numbers map[shownText]int
}

func (t textTable) intern(w shownText) int {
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

func (t textTable) internAll(lines []string) []int {
	var all []int
	for _, l := range lines {
		all = append(all, t.intern(shownText{Text: l}))
	}
	return all
}

// addRun puts a run on the page. A model's view has the same cells at every step.
func (p *offlinePageData) addRun(t textTable, account *analysis.Account) {
	r, forecast := account.Run(), account.Forecast.ForPages()
	s, trace := r.Setup.Scenario(), r.Trace
	var track timeline.Track
	if forecast != nil {
		track.Run = timeline.OfForecast(forecast)
	} else {
		track.Run = timeline.OfTrace(s, trace)
	}
	k, band, id := encodedRun{}, track.Run.Band(trace.Len()), fmt.Sprint("run", len(p.Lanes), "-")
	var now, pieces []int
	frames, signs := newFrameDrawer(account, band), band.Signs()
	for n := range trace.Steps {
		m := encodedStep{Says: t.intern(shownText{Text: stepHeadline(trace, forecast, n)}), Wrong: t.internAll(violationLines(r, n)), Log: t.internAll(messageAndLogLines(s, trace, n))}
		f := frames.drawFrame(id, n)
		signs |= f.signs
		next := t.internAll(f.markupPieces())
		m.Stage, m.Verdict, m.Tone, pieces = computeSplices(pieces, next), t.intern(shownText{Text: f.Verdict}), f.Tone, next
		for i, w := range cellTexts(trace.View(n)) {
			switch text := t.intern(w); {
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
	p.Lanes = append(p.Lanes, lane{r.Setup.Words(), violationLines(r, p.At), stepHeadline(trace, forecast, p.At), frames.drawFrame(id, p.At), track, legend, valueTables(trace.View(p.At))})
}

// stepHeadline is like stepSentence, but says what a model does instead of an event that cannot
// happen.
func stepHeadline(t engine.Trace, forecast *analysis.Forecast, n int) string {
	if forecast == nil || t.Steps[n].Happened() {
		return stepSentence(t, n)
	}
	return sentences.Escape(forecast.Headline(n))
}

// stepSentence returns step n as a sentence, with the reason if its event did not happen.
func stepSentence(t engine.Trace, n int) string {
	switch {
	case n == 0:
		return "the start"
	case !t.Steps[n].Happened():
		return sentences.Escape(t.PageWords(n).Sentence + ": " + didNotHappen + t.Steps[n].Reason)
	}
	return sentences.Escape(t.PageWords(n).Sentence)
}

func violationLines(r *analysis.Run, n int) []string {
	var all []string
	for _, v := range r.Violations(n) {
		all = append(all, sentences.Escape(v.Title+": "+v.Reason))
	}
	return all
}

// messageAndLogLines returns a line for each message and each log line of step n.
func messageAndLogLines(s *engine.Scenario, t engine.Trace, n int) []string {
	var all []string
	for _, p := range t.Passages(n) {
		all = append(all, sentences.Escape(s.PassageLine(p)))
	}
	for _, l := range t.Steps[n].Effects.Log {
		all = append(all, s.Written(l))
	}
	return all
}

// cellTexts returns the values of a view in the order of its cells.
func cellTexts(v engine.View) []shownText {
	var all []shownText
	for c := range v.Cells() {
		all = append(all, cellText(*c.Cell))
	}
	return all
}

func cellText(c engine.Cell) shownText {
	return shownText{sentences.Escape(c.Said()), c.Value != c.Said() || engine.Bare(c.Value)}
}

// valueTables returns a table for each kind of component in a view.
func valueTables(v engine.View) []valueTable {
	numbers := map[string]int{}
	for i, c := range v.Values() {
		numbers[c.Key] = i
	}
	var all []valueTable
	for _, kind := range v.Kinds() {
		panels, rows := v.Aligned(kind)
		var p valueTable
		for _, panel := range panels {
			p.Heads = append(p.Heads, sentences.Escape(panel.Title))
		}
		for n, row := range rows {
			l := valueRow{Label: sentences.Escape(row.Label())}
			for i, c := range row.Cells {
				l.Cells = append(l.Cells, valueCell{numbers[panels[i].Key+"/"+row.Key], cellText(c)})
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
