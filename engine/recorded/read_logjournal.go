package recorded

import (
	"fmt"
	"slices"
	"sort"

	"interleave/engine/value"
)

// journal stores a log as the writes of each line instead of as whole states, so that its size is proportional to
// the file's. Each field is a variable: a record with a value for each process, or a plain value if the log names
// no processes.
type journal struct {
	processes []value.Value
	silent    []string // processes that only occur in messages
	fields    []string
	writtenIn []int // by field: the last state whose line has it
	fieldAt   map[string]int
	lines     []journalLine // by state; the first state has no values
	statesOf  map[int][]int // by process: the states of its lines
	history   map[journalSlot][]journalWrite
}

type journalLine struct {
	process int
	fields  []int   // the fields whose value it changes
	written []int32 // the fields that it has
}

type journalSlot struct{ field, process int }

type journalWrite struct {
	state int
	value value.Value
}

func newJournal(processes []value.Value) *journal {
	return &journal{
		processes: processes,
		fieldAt:   map[string]int{},
		lines:     make([]journalLine, 1),
		statesOf:  map[int][]int{},
		history:   map[journalSlot][]journalWrite{},
	}
}

// addLine begins the next state, with a line of the process at a position.
func (j *journal) addLine(process int) {
	j.statesOf[process] = append(j.statesOf[process], len(j.lines))
	j.lines = append(j.lines, journalLine{process: process})
}

// writeField sets a field of the process of the last line.
func (j *journal) writeField(name string, v value.Value) {
	field, known := j.fieldAt[name]
	if !known {
		field = len(j.fields)
		j.fieldAt[name] = field
		j.fields = append(j.fields, name)
		j.writtenIn = append(j.writtenIn, 0)
	}
	state := len(j.lines) - 1
	line := &j.lines[state]
	j.writtenIn[field] = state
	line.written = append(line.written, int32(field))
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

// clearUnwritten clears a field of the last line's process, unless that line has written the field. It reports
// whether it cleared the field.
func (j *journal) clearUnwritten(name string) bool {
	if j.writtenIn[j.fieldAt[name]] == len(j.lines)-1 {
		return false
	}
	j.writeField(name, value.Value{})
	return true
}

// lineAt returns the positions of the process and of the fields of the line that leads to a state.
func (j *journal) lineAt(state int) (process int, fields []int32) {
	return j.lines[state].process, j.lines[state].written
}

// isEverWritten reports whether a field has a value for a process at some time.
func (j *journal) isEverWritten(name string, process int) bool {
	return len(j.history[journalSlot{j.fieldAt[name], process}]) > 0
}

// lineValue returns a field in a state, as the process of that state's line has it.
func (j *journal) lineValue(field, state int) value.Value {
	return j.readField(journalSlot{field, j.lines[state].process}, state)
}

// wholeVariable returns the field of a name in a state, with the values of all processes.
func (j *journal) wholeVariable(name string, state int) value.Value {
	return j.variableAt(j.fieldAt[name], state)
}

// isStale reports whether the last line of a process, up to a state, lacks a field.
func (j *journal) isStale(name string, process, state int) bool {
	own := j.statesOf[process]
	n := sort.SearchInts(own, state+1)
	return n > 0 && !slices.Contains(j.lines[own[n-1]].written, int32(j.fieldAt[name]))
}

// readField returns the value of a field of a process in a state.
func (j *journal) readField(slot journalSlot, state int) value.Value {
	writes := j.history[slot]
	if n := sort.Search(len(writes), func(i int) bool { return writes[i].state > state }); n > 0 {
		return writes[n-1].value
	}
	if len(j.processes) == 0 { // a record has its fields from the start
		if last := writes[len(writes)-1].value; last.Kind == value.Record {
			return value.Value{Kind: value.Record, Keys: last.Keys, Items: make([]value.Value, len(last.Keys))}
		}
	}
	return value.Value{}
}

// variableAt returns a field in a state, with the values of all processes.
func (j *journal) variableAt(field, state int) value.Value {
	return j.variableOfProcesses(field, state, 0, len(j.processes))
}

// variableOfProcesses is like variableAt, with the processes from first up to, but not including, end.
func (j *journal) variableOfProcesses(field, state, first, end int) value.Value {
	if len(j.processes) == 0 {
		return j.readField(journalSlot{field: field}, state)
	}
	all := value.Value{Kind: value.Record, Keys: j.processes[first:end], Items: make([]value.Value, end-first)}
	for i := range all.Items {
		all.Items[i] = j.readField(journalSlot{field, first + i}, state)
	}
	return all
}

func (j *journal) varsAt(state int) []Var {
	vars := make([]Var, len(j.fields))
	for field, name := range j.fields {
		vars[field] = Var{name, j.variableAt(field, state)}
	}
	return vars
}

// changesOfLine returns what the line of a state changes. The records have only the process of that
// line.
func (j *journal) changesOfLine(state int) []change {
	line := j.lines[state]
	all := make([]change, len(line.fields))
	for i, field := range line.fields {
		slot := journalSlot{field, line.process}
		c := change{name: j.fields[field], position: field, before: j.readField(slot, state-1), after: j.readField(slot, state)}
		if len(j.processes) > 0 {
			keys := j.processes[line.process : line.process+1]
			c.before = value.Value{Kind: value.Record, Keys: keys, Items: []value.Value{c.before}}
			c.after = value.Value{Kind: value.Record, Keys: keys, Items: []value.Value{c.after}}
		}
		all[i] = c
	}
	sort.Slice(all, func(a, b int) bool { return all[a].position < all[b].position })
	return all
}

// finishLog checks the size of a log that has been read, and fills in its first state.
func (t *Trace) finishLog(o readOptions) (*Trace, error) {
	j := t.journal
	if err := o.checkSize(1, len(j.fields)); err != nil {
		return nil, err
	}
	if len(j.fields)*len(j.processes) > maxLogCells && !o.isLenient {
		return nil, fmt.Errorf("this log has %d fields for each of %d processes, and at most %d values can be shown at once: leave out fields, or choose another field with --process",
			len(j.fields), len(j.processes), maxLogCells)
	}
	t.States[0].Vars = t.varsAt(0)
	t.findStableKeys()
	return t, nil
}

// expandLogStates gives every state of a log its variables, as callers outside this package expect.
func (t *Trace) expandLogStates(o readOptions) (*Trace, error) {
	j := t.journal
	if j == nil {
		return t, nil
	}
	if err := o.checkSize(len(t.States), len(j.fields)); err != nil {
		return nil, err
	}
	t.fillLogStates()
	return t, nil
}

// fillLogStates gives every state of a log its variables. It takes memory for each field in each state.
func (t *stateTrace) fillLogStates() {
	j := t.journal
	for i := 1; i < len(t.States); i++ {
		vars := append([]Var(nil), t.States[i-1].Vars...)
		for _, field := range j.lines[i].fields {
			vars[field].Value = j.variableAt(field, i)
		}
		t.States[i].Vars = vars
	}
}
