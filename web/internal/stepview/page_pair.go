package stepview

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/export"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/web/internal/setupwords"
)

// buildPair fills the page of one schedule in two setups, side by side.
func (p *Page) buildPair() {
	a := p.Run
	s := a.addr.Scenario
	b := a.newRun(a.addr, true)
	p.Runs = []*Run{a, b}
	first := runPair{a, b}.firstDifferingNode()

	if a.offers(withVariables) {
		p.position = newPosition(a, b)
		p.Stage.legend = stage.TreeLegend(false)
		p.buildFileBar(s.Choosable())
		p.setPairHeadline(a.bareNarrative(), b.bareNarrative())
	} else {
		p.buildModelPair()
	}
	pair := runPair{p.Runs[0], p.Runs[1]}
	p.Next = pair.nextEvents()
	p.linkEventsToVotes()
	p.Stage.sides = []stageSide{pair.newStageSide(0, p.Next, first), pair.newStageSide(1, p.Next, first)}
	for i, caption := range p.Headline.captions {
		p.Stage.sides[i].event = caption
	}
	p.Stage.isFromFile = a.offers(withVariables)
	rows, _ := a.Stage().Table()
	p.Stage.hasTables = len(rows) > 0
	if a.offers(withAccount | withFuture) {
		p.Headline.titles = describeTitles(p.Stage.sides)
		p.Announcement = p.Headline.announcement(p.Run, p.position)
	}
	if a.offers(withAccount) {
		signs := p.Stage.sides[0].signs | p.Stage.sides[1].signs
		p.Stage.legend = p.legend(signs)
		p.Stage.hasDifference = signs&stage.SignApart != 0
	}
	steps := p.stepsTab("Steps")
	switch {
	case a.offers(withAccount):
		p.addModelTabs()
	case s.Origin.HasRules():
		p.Tabs.add(p.valuesTab(), p.rulesTab(), steps)
	default:
		p.Tabs.add(p.valuesTab(), steps)
	}
}

// buildModelPair adds the top bar, the headline and the endings for two runs of a model. If
// the step shown is in the tail, it replaces p.Run and p.Runs by runs that have each followed their
// own tail that far.
func (p *Page) buildModelPair() {
	at := p.Run.addr
	p.position = newPosition(p.Runs...)
	if at.Tail > 0 {
		p.Runs = []*Run{p.Runs[0].advanceIntoTail(at.Tail), p.Runs[1].advanceIntoTail(at.Tail)}
		p.Run = p.Runs[0]
	}
	p.buildModelBar()
	a, b := p.Runs[0], p.Runs[1]
	if !a.offers(withFuture) { // a vote is open, and concealOutlook adds the line under the headline
		if n := a.addr.Step; !a.trace.Steps[n].Happened() && n <= b.trace.Len() && b.trace.Steps[n].Happened() {
			a = b
		}
		p.Headline.Text = a.bareNarrative().Event()
		return
	}
	p.setPairHeadline(a.narrative(), b.narrative())
	p.Headline.Endings = pairEndings(p.Runs)
	p.Headline.addButton("side-by-side", "Stop comparing", p.Headline.Endings.list[0].link)
}

// setPairHeadline sets the headline of two runs. It links to their first difference or, once the reader has reached
// that difference, to their end.
func (p *Page) setPairHeadline(first, second export.Narrative) {
	pair := runPair{p.Runs[0], p.Runs[1]}
	at := p.position
	var difference *compare.Difference
	if d, ok := pair.firstDifference(); ok {
		if step := pair.effectStep(); step > 0 { // the patch may act before any value that matters differs
			d.Step = min(d.Step, step)
		}
		difference = &d
	}
	told := first.PairBanner(second, [2]string{sentences.Capitalize(pair.a.caption), sentences.Capitalize(pair.b.caption)}, difference)
	v := bannerVerdict(told)
	v.Shortcut = "d"
	if p.Run.offers(withAccount) && difference != nil && difference.Step <= at.step && at.step < at.last {
		v.Next = at.mainButton("See how both end", at.last)
	}
	p.setHeadline(told.Text, v)
	p.Headline.captions = told.Captions
}

// newStageSide returns the stage of run i (0 or 1), with its differences from the other run marked,
// and controls for its next events. The parameter first is the key of the node that goes on top if
// the nodes are stacked.
func (rp runPair) newStageSide(i int, next []Event, first string) stageSide {
	runs := []*Run{rp.a, rp.b}
	r := runs[i]
	drawn, o := stageCopyAndOptions(r)
	o.First = first
	o.Twin = runs[1-i].Stage().Scene
	apart := compare.Cells(rp.a.after, rp.b.after)
	o.Label = "the system, " + r.caption
	o.Apart = func(key string) bool { return slices.Contains(apart, key) }
	if r.addr.Scenario.Origin.CanBranch() {
		addEventButtons(r, next, &drawn, &o)
	}
	if r.offers(withVariables) {
		filterVariables(r, &drawn)
	}
	side := stageSide{
		drawing: drawn.Render(o),
		signs:   drawn.UsedSigns(o),
		caption: button{label: sentences.Capitalize(r.caption), link: r.otherPairViewLink(singleRunLooks[i])},
	}
	if !r.offers(withFuture) { // a vote is open
		return side
	}
	if r.offers(withAccount) {
		ending := r.narrative().Outcome()
		label := joinNonEmpty(" ", string(ending.Sign), ending.Label)
		side.outcome = runOutcome{label: label, sentence: ending.Sentence, tone: ending.Tone}
	}
	if tone, status := r.bareNarrative().Status(); tone == "" || tone != side.outcome.tone { // it would repeat the outcome
		side.tone = tone
		side.status = status
	}
	return side
}

