package stepview

import (
	"fmt"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/web/internal/page"
)

// buildPair fills the page of one schedule in two setups, side by side.
func (p *Page) buildPair() {
	a, s := p.Run, p.a.Scenario
	b := newRun(a.places, a.replays, a.a, true, a.onFailure)
	b.searches = a.searches
	a.caption, b.caption = captions(a.setup, b.setup)
	p.Runs = []*Run{a, b}
	two := pair{a, b}

	legend, lastChanges := stage.TreeLegend(false), (*Run).lastChanges
	if s.FromFile() {
		p.frameFile()
		p.Headline, lastChanges = a.fileHeadline(), (*Run).lastChangesOnStage
	} else {
		p.frameModel()
		legend = p.legend()
		p.Headline, p.Tabs = two.headline(), []tab{p.logTab()}
	}
	p.setVerdict(two.verdict())
	label, link := two.mainButton()
	p.addButton("main-button", label, link)
	p.Next, p.cannot = two.events()
	p.Boards = a.boards(joinValues(a.values(lastChanges(a)), b.values(lastChanges(b))))
	for i := range p.Boards {
		p.Boards[i].Captions = []string{a.caption, b.caption}
	}

	p.Body = templ.Join(pairStage(p, []templ.Component{p.sideStage(a), p.sideStage(b)}), legend, tabs(p))
	p.Tabs = append(p.Tabs, p.valuesTab())
	if s.Origin.HasRules() {
		p.Tabs = append(p.Tabs, p.rulesTab())
	}
	if s.Origin.CanBranch() {
		p.Tabs = append(p.Tabs, p.eventsTab(), stepsTab(steps(p), a.branches()))
	} else {
		p.Tabs = append(p.Tabs, stepsTab(steps(p), a.recorder(), a.branches()))
	}
}

// sideStage returns the stage of one of the two runs, on which their differences are marked.
func (p *Page) sideStage(u *Run) templ.Component {
	drawn, o := u.controlledStage(u.versionControls)
	apart := compare.Cells(p.Runs[0].after, p.Runs[1].after)
	o.Label, o.Apart = "the system "+u.caption, func(key string) bool { return slices.Contains(apart, key) }
	if u.a.Scenario.Origin.CanBranch() {
		p.addEvents(u, &drawn, &o)
	}
	if u.a.Scenario.FromFile() {
		u.siftVariables(&drawn)
	}
	return drawn.Render(o)
}

// captions returns a name for each of two setups. The names always differ.
func captions(a, b engine.Setup) (first, second string) {
	first, second = versionWords(a), versionWords(b)
	switch apart := a.Against(b); {
	case first != second:
		return first, second
	case len(apart) == 0:
		return first + " (first)", second + " (second)"
	default:
		return choiceWords(a, apart[0].Key), choiceWords(b, apart[0].Key)
	}
}

// choiceWords names a setup by one of its choices: "with “wait for the flush” on om1".
func choiceWords(setup engine.Setup, key string) string {
	s := setup.Scenario()
	sw := s.Choosable()[slices.IndexFunc(s.Choosable(), func(sw engine.Switch) bool { return sw.Key == key })]
	words := "with “" + chosen(setup, sw).Title + "”"
	if !sw.Version {
		words = "with “" + sw.Title + ": " + chosen(setup, sw).Title + "”"
	}
	if sw.Component != "" {
		words += " on " + s.TitleOf(sw.Component)
	}
	return words
}

// pair is the two runs of a page.
type pair struct{ a, b *Run }

// headline says what has just happened, in the first run if it did there.
func (two pair) headline() string {
	if two.a.trace.Steps[two.a.a.Step].Happened() {
		return two.a.headline()
	}
	return two.b.capitalize(two.b.Sentence())
}

// verdict says where the runs differ first.
func (two pair) verdict() Verdict {
	v, at := newVerdict("", sentences.NoDifference), two.a.a
	d, ok := two.firstDifference()
	switch {
	case two.a.setup == two.b.setup:
		v.Key, v.More = sentences.OneVersion, sentences.GiveAnother
	case ok:
		v.Key = d.Says(at.Scenario, sentences.Capitalize(two.b.caption))
		if d.Step != at.Step {
			v.More, v.Step, v.Shortcut = sentences.SeeAt(d.Step), d.Step, "d"
		}
	case len(at.Schedule) == 0:
		v.Key, v.More = sentences.NothingWrong, sentences.Choose
	}
	return v
}

// firstDifference returns the first of the whole schedule that a reader looks for.
func (two pair) firstDifference() (compare.Difference, bool) {
	about, ok := two.a.analysis.MainViolation()
	if !ok {
		about, _ = two.b.analysis.MainViolation()
	}
	return two.a.replays.Pair(two.a.setup, two.b.setup, two.a.a.Schedule).Telling(about.Cells...)
}

// mainButton leads to the first difference, or to the answer about the second version.
func (two pair) mainButton() (label string, link page.Link) {
	if d, ok := two.firstDifference(); ok && d.Step > two.a.a.Step {
		return "Go to the first difference", two.a.to(d.Step)
	}
	if two.b.setup.HasRole(engine.SetupPatched) {
		return "Does the patch fix it?", page.Link{Href: two.a.places.Check(two.b.setup)}
	}
	return "", page.Link{}
}

// events returns those that can happen in at least one of the runs, and those that cannot.
func (two pair) events() (next []Event, cannot []engine.Choice) {
	inA, cannot := two.a.trace.Next(two.a.a.Step)
	inB, _ := two.b.trace.Next(two.a.a.Step)
	among := func(all []engine.Choice) func(engine.Choice) bool {
		return func(c engine.Choice) bool {
			return slices.ContainsFunc(all, func(o engine.Choice) bool { return o.Event.Code == c.Event.Code })
		}
	}
	next = two.a.events(slices.Concat(inA, slices.DeleteFunc(slices.Clone(inB), among(inA))), two.a.describe)
	for i, e := range next {
		if !among(inB)(e.Choice) {
			next[i].Only = two.a
		} else if !among(inA)(e.Choice) {
			next[i].Only = two.b
		}
	}
	return next, slices.DeleteFunc(cannot, among(inB))
}

// joinValues returns the values of both runs for one table.
func joinValues(a, b values) values {
	both := values{before: compare.Join(a.before, b.before), after: compare.Join(a.after, b.after), red: a.red, last: a.last, apart: map[string]bool{}}
	for _, key := range compare.Cells(a.after, b.after) {
		both.apart[key] = true
	}
	for key := range b.red {
		both.red[compare.Second+key] = true
	}
	for key, n := range b.last {
		both.last[compare.Second+key] = n
	}
	return both
}

// statusWords say whether a run breaks a rule, for the head of its side. A state graph has no rules.
func (u *Run) statusWords() (fix.Tone, string) {
	switch n := u.firstViolationStep(); {
	case n >= 0:
		return fix.Bad, fmt.Sprintf("breaks a rule at step %d", n)
	case u.analysis.Status() == analysis.Unchecked:
		return "", ""
	}
	return fix.Good, "breaks no rule"
}
