package trace

import (
	"slices"
	"sort"

	"interleave/engine/value"
)

// Journal stores a log as the writes of each line instead of as whole states, so that its size is proportional to
// the file's. Each field is a variable: a record with a value for each process, or a plain value if the log names
// no processes.
type Journal struct {
	Processes []value.Value // their names; empty if the log names none
	Silent    []string      // processes that only occur in messages
	Fields    []string      // in the order in which lines first have them
	writtenIn []int         // by field: the last state whose line has it
	fieldAt   map[string]int
	lines     []journalLine // by state; the first state has no values
	statesOf  map[int][]int // by process: the states of its lines
	history   map[journalSlot][]journalWrite
}

type journalLine struct {
	process int
	fields  []int   // the fields whose value it changes
	written []int32 // the fields that it has, or clears
	passing []int32 // those of them that the next line of its process clears
}

type journalSlot struct{ field, process int }

type journalWrite struct {
	state int
	value value.Value
}

// NewJournal returns the journal of a log with the given processes. It has only the first state, without values.
func NewJournal(processes []value.Value) *Journal {
	return &Journal{
		Processes: processes,
		fieldAt:   map[string]int{},
		lines:     make([]journalLine, 1),
		statesOf:  map[int][]int{},
		history:   map[journalSlot][]journalWrite{},
	}
}

// AddLine begins the next state, with a line of the process at a position.
func (j *Journal) AddLine(process int) {
	j.statesOf[process] = append(j.statesOf[process], len(j.lines))
	j.lines = append(j.lines, journalLine{process: process})
}

// Write sets a field of the process of the last line. The field keeps its value when later lines omit it, unless
// isPassing says that it is about a single event.
func (j *Journal) Write(name string, v value.Value, isPassing bool) {
	field, known := j.fieldAt[name]
	if !known {
		field = len(j.Fields)
		j.fieldAt[name] = field
		j.Fields = append(j.Fields, name)
		j.writtenIn = append(j.writtenIn, 0)
	}
	state := len(j.lines) - 1
	line := &j.lines[state]
	j.writtenIn[field] = state
	line.written = append(line.written, int32(field))
	if isPassing && (len(j.Processes) > 0 || !v.HasMembers()) {
		line.passing = append(line.passing, int32(field))
	}
	slot := journalSlot{field, line.process}
	writes := j.history[slot]
	switch last := len(writes) - 1; {
	case last >= 0 && writes[last].state == state: // the line has the field twice
		writes[last].value = v
	case last < 0 || !writes[last].value.Equal(v):
		j.history[slot] = append(writes, journalWrite{state, v})
		line.fields = append(line.fields, field)
	}
}

// EndLine clears the passing fields of the previous line of the same process, unless the last line has them too. It
// reports whether it cleared any.
func (j *Journal) EndLine() (hasCleared bool) {
	state := len(j.lines) - 1
	own := j.statesOf[j.lines[state].process]
	if len(own) < 2 {
		return false
	}
	for _, field := range j.lines[own[len(own)-2]].passing {
		if j.writtenIn[field] != state {
			j.Write(j.Fields[field], value.Value{}, false)
			hasCleared = true
		}
	}
	return hasCleared
}

// WithoutProcesses returns the journal of the same lines, in which each line sets the values of the whole system.
func (j *Journal) WithoutProcesses() *Journal {
	whole := NewJournal(nil)
	for state := 1; state < len(j.lines); state++ {
		line := j.lines[state]
		whole.AddLine(0)
		for _, field := range line.written {
			if v := j.LineValue(int(field), state); v.Kind != value.None {
				whole.Write(j.Fields[field], v, slices.Contains(line.passing, field))
			}
		}
		whole.EndLine()
	}
	return whole
}

// LineAt returns the positions of the process and of the fields of the line that leads to a state.
func (j *Journal) LineAt(state int) (process int, fields []int32) {
	return j.lines[state].process, j.lines[state].written
}

