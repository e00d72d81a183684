package board

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

// Event is an event that can happen next.
type Event struct {
	engine.CandidateEvent
	Number         int    // its place in the list, from 1; 0 for a fault that needs another setting
	Hint           string // the first thing that it would change
	Violations     string // "violates 2 properties"; empty when it violates none
	ViolatedTitles string // the titles of the properties that it violates
	label          analysis.Label
	Ahead          bool   // it is the next event of the schedule
	startsTail     bool   // Next takes it once the run has no more steps
	changesSetting bool   // the next page then offers Undo
	Leaves         string // what happens to the steps ahead when it is chosen; empty: there are none
	Lost           bool   // the URL is too long to keep those steps, or another branch
	Length         int    // the length of the branch that continues with it; 0 if none does
	Preview        string // what it would change, as JSON: pairs of a cell's key and its value
	Link           page.Link
	Only           *steprun.Run // with two runs, the only one in which it can happen; otherwise nil
	Second         *Event       // what it does in the second of two runs, if it can happen in both
	vote           voteChoice
}

// modelFails is the Violations of an event in which the model panics.
const modelFails = "fails"

// attributes returns the HTML attributes of a control that triggers the event. Its ID is prefix
// plus the event's code, not its position, so the keyboard focus stays on it from step to step.
func (e Event) attributes(prefix string) templ.Attributes {
	a := templ.Attributes{"id": prefix + e.Event.Code, "data-event": e.Event.Code}
	if e.Ahead {
		a["data-ahead"] = true
	}
	if e.Length > 0 {
		a["data-length"] = fmt.Sprint(e.Length)
	}
	if e.Lost {
		a["data-leaves"] = true
	}
	if e.changesSetting {
		a["data-undo"] = true
	}
	return a
}

// digitKeyAttributes returns e.attributes(prefix) plus the event's number, for the hidden control
// that the digit key with that number activates.
func (e Event) digitKeyAttributes(prefix string) templ.Attributes {
	a := e.attributes(prefix)
	a["data-number"] = fmt.Sprint(e.Number)
	a["data-words"] = e.Words.Sentence // names the event in a vote
	if e.vote.effect != "" {
		a["data-effect"] = e.vote.effect
	}
	if e.vote.isAnswer {
		a["data-answer"] = true
	}
	return a
}

// buttonAttributes returns e.attributes(prefix) plus a preview of the changes, for the event's
// button on a node or in the node's menu.
func (e Event) buttonAttributes(prefix string) templ.Attributes {
	a := e.attributes(prefix)
	a["data-preview"] = e.Preview
	return a
}

// tip returns what appears on hover and focus of the event's button: its sentence and its effect.
func (e Event) tip() string {
	violations := e.Violations
	if e.ViolatedTitles != "" {
		violations += ": " + e.ViolatedTitles
	}
	key := ""
	if 1 <= e.Number && e.Number <= 9 {
		key = fmt.Sprint("Shortcut: ", e.Number)
	}
	label := labelStyles[e.label]
	return page.JoinNonEmpty("\n", e.Words.Sentence, page.JoinNonEmpty(" ", label.sign, label.text), e.Hint, violations, e.Leaves, key)
}

// ariaLabel returns the name of an event's button for a screen reader.
func (e Event) ariaLabel() string {
	warning := ""
	if e.Lost {
		warning = e.Leaves
	}
	return page.JoinNonEmpty(", ", e.Words.Sentence, labelStyles[e.label].text, e.Violations, warning)
}

// menuNote returns the small text under the event in a menu: its main change and how many properties it
// would violate, joined by " · ". It is "" if there is neither.
func (e Event) menuNote() string { return page.JoinNonEmpty(" · ", e.Hint, e.Violations) }

// comesNextInRun reports whether the event is the next one of the schedule or of its tail.
func (e Event) comesNextInRun() bool { return e.Ahead || e.startsTail }

func (e Event) isFault() bool { return e.Event.Sign == engine.Fault }

func (e Event) class() string {
	class := "event"
	if e.comesNextInRun() {
		class += " planned"
	}
	if e.isFault() {
		class += " fault"
	}
	return class
}

// newNextEvents returns the events that can happen after the step shown, for a page with one run.
// It calls describe on each, to fill in what choosing it would do.
func newNextEvents(r *steprun.Run, describe eventDescriber) []Event {
	can, _ := r.Trace().Next(r.Addr().Step)
	return newEvents(r, can, describe)
}

// An eventDescriber fills in what choosing the event e would do. to is the address that e leads to.
type eventDescriber func(r *steprun.Run, e *Event, to address.Address)

// newEvents sorts the given events in place by component, with the environment's events last, and
// returns an Event for each, numbered from 1. It calls describe on each, to fill in what choosing
// it would do.
func newEvents(r *steprun.Run, enabled []engine.CandidateEvent, describe eventDescriber) []Event {
	r.SortEvents(enabled)
	all := make([]Event, len(enabled))
	for i, c := range enabled {
		all[i] = newEvent(r, i+1, c, describe)
	}
	return all
}

