package recorded

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/recorded/internal/draw"
	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/trace"
)

// isNameless reports whether the name of a step says nothing about it. If other steps have real names, "Step" is
// taken as a real name too. "Next" never is, because TLC writes it for each disjunct that has no name.
func isNameless(name string, othersHaveNames bool) bool {
	if othersHaveNames && !strings.HasSuffix(strings.ToLower(name), "next") {
		return false
	}
	return trace.GenericAction.MatchString(name)
}

// describeStep returns the words of the step that leads on from a state, and makes up a sentence if it has no name.
func (m *traceMachine) describeStep(from int, hasOwnNames bool) engine.Words {
	source := m.source
	if source == nil && !m.trace.Log {
		source = m.namingField
	}
	action := m.actionNamedBy(source, from)
	words := engine.Words{Sentence: action.Describe(), Brief: action.Name}
	if m.trace.Log || !m.groups[words.Brief] && !isNameless(words.Brief, hasOwnNames) {
		return words
	}
	to, _, _ := m.trace.Successor(from)
	name := m.drawer.NameStep(m.topology.Trace.ChangesBetween(from, to), m.stepFacts(from, to), source)
	if name == "" {
		return words
	}
	if strings.ContainsAny(words.Sentence, " (") { // its arguments or its number say something, too
		name += " · " + words.Sentence
	}
	return withMadeUpName(words, name)
}

// withMadeUpName gives a step a name of ours, and keeps the file's as the original.
func withMadeUpName(inFile engine.Words, name string) engine.Words {
	return engine.Words{Sentence: name, Brief: inFile.Brief, Caption: name, Original: inFile.Sentence}
}

// describeNamelessEvent is like [traceMachine.describeStep], for an event of a graph whose edges have no names of
// their own, or for one that is named after a group of actions.
func (m *graphMachine) describeNamelessEvent(p *position, h *graphEvent) engine.Words {
	words := m.describeEvent(p, h)
	from := int(p.At)
	to, ok := m.successor(p, h)
	if action, isNamed := m.traceActions()[edgeEnds{from, to}]; ok && isNamed {
		return engine.Words{Sentence: infer.CalledAction{Action: action}.Describe(), Brief: action.Name}
	}
	isDescribed := isNameless(words.Brief, false) || modelGroup.MatchString(words.Brief)
	if !ok || from < 0 || !isDescribed {
		return words
	}
	changes := m.changesBetween(from, to)
	actor, transits := m.interpretStep(h.action, from, changes)
	name := m.drawer.NameStep(changes, draw.Step{Actor: actor, Transits: transits, IsFailure: m.failsAt(to)}, m.source)
	if name == "" {
		return words
	}
	if modelGroup.MatchString(words.Brief) && words.Sentence != words.Brief { // keep its arguments
		name += " · " + words.Sentence
	}
	return withMadeUpName(words, name)
}

// namedAction returns the action that leads on from a state, with the name that the setup gives it.
func (m *traceMachine) namedAction(from int) infer.CalledAction {
	return m.actionNamedBy(m.source, from)
}

// actionNamedBy is like namedAction for any source, which may be nil.
func (m *traceMachine) actionNamedBy(source *infer.NameSource, from int) infer.CalledAction {
	_, action, _ := m.trace.Successor(from)
	return infer.CalledAction{Action: action}.RenamedBy(source, from)
}

// findNameSources returns the variables that could name the steps, or nil if the edges have names
// of their own.
func (g *graphSet) findNameSources() infer.NameSources {
	if g.hasOwnStepNames() {
		return nil
	}
	return g.guess.FindNameSources()
}

func (g *graphSet) hasOwnStepNames() bool {
	hasOwnName := func(label string) bool { return !trace.GenericAction.MatchString(trace.ParseActionCall(label).Name) }
	for _, v := range g.versions {
		if !v.Graph.Unlabelled && slices.ContainsFunc(v.Graph.Labels, hasOwnName) {
			return true
		}
	}
	return false
}

// namedAction returns the action of an event that leads to a state, with the name that the setup
// gives it.
func (m *graphMachine) namedAction(h *graphEvent, to int) (_ infer.CalledAction, isNamed bool) {
	if m.source == nil {
		return infer.CalledAction{Action: h.action}, false
	}
	if a, ok := m.source.ActionIn(m.varsWithoutWrappers(to)); ok {
		return a, true
	}
	return infer.CalledAction{Action: h.action}, false
}
