package read

import (
	"slices"
	"strconv"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// WithWholeStates returns a log in which each line sets the values of the whole system, not those of its process.
func (r *ParsedTrace) WithWholeStates() *ParsedTrace {
	whole := *r
	whole.Journal = r.Journal.WithoutProcesses()
	whole.States = slices.Clone(r.States)
	whole.States[0].Vars = whole.VarsAt(0)
	whole.FindStableKeys()
	return &whole
}

// suggestWholeStates warns if the lines of one process have the current values of others. Their changes would be
// credited to the wrong process.
func (r *ParsedTrace) suggestWholeStates() {
	const linesSampled = 2000
	j := r.Journal
	if len(j.Processes) < 2 {
		return
	}
	s := sharingSurvey{positions: map[string]int{}, tables: map[string]*sharedTable{}}
	for i, name := range j.Processes {
		s.positions[name.Text] = i
	}
	for state := 1; state < min(len(r.States), linesSampled); state++ {
		writer, fields := j.LineAt(state)
		for _, field := range fields {
			s.visit(j.Fields[field], j.LineValue(int(field), state), writer, maxFieldDepth)
		}
	}
	for _, path := range s.paths {
		// A step may change the value of another process too, but a node's own view of others lags more often.
		if table := s.tables[path]; table.echoes > table.conflicts {
			r.warn("The field " + path + " seems to have the values of all processes. With no processes (--process none), " +
				"each line is read as the whole system's state, and no step shows the changes of another.")
			r.MayHaveWholeStates = true
			r.isRegrouped = true
			return
		}
	}
}

// sharingSurvey finds the fields of a log that have an entry for each process.
type sharingSurvey struct {
	positions map[string]int // of the processes
	paths     []string       // of tables, in the order of the file
	tables    map[string]*sharedTable
}

// A sharedTable is a field with an entry for each process. It counts what lines say of processes other than their own.
type sharedTable struct {
	latest    map[int]value.Value         // the entries of the last line, by process
	latestOf  map[int]map[int]value.Value // those of the last line of each writer
	echoes    int                         // entries that are new to their writer, and agree with the last line
	conflicts int                         // entries that disagree with the last line
}

func (s *sharingSurvey) visit(path string, v value.Value, writer, depth int) {
	if depth == 0 || isNamedLike(path, vectorNames...) {
		return
	}
	if entries := s.entriesByProcess(v); len(entries) > 1 {
		if s.tables[path] == nil {
			s.tables[path] = &sharedTable{latestOf: map[int]map[int]value.Value{}}
			s.paths = append(s.paths, path)
		}
		s.tables[path].add(entries, writer)
		return
	}
	for i, key := range v.Keys {
		s.visit(path+"."+key.Text, v.Items[i], writer, depth-1)
	}
}

// entriesByProcess returns the members of a value that belong to a process: by their key, by their position among
// numbered processes, or by a field such as id.
func (s *sharingSurvey) entriesByProcess(v value.Value) map[int]value.Value {
	var entries map[int]value.Value
	_, countsFromZero := s.positions["0"]
	for i, item := range v.Items {
		name := v.PartName(i)
		if v.Kind == value.Sequence && countsFromZero {
			name = strconv.Itoa(i)
		}
		if own, ok := trace.FindMessageField(item, processNames); ok && v.Kind == value.Sequence {
			name = own.Name()
		}
		if process, ok := s.positions[name]; ok {
			if entries == nil {
				entries = map[int]value.Value{}
			}
			entries[process] = item
		}
	}
	return entries
}

func (t *sharedTable) add(entries map[int]value.Value, writer int) {
	for process, entry := range entries {
		latest, isKnown := t.latest[process]
		seen, hasSeen := t.latestOf[writer][process]
		switch {
		case process == writer || !isKnown:
		case !entry.Equal(latest):
			t.conflicts++
		case hasSeen && !entry.Equal(seen):
			t.echoes++
		}
	}
	t.latest = entries
	t.latestOf[writer] = entries
}
