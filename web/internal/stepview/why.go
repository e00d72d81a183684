package stepview

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/explore"
	"interleave/engine/sentences"
	"interleave/engine/whatif"
	"interleave/web/internal/page"
)

// MaxShortenEvents is the length of a schedule up to which it is shortened or asked why:
// both replay it again and again.
const MaxShortenEvents = 300

// maxVariantEvents is the length of a schedule up to which a step page replays it with
// changes, as often as there are versions.
const maxVariantEvents = 150

// Why is the page that explains why a run breaks a rule.
type Why struct {
	page.Frame
	*Run
	rule        engine.Verdict // that is broken at the step shown
	omissions   []omission
	Preventions *Preventions // that would have prevented it; nil: nobody looked
}

// omission is the run without one of its events.
type omission struct {
	events engine.Schedule
	missed int  // later events that cannot happen then
	breaks bool // the rule is broken all the same
}

// Preventions are what searches and replays have found about a rule that a run breaks.
type Preventions struct {
	First      int // the first step that breaks it
	Turn       explore.Turn
	Versions   []compare.Given
	Moves      []compare.Move
	MovesWhole bool            // every event was moved to every place
	Swaps      int             // of neighbouring events
	Still      int             // swaps after which the rule still breaks
	SwapsWhole bool            // all neighbours were swapped
	Long       int             // no event was moved, since the run has more events than this; 0: it has fewer
	Failure    *engine.Failure // of the model; then nothing else is known
}

// brokenRule returns the property if it is broken at the step shown. For "" it returns the rule of
// the headline.
func (u *Run) brokenRule(property string) (name string, ok bool) {
	if property == "" {
		v, ok := u.analysis.ViolationAt(u.a.Step)
		return v.Property, ok
	}
	return property, breaksAt(u.trace, u.a.Step, property)
}

// breaksAt reports whether a rule is broken at a step.
func breaksAt(t engine.Trace, n int, property string) bool {
	return slices.ContainsFunc(t.Broken(n), func(v engine.Verdict) bool { return v.Property == property })
}

// brokenUnpromisedRule returns the title of a rule that is broken at the step shown, although nobody
// promises it in this setup. It is empty when there is none.
func (u *Run) brokenUnpromisedRule() (title string) {
	for _, v := range u.trace.Broken(u.a.Step) {
		if v.Unpromised {
			return v.Title
		}
	}
	return ""
}

// isLiveness reports whether a property must happen in the end.
func (u *Run) isLiveness(property string) bool {
	return findVerdict(u.trace.Steps[0].Verdicts, property).Kind == engine.KindEventually
}

// Why explains why the rule is broken at the step shown. It tries the run without each event.
func (u *Run) Why(property string) Why {
	w := Why{Frame: u.places.Frame(u.a.Scenario.Issue+", why · Interleave", "check.css"), Run: u, rule: findVerdict(u.trace.Broken(u.a.Step), property)}
	for n := 1; n <= u.a.Step; n++ {
		c := omission{events: append(u.a.Schedule[:n-1:n-1], u.a.Schedule[n:u.a.Step]...)}
		t := engine.Replay(u.m, c.events)
		c.missed = len(missed(t))
		if u.isLiveness(property) {
			t = whatif.Continue(t).Trace.Ended() // only then it is known whether it happens
		}
		c.breaks = breaksAt(t, t.Len(), property)
		w.omissions = append(w.omissions, c)
	}
	return w
}

func (w Why) heading() string {
	if n := w.a.Step; n > 0 && breaksAt(w.trace, n-1, w.rule.Property) {
		return fmt.Sprintf("Why “%s” is broken at step %d", w.rule.Title, n)
	}
	return fmt.Sprintf("Why step %d breaks “%s”", w.a.Step, w.rule.Title)
}

// neededSummary says how many events of the run are needed.
func (w Why) neededSummary() string {
	needed := 0
	for _, c := range w.omissions {
		if !c.breaks {
			needed++
		}
	}
	switch needed {
	case 0:
		return "No event is needed by itself. Without any one of them, the rule still breaks."
	case len(w.omissions):
		return fmt.Sprintf("All %d are needed. Without any one of them, the rule does not break.", needed)
	}
	return fmt.Sprintf("%d of %d are needed.", needed, len(w.omissions))
}

