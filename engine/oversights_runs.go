package engine

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/scene"
)

// A runInspector finds the oversights that only a run shows. It keeps only the first oversight about each
// subject.
type runInspector struct {
	properties []string // the names of the scenario's properties
	components []string // the keys of its components
	subjects   []string // what the messages so far are about
	found      []string // the messages, one for each subject
}

// runOversights inspects each preset and a run of each machine. It ignores a panic of the model's
// rules, because a search reports that.
func (s *Scenario) runOversights(machines []Machine) []string {
	in := runInspector{properties: s.propertyNames()}
	for _, c := range s.Components {
		in.components = append(in.components, c.Key)
	}
	for _, p := range s.Presets {
		run := s.ready.presets[p.Name]
		_ = CatchPanic(func() { in.inspect(Replay(run.setup.Machine(), run.schedule).Finalized()) })
	}
	for _, m := range machines {
		_ = CatchPanic(func() { in.inspect(Replay(m, variedSchedule(m))) })
	}
	if s.Ending != nil {
		_ = CatchPanic(func() { // package analysis reports a panic
			for _, r := range s.Ending(s.Default()).Rules {
				in.checkName("Ending.Rules", "property", r.Name, in.properties)
			}
		})
	}
	return in.found
}

// propertyNames returns the names of the properties in the declared setups, in the default setup, and in each
// setup that differs from the default in one choice.
func (s *Scenario) propertyNames() (names []string) {
	setups := appendNew(s.declaredSetups(), s.Default())
	for _, sw := range s.Choosable() {
		for _, o := range sw.Choices {
			if setup, err := s.Default().With(Assignment{sw.Key, o.Key}); err == nil {
				setups = appendNew(setups, setup)
			}
		}
	}
	for _, setup := range setups {
		_ = CatchPanic(func() { // a search of that setup reports a panic
			for _, v := range Replay(setup.Machine(), nil).Steps[0].Properties {
				names = appendNew(names, v.Property)
			}
		})
	}
	return names
}

// variedSchedule returns a run that always takes the possible event that it has taken least often.
func variedSchedule(m Machine) (schedule Schedule) {
	const maxEvents = 60
	quiet := NewQuiet(m)
	state := m.Start()
	taken := make([]int, len(m.Events()))
	for range maxEvents {
		from := state
		rarest := -1
		for e := range taken {
			if next, ok := quiet.Next(from, e); ok && (rarest < 0 || taken[e] < taken[rarest]) {
				state = next
				rarest = e
			}
		}
		if rarest < 0 {
			break
		}
		taken[rarest]++
		schedule = append(schedule, m.Events()[rarest].Event)
	}
	return schedule
}

func (in *runInspector) note(subject, format string, args ...any) {
	if !slices.Contains(in.subjects, subject) {
		in.subjects = append(in.subjects, subject)
		in.found = append(in.found, fmt.Sprintf(format, args...))
	}
}

// try runs call, and records a message if it panics.
func (in *runInspector) try(call func()) {
	if f := CatchPanic(call); f != nil {
		in.note(fmt.Sprint(f.Cause), "%s", describePanic(f))
	}
}

func (in *runInspector) checkName(user, kind, name string, known []string) {
	if !slices.Contains(known, name) {
		in.note(user+name, "%s names the %s %q, and there is none: use one of %s.", user, kind, name, strings.Join(known, ", "))
	}
}

func (in *runInspector) inspect(run Trace) {
	for n, step := range run.Steps {
		in.try(func() { in.inspectCells(run.View(n), step.Properties) })
		in.try(func() { in.inspectScene(run, n) })
		in.try(func() { run.KeyEvent(n) })
		in.try(func() { run.RaceWindow(n) })
		in.try(func() { in.inspectReason("Differs", run.ReplicaDifference(n)) })
		for _, v := range step.Properties {
			in.inspectReason("the property "+v.Property, v.Reason)
		}
		if n > 0 {
			in.try(func() { in.inspectSentence(run.Event(n).Action, run.Words(n).Sentence) })
		}
		for _, m := range step.Effects.Messages {
			in.inspectMessageEnd(run.Event(n).Action, m.From)
			in.inspectMessageEnd(run.Event(n).Action, m.To)
		}
	}
}

// inspectSentence finds the verbs of package fmt, which pages would print as they are.
func (in *runInspector) inspectSentence(action, sentence string) {
	if verb := findVerb(sentence); verb != "" {
		in.note("verb of "+action, "The sentence of the action %s prints %q: in Say and Label, write {0} for the first value.", action, verb)
	}
}

// inspectReason is like inspectSentence for a reason. owner names what has given it.
func (in *runInspector) inspectReason(owner, reason string) {
	if verb := findVerb(reason); verb != "" {
		in.note("verb of "+owner, "The reason of %s prints %q: in Because, write {0} for the first value.", owner, verb)
	}
}

// findVerb returns a verb of package fmt that a text contains, or "".
func findVerb(text string) string {
	for _, verb := range []string{"%d", "%s", "%v"} {
		if strings.Contains(text, verb) {
			return verb
		}
	}
	return ""
}

// inspectMessageEnd finds a sender or a receiver that is meant to be a component, but is none.
func (in *runInspector) inspectMessageEnd(action, end string) {
	if end == "" || slices.Contains(in.components, end) {
		return
	}
	user := "A message of " + action
	for _, key := range in.components {
		if strings.EqualFold(key, end) {
			in.note(user+end, "A message of the action %s names %q, so it gets no arrow: write %q.", action, end, key)
			return
		}
	}
	// Any other text that cannot be a key, such as the name of a class, is only a label.
	if strings.Trim(end, "abcdefghijklmnopqrstuvwxyz0123456789-") == "" {
		in.checkName(user, "component", end, in.components)
	}
}

func (in *runInspector) inspectCells(view View, verdicts []PropertyStatus) {
	var keys []string
	for c := range view.Cells() {
		keys = append(keys, c.Full())
	}
	for _, v := range verdicts {
		for _, key := range v.Cells {
			if !slices.Contains(keys, key) {
				remedy := Suggest(key, keys)
				if component, _, _ := strings.Cut(key, "/"); !slices.Contains(in.components, component) {
					remedy = ": begin it with one of " + strings.Join(in.components, ", ")
				}
				in.note("cell of "+v.Property, "The property %s names the cell %q, and there is none%s.", v.Property, key, remedy)
			}
		}
	}
}

func (in *runInspector) inspectScene(run Trace, n int) {
	drawing, ok := run.drawScene(n, func(property string) { in.checkName("The diagram", "property", property, in.properties) })
	hasData := func(node scene.Node) bool {
		return slices.ContainsFunc(node.Places, func(p scene.Place) bool { return p.Data != nil })
	}
	if ok && n == 0 && run.ComparesReplicas() && !slices.ContainsFunc(drawing.Nodes, hasData) {
		in.note("data", "The diagram cannot tell lag from divergence: give the compared places their scene.Data, on a cluster.Card with Holds.")
	}
}
