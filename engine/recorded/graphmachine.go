package recorded

import (
	"fmt"

	"interleave/engine"
)

// Reasons why an event of a state graph cannot happen.
const (
	notHere    = "The file has no such step from this state."
	notWritten = "The file ends before this state: TLC did not write what can happen here."
	atStart    = "It chooses the first state."
	noState    = "Choose the first state before."
)

// stroll is a state graph as a machine. Its states are those of the graph, by number, and -1 for
// the place before the first one.
type stroll struct {
	*atlas
	in     *version
	cast   *cast
	hidden map[string]bool
	source *nameSource // of the names of steps, or nil
}

// machine makes the machine of a version.
func (a *atlas) machine(in *version, chosen string, hidden map[string]bool, source *nameSource) engine.Machine {
	s := &stroll{atlas: a, in: in, cast: a.casts(chosen), hidden: hidden, source: source}
	start := position{-1}
	if !a.before {
		start.At = int32(in.Graph.First[0])
	}
	return engine.Compile(engine.Model[position]{
		Init: start, Before: a.before, Actions: s.actions(), Properties: s.properties(), View: s.view, Scene: s.scene,
		InFlight: func(p *position) []engine.Transit { return s.cast.inFlight(s.unpacked(int(p.At))) },
	})
}

func (s *stroll) actions() []engine.Action[position] {
	all, texts := make([]engine.Action[position], len(s.events)), map[string]string{}
	for i := range s.events {
		h := &s.events[i]
		if _, known := texts[h.action.Name]; !known {
			texts[h.action.Name] = s.texts.named(h.action.Name)
		}
		all[i] = engine.Action[position]{
			Name: h.brief(), Key: "s", Group: engine.GroupLog, Label: "{0}", Component: s.cast.processKey(s.nodeOf(h)),
			Each: [][]engine.Arg{{{Name: h.arguments(), Title: h.name, Short: fmt.Sprint(i + 1)}}}, Source: texts[h.action.Name],
			Absent: func(engine.At) string { return s.absent(h) },
			Unless: func(p *position, _ engine.At) engine.Reason {
				if _, ok := s.after(p, h); ok {
					return engine.Reason{}
				}
				return engine.Because(s.why(p, h))
			},
			Do:   func(p *position, _ engine.At, r *engine.Recorder) { s.step(p, h, r) },
			Says: func(p *position, _ engine.At) engine.Words { return s.says(p, h) },
		}
	}
	return all
}

// absent says that a version has an event in no state at all.
func (s *stroll) absent(h *happening) string {
	_, starts := s.in.firsts[h.first]
	if h.first != "" && starts || h.first == "" && s.in.ends[h.class] > h.n {
		return ""
	}
	return fmt.Sprintf("It is not in %s.", s.in.title)
}

// after is the state behind an event; ok is false where it cannot happen.
func (s *stroll) after(p *position, h *happening) (to int, ok bool) {
	switch {
	case p.At < 0 && h.first != "":
		return s.in.firsts[h.first] - 1, true
	case p.At < 0 || h.first != "":
		return 0, false
	}
	e, ok := s.in.Graph.Edge(int(p.At), h.class, h.n)
	return int(e.To), ok
}

func (s *stroll) why(p *position, h *happening) string {
	switch {
	case p.At < 0:
		return noState
	case h.first != "":
		return atStart
	case s.open(p):
		return notWritten
	}
	return notHere
}

// open reports whether the file may lack what follows a state: it is partial, and has nothing.
func (s *stroll) open(p *position) bool {
	return s.in.coverage == engine.CoveragePartial && p.At >= 0 && !s.in.Graph.Leads(int(p.At))
}

func (s *stroll) step(p *position, h *happening, record *engine.Recorder) {
	from := int(p.At)
	to, _ := s.after(p, h)
	p.At = int32(to)
	if record != nil && from >= 0 {
		action, _ := s.named(h, to)
		actor, transits := s.cast.interpret(move{action, s.changes(from, to), func() []Var { return s.unpacked(from) }})
		s.cast.recordStep(actor, transits, record)
	}
}

// says is an event as the graph names it there, with its arguments.
func (s *stroll) says(p *position, h *happening) engine.Words {
	w := engine.Words{Sentence: h.name, Brief: h.brief()}
	if title := s.in.starts[h.first]; title != "" {
		w.Sentence = title
	}
	if p.At >= 0 && h.first == "" {
		e, ok := s.in.Graph.Edge(int(p.At), h.class, h.n)
		if ok {
			if a, isNamed := s.named(h, int(e.To)); isNamed {
				return engine.Words{Sentence: a.sentence(), Brief: a.Name}
			}
		}
		if label := s.in.Graph.Labels[e.Label]; label != "" && label != h.action.String() && label != h.action.Name {
			w.Sentence = label
		}
	}
	return w
}

func (s *stroll) view(p *position, _ engine.Tallies) engine.View {
	return s.cast.view(s.state(s.in, int(p.At)).Vars, s.hidden)
}

// properties are states that a search looks for. That one is found or not says nothing of rules.
func (s *stroll) properties() []engine.Property[position] {
	end := engine.Reachable("dead-end", "No successor in this file", func(p *position) engine.Reason {
		if p.At >= 0 && !s.in.Graph.Leads(int(p.At)) && !s.open(p) {
			return engine.Reason{}
		}
		return engine.Because("The state has a successor, or TLC did not compute its successors.")
	})
	end.Unpromised = true
	all := []engine.Property[position]{end}
	if s.finding != nil {
		at := s.finding.at[s.in.key]
		found := engine.Reachable(findingProperty, s.finding.title, func(p *position) engine.Reason {
			if p.At >= 0 && int(p.At) == at {
				return engine.Reason{}
			}
			return engine.Because("It is another state.")
		})
		found.Unpromised = true
		all = append(all, found)
	}
	return all
}
