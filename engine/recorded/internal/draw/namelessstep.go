package draw

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene/nested"
	"interleave/engine/value"
)

// A namelessStep is a step that its file only calls "Next" or "step", or names after a group of actions. Pages name
// it by what it does.
type namelessStep struct {
	*Drawer
	Step
	changes []trace.Change
	ranking ranking
}

// NameStep returns a name for a step from its unpacked changes, such as "s2 receives Vote from s1" or
// "s2: role → leader". It returns "" if the step only changes hidden variables, or source, which is the variable
// that names other steps. source may be nil.
func (dr *Drawer) NameStep(changes []trace.Change, step Step, source *infer.NameSource) string {
	return namelessStep{Drawer: dr, Step: step, changes: changes, ranking: dr.newRanking(step)}.describe(source)
}

func (s namelessStep) describe(source *infer.NameSource) string {
	if len(s.changes) == 0 {
		return "nothing changes"
	}
	s.changes = slices.DeleteFunc(slices.Clone(s.changes), func(c trace.Change) bool {
		isSource := source != nil && c.Name == source.VariableName()
		return isSource || s.hidden[s.Wrappers.OriginalVariable(c.Name)] || isPicture(c.After)
	})
	if len(s.changes) == 0 {
		return ""
	}
	d := s.describeWhatMatters()
	if d.text == "" {
		return ""
	}
	return d.text + s.describeOtherProcesses(d.subjects)
}

// A description says what a step does.
type description struct {
	text     string
	subjects []string // the processes that do it, according to text
}

// describeWhatMatters describes the message or the change that ranks first.
func (s namelessStep) describeWhatMatters() description {
	best, ok := s.mostTellingChange()
	byTransits := s.describeTransits()
	if !ok { // the values are only written in another way
		return byTransits
	}
	isMessage := s.Channels[best.variable.Name] != nil
	yieldsToTransits := isMessage || best.rank.weight > movedMessage
	if yieldsToTransits && byTransits.text != "" {
		return byTransits
	}
	return s.describeChange(best)
}

// describeOtherProcesses returns words such as " (s3 changes too)" if the step changes several processes, and subjects
// lacks some of them. A message that waits at a process is no change of that process.
func (s namelessStep) describeOtherProcesses(subjects []string) string {
	changed := s.ChangedProcesses(s.WithoutChannelChanges(s.changes))
	if len(changed) < 2 {
		return ""
	}
	isSubject := map[string]bool{}
	for _, process := range subjects {
		isSubject[process] = true
	}
	others := slices.DeleteFunc(changed, func(process string) bool { return isSubject[process] })
	switch len(others) {
	case 0:
		return ""
	case 1:
		return " (" + others[0] + " changes too)"
	}
	return " (" + listProcesses(others) + " change too)"
}

// listProcesses returns "s1", "s1 and s2" or "s1 and 2 more".
func listProcesses(names []string) string {
	if len(names) > 2 {
		return fmt.Sprintf("%s and %d more", names[0], len(names)-1)
	}
	return strings.Join(names, " and ")
}

// namedPhases are what a step can be named for doing to a message, the most telling first.
var namedPhases = []engine.Phase{engine.Received, engine.Sent, engine.Lost, engine.Duplicated}

// describeTransits names the step by what it does to messages, or returns the zero value.
func (s namelessStep) describeTransits() description {
	for _, phase := range namedPhases {
		all := slices.DeleteFunc(slices.Clone(s.Transits), func(t engine.Transit) bool { return t.Phase != phase })
		if len(all) > 0 {
			return s.describePhase(all)
		}
	}
	return description{}
}

// describePhase names the step by some messages that are all in one phase.
func (s namelessStep) describePhase(all []engine.Transit) description {
	first := all[0]
	label := describeKinds(all)
	otherEnd := func(preposition, process string) string {
		if len(all) > 1 || process == "" { // a broadcast does not go to its first receiver alone
			return ""
		}
		return " " + preposition + " " + process
	}
	switch {
	case first.Phase == engine.Received && first.To == s.Actor:
		return description{s.Actor + " receives " + label + otherEnd("from", first.From), []string{s.Actor}}
	case first.Phase == engine.Sent && first.From == s.Actor:
		return description{s.Actor + " sends " + label + otherEnd("to", first.To), []string{s.Actor}}
	}
	return description{text: label + otherEnd("from", first.From) + otherEnd("to", first.To) + " " + first.Phase.String()}
}