// newEvent returns the Event for c, with number as its place in the list, and lets describe fill in
// its effects. If the model fails in describe, it reports the failure and marks the event as failing.
func newEvent(r *steprun.Run, number int, c engine.CandidateEvent, describe eventDescriber) Event {
	to := r.Addr().Then(c.Event.Event)
	e := Event{CandidateEvent: c, Number: number, Preview: "[]", Link: r.LinkAway(to, "e."+c.Event.Code)}
	if !r.Offers(steprun.FeatureEffects) {
		return e
	}
	e.Ahead = r.Addr().Step < r.Trace().Len() && r.Addr().Schedule[r.Addr().Step] == c.Event.Event
	if f := engine.CatchPanic(func() { describe(r, &e, to) }); f != nil {
		r.ReportPanic(f.In(r.Addr().Scenario.ID))
		e.Hint = "this model fails here"
		e.Preview = "[]"
		e.ViolatedTitles = f.Error()
		e.Violations = modelFails
	}
	return e
}

// fillEventEffects tries e after the step shown, and records in e what it would change, which properties
// it would violate, and what becomes of the later steps. Choosing e leads to the given address.
func fillEventEffects(r *steprun.Run, e *Event, to address.Address) {
	e.startsTail = r.TakesAfterRun(e.Event.Event)
	e.label = eventFailureLabel(r, e.Event.Event)
	if r.IsUnsent() { // the rest needs no search
		return
	}
	if !e.Ahead {
		e.Leaves, e.Lost = describeDisplacedSteps(r, to)
		if len(to.Schedule) > to.Step {
			e.Length = len(to.Schedule)
		}
	}
	now := r.Trace().Steps[r.Addr().Step]
	next := r.Analysis().Peek(r.Addr().Step, e.Event.Event)
	e.vote.verdicts = next.Properties
	then := r.Machine().View(next.State, now.Tallies)
	changes := engine.Diff(r.After(), then)
	pairs := make([][2]string, len(changes))
	for i, c := range changes {
		cell, _ := then.Cell(c.Key)
		pairs[i] = [2]string{c.Key, cell.DisplayText()}
	}
	text, err := json.Marshal(pairs)
	if err != nil {
		panic(err) // encoding strings cannot fail
	}
	ownFirst := moveToEnd(changes, func(c engine.Change) bool { return !strings.HasPrefix(c.Key, e.Event.Component+"/") })
	e.Hint = mainChangeText(ownFirst, then)
	e.Preview = string(text)
	var titles []string
	for _, v := range newViolations(r, next.Properties) {
		titles = append(titles, v.Title)
	}
	if len(titles) > 0 {
		e.Violations = sentences.Violates(len(titles))
		e.ViolatedTitles = strings.Join(titles, "; ")
	}
	if !r.Offers(steprun.FeatureSecondRun) { // a caption is true of one run only
		e.vote.effect = captionOfNext(r, next)
	}
}

// mainChangeText returns the most important change as "label: value", or "" if none qualifies. then is the view
// after the changes. The first change of a Pinned cell wins. Otherwise it takes the first change that is not a
// removal, and whose cell is not Derived, not a Tally and has no Slot.
func mainChangeText(changes []engine.Change, then engine.View) string {
	hint := ""
	for _, c := range changes {
		cell, _ := then.Cell(c.Key)
		value := cell.DisplayText()
		if cell.Phrases {
			value = addedMembers(c, cell)
			if value == "" {
				continue
			}
		}
		words := fmt.Sprintf("%s: %s", cell.Label, value)
		if cell.Pinned {
			return words
		}
		isPlainState := cell.Slot == engine.SlotAbsent && !cell.Derived && !cell.Tally
		if hint == "" && c.Mark() != engine.Removed && isPlainState {
			hint = words
		}
	}
	return hint
}

// addedMembers returns the labels of the members that c adds to a list of phrases, separated by
// commas. cell is that list after the change.
func addedMembers(c engine.Change, cell engine.Cell) string {
	before := strings.Split(c.Before, " / ")
	names := steprun.MemberLabels(cell)
	var new []string
	for _, m := range strings.Split(c.After, " / ") {
		if !slices.Contains(before, m) && !engine.Bare(m) {
			new = append(new, names[m])
		}
	}
	return strings.Join(new, ", ")
}

// groupBy groups the items that have the same key, in order of first appearance.
func groupBy[T any](all []T, key func(T) string) [][]T {
	var groups [][]T
	index := map[string]int{}
	for _, x := range all {
		i, ok := index[key(x)]
		if !ok {
			i = len(groups)
			index[key(x)] = i
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], x)
	}
	return groups
}

