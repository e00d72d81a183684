package draw

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/infer"
	"interleave/engine/scene/nested"
	"interleave/engine/value"
)

// Limits of the table with a row for each process. A variable that exceeds them is shown only as a tree.
const (
	maxRowProcesses    = 12
	maxColumnLeaves    = 20_000 // plain values of one process in a variable
	maxPositions       = 5000   // of a sequence, in the whole run
	maxColumns         = 16
	maxUnreadSequences = 4  // sequences that the violated property does not read
	maxSequenceDepth   = 2  // how deep a sequence may be nested in records
	maxSample          = 64 // values by which a column is laid out
)

// A columnPlan describes one column of the table with a row for each process. It is the same in all steps.
type columnPlan struct {
	variable  string
	index     int             // of the variable in a state
	fields    []string        // the path from the variable to a sequence inside it
	omitted   []string        // the fields of a record that have a column of their own
	processes []string        // the processes that have the variable; nil if it is shared
	positions []int           // of a sequence, ascending; nil for another value
	ending    nested.Relation // how the sequences compare in the last state
	blank     value.Value     // what unused slots seem to hold; it is compared like any other entry
	format    slotFormat
}

func (p *columnPlan) isSequence() bool { return p.positions != nil }

func (p *columnPlan) path() string {
	if p.omitted != nil {
		return "rest of " + p.variable
	}
	return strings.Join(append([]string{p.variable}, p.fields...), ".")
}

// valueIn returns the value of the column in the part of one process.
func (p *columnPlan) valueIn(part value.Value) value.Value {
	for _, field := range p.fields {
		part, _ = part.Part(field)
	}
	if p.omitted == nil || part.Kind != value.Record {
		return part
	}
	rest := value.Value{Kind: value.Record}
	for i, key := range part.Keys {
		if !slices.Contains(p.omitted, key.Text) {
			rest.Keys = append(rest.Keys, key)
			rest.Items = append(rest.Items, part.Items[i])
		}
	}
	return rest
}

// valuesIn returns the value of each row in the whole variable.
func (p *columnPlan) valuesIn(variable value.Value) []value.Value {
	if p.processes == nil {
		return []value.Value{variable}
	}
	values := make([]value.Value, len(p.processes))
	for i, process := range p.processes {
		part, _ := variable.Part(process)
		values[i] = p.valueIn(part)
	}
	return values
}

// gridIn returns the entries of each row in the whole variable.
func (p *columnPlan) gridIn(variable value.Value) (grid sequenceGrid) {
	for _, v := range p.valuesIn(variable) {
		entries, _ := entriesByPosition(v)
		row := make([]value.Value, len(p.positions))
		for i, position := range p.positions {
			row[i] = entries[position]
		}
		grid = append(grid, row)
	}
	return grid
}

// addPositions adds to p.positions the positions that the sequences in a variable have. It returns false if a row
// is not a sequence, or if there are too many positions.
func (p *columnPlan) addPositions(variable value.Value) bool {
	for _, v := range p.valuesIn(variable) {
		entries, ok := entriesByPosition(v)
		if !ok {
			return false
		}
		positions := slices.Clip(p.positions) // copies of the plan share them
		for position := range entries {
			if _, isKnown := slices.BinarySearch(p.positions, position); !isKnown {
				positions = append(positions, position)
			}
		}
		if len(positions) > len(p.positions) {
			slices.Sort(positions)
			p.positions = positions
		}
	}
	return len(p.positions) <= maxPositions
}

// planColumns returns the columns of a trace, in this order: the sequences that the violated property reads, the
// other variables that it reads, and further sequences. Sequences that differ in the last state come first.
func (dr *Drawer) planColumns() []*columnPlan {
	if dr.Trace.Log || len(dr.Owners) < 2 {
		return nil
	}
	var read, values, unread []*columnPlan
	readAt := func(variable string) int {
		return slices.Index(dr.reads.variables, dr.Wrappers.OriginalVariable(variable))
	}
	for i, v := range dr.Trace.States[0].Vars {
		base := columnPlan{variable: v.Name, index: i}
		f := dr.forms()[v.Name]
		if dr.IsPerProcess[v.Name] {
			base.processes = dr.Trace.Keys[i]
		}
		isTooLarge := len(base.processes) > maxRowProcesses || f.leaves > maxColumnLeaves || len(dr.Names) > maxNodes
		if isTooLarge || dr.hidden[dr.Wrappers.OriginalVariable(v.Name)] || isPicture(v.Value) {
			continue
		}
		if dr.isCallStack(base) {
			continue
		}
		var sequences []*columnPlan
		if len(base.processes) > 1 && dr.Channels[v.Name] == nil {
			sequences = dr.planSequences(base, f)
		}
		if readAt(v.Name) < 0 {
			unread = append(unread, sequences...)
			continue
		}
		read = append(read, sequences...)
		if rest := dr.planValue(base, sequences); rest != nil {
			values = append(values, rest)
		}
	}
	byInterest := func(a, b *columnPlan) int {
		return cmp.Or(int(b.ending-a.ending), len(b.positions)-len(a.positions), strings.Compare(a.path(), b.path()))
	}
	slices.SortFunc(read, byInterest)
	slices.SortFunc(unread, byInterest)
	slices.SortStableFunc(values, func(a, b *columnPlan) int { return readAt(a.variable) - readAt(b.variable) })
	all := slices.Concat(read, values, unread[:min(len(unread), maxUnreadSequences)])
	return all[:min(len(all), maxColumns)]
}

