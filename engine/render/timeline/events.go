package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
)

// Event is a step that the timeline names.
type Event struct {
	Step int
	Node string // the component on whose lane it stands
	Name string
	// IsPrecondition is true if the bug cannot happen without the event.
	IsPrecondition bool

	look    look
	note    string // explains the look
	repeats []int  // the later steps that this name stands for, too
	// isStandIn is true if the model gives the event no name, and it is named only as a turning point.
	isStandIn bool
	isFutile  bool // a fix takes effect at this event, but the run still fails
}

// A look says what an event means for the run. It is also a CSS class.
type look string

const (
	plain     look = ""
	failure   look = "failure"
	cause     look = "cause"
	effect    look = "effect" // of the patch, or of another version
	recovered look = "recovered"
	converged look = "converged"
	skipped   look = "skipped" // see findMissed
)

var signs = map[look]string{failure: "✕ ", cause: "▲ ", effect: "+ ", recovered: "↺ ", converged: "✓ "}

// Text returns the name with its sign and its count: "▲ Drops duplicate ×2". A failure has no count,
// because it may repeat forever.
func (e Event) Text() string {
	if len(e.repeats) > 0 && e.look != failure {
		return fmt.Sprintf("%s%s ×%d", signs[e.look], e.Name, len(e.repeats)+1)
	}
	return signs[e.look] + e.Name
}

// Look says what the event means for its run: "failure", "cause", "effect" of a version, "recovered",
// "converged", "skipped", or "" for none of these.
func (e Event) Look() string { return string(e.look) }

// Steps returns the step of the event, and the later ones that its name stands for.
func (e Event) Steps() []int { return append([]int{e.Step}, e.repeats...) }

// maxNameLength keeps a name from a file within the width of a phone.
const maxNameLength = 32

// nameEvents sets r.Events from the names that the model has declared, by step. Faults, failures
// and the other turning points get a name in any case.
func (r *Run) nameEvents(declared map[int]engine.KeyEvent) {
	turns := r.turningPoints(declared)
	events := r.trace.Machine.Events()
	for n := range r.trace.Steps {
		e, isTurn := turns[n]
		if step := &r.trace.Steps[n]; !isTurn {
			e.Name = declared[n].Name
			if e.Name == "" && n > 0 && step.Happened() && r.beginsOrEndsFault(&events[step.Event]) {
				e.Name = r.briefName(n)
			}
			if missed, ok := r.missed[n]; ok {
				e = missed
			}
		}
		if e.Name != "" {
			r.nodes[n] = cmp.Or(e.Node, r.nodes[n])
			e.Step = n
			e.Node = r.nodes[n]
			e.Name = shorten(e.Name, maxNameLength)
			e.IsPrecondition = declared[n].IsPrecondition
			e.isStandIn = isTurn && declared[n].Name == ""
			r.addOrCount(e)
		}
	}
}

func (r *Run) beginsOrEndsFault(e *engine.EventInfo) bool {
	return e.Sign == engine.Fault || r.extended != nil && slices.Contains([]string{"restart", "heal", "unpause"}, e.Action)
}

// addOrCount appends an event, or counts it as a repetition of the previous event. It is a repetition only if both
// events are inside the race window, or both outside.
func (r *Run) addOrCount(e Event) {
	if len(r.Events) > 0 {
		last := &r.Events[len(r.Events)-1]
		isSameEvent := last.Name == e.Name && last.Node == e.Node
		hasNewLook := e.look != plain && e.look != last.look
		if isSameEvent && !hasNewLook && r.isInWindow(e.Node, last.Step) == r.isInWindow(e.Node, e.Step) {
			last.repeats = append(last.repeats, e.Step)
			return
		}
	}
	r.Events = append(r.Events, e)
}

