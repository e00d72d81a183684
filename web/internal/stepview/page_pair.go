package stepview

import (
	"fmt"
	"slices"
	"strings"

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
	a, s := p.Run, p.Run.a.Scenario
	b := newRun(a.places, a.replays, a.a, true, a.onFailure)
	b.searches, b.source = a.searches, a.source
	a.caption, b.caption = captions(a.setup, b.setup)
	p.Runs = []*Run{a, b}
	first := pair{a, b}.differingNode()

	if s.FromFile() {
		p.position, p.Stage.legend = newPosition(a, b), stage.TreeLegend(false)
		p.frameFile(s.Choosable())
		p.setHeadline(fileHeadline(a), pair{a, b}.verdict())
	} else {
		p.compareModels()
	}
	two := pair{p.Runs[0], p.Runs[1]}
	p.Next = two.events()
	p.Stage.sides = []stageSide{two.side(0, p.Next, first), two.side(1, p.Next, first)}
	if !s.FromFile() {
		p.Stage.legend = p.legend(p.Stage.sides[0].signs | p.Stage.sides[1].signs)
	}
	steps := p.stepsTab(func(s *Steps) { s.branches = newBranchList(two.a) })
	switch {
	case !s.FromFile():
		p.Tabs.add(p.whyTab(), p.valuesTab(), steps, p.logTab())
	case s.Origin.HasRules():
		p.Tabs.add(p.valuesTab(), p.rulesTab(), steps)
	default:
		p.Tabs.add(p.valuesTab(), steps)
	}
}

// compareModels adds what two runs of a model have: an ending and a tail each. In the tail each run
// has events of its own, and so an address of its own.
func (p *Page) compareModels() {
	at := p.Run.a
	for _, r := range p.Runs {
		r.lookAhead()
	}
	p.position = newPosition(p.Runs...)
	if at.Tail > 0 {
		p.Runs = []*Run{p.Runs[0].inTail(at.Tail), p.Runs[1].inTail(at.Tail)}
		p.Run = p.Runs[0]
	}
	p.frameModel()
	two := pair{p.Runs[0], p.Runs[1]}
	text, v := two.story(p.position)
	p.setHeadline(text, v)
	p.Headline.Endings, p.Why = p.narrator.pairEndings(), p.narrator.answerWhy("")
}

// side returns the stage of run i, on which the differences are marked. Where its nodes stand under
// each other, first is on top.
func (two pair) side(i int, next []Event, first string) stageSide {
	runs := []*Run{two.a, two.b}
	u := runs[i]
	drawn, o := controlledStage(u)
	o.First, o.Twin = first, runs[1-i].Stage().Scene
	apart := compare.Cells(two.a.after, two.b.after)
	o.Label, o.Apart = "the system "+u.caption, func(key string) bool { return slices.Contains(apart, key) }
	if u.a.Scenario.Origin.CanBranch() {
		addEvents(u, next, &drawn, &o)
	}
	if u.a.Scenario.FromFile() {
		siftVariables(u, &drawn)
	}
	side := stageSide{drawing: drawn.Render(o), signs: drawn.UsedSigns(o), caption: button{label: sentences.Capitalize(u.caption), link: u.look(sides[i])}}
	side.tone, side.status = statusWords(u)
	return side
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
func (two pair) events() []Event {
	inA, _ := two.a.trace.Next(two.a.a.Step)
	inB, _ := two.b.trace.Next(two.b.a.Step)
	if !slices.Equal(two.a.a.Schedule, two.b.a.Schedule) { // each is in its own tail
		return slices.Concat(ownEvents(two.a, inA, 0), ownEvents(two.b, inB, len(inA)))
	}
	among := func(all []engine.Choice) func(engine.Choice) bool {
		return func(c engine.Choice) bool {
			return slices.ContainsFunc(all, func(o engine.Choice) bool { return o.Event.Code == c.Event.Code })
		}
	}
	next := newEvents(two.a, slices.Concat(inA, slices.DeleteFunc(slices.Clone(inB), among(inA))), describe)
	for i, e := range next {
		at := slices.IndexFunc(inB, among([]engine.Choice{e.Choice}))
		if at < 0 {
			next[i].Only = two.a
			continue
		}
		second := newEvent(two.b, e.Number, inB[at], describe)
		second.Link = e.Link
		if among(inA)(e.Choice) {
			next[i].Second = &second
		} else {
			second.Only = two.b
			next[i] = second
		}
	}
	return next
}

// ownEvents returns events of one of two runs, numbered after so many others.
func ownEvents(u *Run, can []engine.Choice, others int) []Event {
	all := newEvents(u, can, describe)
	for i := range all {
		all[i].Only, all[i].Number = u, all[i].Number+others
	}
	return all
}

// statusWords say where a run stands, for the head of its side.
func statusWords(u *Run) (fix.Tone, string) {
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

// sides are the values of a look that shows one of two runs alone.
var sides = [2]string{"a", "b"}
