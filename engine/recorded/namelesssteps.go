package recorded

import (
	"cmp"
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
	reads    []string    // the variables that the violated property reads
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
	return cmp.Or(s.describeTransit(engine.Received), s.describeTransit(engine.Sent), s.describeTransit(engine.Lost), s.describeChange())
}

// describeTransit names the step by its first message in a phase, or returns "".
func (s namelessStep) describeTransit(phase engine.Phase) string {
	all := slices.DeleteFunc(slices.Clone(s.transits), func(t engine.Transit) bool { return t.Phase != phase })
	if len(all) == 0 {
		return ""
	}
	first := all[0]
	label := shortenText(first.PageLabel(), maxSummary)
	otherEnd := func(preposition, process string) string {
		if len(all) > 1 || process == "" { // a broadcast does not go to its first receiver alone
			return ""
		}
		return " " + preposition + " " + process
	}
	switch {
	case phase == engine.Received && first.To == s.actor:
		return s.actor + " receives " + label + otherEnd("from", first.From)
	case phase == engine.Sent && first.From == s.actor:
		return s.actor + " sends " + label + otherEnd("to", first.To)
	}
	return label + otherEnd("from", first.From) + otherEnd("to", first.To) + " " + phase.String()
}

// describeChange names the step by its most telling change.
func (s namelessStep) describeChange() string {
	c := slices.MinFunc(s.changes, func(a, b change) int { return s.rankChange(a) - s.rankChange(b) })
	if name := s.describeChannelChange(c); name != "" {
		return name
	}
	process := ""
	pair := memberPair{before: c.before.Expanded(), after: c.after.Expanded()}
	if changed := s.changedProcesses([]change{c}); len(changed) > 0 {
		process = changed[0]
		if slices.Contains(changed, s.actor) {
			process = s.actor
		}
		at := s.positions[process]
		pair = memberPair{before: s.splitByProcess(pair.before)[at], after: s.splitByProcess(pair.after)[at]}
		process += ": "
	}
	if pair.changeKind() == scene.Unchanged { // the value is only written in another way
		return ""
	}
	return process + s.describeFirstChange(c.name, pair)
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

// describeFirstChange returns the first change inside a value in a few words, without the old value.
func (s namelessStep) describeFirstChange(path string, m memberPair) string {
	if m.after.Kind == value.None {
		return path + " removed"
	}
	if m.changeKind() == scene.ChangedInside {
		for _, inner := range pairMembers(m.before, m.after) {
			if inner.changeKind() == scene.Unchanged {
				continue
			}
			switch {
			case m.after.Kind != value.Set:
				return s.describeFirstChange(path+s.pathSelector(m.after, inner), inner)
			case inner.changeKind() == scene.Added:
				return summarizeValue(inner.after, maxSummary) + " added to " + path
			default:
				return summarizeValue(inner.before, maxSummary) + " removed from " + path
			}
		}
	}
	_, text := m.summarizeBothSides(maxSummary)
	return path + " → " + text
}

// rankChange orders changes by how much they say about a step, the most telling first.
func (s namelessStep) rankChange(c change) int {
	isOwn := s.isPerProcess[c.name]
	read := slices.Index(s.reads, s.wrappers.originalVariable(c.name))
	switch {
	case s.channels[c.name] != nil:
		return 5
	case read >= 0:
		return read - len(s.reads)
	case c.name == "pc" || isRoleVariable(c.name):
		return 1
	case isOwn && s.forms()[c.name].depth == 0:
		return 2
	case isOwn:
		return 3
	case c.after.Kind == value.Number: // often a clock, or a counter of steps
		return 6
	}
	return 4
}

// isNameless reports whether the name of a step says nothing about it. If other steps have real names, "Step" is
// taken as a real name too. "Next" never is, because TLC writes it for each disjunct that has no name.
func isNameless(name string, othersHaveNames bool) bool {
	if othersHaveNames && !strings.HasSuffix(strings.ToLower(name), "next") {
		return false
	}
	return genericAction.MatchString(name)
}

// pageWords returns the words of the step that leads on from a state, and makes up a sentence if it has no name.
// Brief stays as the file has it, because the SVG export shows it.
func (r *traceMachine) pageWords(p *position, at engine.At, hasOwnNames bool) engine.Words {
	source := cmp.Or(r.source, r.onPages)
	words := r.wordsNamedBy(source)(p, at)
	if !r.groups[words.Brief] && !isNameless(words.Brief, hasOwnNames) {
		return words
	}
	from := int(p.At)
	to, _, _ := r.trace.successor(from)
	step := namelessStep{
		processLayout: r.layout,
		changes:       r.layout.trace.changesBetween(from, to),
		hidden:        r.hidden,
		reads:         r.reads,
		source:        source,
	}
	step.actor, step.transits = r.interpretStep(from)
	name := step.describe()
	if name == "" {
		return words
	}
	if strings.ContainsAny(words.Sentence, " (") { // its arguments or its number say something, too
		words.Sentence = name + " · " + words.Sentence
	} else {
		words.Sentence = name
	}
	return words
}

// pageWords is like [traceMachine.pageWords], for an event of a graph whose edges have no names of their own, or
// for one that is named after a group of actions.
func (s *graphMachine) pageWords(p *position, h *graphEvent) engine.Words {
	words := s.describeEvent(p, h)
	from := int(p.At)
	to, ok := s.successor(p, h)
	isDescribed := isNameless(words.Brief, false) || modelGroup.MatchString(words.Brief)
	if !ok || from < 0 || !isDescribed {
		return words
	}
	step := namelessStep{processLayout: s.layout, changes: s.changesBetween(from, to), hidden: s.hidden, reads: s.reads, source: s.source}
	step.actor, step.transits = s.layout.interpretStep(stateStep{h.action, step.changes, func() []Var { return s.varsWithoutWrappers(from) }})
	name := step.describe()
	if name != "" && modelGroup.MatchString(words.Brief) && words.Sentence != words.Brief { // keep its arguments
		name += " · " + words.Sentence
	}
	words.Sentence = cmp.Or(name, words.Sentence)
	return words
}
