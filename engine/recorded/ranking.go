package recorded

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/value"
)

// One ranking of a step's changes serves both its name and the box of its changes, so the two begin with the same one.

// A weight says what kind of change it is. Lower weights tell more about a step.
type weight int

const (
	readFieldAtFailure weight = iota
	readVariableAtFailure
	movedMessage
	changedRole
	readVariable
	ownPlainValue // of one process
	ownCollection
	sharedValue
	queuedMessage
	counter // often a clock, or a bound on faults
)

// propertyReads says what the violated property reads. The zero value reads nothing.
type propertyReads struct {
	variables []string        // in the order of its text
	fields    map[string]bool // of records, whichever variable has them
}

// fieldInText matches the selection of a field, in TLA+ or Quint (x.name), and as Apalache prints it (x["name"]).
var fieldInText = regexp.MustCompile(`\.([\pL_][\pL\pN_]*)|\["([\pL\pN_]+)"\]`)

func newPropertyReads(variables []string, texts ...string) propertyReads {
	reads := propertyReads{variables: variables, fields: map[string]bool{}}
	for _, m := range fieldInText.FindAllStringSubmatch(strings.Join(texts, "\n"), -1) {
		reads.fields[m[1]+m[2]] = true
	}
	return reads
}

func readsOfDefinition(d *engine.Definition) propertyReads {
	return newPropertyReads(d.Variables, append([]string{d.Text}, d.Operators...)...)
}

// A ranking orders the changes of one step.
type ranking struct {
	layout       *processLayout
	reads        propertyReads
	isFailure    bool // the step leads to the state that violates the property
	movesMessage bool // it sends, receives, loses or duplicates a message
}

func (c *processLayout) newRanking(reads propertyReads, isFailure bool, transits []engine.Transit) ranking {
	moves := func(t engine.Transit) bool { return slices.Contains(namedPhases, t.Phase) }
	return ranking{layout: c, reads: reads, isFailure: isFailure, movesMessage: slices.ContainsFunc(transits, moves)}
}

// A rank is the place of a change in a ranking.
type rank struct {
	weight weight
	read   int // among changes that the property reads: the position of the variable in its text
}

func (a rank) compare(b rank) int {
	return cmp.Or(cmp.Compare(a.weight, b.weight), cmp.Compare(a.read, b.read))
}

// rank returns the rank of a change inside the variable of c. fields has the names of the fields on the way to it.
func (r ranking) rank(c change, fields []string) rank {
	variable := r.layout.wrappers.originalVariable(c.name)
	if inner, isUnpacked := strings.CutPrefix(c.name, variable+"."); isUnpacked {
		fields = slices.Concat(strings.Split(inner, "."), fields)
	}
	read := slices.Index(r.reads.variables, variable)
	if r.isFailure && read >= 0 {
		if slices.ContainsFunc(fields, func(field string) bool { return !r.reads.fields[field] }) {
			return rank{readVariableAtFailure, read}
		}
		return rank{readFieldAtFailure, read}
	}
	w := r.weigh(c, fields)
	isState := w == ownPlainValue || w == ownCollection || w == sharedValue
	if isState && read >= 0 {
		return rank{readVariable, read}
	}
	return rank{weight: w}
}

// weigh returns the weight of a change, whatever the property reads.
func (r ranking) weigh(c change, fields []string) weight {
	if ch := r.layout.channels[c.name]; ch != nil {
		if r.movesMessage && ch.role != inBuffer {
			return movedMessage
		}
		return queuedMessage
	}
	isOwn := r.layout.isPerProcess[c.name]
	name := c.name
	if isOwn && len(fields) > 0 {
		name = fields[len(fields)-1]
	}
	switch {
	case name == "pc" || isRoleVariable(name):
		return changedRole
	case isOwn && r.layout.forms()[c.name].depth == 0:
		return ownPlainValue
	case isOwn:
		return ownCollection
	case hasOnlyNumbers(c.after):
		return counter
	}
	return sharedValue
}

// hasOnlyNumbers reports whether v is a number, or a record that has nothing else.
func hasOnlyNumbers(v value.Value) bool {
	if v.Kind == value.Record {
		return !slices.ContainsFunc(v.Items, func(item value.Value) bool { return !hasOnlyNumbers(item) })
	}
	return v.Kind == value.Number
}

// A smallestChange is a member of a value that is added, removed or replaced as a whole.
type smallestChange struct {
	memberPair
	way []selection // from the variable to the member
}

// A selection is one step on the way into a value.
type selection struct {
	parent value.Value
	member memberPair
}

// smallestChanges returns the changes inside a value, in the order of its members.
func smallestChanges(m memberPair, way []selection) (all []smallestChange) {
	switch m.changeKind() {
	case scene.Unchanged:
		return nil
	case scene.ChangedInside:
		for _, inner := range pairMembers(m.before, m.after) {
			if !inner.before.Equal(inner.after) {
				all = append(all, smallestChanges(inner, append(slices.Clip(way), selection{m.after, inner}))...)
			}
		}
		return all
	}
	return []smallestChange{{m, way}}
}

// isInSet reports whether the change adds a member to a set, or removes one.
func (s smallestChange) isInSet() bool {
	return len(s.way) > 0 && s.way[len(s.way)-1].parent.Kind == value.Set
}

// fieldsOf returns the names of the fields on the way to a change.
func (c *processLayout) fieldsOf(s smallestChange) (names []string) {
	for _, step := range s.way {
		if c.hasFields(step.parent) {
			names = append(names, step.member.key.Text)
		}
	}
	return names
}