// titleSentences has the titles of two runs as text, for a screen reader and a link preview.
type titleSentences struct{ captions, outcomes string }

func describeTitles(sides []stageSide) (told titleSentences) {
	for _, side := range sides {
		name := side.caption.label
		if side.event != "" {
			told.captions = joinNonEmpty(" ", told.captions, name+": "+side.event+".")
		}
		told.outcomes = joinNonEmpty(" ", told.outcomes, name+", by the end: "+side.outcome.label+".")
	}
	return told
}

// setupCaptions returns captions that tell two setups apart, such as "unpatched" and
// "patched". Equal setups get the suffixes " (first)" and " (second)".
func setupCaptions(a, b engine.Setup) (first, second string) {
	first, second = sentences.PageVersions(a), sentences.PageVersions(b)
	switch apart := a.Against(b); {
	case first != second && len(setupwords.Settings(b, a)) > 0:
		return first, second + ", with other settings"
	case first != second:
		return first, second
	case len(apart) == 0:
		return first + " (first)", second + " (second)"
	default:
		return captionFromChoice(a, apart[0].Key), captionFromChoice(b, apart[0].Key)
	}
}

// captionFromChoice returns a caption that names setup's choice for the switch with this key, such
// as "with “wait for the flush” on om1".
func captionFromChoice(setup engine.Setup, key string) string {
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

// A runPair is the two runs of a side-by-side page.
type runPair struct{ a, b *Run }

// firstDifferingNode returns the key of the component in which [runPair.firstDifference] lies, or
// "" if there is none. It does not depend on the step shown.
func (rp runPair) firstDifferingNode() string {
	d, ok := rp.firstDifference()
	if component, _, _ := strings.Cut(d.Key, "/"); !ok || component != "" || d.Step == 0 {
		return component
	}
	return rp.a.trace.Event(d.Step).Component
}

// firstDifference returns the first difference between the two runs that matters to a reader. That is an event that
// happens in only one run, or a cell that is pinned or belongs to a violated property. If no difference matters, it
// returns the first of any kind. It returns false if the runs never differ.
func (rp runPair) firstDifference() (compare.Difference, bool) {
	about, ok := rp.a.analysis.MainViolation()
	if !ok {
		about, _ = rp.b.analysis.MainViolation()
	}
	return rp.a.replays.Pair(rp.a.setup, rp.b.setup, rp.a.addr.Schedule).Telling(about.Cells...)
}

// effectStep returns the step at which a version takes effect in only one of two runs with equal settings, or -1.
func (rp runPair) effectStep() int {
	if !rp.a.offers(withAccount) || len(setupwords.Settings(rp.b.setup, rp.a.setup)) > 0 {
		return -1
	}
	if a, b := rp.a.forecast.Marks.Acts, rp.b.forecast.Marks.Acts; min(a, b) < 0 {
		return max(a, b)
	}
	return -1
}

// nextEvents returns the events that can happen in at least one of the runs.
func (rp runPair) nextEvents() []Event {
	inA, _ := rp.a.trace.PageNext(rp.a.addr.Step)
	inB, _ := rp.b.trace.PageNext(rp.b.addr.Step)
	if !slices.Equal(rp.a.addr.Schedule, rp.b.addr.Schedule) { // each is in its own tail
		return slices.Concat(eventsOfOneRun(rp.a, inA, 0), eventsOfOneRun(rp.b, inB, len(inA)))
	}
	among := func(all []engine.Choice) func(engine.Choice) bool {
		return func(c engine.Choice) bool {
			return slices.ContainsFunc(all, func(o engine.Choice) bool { return o.Event.Code == c.Event.Code })
		}
	}
	next := newEvents(rp.a, slices.Concat(inA, slices.DeleteFunc(slices.Clone(inB), among(inA))), fillEventEffects)
	for i, e := range next {
		at := slices.IndexFunc(inB, among([]engine.Choice{e.Choice}))
		if at < 0 {
			next[i].Only = rp.a
			continue
		}
		second := newEvent(rp.b, e.Number, inB[at], fillEventEffects)
		second.Link = e.Link
		if among(inA)(e.Choice) {
			next[i].Second = &second
		} else {
			second.Only = rp.b
			next[i] = second
		}
	}
	return next
}

// eventsOfOneRun returns an Event for each given choice, numbered from offset+1, and marked as
// possible only in r, one of two compared runs.
func eventsOfOneRun(r *Run, enabled []engine.Choice, offset int) []Event {
	all := newEvents(r, enabled, fillEventEffects)
	for i := range all {
		all[i].Only = r
		all[i].Number += offset
	}
	return all
}

// singleRunLooks are the values of address.Look.Run that show only the first or the second run.
var singleRunLooks = [2]string{"a", "b"}
