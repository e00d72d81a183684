package recorded

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/value"
)

// position is a state of the machine: a place in the run.
type position struct{ At int32 }

// run is a trace as a machine: it has one order of events, the recorded one.
type run struct {
	trace  *Trace
	spec   spec
	lanes  lanes
	hidden map[string]bool
	next   []int // number of the action that leads on from each state; -1: none does
	acting []string
	labels []Action
	names  []string // of the labels
}

// machine makes the machine. Each action, with its arguments, is an event. first are the
// lanes that nobody has chosen: they decide which events there are, in every setup.
func (t *Trace) machine(first, l lanes, hidden map[string]bool, s spec) (engine.Machine, engine.Schedule) {
	r := &run{trace: t, spec: s, lanes: l, hidden: hidden, next: make([]int, len(t.States)), acting: make([]string, len(t.States))}
	numbers, taken := map[string]int{}, map[string]bool{}
	for i := range t.States {
		to, action, more := t.after(i)
		if !more {
			r.next[i] = -1
			continue
		}
		r.acting[i] = l.acting(t.States[i], t.States[to], action)
		name, process := action.String(), first.acting(t.States[i], t.States[to], action)
		label := process + "\n" + name
		n, known := numbers[label]
		if !known {
			if taken[name] { // another process does the same
				name += " at " + process
			}
			n = len(r.labels)
			numbers[label], taken[name] = n, true
			r.labels, r.names = append(r.labels, action), append(r.names, name)
		}
		r.next[i] = n
	}
	m := engine.Compile(engine.Model[position]{
		Actions: r.actions(), Properties: t.properties(), View: r.view,
		Names: engine.Names{"finding": {strings.TrimSuffix(t.Sentence(), "."), t.Sentence()}},
	})
	var whole engine.Schedule
	for _, n := range r.next {
		if n >= 0 {
			whole = append(whole, m.Events()[n].Event)
		}
	}
	return m, whole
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

func (r *run) actions() []engine.Action[position] {
	at := make([]string, len(r.labels))
	for i, n := range r.next {
		if n >= 0 {
			at[n] = r.acting[i]
		}
	}
	all := make([]engine.Action[position], len(r.labels))
	for n, a := range r.labels {
		all[n] = engine.Action[position]{
			Name: "step", Key: "s", Group: engine.GroupLog, Fair: true, Label: "{0}", Component: key(at[n]),
			Each: [][]engine.Arg{{{Name: r.names[n], Short: fmt.Sprint(n + 1)}}}, Source: r.spec.text(a),
			Unless: func(s *position, _ engine.At) engine.Reason {
				if r.next[s.At] == n {
					return engine.Reason{}
				}
				return engine.Because("The file has one order of events.")
			},
			Do: r.step,
			Says: func(s *position, _ engine.At) engine.Words {
				_, now, _ := r.trace.after(int(s.At))
				return engine.Words{Sentence: now.sentence(), Brief: now.Name}
			},
		}
	}
	return all
}

// sentence is the action with what was chosen on the way.
func (a Action) sentence() string {
	text := a.String()
	for i, pick := range a.Picks {
		if i == 0 {
			text += " with " + pick
		} else {
			text += ", " + pick
		}
	}
	return text
}

func (r *run) step(s *position, _ engine.At, record *engine.Recorder) {
	from := s.At
	to, _, _ := r.trace.after(int(from))
	s.At = int32(to)
	if record != nil {
		sent := r.lanes.sent
		if r.trace.Log {
			sent = r.lanes.logged
		}
		for _, m := range sent(r.trace.States[from], r.trace.States[to], r.acting[from]) {
			record.Message(key(m.From), key(m.To), m.Text)
		}
	}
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
	return r.lanes.view(r.trace.States[s.At].Vars, r.hidden)
}

// view is a panel for each process and one for what they share.
func (l lanes) view(vars []Var, hidden map[string]bool) engine.View {
	var v engine.View
	for _, name := range l.names {
		p := engine.Panel{Key: key(name), Kind: "process", Title: name, Tables: []engine.Table{{}}}
		for _, variable := range vars {
			if l.of[variable.Name] && !hidden[variable.Name] {
				p.Tables[0].Cells = append(p.Tables[0].Cells, cell(variable.Name, partOf(variable.Value, name)))
			}
		}
		v.Panels = append(v.Panels, p)
	}
	rest := engine.Panel{Key: shared, Kind: shared, Title: shared, Tables: []engine.Table{{}}}
	for _, variable := range vars {
		if !l.of[variable.Name] && !hidden[variable.Name] && !isPicture(variable.Value) {
			rest.Tables[0].Cells = append(rest.Tables[0].Cells, cell(variable.Name, variable.Value))
		}
	}
	v.Picture = picture(vars, hidden)
	if len(rest.Tables[0].Cells) > 0 || len(v.Panels) == 0 {
		v.Panels = append(v.Panels, rest)
	}
	return v
}

func cell(name string, v value.Value) engine.Cell {
	c := engine.Cell{Key: key(name), Label: name, Value: v.String(), Data: &v}
	switch {
	case v.Kind == value.Text && v.Text != "" && !engine.Bare(v.Text):
		c.Value = v.Text
	case v.Kind == value.None:
		c.Value = engine.Nothing
	case len(v.Items) == 0 && (v.Kind == value.Set || v.Kind == value.Sequence):
		c.Value, c.Says = engine.Empty, v.String()
	}
	return c
}