// turningPoints returns the events that have a look, by step. A failure outranks all other looks.
func (r *Run) turningPoints(declared map[int]engine.KeyEvent) map[int]Event {
	turns := map[int]Event{}
	if r.extended == nil {
		for _, n := range r.Violations {
			v, _ := r.newViolation(n)
			if declared[n].NamesFailure {
				v.Title = declared[n].Name
			}
			turns[n] = Event{Name: v.Title, look: failure, note: v.Reason}
		}
		return turns
	}
	if n := r.causeStep(func(step int) bool { return declared[step].IsCause }); n > 0 {
		turns[n] = Event{Name: cmp.Or(declared[n].Name, r.briefName(n)), look: cause, note: "It leaves a defect that can lead to a failure."}
	}
	for _, flag := range r.extended.Flags() {
		if flag.Kind == analysis.FlagFailure {
			turns[flag.Step] = r.failureEvent(flag, declared[flag.Step])
			continue
		}
		if _, isTaken := turns[flag.Step]; isTaken {
			continue
		}
		name := declared[flag.Step].Name
		switch flag.Kind {
		case analysis.FlagActs:
			turns[flag.Step] = Event{
				Name:     cmp.Or(name, r.versionNoun()+" takes effect"),
				look:     effect,
				note:     flag.Note,
				isFutile: r.extended.Landmarks.Failure >= 0,
			}
		case analysis.FlagRecovered:
			turns[flag.Step] = Event{Name: cmp.Or(name, "Recovered"), look: recovered, note: flag.Note}
		case analysis.FlagAgree:
			turns[flag.Step] = Event{Name: cmp.Or(name, "Converged"), look: converged, note: "The replicas have converged."}
		}
	}
	return turns
}

// CauseStep returns the step that planted the defect behind the first failure of a run, or -1. In a run
// without a failure, it is the step at which a latent defect begins.
func CauseStep(f *analysis.ExtendedRun) int {
	r := &Run{trace: f.Trace, extended: f}
	return r.causeStep(func(step int) bool { return f.Trace.KeyEvent(step).IsCause })
}

// causeStep is like [CauseStep]. isDeclared reports whether the model calls a step a cause.
func (r *Run) causeStep(isDeclared func(step int) bool) int {
	f := r.extended
	if f.Landmarks.Failure < 0 {
		return f.Landmarks.Latent
	}
	lastsUntilFailure := func(property string) bool {
		isOfProperty := func(v engine.PropertyStatus) bool { return v.Property == property }
		return f.IsCause(property) && slices.ContainsFunc(r.trace.Violations(f.Landmarks.Failure-1), isOfProperty)
	}
	// The cause that a model declares explains the report's bug. If a safeguard fails, an alternative fix is to
	// blame, so the declared cause does not apply.
	_, violatesSafeguard := r.newViolationWhere(f.Landmarks.Failure, func(property string) bool {
		return slices.ContainsFunc(f.Setup.Scenario().Safeguards, func(s engine.Safeguard) bool { return s.Rule == property })
	})
	first := -1
	seen := map[string]bool{} // only the latest violation of a property lasts
	for n := f.Landmarks.Failure - 1; n > 0; n-- {
		if v, ok := r.newViolationWhere(n, lastsUntilFailure); ok && !seen[v.Property] {
			first = n
			seen[v.Property] = true
		} else if first < 0 && !violatesSafeguard && isDeclared(n) {
			return n
		}
	}
	return first
}

// failureEvent returns the event that names a failure. The violation of a liveness property has nothing to do with
// the run's last event, so it stands on the lane of the component that is stuck.
func (r *Run) failureEvent(flag analysis.Flag, key engine.KeyEvent) Event {
	e := Event{Name: sentences.Capitalize(flag.Label), look: failure, note: flag.Note}
	v, _ := r.newViolationWhere(flag.Step, func(property string) bool { return !r.extended.IsCause(property) })
	switch both := key.Name + ": " + flag.Label; {
	case v.Kind == engine.KindEventually || flag.Step == 0:
		for _, c := range r.scenario.Components {
			if len(v.Cells) > 0 && strings.HasPrefix(v.Cells[0], c.Key+"/") {
				e.Node = c.Key
			}
		}
	case key.NamesFailure:
		e.Name = key.Name
	case key.Name != "" && len(both) <= maxNameLength:
		e.Name = both
		if strings.Contains(key.Name, ":") {
			e.Name = key.Name + ", " + flag.Label
		}
	}
	return e
}

// versionNoun returns "Patch", or "Version" if a component runs neither the patch nor the unpatched code.
func (r *Run) versionNoun() string {
	setup := r.extended.Setup
	unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
	patched, ok := compare.WithRole(setup, engine.SetupPatched)
	if !ok || slices.ContainsFunc(setup.Against(unpatched), func(a engine.Assignment) bool { return !patched.Is(a.Key, a.Choice) }) {
		return "Version"
	}
	return "Patch"
}

// briefName returns the text of the button for step n.
func (r *Run) briefName(n int) string {
	name := r.trace.Event(n).Action
	_ = engine.CatchPanic(func() { name = r.trace.Words(n).Brief })
	return sentences.Capitalize(name)
}

func shorten(text string, limit int) string {
	if runes := []rune(text); len(runes) > limit {
		return string(runes[:limit-1]) + "…"
	}
	return text
}
