package stepview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/engine/timeline"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// Steps shows the whole run: that of a model as a list, and that of a file as a space-time diagram.
type Steps struct {
	start, end stepControl
	forget     button   // drops the steps after the one shown
	skipped    []string // the events that did not happen, in a sentence for each run

	// These are set for a model.
	toStory button
	rows    []column
	effects *effects
	edits   []edit

	// These are set for an opened file.
	diagram   *diagram
	isTooLong bool           // the diagram is drawn only on request
	keyEvents []keyEventList // of each run
	recorder  string         // for a trace or a log, a sentence on what recorded it
	branches  *branchList
	action    *string // the step's action in the specification; nil at the start
}

func newSteps(runs []*Run, at position) Steps {
	first := runs[0]
	sc := first.addr.Scenario
	s := Steps{start: at.stepControlFor(0), end: at.stepControlFor(at.last)}
	if ahead := first.trace.Len() - first.addr.Step; ahead > 0 && first.offers(withFuture) && sc.Origin.CanBranch() {
		s.forget = button{label: "Discard " + sentences.Count(ahead, "later step", "later steps"), link: first.link(first.addr.Dropped(), "drop")}
	}
	for _, r := range runs {
		if sentence := skippedStepsSentence(r); sentence != "" {
			s.skipped = append(s.skipped, sentence)
		}
	}
	if first.offers(withVariables) {
		s.addFileParts(runs, at)
		return s
	}
	s.rows = listAllSteps(first, at)
	s.effects = newEffects(first)
	if first.offers(withGuide) {
		s.edits = stepEditOptions(first)
	}
	if hasStory := first.offers(withGuide) || places.IsTask(first.challenge); hasStory {
		s.toStory = stepsToggle(first)
	}
	return s
}

// listAllSteps returns the events of a model's run, or of a long one those around the step shown.
func listAllSteps(r *Run, at position) (rows []column) {
	const eachSide = 100
	t := r.trace
	if r.offers(withFuture) && !r.isOwn {
		t = r.ahead().Trace
	}
	for n := max(1, at.step-eachSide); n <= min(at.lastDrawn(), at.step+eachSide); n++ {
		row := column{
			step:       n,
			isShown:    n == at.step,
			link:       at.link(n),
			sentence:   t.PageWords(n).Sentence,
			skipReason: sentences.Spell(r.addr.Scenario, t.Steps[n].Reason),
		}
		for _, m := range t.Passages(n) {
			row.messages = append(row.messages, messageLine(r, m))
		}
		rows = append(rows, row)
	}
	return rows
}

func (s *Steps) addFileParts(runs []*Run, at position) {
	first := runs[0]
	sc := first.addr.Scenario
	s.isTooLong = first.hasLongAddress() && !first.addr.Look.Diagram
	if !s.isTooLong { // drawing walks through the whole run, at every step
		s.diagram = newDiagram(first)
	}
	for _, r := range runs {
		if list := newKeyEventList(r, at); list.events != nil {
			s.keyEvents = append(s.keyEvents, list)
		}
	}
	if !sc.Origin.CanBranch() {
		s.recorder = strings.TrimSpace(fmt.Sprintf("Recorded by %s: the file has no other interleavings. %s", sc.Recorded, sc.Mechanic))
	}
	s.branches = newBranchList(first)
	if first.addr.Step > 0 && len(runs) == 1 {
		s.action = new(first.trace.Event(first.addr.Step).Source)
	}
}

// keyEventList has the key events of a run, including those for which the timeline has no room.
type keyEventList struct {
	title  string
	events []button
}

// newKeyEventList lists the key events of r, or of a long run those around the step that is shown.
func newKeyEventList(r *Run, at position) keyEventList {
	const eachSide = 25
	list := keyEventList{title: joinNonEmpty(", ", "Key events", r.caption)}
	all := r.timeline().Events
	i, _ := slices.BinarySearchFunc(all, at.step, func(e timeline.Event, step int) int { return e.Step - step })
	var reached templ.Attributes // of the last event up to the step shown
	for _, e := range all[max(0, i-eachSide):min(len(all), i+eachSide)] {
		if e.Step <= at.last && r.offers(withFuture) {
			label := fmt.Sprintf("%d. %s", e.Step, joinNonEmpty(": ", r.addr.Scenario.TitleOf(e.Node), e.Text()))
			link := page.Link{Go: fmt.Sprint("k.", e.Step)} // shorter than the address
			list.events = append(list.events, button{label: label, link: link, attributes: stepLinkAttributes(e.Step)})
			if e.Step <= at.step {
				reached = list.events[len(list.events)-1].attributes
			}
		}
	}
	if reached != nil {
		reached["aria-current"] = "true"
	}
	return list
}

// skippedStepsSentence returns a sentence that lists the steps whose event did not happen, or "".
func skippedStepsSentence(r *Run) string {
	const most = 10
	steps := skippedSteps(r.trace)
	if len(steps) == 0 {
		return ""
	}
	return sentences.MissedSteps(sentences.Capitalize(cmp.Or(r.caption, "in this run"))+",", len(steps), truncateList(steps, most))
}

// skippedSteps returns the numbers, as text, of the steps of t whose event did not happen.
func skippedSteps(t engine.Trace) []string {
	var steps []string
	for n := 1; n <= t.Len(); n++ {
		if !t.Steps[n].Happened() {
			steps = append(steps, fmt.Sprint(n))
		}
	}
	return steps
}

// truncateList returns the first limit items, followed by "and N more" if there are others.
func truncateList(all []string, limit int) []string {
	if len(all) <= limit {
		return all
	}
	return append(all[:limit:limit], fmt.Sprintf("and %d more", len(all)-limit))
}
