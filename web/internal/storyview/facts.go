package storyview

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
)

// scene is a state that a chapter shows, and the one before it. Each is the end of a run.
type scene struct {
	scenario    *engine.Scenario
	now, before engine.Trace // before is empty if changes do not count
	isApart     bool         // they are different runs
	told        []string     // keys of the cells that the chapter speaks of
	asked       []string     // keys of those that it asks for
	hidden      map[string]bool
	isPrinted   bool // nothing on the page changes
}

func (v View) replay(at address.Address) engine.Trace {
	return v.Replays.Replay(at.Setup, at.Schedule[:at.Step])
}

// fact is a value of a component, in words.
type fact struct {
	id      string // changes with the value, so that a browser shows the change
	column  int    // from 1; 0: the next one
	who     string // the component
	what    string // name of the value; empty: the box is about one thing
	says    string
	was     string // before, if the chapter has changed it
	isOther bool   // the chapter before has another value, in another run
	isWrong bool   // this is the harm
	isAsked bool   // the reader is asked for its next value
}

// row is a value of several replicas, or some values of components that stand alone.
type row struct {
	columns int
	isUnder bool // each column is under the box of its component
	facts   []fact
}

// scene returns the state that the page shows and the one before it, from which changes count:
// the step before, the question, or the chapter before. A story that goes back has no changes.
func (l lesson) scene(at address.Address, hidden map[string]bool) scene {
	cells, _ := l.part().Told()
	s := scene{scenario: at.Scenario, now: l.replay(at), told: cells, hidden: hidden, isPrinted: l.isPrinted}
	if l.awaitsAnswer() && !l.at.Way {
		s.asked = l.Ask.Cells
	}
	switch {
	case at.Step == 0:
	case l.at.Way:
		s.before = l.replay(at.At(at.Step - 1))
	case l.isAnswered():
		s.before = l.replay(l.Before.At)
	case l.i > 0:
		last := l.version.Chapters[l.i-1].Shown
		if _, fresh, back := l.part().Since(last); !back {
			s.before, s.isApart = l.replay(last.At), fresh
		}
	}
	return s
}

// thumbnailFacts returns the small picture that the start page shows, too.
func (s scene) thumbnailFacts() []fact {
	var before []engine.Held
	if s.before.Steps != nil {
		before = s.scenario.Pictured(s.before, s.before.Len())
	}
	var all []fact
	for i, h := range s.scenario.Pictured(s.now, s.now.Len()) {
		f := fact{who: h.Who, says: h.What, isWrong: h.Wrong}
		if i < len(before) && before[i].Who == h.Who {
			s.markChange(&f, before[i].What)
		}
		all = append(all, s.withID(f, fmt.Sprintf("held-%d", i)))
	}
	return all
}

// rows are the values that the chapter speaks of, with those of the other replicas beside them.
// Components that stand alone share a row.
func (s scene) rows() []row {
	var all []row
	var alone []fact
	view := s.now.View(s.now.Len())
	for _, kind := range view.Kinds() {
		panels, values := view.Aligned(kind)
		for _, r := range values {
			if !slices.ContainsFunc(panels, func(p engine.Panel) bool { return s.mentions(p.Key + "/" + r.Key) }) {
				continue
			}
			if len(panels) == 1 {
				alone = append(alone, s.fact(panels[0], r, 0))
				continue
			}
			shared := row{columns: len(panels), isUnder: s.matchesThumbnail(panels)}
			for i, p := range panels {
				if f := s.fact(p, r, i); f.says != "" {
					f.column = i + 1
					shared.facts = append(shared.facts, f)
				}
			}
			all = append(all, shared)
		}
	}
	const together = 2 // boxes in a row
	for some := range slices.Chunk(alone, together) {
		all = append(all, row{columns: together, facts: some})
	}
	return all
}

// matchesThumbnail reports whether the small picture has a box for each of some components, and no
// others.
func (s scene) matchesThumbnail(panels []engine.Panel) bool {
	return slices.EqualFunc(s.scenario.Picture, panels, func(h engine.Holding, p engine.Panel) bool { return h.Who == p.Title })
}

func (s scene) mentions(key string) bool {
	return slices.Contains(s.told, key) || slices.Contains(s.asked, key)
}

// fact is a value in words. It says nothing where a question asks for the same value of another
// replica.
func (s scene) fact(p engine.Panel, r engine.Row, i int) fact {
	key, c := p.Key+"/"+r.Key, r.Cells[i]
	f := fact{who: p.Title, what: c.Label, says: cellText(c), isAsked: slices.Contains(s.asked, key)}
	switch {
	case f.isAsked && engine.Bare(c.Value):
		f.says = "?"
	case !f.isAsked && !slices.Contains(s.told, key) && s.hidden[key]:
		f.says = ""
	case s.before.Steps != nil:
		if old, ok := s.before.View(s.before.Len()).Cell(key); ok {
			s.markChange(&f, cellText(old))
		}
	}
	return s.withID(f, "fact-"+strings.ReplaceAll(key, "/", "-"))
}

// markChange marks a fact that had other words before.
func (s scene) markChange(f *fact, before string) {
	if f.says != before {
		f.isOther = s.isApart
		if !s.isApart {
			f.was = before
		}
	}
}

// withID gives a fact an id that changes with its value. On paper it needs none.
func (s scene) withID(f fact, id string) fact {
	if s.isPrinted {
		return f
	}
	sum := fnv.New32a()
	_, _ = sum.Write([]byte(f.says + "\n" + f.was)) // a hash takes everything
	f.id = fmt.Sprintf("%s-%x", id, sum.Sum32())
	return f
}

// class has the column, and the most important thing about the fact.
func (f fact) class() string {
	name := ""
	if f.column > 0 {
		name = fmt.Sprintf("at%d ", f.column)
	}
	switch {
	case f.isWrong:
		name += "wrong"
	case f.isAsked:
		name += "asked"
	case f.was != "":
		name += "now"
	case f.isOther:
		name += "other"
	}
	return name
}

// cellText returns a value in words.
func cellText(c engine.Cell) string {
	if c.Value == engine.Nothing && c.Says == "" {
		return "nothing"
	}
	return c.Said()
}

// hiddenCells returns the cells that this question and later ones ask for, on every replica.
func (l lesson) hiddenCells() map[string]bool {
	hidden := map[string]bool{}
	for n, c := range l.version.Chapters[l.i:] {
		if c.Ask == nil || n == 0 && l.isAnswered() {
			continue
		}
		for _, key := range c.Ask.Cells {
			_, row, _ := strings.Cut(key, "/")
			for _, replica := range c.Shown.At.Scenario.Components {
				hidden[replica.Key+"/"+row] = true
			}
		}
	}
	return hidden
}
