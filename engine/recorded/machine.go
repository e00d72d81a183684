package recorded

import (
	"fmt"
	"strings"
	"sync"

	"interleave/engine"
	"interleave/engine/scene"
)

// position is a state of the machine: a place in the run.
type position struct{ At int32 }

// script has the events of a trace, which are the same in every setup.
type script struct {
	next    []int // the event that leads on from each state; -1: none does
	actions []Action
	names   []string
	sources []string // the actions as the specification has them
}

// newScript makes an event of each action with its arguments and its process. If that would give
// more events than a machine can have, the later steps share one event.
func newScript(t *Trace, texts spec) *script {
	s := t.numberEvents(len(t.States))
	if len(s.actions) > maxEvents {
		s = t.numberEvents(maxEvents - 1)
	}
	known := map[string]string{}
	for _, a := range s.actions {
		id := fmt.Sprint(a.Name, a.Place)
		if _, ok := known[id]; !ok {
			known[id] = texts.text(a)
		}
		s.sources = append(s.sources, known[id])
	}
	return s
}

// numberEvents numbers the events in the order of their first step. Those beyond the limit become one.
func (t *Trace) numberEvents(limit int) *script {
	s, processes := &script{next: make([]int, len(t.States))}, lanesOf(t, "")
	numbers, taken := map[string]int{}, map[string]bool{}
	for i := range t.States {
		to, action, more := t.after(i)
		if !more {
			s.next[i] = -1
			continue
		}
		name, process := action.String(), processes.acting(t.changes(i, to), action)
		if process == noProcess {
			process = shared
		}
		label := process + "\n" + name
		if _, known := numbers[label]; !known && len(s.actions) >= limit {
			label, name, action = "", "a later step", Action{}
		}
		n, known := numbers[label]
		if !known {
			if taken[name] { // another process does the same
				name += " at " + process
			}
			n = len(s.actions)
			numbers[label], taken[name] = n, true
			s.actions, s.names = append(s.actions, action), append(s.names, name)
		}
		s.next[i] = n
	}
	return s
}

// schedule returns the recorded run as events of a machine.
func (s *script) schedule(m engine.Machine) engine.Schedule {
	var all engine.Schedule
	for _, n := range s.next {
		if n >= 0 {
			all = append(all, m.Events()[n].Event)
		}
	}
	return all
}

// run is a trace as a machine: it has one order of events, the recorded one.
type run struct {
	*script
	trace  *Trace
	hidden map[string]bool
	cast   *cast
	source *nameSource      // of the names of steps, or nil
	log    func() changeLog // of the recorded run; computed when the first state is drawn
}

// machine makes the machine of a setup.
func (r *run) machine() engine.Machine {
	t, c := r.trace, r.cast
	r.log = sync.OnceValue(func() changeLog {
		log := changeLog{}
		for from := range t.steps() {
			to, _, _ := t.after(from)
			log.add(c, from+1, c.trace.changes(from, to))
		}
		return log
	})
	initial := sync.OnceValue(func() []engine.Transit { return c.inFlight(c.trace.States[0].Vars) })
	return engine.Compile(engine.Model[position]{
		Actions: r.events(), Properties: t.properties(), View: r.view, Changed: r.changedViews, Scene: r.scene,
		InFlight: func(*position) []engine.Transit { return initial() },
		Names:    engine.Names{"finding": {strings.TrimSuffix(t.Sentence(), "."), t.Sentence()}},
	})
}

// after is the state behind another one, and what leads there.
func (t *Trace) after(i int) (to int, a Action, more bool) {
	switch {
	case i+1 < len(t.States):
		return i + 1, t.States[i+1].Action, true
	case t.Ends == Looping:
		return t.Loop, t.Back, true
	}
	return 0, Action{}, false
}

