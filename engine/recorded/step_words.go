package recorded

import (
	"strings"

	"interleave/engine"
)

// isNameless reports whether the name of a step says nothing about it. If other steps have real names, "Step" is
// taken as a real name too. "Next" never is, because TLC writes it for each disjunct that has no name.
func isNameless(name string, othersHaveNames bool) bool {
	if othersHaveNames && !strings.HasSuffix(strings.ToLower(name), "next") {
		return false
	}
	return genericAction.MatchString(name)
}

// describeStep returns the words of the step that leads on from a state, and makes up a sentence if it has no name.
func (r *traceMachine) describeStep(from int, hasOwnNames bool) engine.Words {
	source := r.source
	if source == nil && !r.trace.Log {
		source = r.namingField
	}
	action := r.actionNamedBy(source, from)
	words := engine.Words{Sentence: action.describe(), Brief: action.Name}
	if r.trace.Log || !r.groups[words.Brief] && !isNameless(words.Brief, hasOwnNames) {
		return words
	}
	to, _, _ := r.trace.successor(from)
	name := r.drawer.nameStep(r.layout.trace.changesBetween(from, to), r.stepFacts(from, to), source)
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
func (s *graphMachine) describeNamelessEvent(p *position, h *graphEvent) engine.Words {
	words := s.describeEvent(p, h)
	from := int(p.At)
	to, ok := s.successor(p, h)
	if action, isNamed := s.traceActions()[edgeEnds{from, to}]; ok && isNamed {
		return engine.Words{Sentence: calledAction{Action: action}.describe(), Brief: action.Name}
	}
	isDescribed := isNameless(words.Brief, false) || modelGroup.MatchString(words.Brief)
	if !ok || from < 0 || !isDescribed {
		return words
	}
	changes := s.changesBetween(from, to)
	actor, transits := s.interpretStep(h.action, from, changes)
	name := s.drawer.nameStep(changes, stepFacts{actor: actor, transits: transits, isFailure: s.failsAt(to)}, s.source)
	if name == "" {
		return words
	}
	if modelGroup.MatchString(words.Brief) && words.Sentence != words.Brief { // keep its arguments
		name += " · " + words.Sentence
	}
	return withMadeUpName(words, name)
}