// blockedEventLines returns lines that name the given events, which cannot happen now. It merges
// those of one action, as in "om1 or om2 flushes". If that leaves more than three lines, it returns
// one line for each action instead.
func blockedEventLines(r *steprun.Run, all []engine.CandidateEvent) []string {
	const most = 3 // lines
	var lines []string
	for _, same := range groupBy(all, func(c engine.CandidateEvent) string { return c.Event.Action }) {
		lines = append(lines, mergeEventLabels(r, same)...)
	}
	if len(lines) <= most {
		return lines
	}
	lines = nil
	for _, same := range groupBy(all, func(c engine.CandidateEvent) string { return c.Event.Action }) {
		line := same[0].Event.Label // it stands for the other events of its action
		if len(same) > 1 {
			line += fmt.Sprintf(" (and %d similar)", len(same)-1)
		}
		lines = append(lines, line)
	}
	return lines
}

// mergeEventLabels joins the labels of events into one line, such as "om1 or om2 flushes", if they
// differ only in the component. Otherwise it returns them all.
func mergeEventLabels(r *steprun.Run, all []engine.CandidateEvent) []string {
	var labels, names, rests []string
	for _, c := range all {
		name := r.Addr().Scenario.TitleOf(c.Event.Component)
		labels = append(labels, c.Event.Label)
		names = append(names, name)
		if rest, ok := strings.CutPrefix(c.Event.Label, name); ok {
			rests = append(rests, rest)
		}
	}
	if len(rests) < len(all) || len(slices.Compact(rests)) > 1 {
		return labels
	}
	return []string{strings.Join(names, " or ") + rests[0]}
}

// idPrefix returns "w-" for an event that can happen only in the second run, to keep element IDs
// unique.
func (e Event) idPrefix() string {
	if e.Only != nil && e.Only.IsSecond() {
		return "w-"
	}
	return ""
}

// PossibleEvents returns the events that the page offers next. In a vote, each leads to the vote on its result.
func PossibleEvents(runs []*steprun.Run) (next []Event) {
	r := runs[0]
	switch {
	case r.Kind() == steprun.ChallengeRun && r.Challenge().Mends():
		return nil
	case r.Kind() == steprun.ChallengeRun:
		return newEvents(r, offeredChoices(r, r.Challenge()), fillUndoWarning)
	case len(runs) > 1:
		next = nextEvents(steprun.Pair{A: r, B: runs[1]})
	case r.VotedRun() != nil:
		next = newNextEvents(r, fillEventEffects)
		prepareOpenVote(r, next)
	default:
		next = newNextEvents(r, fillEventEffects)
		prepareReveal(r, next)
	}
	if whole := r.VotedRun(); whole != nil {
		for i, e := range next {
			next[i].Link = page.Link{Href: r.URLs().Beside(whole.Then(e.Event.Event), "vote")}
			if e.Second != nil {
				e.Second.Link = next[i].Link
			}
		}
	}
	return next
}

// describeDisplacedSteps returns a sentence on what becomes of the steps after the one shown if the
// reader goes to the given address, or "" if there is nothing to say. lost reports whether those
// steps, or another branch, are dropped because the URL has no room for them.
func describeDisplacedSteps(r *steprun.Run, to address.Address) (says string, lost bool) {
	ahead := r.Trace().Len() - r.Addr().Step
	all := r.Addr().Loses(to)
	switch {
	case len(all) > 0 && slices.ContainsFunc(all, func(p engine.Schedule) bool { return slices.Equal(p, r.Addr().Schedule) }):
		return sentences.NoRoom(ahead), true
	case len(all) > 0:
		return sentences.NoRoomForBranch(len(all[0])), true
	case len(to.Schedule) > to.Step && to.Step > r.Addr().Step:
		return sentences.GoesOn(len(to.Schedule) - r.Addr().Step), false
	case ahead > 0:
		return sentences.Kept(ahead), false
	}
	return "", false
}

// eventFailureLabel returns what choosing e after the step shown decides, such as [analysis.CausesFailure],
// or 0 if it decides nothing or that is unknown or hidden.
func eventFailureLabel(r *steprun.Run, e engine.Event) analysis.Label {
	switch o := r.Outlook(); {
	case o == nil:
		return 0
	case r.Offers(steprun.FeatureVerdict):
		return r.Verdict().Label(e)
	default:
		return o.Labels[e]
	}
}

// fillUndoWarning sets e.Leaves to how many steps choosing e would undo, such as "takes 2
// steps back". It keeps e's effects secret, but tries e, so that a failure of the model shows.
func fillUndoWarning(r *steprun.Run, e *Event, _ address.Address) {
	if ahead := r.Trace().Len() - r.Addr().Step; ahead > 0 && !e.Ahead {
		e.Leaves = "takes " + sentences.Count(ahead, "step", "steps") + " back"
	}
	r.Machine().View(r.Analysis().Peek(r.Addr().Step, e.Event.Event).State, nil) // only to reveal a failure of the model
}

// offeredChoices returns the events from which the player of a challenge chooses at the step shown.
func offeredChoices(r *steprun.Run, c engine.ParsedChallenge) []engine.CandidateEvent {
	if r.Addr().Step < len(c.Events) {
		return nil
	}
	can, _ := r.Trace().Next(r.Addr().Step)
	return slices.DeleteFunc(can, func(candidate engine.CandidateEvent) bool { return !r.OffersEvent(candidate.Event) })
}