// turningPointSentences says from which step on the failure could not be avoided any more. A run avoids it
// only if nobody in it waits for ever.
func (w Why) turningPointSentences() []string {
	const unknown = "Nobody knows yet when this could have been avoided."
	turn, next := w.Preventions.Turn, w.Preventions.Turn.Step+1
	stopped := fmt.Sprintf("The search stopped at %s.", explore.States(turn.States))
	whole := fmt.Sprintf("All %s were checked.", explore.States(turn.States))
	if turn.States == 1 {
		whole = "The only later state was checked."
	}
	switch {
	case w.Preventions.Failure != nil:
		return []string{unknown, sentences.Capitalize(w.Preventions.Failure.Error()) + "."}
	case turn.Failure != nil:
		return []string{unknown, sentences.Capitalize(turn.Failure.Error()) + "."}
	case turn.Step < 0 && len(turn.Undecided) > 0:
		return []string{unknown, stopped}
	case turn.Step < 0:
		return []string{"From the start, every run ends like this, unless somebody waits for ever.", whole}
	}
	well := fmt.Sprintf("After step %d this could still end well.", turn.Step)
	if turn.Step == 0 {
		well = "At the start this could still end well."
	}
	if len(turn.Undecided) > 0 {
		return []string{well, "Nobody knows yet whether it could after a later step.", stopped}
	}
	says := []string{well, fmt.Sprintf("Step %d decided it: %s.", next, w.trace.Words(next).Sentence)}
	if next != w.Preventions.First {
		says = append(says, "After it every run ends like this, unless somebody waits for ever. "+whole)
	}
	return says
}

// safeRunURL returns the URL of a run that avoids the violation, or "".
func (w Why) safeRunURL() string {
	if w.Preventions == nil || w.Preventions.Failure != nil || w.Preventions.Turn.Step < 0 || w.Preventions.Turn.Failure != nil {
		return ""
	}
	turn := w.Preventions.Turn
	return w.places.Href(w.a.Onto(append(w.a.Schedule[:turn.Step:turn.Step], turn.Schedule...), turn.Step))
}

// maxListedMoves is how many changes of the order are listed.
const maxListedMoves = 8

// moveSummary says what the list of moves leaves open.
func (c Preventions) moveSummary() []string {
	if c.Long > 0 {
		return []string{fmt.Sprintf("This was not tried, because the run has more than %d events.", c.Long)}
	}
	var says []string
	if more := len(c.Moves) - maxListedMoves; more > 0 {
		says = append(says, sentences.Count(more, "other move is as small.", "other moves are as small."))
	}
	switch {
	case !c.MovesWhole:
		says = append(says, "There was no time to try all moves. Another one may be smaller.")
	case len(c.Moves) == 0:
		says = append(says, "Not if only one event moves. Every event was moved to every place.")
	}
	swaps := sentences.Count(c.Swaps, "pair", "pairs") + " of neighbouring events can change places."
	if !c.SwapsWhole {
		swaps = "There was time to swap " + sentences.Count(c.Swaps, "pair", "pairs") + " of neighbouring events."
	}
	return append(says, fmt.Sprintf("%s After %d of these changes the rule still breaks.", swaps, c.Still))
}

// describeMove says which event was moved, and how far.
func describeMove(m compare.Move) string {
	way := "later"
	if m.To < m.From {
		way = "earlier"
	}
	return fmt.Sprintf("Step %d, %s %s", m.From, sentences.Count(m.Distance(), "step", "steps"), way)
}

// describeOutcome says what happens after a change. lost events can then not happen.
func describeOutcome(lost, breaks int) string {
	says := "no rule breaks."
	if breaks >= 0 {
		says = fmt.Sprintf("another rule breaks at step %d.", breaks)
	}
	if lost > 0 {
		says += " " + sentences.Count(lost, "event cannot happen then.", "events cannot happen then.")
	}
	return says
}