// describeKinds names the kinds of some messages, the most frequent first: "Order and Ack".
func describeKinds(all []engine.Transit) string {
	var kinds []string
	counts := map[string]int{}
	for _, t := range all {
		kind := trace.ShortenText(t.Label, trace.MaxSummary)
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
	variable trace.Change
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
func (s namelessStep) changesInside(c trace.Change) iter.Seq[tellingChange] {
	return func(yield func(tellingChange) bool) {
		ranking := s.ranking.inVariable(c)
		for _, part := range s.changedPartsOf(c) {
			for inner := range s.smallestChanges(part.MemberPair) {
				if !yield(tellingChange{inner, c, part.process, ranking.rank(inner)}) {
					return
				}
			}
		}
	}
}

// A processPart is the part of a variable that belongs to one process, before and after a step.
type processPart struct {
	trace.MemberPair
	process string // "" for the whole of a shared variable
}

// changedPartsOf returns the parts of a variable that change, beginning with that of the process that takes the step.
func (s namelessStep) changedPartsOf(c trace.Change) []processPart {
	whole := trace.MemberPair{Before: c.Before.Expanded(), After: c.After.Expanded()}
	processes := s.ChangedProcesses([]trace.Change{c})
	if len(processes) == 0 {
		return []processPart{{MemberPair: whole}}
	}
	if i := slices.Index(processes, s.Actor); i > 0 {
		processes = slices.Insert(slices.Delete(processes, i, i+1), 0, s.Actor)
	}
	before, after := s.SplitByProcess(whole.Before), s.SplitByProcess(whole.After)
	parts := make([]processPart, len(processes))
	for i, process := range processes {
		at := s.Positions[process]
		parts[i] = processPart{trace.MemberPair{Before: before[at], After: after[at]}, process}
	}
	return parts
}

// describeChange names the step by a change, in a few words and without the old value. It begins with all processes of
// which those words are true: "s1 and s2: role → follower".
func (s namelessStep) describeChange(c tellingChange) description {
	if name := s.DescribeChannelChange(c.variable); name != "" {
		return description{text: name}
	}
	path := c.pathFrom(c.variable.Name)
	var processes []string
	atPath := map[string]*changesAtPath{} // by process
	for other := range s.changesInside(c.variable) {
		if !other.hasEffectOf(c.smallestChange) || other.pathFrom(c.variable.Name) != path {
			continue
		}
		if atPath[other.process] == nil {
			atPath[other.process] = &changesAtPath{first: other.smallestChange}
			processes = append(processes, other.process)
		}
		atPath[other.process].add(other.smallestChange)
	}
	text := atPath[c.process].describe(path)
	if c.process == "" {
		return description{text: text}
	}
	alike := slices.DeleteFunc(processes, func(process string) bool { return atPath[process].describe(path) != text })
	return description{listProcesses(alike) + ": " + text, alike}
}

// hasEffectOf reports whether two changes both add a value, both remove one, or both replace one.
func (s smallestChange) hasEffectOf(other smallestChange) bool {
	return changeKind(s.MemberPair) == changeKind(other.MemberPair) && s.isInSet() == other.isInSet()
}

// changesAtPath sums up the changes that have one path and one effect. Only the members of a set share a path.
type changesAtPath struct {
	first   smallestChange
	count   int
	members []string // the first maxNamedMembers
}

// maxNamedMembers is how many members of a set the name of a step lists. If there are more, it counts them.
const maxNamedMembers = 2

func (c *changesAtPath) add(s smallestChange) {
	c.count++
	if c.count <= maxNamedMembers {
		c.members = append(c.members, trace.SummarizeValue(shownValue(s.MemberPair), trace.MaxSummary))
	}
}

// describe returns words such as "role → leader". For a set, it covers all members that are added, or all that are
// removed. One of them alone could mislead: a property may fail only because the set has lost them all.
func (c *changesAtPath) describe(path string) string {
	members := strings.Join(c.members, " and ")
	if c.count > maxNamedMembers {
		members = fmt.Sprintf("%d members", c.count)
	}
	switch {
	case c.first.isInSet() && changeKind(c.first.MemberPair) == nested.Added:
		return members + " added to " + path
	case c.first.isInSet():
		return members + " removed from " + path
	case c.first.After.Kind == value.None:
		return path + " removed"
	}
	_, text := summarizeBothSides(c.first.MemberPair, trace.MaxSummary)
	return path + " → " + text
}
