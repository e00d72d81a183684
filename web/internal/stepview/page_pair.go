package stepview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/web/internal/setupwords"
)

// buildPair fills the page of one schedule in two setups, side by side.
func (p *Page) buildPair() {
	a, s := p.Run, p.a.Scenario
	b := newRun(a.places, a.replays, a.a, true, a.onFailure)
	b.searches = a.searches
	a.caption, b.caption = captions(a.setup, b.setup)
	p.Runs, p.Timeline = []*Run{a, b}, newTimeline(a, b)
	first := pair{a, b}.differingNode()

	legend, lastChanges := stage.TreeLegend(false), (*Run).lastChanges
	if s.FromFile() {
		p.frameFile()
		p.Headline, lastChanges = a.fileHeadline(), (*Run).lastChangesOnStage
		p.setVerdict(pair{a, b}.verdict())
	} else {
		p.frameModel()
		legend, p.Tabs = p.legend(), []tab{p.logTab()}
		p.compareModels()
		a, b = p.Runs[0], p.Runs[1]
	}
	p.Next, p.cannot = pair{a, b}.events()
	p.Boards = a.boards(joinValues(a.values(lastChanges(a)), b.values(lastChanges(b))))
	for i := range p.Boards {
		p.Boards[i].Captions = []string{a.caption, b.caption}
	}

	p.Body = templ.Join(pairStage(p, []templ.Component{p.sideStage(a, first), p.sideStage(b, first)}), legend, tabs(p))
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

// compareModels adds what two runs of a model have: an ending and a tail each. In the tail each run
// has events of its own, and so an address of its own.
func (p *Page) compareModels() {
	at := p.a
	for _, r := range p.Runs {
		r.lookAhead()
		p.owe(r.forecast)
	}
	p.Timeline = newTimeline(p.Runs...)
	if at.Tail > 0 {
		p.Runs = []*Run{p.Runs[0].inTail(at.Tail), p.Runs[1].inTail(at.Tail)}
		p.Run = p.Runs[0]
	}
	two := pair{p.Runs[0], p.Runs[1]}
	p.Endings = p.pairEndings(at)
	if at.Tail > 0 {
		p.Headline = "Left alone, each run goes on in its own order"
		if p.Timeline.step == p.Timeline.last {
			p.Headline = "Both runs have come to their end"
		}
		p.setVerdict(newVerdict("", two.a.tailSentence()+" "+two.b.tailSentence()))
		return
	}
	p.Headline = two.headline()
	v := two.verdict()
	if v.Step < 0 && p.Timeline.step < p.Timeline.last {
		v.Next = p.stepButton("See both end", p.Timeline.last)
	}
	p.setVerdict(v)
}

// tailSentence says what one of two runs does in a step of its tail.
func (u *Run) tailSentence() string {
	if u.from == u.a.Step {
		return sentences.Capitalize(u.caption) + ", " + sentences.Uncapitalize(u.forecast.StopLine()) + "."
	}
	return sentences.Capitalize(u.caption) + ", " + u.Sentence() + "."
}

// sideStage returns the stage of one of the two runs, on which their differences are marked.
// Where its nodes stand under each other, first is on top.
func (p *Page) sideStage(u *Run, first string) templ.Component {
	drawn, o := u.controlledStage(u.versionControls)
	o.First = first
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
	first, second = setupwords.Versions(a), setupwords.Versions(b)
	switch apart := a.Against(b); {
	case first != second && len(setupwords.Settings(b, a)) > 0:
		return first, second + " and other settings"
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
	words := "with “" + setupwords.Chosen(setup, sw).Title + "”"
	if !sw.Version {
		words = "with “" + sw.Title + ": " + setupwords.Chosen(setup, sw).Title + "”"
	}
	if sw.Component != "" {
		words += " on " + s.TitleOf(sw.Component)
	}
	return words
}

// pair is the two runs of a page.
type pair struct{ a, b *Run }

// headline says what has just happened, in the first run unless only the second can have it.
func (two pair) headline() string {
	if n := two.a.a.Step; !two.a.trace.Steps[n].Happened() && two.b.trace.Steps[n].Happened() {
		return two.b.outcomeHeadline()
	}
	return two.a.outcomeHeadline()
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

// differingNode returns the component in which the runs differ first. It is the same at every step.
func (two pair) differingNode() string {
	d, ok := two.firstDifference()
	if component, _, _ := strings.Cut(d.Key, "/"); !ok || component != "" || d.Step == 0 {
		return component
	}
	return two.a.trace.Event(d.Step).Component
}

// firstDifference returns the first of the whole schedule that a reader looks for.
func (two pair) firstDifference() (compare.Difference, bool) {
	about, ok := two.a.analysis.MainViolation()
	if !ok {
		about, _ = two.b.analysis.MainViolation()
	}
	return two.a.replays.Pair(two.a.setup, two.b.setup, two.a.a.Schedule).Telling(about.Cells...)
}

// events returns those that can happen in at least one of the runs, and those that cannot.
func (two pair) events() (next []Event, cannot []engine.Choice) {
	inA, cannot := two.a.trace.Next(two.a.a.Step)
	inB, _ := two.b.trace.Next(two.b.a.Step)
	if !slices.Equal(two.a.a.Schedule, two.b.a.Schedule) { // each is in its own tail
		return slices.Concat(two.a.ownEvents(inA, 0), two.b.ownEvents(inB, len(inA))), nil
	}
	among := func(all []engine.Choice) func(engine.Choice) bool {
		return func(c engine.Choice) bool {
			return slices.ContainsFunc(all, func(o engine.Choice) bool { return o.Event.Code == c.Event.Code })
		}
	}
	next = two.a.events(slices.Concat(inA, slices.DeleteFunc(slices.Clone(inB), among(inA))), two.a.describe)
	for i, e := range next {
		at := slices.IndexFunc(inB, among([]engine.Choice{e.Choice}))
		if at < 0 {
			next[i].Only = two.a
			continue
		}
		second := two.b.event(e.Number, inB[at], two.b.describe)
		second.Link = e.Link
		if among(inA)(e.Choice) {
			next[i].Second = &second
		} else {
			second.Only = two.b
			next[i] = second
		}
	}
	return next, slices.DeleteFunc(cannot, among(inB))
}

// ownEvents returns events of one of two runs, numbered after so many others.
func (u *Run) ownEvents(can []engine.Choice, others int) []Event {
	all := u.events(can, u.describe)
	for i := range all {
		all[i].Only, all[i].Number = u, all[i].Number+others
	}
	return all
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

// statusWords say where a run stands, for the head of its side.
func (u *Run) statusWords() (fix.Tone, string) {
	if u.forecast == nil {
		if n := u.firstViolationStep(); n >= 0 {
			return fix.Bad, fmt.Sprintf("breaks a rule at step %d", n)
		}
		return "", ""
	}
	f, n := u.forecast, u.a.Step
	words := map[analysis.Outcome]string{
		analysis.Harm: strings.TrimSuffix("harm: "+f.HarmLabel(), ": harm"), analysis.Decided: "harm is certain", analysis.Healed: "healed",
		analysis.Dormant: "a defect lies dormant", analysis.Unfit: "does not fit these settings",
	}[f.At(n)]
	switch {
	case words != "":
	case n == f.Marks.Acts:
		words = "here " + actor(u.setup) + " acts"
	case f.Marks.Agree >= 0 && n >= f.Marks.Agree:
		words = "the replicas agree again"
	case f.Sign(n) == analysis.Good:
		words = "ends without harm"
	}
	return signTones[f.Sign(n)], words
}
