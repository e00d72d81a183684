package export

import (
	"cmp"
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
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
	Name  string
	Wrong []string // what is broken at the step that is shown
	Now   string   // its event in words
	Parts []part
}

// part is components of a kind side by side.
type part struct {
	Heads       []string
	Rows, Still []line // what varies in the run; what stays the same all the time
}

// still says what is folded away.
func (p part) still() string {
	return fmt.Sprintf("%s: %d that stay the same in this run", strings.Join(p.Heads, ", "), len(p.Still))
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
}

var (
	//go:embed offline.css
	offlineStyle string
	//go:embed offline.js
	offlineScript string
)

func html(r *run) string {
	p := offline{sheet: r.sheet(), Style: static.Tokens() + offlineStyle, Script: offlineScript, At: r.at.Step, Len: r.Trace.Len()}
	p.Policy = fmt.Sprintf("default-src 'none'; style-src '%s'; script-src '%s'", sum(p.Style), sum(p.Script))
	texts := texts{&p.Data, map[word]int{}}
	p.add(texts, r.Run)
	if r.Second != nil {
		p.add(texts, r.Second)
	}
	var b strings.Builder
	if err := offlinePage(p).Render(context.Background(), &b); err != nil {
		panic(fmt.Errorf("write a page: %w", err)) // into memory
	}
	return b.String()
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
func (p *offline) add(t texts, r *analysis.Run) {
	s, trace := r.Setup.Scenario(), r.Trace
	k, varies := track{}, map[int]bool{}
	var now []int
	for n := range trace.Steps {
		m := mark{Says: t.number(word{Text: happening(trace, n)}), Wrong: t.all(violationLines(r, n)), Log: t.all(heard(s, trace, n))}
		for i, w := range wordsOf(trace.View(n)) {
			switch text := t.number(w); {
			case n == 0:
				now = append(now, text)
			case i < len(now) && now[i] != text:
				now[i], varies[i] = text, true
				m.Cells = append(m.Cells, i, text)
			}
		}
		if n == 0 {
			k.Start = append(k.Start, now...)
		}
		k.Steps = append(k.Steps, m)
	}
	p.Data.Runs = append(p.Data.Runs, k)
	p.Lanes = append(p.Lanes, lane{r.Setup.Words(), violationLines(r, p.At), happening(trace, p.At), parts(trace.View(p.At), varies)})
}

// happening is a step in a sentence.
func happening(t engine.Trace, n int) string {
	switch {
	case n == 0:
		return "the start"
	case !t.Steps[n].Happened():
		return t.Words(n).Sentence + ": " + didNotHappen + t.Steps[n].Reason
	}
	return t.Words(n).Sentence
}

func violationLines(r *analysis.Run, n int) []string {
	var all []string
	for _, v := range r.Violations(n) {
		all = append(all, v.Title+": "+v.Reason)
	}
	return all
}

// heard is what a step sends and logs.
func heard(s *engine.Scenario, t engine.Trace, n int) []string {
	var all []string
	for _, m := range t.Steps[n].Effects.Messages {
		all = append(all, s.Sent(m))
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

func wordOf(c engine.Cell) word { return word{c.Said(), c.Value != c.Said() || engine.Bare(c.Value)} }

// parts are the components of a view by their kind; those in which nothing varies come last.
func parts(v engine.View, varies map[int]bool) []part {
	numbers := map[string]int{}
	for i, c := range v.Values() {
		numbers[c.Key] = i
	}
	var all []part
	for _, kind := range v.Kinds() {
		panels, rows := v.Aligned(kind)
		var p part
		titles := map[*[]line]string{} // of the table that a list of rows has come to
		for _, panel := range panels {
			p.Heads = append(p.Heads, panel.Title)
		}
		for _, row := range rows {
			l, moves := line{Label: row.Label()}, row.Differs
			for i, c := range row.Cells {
				n := numbers[panels[i].Key+"/"+row.Key]
				l.Cells, moves = append(l.Cells, cell{n, wordOf(c)}), moves || varies[n]
			}
			into := &p.Still
			if moves {
				into = &p.Rows
			}
			if row.Table != titles[into] {
				l.Group, titles[into] = row.Table, row.Table
			}
			*into = append(*into, l)
		}
		all = append(all, p)
	}
	slices.SortStableFunc(all, func(a, b part) int { return cmp.Compare(min(len(b.Rows), 1), min(len(a.Rows), 1)) })
	return all
}
