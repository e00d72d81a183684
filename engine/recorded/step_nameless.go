package recorded

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/value"
)

// A namelessStep is a step that its file only calls "Next" or "step", or names after a group of actions. Pages name
// it by what it does.
type namelessStep struct {
	*processLayout
	actor    string
	transits []engine.Transit
	changes  []change
	hidden   map[string]bool
	ranking  ranking
	source   *nameSource // the variable that names other steps, or nil
}

// describe returns a name such as "s2 receives Vote from s1" or "s2: role → leader". It returns "" if the step only
// changes hidden variables.
func (s namelessStep) describe() string {
	if len(s.changes) == 0 {
		return "nothing changes"
	}
	s.changes = slices.DeleteFunc(slices.Clone(s.changes), func(c change) bool {
		isSource := s.source != nil && c.name == s.source.variableName()
		return isSource || s.hidden[s.wrappers.originalVariable(c.name)] || isPicture(c.after)
	})
	if len(s.changes) == 0 {
		return ""
	}
	best, ok := s.mostTellingChange()
	if !ok { // the values are only written in another way
		return s.describeTransits()
	}
	isMessage := s.channels[best.variable.name] != nil
	if isMessage || best.rank.weight > movedMessage {
		return cmp.Or(s.describeTransits(), s.describeChange(best))
	}
	return s.describeChange(best)
}

// namedPhases are what a step can be named for doing to a message, the most telling first.
var namedPhases = []engine.Phase{engine.Received, engine.Sent, engine.Lost, engine.Duplicated}

// describeTransits names the step by what it does to messages, or returns "".
func (s namelessStep) describeTransits() string {
	for _, phase := range namedPhases {
		all := slices.DeleteFunc(slices.Clone(s.transits), func(t engine.Transit) bool { return t.Phase != phase })
		if len(all) > 0 {
			return s.describePhase(all)
		}
	}
	return ""
}

// describePhase names the step by some messages that are all in one phase.
func (s namelessStep) describePhase(all []engine.Transit) string {
	first := all[0]
	label := describeKinds(all)
	otherEnd := func(preposition, process string) string {
		if len(all) > 1 || process == "" { // a broadcast does not go to its first receiver alone
			return ""
		}
		return " " + preposition + " " + process
	}
	switch {
	case first.Phase == engine.Received && first.To == s.actor:
		return s.actor + " receives " + label + otherEnd("from", first.From)
	case first.Phase == engine.Sent && first.From == s.actor:
		return s.actor + " sends " + label + otherEnd("to", first.To)
	}
	return label + otherEnd("from", first.From) + otherEnd("to", first.To) + " " + first.Phase.String()
}

// describeKinds names the kinds of some messages, the most frequent first: "Order and Ack".
func describeKinds(all []engine.Transit) string {
	var kinds []string
	counts := map[string]int{}
	for _, t := range all {
		kind := shortenText(t.PageLabel(), maxSummary)
		if counts[kind] == 0 {
			kinds = append(kinds, kind)
		}
		counts[kind]++
	}
	slices.SortStableFunc(kinds, func(a, b string) int { return counts[b] - counts[a] })
	if len(kinds) > 2 {
		return fmt.Sprintf("%s and %d more kinds", kinds[0], len(kinds)-1)
	}
	return strings.Join(kinds, " and ")
}

// A tellingChange is a change after which a step may be named.
type tellingChange struct {
	smallestChange
	variable change
	process  string // whose value it is, or ""
	rank     rank
}

// mostTellingChange returns the first change in the step's ranking, or false if no value changes.
func (s namelessStep) mostTellingChange() (best tellingChange, ok bool) {
	for _, c := range s.changes {
		for candidate := range s.changesInside(c) {
			if !ok || candidate.rank.compare(best.rank) < 0 {
				best = candidate
				ok = true
			}
		}
	}
	return best, ok
}

// changesInside yields the smallest changes of a variable. Those of the process that takes the step come first.
func (s namelessStep) changesInside(c change) iter.Seq[tellingChange] {
	return func(yield func(tellingChange) bool) {
		ranking := s.ranking.inVariable(c)
		for _, part := range s.changedPartsOf(c) {
			for inner := range s.smallestChanges(part.memberPair) {
				if !yield(tellingChange{inner, c, part.process, ranking.rank(inner)}) {
					return
				}
			}
		}
	}
}

// A processPart is the part of a variable that belongs to one process, before and after a step.
type processPart struct {
	memberPair
	process string // "" for the whole of a shared variable
}

// changedPartsOf returns the parts of a variable that change, beginning with that of the process that takes the step.
func (s namelessStep) changedPartsOf(c change) []processPart {
	whole := memberPair{before: c.before.Expanded(), after: c.after.Expanded()}
	processes := s.changedProcesses([]change{c})
	if len(processes) == 0 {
		return []processPart{{memberPair: whole}}
	}
	if i := slices.Index(processes, s.actor); i > 0 {
		processes = slices.Insert(slices.Delete(processes, i, i+1), 0, s.actor)
	}
	before, after := s.splitByProcess(whole.before), s.splitByProcess(whole.after)
	parts := make([]processPart, len(processes))
	for i, process := range processes {
		at := s.positions[process]
		parts[i] = processPart{memberPair{before: before[at], after: after[at]}, process}
	}
	return parts
}

// describeChange names the step by a change, in a few words and without the old value.
func (s namelessStep) describeChange(c tellingChange) string {
	if name := s.describeChannelChange(c.variable); name != "" {
		return name
	}
	process := ""
	if c.process != "" {
		process = c.process + ": "
	}
	path := c.pathFrom(c.variable.name)
	switch {
	case c.isInSet() && c.changeKind() == scene.Added:
		return process + s.describeMembers(c) + " added to " + path
	case c.isInSet():
		return process + s.describeMembers(c) + " removed from " + path
	case c.after.Kind == value.None:
		return process + path + " removed"
	}
	_, text := c.summarizeBothSides(maxSummary)
	return process + path + " → " + text
}

// describeMembers names all members that are added to the set of c, or all that are removed, whichever c does. One of
// them alone could mislead: a property may fail only because the set has lost them all.
func (s namelessStep) describeMembers(c tellingChange) string {
	path := c.pathFrom(c.variable.name)
	var names []string
	for other := range s.changesInside(c.variable) {
		isAlike := other.process == c.process && other.changeKind() == c.changeKind()
		if !isAlike || other.pathFrom(c.variable.name) != path {
			continue
		}
		member := other.before
		if c.changeKind() == scene.Added {
			member = other.after
		}
		names = append(names, summarizeValue(member, maxSummary))
	}
	if len(names) > 2 {
		return fmt.Sprintf("%d members", len(names))
	}
	return strings.Join(names, " and ")
}

// describeChannelChange names a message that is added to a channel or removed from it, such as one that waits in its
// sender's buffer. It returns "" for any other change.
func (s namelessStep) describeChannelChange(c change) string {
	ch := s.channels[c.name]
	if ch == nil {
		return ""
	}
	came, went := s.addedAndRemovedMessages(ch, c)
	switch {
	case len(came) > 0:
		return describeWithEnds(came[0]) + " added to " + c.name
	case len(went) > 0:
		return describeWithEnds(went[0]) + " removed from " + c.name
	}
	return ""
}

// describeWithEnds returns words such as "Vote from s1 to s2".
func describeWithEnds(l channelMessage) string {
	words := shortenText(messageLabel(l.body), maxSummary)
	if l.from != "" {
		words += " from " + l.from
	}
	if l.to != "" {
		words += " to " + l.to
	}
	return words
}
