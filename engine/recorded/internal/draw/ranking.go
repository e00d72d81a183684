package draw

import (
	"cmp"
	"iter"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene/nested"
	"interleave/engine/traceinfo"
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
	readField     // the property names the variable, and each field on the way to the change
	readCounter   // a readField that is a counter
	readVariable  // the property does not name the field that changes
	ownPlainValue // of one process
	ownCollection
	ownCounter // any number of one process, which may also be its real state
	sharedValue
	queuedMessage
	sharedCounter // a variable or a field: often a clock, or a bound on faults
)

// propertyReads says what the violated property reads. The zero value reads nothing.
type propertyReads struct {
	variables []string        // in the order of its text
	fields    map[string]bool // of records, whichever variable has them
}

// fieldInText matches the selection of a field, in TLA+ or Quint (x.name), and as Apalache prints it (x["name"]).
var fieldInText = regexp.MustCompile(`\.([\pL_][\pL\pN_]*)|\["([\pL\pN_]+)"\]`)

// newPropertyReads returns what a property reads. d may be nil.
func newPropertyReads(d *traceinfo.Definition) propertyReads {
	if d == nil {
		return propertyReads{}
	}
	reads := propertyReads{variables: d.Variables, fields: map[string]bool{}}
	texts := append([]string{d.Text}, d.Operators...)
	for _, m := range fieldInText.FindAllStringSubmatch(strings.Join(texts, "\n"), -1) {
		reads.fields[m[1]+m[2]] = true
	}
	return reads
}

// A ranking orders the changes of one step.
type ranking struct {
	drawer       *Drawer
	isFailure    bool // the step leads to the state that violates the property
	movesMessage bool // it sends, receives, loses or duplicates a message
}

func (dr *Drawer) newRanking(step Step) ranking {
	moves := func(t engine.Transit) bool { return slices.Contains(namedPhases, t.Phase) }
	return ranking{drawer: dr, isFailure: step.IsFailure, movesMessage: slices.ContainsFunc(step.Transits, moves)}
}

// A rank is the place of a change in a ranking.
type rank struct {
	weight weight
	read   int // among changes that the property reads: the position of the variable in its text
}

func (r rank) compare(b rank) int {
	return cmp.Or(cmp.Compare(r.weight, b.weight), cmp.Compare(r.read, b.read))
}

// A variableRanking ranks the changes inside one variable. It holds what they have in common, so that ranking one of
// them takes no longer if the variable is large.
type variableRanking struct {
	ranking
	name        string
	outerFields []string // on the way to the variable, if it was unpacked from a record
	read        int      // the position of the variable in the text of the property, or -1
}

// inVariable returns the ranking of the changes inside the variable of c.
func (r ranking) inVariable(c trace.Change) variableRanking {
	original := r.drawer.Wrappers.OriginalVariable(c.Name)
	v := variableRanking{ranking: r, name: c.Name, read: slices.Index(r.drawer.reads.variables, original)}
	if inner, isUnpacked := strings.CutPrefix(c.Name, original+"."); isUnpacked {
		v.outerFields = strings.Split(inner, ".")
	}
	return v
}

// rank returns the rank of a change. The zero value stands for a change of the variable as a whole.
func (r variableRanking) rank(s smallestChange) rank {
	fields := slices.Concat(r.outerFields, s.fields())
	w := r.weigh(s, fields)
	if r.read < 0 {
		return rank{weight: w}
	}
	isFieldRead := !slices.ContainsFunc(fields, func(field string) bool { return !r.drawer.reads.fields[field] })
	isState := w == ownPlainValue || w == ownCollection || w == sharedValue
	isCounter := w == ownCounter || w == sharedCounter
	switch {
	case r.isFailure && isFieldRead:
		return rank{readFieldAtFailure, r.read}
	case r.isFailure:
		return rank{readVariableAtFailure, r.read}
	case isState && isFieldRead:
		return rank{readField, r.read}
	case isCounter && isFieldRead:
		return rank{readCounter, r.read}
	case isState:
		return rank{readVariable, r.read}
	}
	return rank{weight: w}
}

// weigh returns the weight of a change, whatever the property reads. fields has the names of the fields on the way
// to the change.
func (r variableRanking) weigh(s smallestChange, fields []string) weight {
	if ch := r.drawer.Channels[r.name]; ch != nil {
		if r.movesMessage && !ch.IsBuffer() {
			return movedMessage
		}
		return queuedMessage
	}
	isOwn := r.drawer.IsPerProcess[r.name]
	name := r.name
	if isOwn && len(fields) > 0 {
		name = fields[len(fields)-1]
	}
	isNumber := s.Before.Kind == value.Number && s.After.Kind == value.Number
	switch {
	case name == "pc" || isRoleVariable(name):
		return changedRole
	case isOwn && isNumber:
		return ownCounter
	case isOwn && r.drawer.forms()[r.name].depth == 0:
		return ownPlainValue
	case isOwn:
		return ownCollection
	case isNumber && !s.isInTable():
		return sharedCounter
	}
	return sharedValue
}

// A smallestChange is a member of a value that is added, removed or replaced as a whole.
type smallestChange struct {
	trace.MemberPair
	path []selection // from the variable to the member
}

// A selection is one step on the way into a value.
type selection struct {
	parent  *value.Value // shared by the selections of all its members
	key     value.Value  // no value in a set
	isField bool         // the key is the name of a field
}

// smallestChanges yields the changes inside a value, in the order of its members.
func (dr *Drawer) smallestChanges(m trace.MemberPair) iter.Seq[smallestChange] {
	return func(yield func(smallestChange) bool) { dr.yieldSmallestChanges(m, nil, yield) }
}

// yieldSmallestChanges yields the changes inside the member at the end of way. It returns false once yield has.
func (dr *Drawer) yieldSmallestChanges(m trace.MemberPair, path []selection, yield func(smallestChange) bool) bool {
	switch changeKind(m) {
	case nested.Unchanged:
		return true
	case nested.ChangedInside:
		step := dr.selectionIn(m.After)
		for _, inner := range trace.PairMembers(m.Before, m.After) {
			if inner.Before.Equal(inner.After) {
				continue
			}
			step.key = inner.Key
			if !dr.yieldSmallestChanges(inner, append(slices.Clip(path), step), yield) {
				return false
			}
		}
		return true
	}
	return yield(smallestChange{m, path})
}

// isInSet reports whether the change adds a member to a set, or removes one.
func (s smallestChange) isInSet() bool {
	return len(s.path) > 0 && s.path[len(s.path)-1].parent.Kind == value.Set
}

// isInTable reports whether the change is that of an entry of a function or a sequence, such as acked[1, 2]. A number
// there is data rather than a counter.
func (s smallestChange) isInTable() bool {
	return len(s.path) > 0 && s.path[len(s.path)-1].parent.Kind != value.Record
}

// fields returns the names of the fields on the way to the change.
func (s smallestChange) fields() (names []string) {
	for _, step := range s.path {
		if step.isField {
			names = append(names, step.key.Text)
		}
	}
	return names
}