// isCallStack reports whether the variable of p is the stack that PlusCal adds for procedures. Each process makes its
// own calls, so a difference between two stacks means nothing.
func (dr *Drawer) isCallStack(p columnPlan) (isStack bool) {
	if dr.Wrappers.OriginalVariable(p.variable) != "stack" {
		return false
	}
	isFrame := func(entry value.Value) bool {
		_, hasLabel := entry.Part("pc")
		_, hasProcedure := entry.Part("procedure")
		return hasLabel && hasProcedure
	}
	dr.Trace.EachValue(p.index, func(variable value.Value) {
		for _, frames := range p.valuesIn(variable) {
			isStack = isStack || slices.ContainsFunc(frames.Items, isFrame)
		}
	})
	return isStack
}

// planSequences returns a column for the value of p if that is a sequence, or else for those in its fields.
func (dr *Drawer) planSequences(p columnPlan, f *form) (all []*columnPlan) {
	if f.depth == 0 {
		return nil
	}
	if sequence := dr.planSequence(p); sequence != nil {
		return []*columnPlan{sequence}
	}
	if len(p.fields) == maxSequenceDepth || len(f.fields) > maxSample {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(f.fields)) {
		inner := p
		inner.fields = append(slices.Clip(p.fields), name)
		all = append(all, dr.planSequences(inner, f.fields[name])...)
	}
	return all
}

// planSequence completes p as the column of a sequence, or returns nil if the value is not a sequence. A value of
// fixed length counts as a tuple instead, unless it has vacant slots, begins before position 1, or consists of
// several records.
func (dr *Drawer) planSequence(p columnPlan) *columnPlan {
	fits := true
	hasOnlyRecords := true
	lengths := map[int]bool{}
	vacancies := map[int]bool{}
	var sample valueSample
	var last value.Value
	dr.Trace.EachValue(p.index, func(variable value.Value) {
		fits = fits && p.addPositions(variable)
		if !fits {
			return
		}
		last = variable
		for _, v := range p.valuesIn(variable) {
			if v.HasMembers() {
				lengths[len(v.Items)] = true
			}
			for i, entry := range v.Items {
				if isVacant(entry) {
					vacancies[i] = true
					continue
				}
				hasOnlyRecords = hasOnlyRecords && entry.Kind == value.Record
				sample.add(entry)
			}
		}
	})
	// A placeholder does not always mean a vacant slot. In the tuple <<"None", 0, 0>>, the other members have
	// another type than "None", and are never vacant.
	hasVacancy := len(vacancies) > 0 && (len(vacancies) == len(p.positions) || infer.HasMembersOfOneType(value.Value{Items: sample}))
	looksLikeSlots := len(p.positions) > 1 && (p.positions[0] < 1 || hasOnlyRecords)
	hasSlots := (hasVacancy || looksLikeSlots) && !p.hasSlotPerProcess()
	isPlainTuple := len(lengths) == 1 && !hasSlots
	if !fits || len(sample) == 0 || isPlainTuple {
		return nil
	}
	p.format = newEntryFormat(sample)
	p.ending = p.gridIn(last).relation()
	if len(lengths) == 1 {
		initial := p.gridIn(dr.Trace.States[0].Vars[p.index].Value)
		if ends := initial.entriesAt(len(p.positions) - 1); len(ends) == len(initial) && areAllEqual(ends) {
			p.blank = ends[0]
		}
	}
	return &p
}

// hasSlotPerProcess reports whether the positions are the names of numbered processes.
func (p *columnPlan) hasSlotPerProcess() bool {
	return slices.EqualFunc(p.positions, p.processes, func(position int, name string) bool { return strconv.Itoa(position) == name })
}

// planValue completes p as the column for the rest of its variable: the part that the given sequences do not show.
// It returns nil if nothing is left.
func (dr *Drawer) planValue(p columnPlan, sequences []*columnPlan) *columnPlan {
	for _, sequence := range sequences {
		switch len(sequence.fields) {
		case 0:
			return nil
		case 1:
			p.omitted = append(p.omitted, sequence.fields[0])
		}
	}
	if p.omitted != nil && len(p.omitted) == len(dr.forms()[p.variable].fields) {
		return nil
	}
	var sample valueSample
	dr.Trace.EachValue(p.index, func(variable value.Value) {
		for _, v := range p.valuesIn(variable) {
			sample.add(v.Expanded())
		}
	})
	p.format = newValueFormat(sample)
	return &p
}

// A valueSample holds the first maxSample different values that are added to it.
type valueSample []value.Value

func (s *valueSample) add(v value.Value) {
	if len(*s) < maxSample && !slices.ContainsFunc(*s, v.Equal) {
		*s = append(*s, v)
	}
}