func (r *run) events() []engine.Action[position] {
	at := make([]string, len(r.actions))
	for i, n := range r.next {
		if n >= 0 && at[n] == "" {
			at[n], _ = r.interpret(i)
		}
	}
	all := make([]engine.Action[position], len(r.actions))
	for n := range r.actions {
		all[n] = engine.Action[position]{
			Name: "step", Key: "s", Group: engine.GroupLog, Fair: true, Label: "{0}", Component: r.cast.processKey(at[n]),
			Each: [][]engine.Arg{{{Name: r.names[n], Short: fmt.Sprint(n + 1)}}}, Source: r.sources[n],
			Unless: func(s *position, _ engine.At) engine.Reason {
				if r.next[s.At] == n {
					return engine.Reason{}
				}
				return engine.Because("The file has one order of events.")
			},
			Do: r.step,
			Says: func(s *position, _ engine.At) engine.Words {
				now := r.named(int(s.At))
				return engine.Words{Sentence: now.sentence(), Brief: now.Name}
			},
		}
	}
	return all
}

func (r *run) step(s *position, _ engine.At, record *engine.Recorder) {
	from := s.At
	to, _, _ := r.trace.after(int(from))
	s.At = int32(to)
	if record != nil {
		actor, transits := r.interpret(int(from))
		r.cast.recordStep(actor, transits, record)
	}
}

// interpret returns who takes the step that leads on from a state, and what happens to messages in it.
func (r *run) interpret(from int) (actor string, transits []engine.Transit) {
	t := r.cast.trace
	to, action, _ := t.after(from)
	if t.namesProcesses() {
		return r.cast.acting(nil, action), r.cast.loggedTransits(t.journal.lines[to].messages)
	}
	return r.cast.interpret(move{r.named(from), t.changes(from, to), func() []Var { return t.vars(from) }})
}

func (r *run) scene(s *position, c scene.Context) scene.Scene {
	t, from := r.cast.trace, stateBefore(s, c)
	d := drawing{cast: r.cast, hidden: r.hidden, before: t.vars(from), after: t.vars(int(s.At)), step: c.Step, log: r.log()}
	d.state, d.isLast = int(s.At), int(s.At) == len(t.States)-1
	if r.source != nil {
		d.namesSteps = r.source.name()
	}
	if isRecorded := c.Step == 0 || from == c.Step-1 && from != int(s.At); !isRecorded { // a link has other events
		d.log = logChanges(r.cast, c, t.changes)
	}
	return d.scene()
}

// properties is the rule that the checker found broken. It is broken where the run ends.
func (t *Trace) properties() []engine.Property[position] {
	if !t.hasViolation() {
		return nil
	}
	last := int32(len(t.States) - 1)
	reason := engine.Because("{0:finding}", 0)
	rule := t.Rule()
	if t.Ends == Looping || t.Ends == Stuttering || t.Finding.Kind == Property {
		reason = engine.Because("{0:finding}", 1)
		return []engine.Property[position]{engine.Eventually("rule", rule, func(*position) engine.Reason { return reason })}
	}
	return []engine.Property[position]{engine.Always("rule", rule, func(s *position) engine.Reason {
		if s.At == last {
			return reason
		}
		return engine.Reason{}
	})}
}

// Rule names what is broken.
func (t *Trace) Rule() string {
	switch {
	case t.Finding.Rule != "":
		return t.Finding.Rule
	case t.Finding.Kind == Deadlock:
		return "Something can always happen"
	case t.Finding.Kind == Error:
		return "Every state can be evaluated"
	}
	return "The rule that was checked"
}

func (r *run) view(s *position, _ engine.Tallies) engine.View {
	return r.cast.view(r.trace.vars(int(s.At)), r.hidden)
}

func (r *run) changedViews(before, after *position) (was, is engine.View) {
	from, to := int(before.At), int(after.At)
	changes := r.cast.trace.changes(from, to)
	for i, c := range changes {
		if j := r.trace.journal; j != nil && !r.cast.of[c.name] { // one cell shows the values of all processes
			changes[i].before, changes[i].after = j.variable(j.fieldAt[c.name], from), j.variable(j.fieldAt[c.name], to)
		}
	}
	was, is = r.cast.changedViews(changes, r.hidden)
	if len(r.cast.wrappers) > 0 {
		changes = r.trace.changes(from, to)
	}
	var old, now []Var
	for _, c := range changes {
		old, now = append(old, Var{c.name, c.before}), append(now, Var{c.name, c.after})
	}
	was.Aliases, is.Aliases = r.cast.aliases(old, r.hidden), r.cast.aliases(now, r.hidden)
	return was, is
}