// IsEverWritten reports whether a field has a value for a process at some time.
func (j *Journal) IsEverWritten(name string, process int) bool {
	return len(j.history[journalSlot{j.fieldAt[name], process}]) > 0
}

// HasNestedValues reports whether any line has a value with members.
func (j *Journal) HasNestedValues() bool {
	for _, writes := range j.history {
		if slices.ContainsFunc(writes, func(w journalWrite) bool { return w.value.HasMembers() }) {
			return true
		}
	}
	return false
}

// LineValue returns a field in a state, as the process of that state's line has it.
func (j *Journal) LineValue(field, state int) value.Value {
	return j.readField(journalSlot{field, j.lines[state].process}, state)
}

// WholeVariable returns the field of a name in a state, with the values of all processes.
func (j *Journal) WholeVariable(name string, state int) value.Value {
	return j.variableAt(j.fieldAt[name], state)
}

// IsStale reports whether the last line of a process, up to a state, lacks a field.
func (j *Journal) IsStale(name string, process, state int) bool {
	own := j.statesOf[process]
	n := sort.SearchInts(own, state+1)
	return n > 0 && !slices.Contains(j.lines[own[n-1]].written, int32(j.fieldAt[name]))
}

// readField returns the value of a field of a process in a state.
func (j *Journal) readField(slot journalSlot, state int) value.Value {
	writes := j.history[slot]
	if n := sort.Search(len(writes), func(i int) bool { return writes[i].state > state }); n > 0 {
		return writes[n-1].value
	}
	if len(j.Processes) == 0 { // a record has its fields from the start
		if last := writes[len(writes)-1].value; last.Kind == value.Record {
			return value.Value{Kind: value.Record, Keys: last.Keys, Items: make([]value.Value, len(last.Keys))}
		}
	}
	return value.Value{}
}

// variableAt returns a field in a state, with the values of all processes.
func (j *Journal) variableAt(field, state int) value.Value {
	return j.VariableOfProcesses(field, state, 0, len(j.Processes))
}

// VariableOfProcesses returns a field in a state, with the values of the processes from first up to, but not
// including, end. The field is given by its position.
func (j *Journal) VariableOfProcesses(field, state, first, end int) value.Value {
	if len(j.Processes) == 0 {
		return j.readField(journalSlot{field: field}, state)
	}
	all := value.Value{Kind: value.Record, Keys: j.Processes[first:end], Items: make([]value.Value, end-first)}
	for i := range all.Items {
		all.Items[i] = j.readField(journalSlot{field, first + i}, state)
	}
	return all
}

func (j *Journal) varsAt(state int) []Var {
	vars := make([]Var, len(j.Fields))
	for field, name := range j.Fields {
		vars[field] = Var{name, j.variableAt(field, state)}
	}
	return vars
}

// changesOfLine returns what the line of a state changes. The records have only the process of that
// line.
func (j *Journal) changesOfLine(state int) []Change {
	line := j.lines[state]
	all := make([]Change, len(line.fields))
	for i, field := range line.fields {
		slot := journalSlot{field, line.process}
		c := Change{Name: j.Fields[field], position: field, Before: j.readField(slot, state-1), After: j.readField(slot, state)}
		if len(j.Processes) > 0 {
			keys := j.Processes[line.process : line.process+1]
			c.Before = value.Value{Kind: value.Record, Keys: keys, Items: []value.Value{c.Before}}
			c.After = value.Value{Kind: value.Record, Keys: keys, Items: []value.Value{c.After}}
		}
		all[i] = c
	}
	sort.Slice(all, func(a, b int) bool { return all[a].position < all[b].position })
	return all
}

// FillLogStates gives every state of a log its variables. It takes memory for each field in each state.
func (t *Trace) FillLogStates() {
	j := t.Journal
	for i := 1; i < len(t.States); i++ {
		vars := append([]Var(nil), t.States[i-1].Vars...)
		for _, field := range j.lines[i].fields {
			vars[field].Value = j.variableAt(field, i)
		}
		t.States[i].Vars = vars
	}
}
