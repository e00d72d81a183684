package etcd13766

import (
	"fmt"
	"slices"

	"interleave/engine"
)

// timeline shows whether a commit falls between the raise of the consistent index and the write.
func (m *model) timeline() engine.Timeline[state] {
	return engine.Timeline[state]{
		Names:    map[string]string{"defragment": "Defragments", "crash": "Crashes", "restart": "Restarts"},
		KeyEvent: keyEvent,
		Window:   "the consistent index in memory covers an unwritten entry",
		Nodes:    members[:m.memberCount],
		InWindow: func(s *state, x int8) bool { return s.members[x].memory.coversUnwrittenEntry() },
		Values: []engine.MainValue{
			{Key: "memory-index", Label: "Consistent index in memory"},
			{Key: "disk-index", Label: "Consistent index on disk"},
			{Key: "revision", Label: "Revision"},
		},
	}
}

func (b backend) coversUnwrittenEntry() bool { return slices.Contains(b.writes[:b.consistentIndex], 0) }

func keyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	was, is := &t.Before.members[t.At[0]], &t.After.members[t.At[0]]
	name := members[t.At[0]].Name
	switch entry := was.nextEntry(); {
	case t.Action == "begin" && was.memory.writes != was.disk.writes: // only then can a commit come in between
		key.Name = fmt.Sprint("Begins ", entry)
		key.Caption = fmt.Sprintf("%s begins entry %d, and leaves its index at %d", name, entry, is.memory.consistentIndex)
		if is.memory.consistentIndex == entry {
			key.Caption = fmt.Sprintf("%s raises its index to %d before the write", name, entry)
		}
	case t.Action == "write":
		key.Name = fmt.Sprint("Writes ", entry)
		key.Caption = fmt.Sprintf("%s writes entry %d (key %s) in memory", name, entry, keys[entry-1])
	case t.Action == "defragment":
		key.Caption = name + " defragments: its disk has " + describeStoredIndex(is)
	case t.Action == "restart":
		key.Caption = fmt.Sprintf("%s restarts, and reads index %d from disk", name, is.disk.consistentIndex)
	case t.Action == "commit":
		key.Name = fmt.Sprint("Commits index ", is.disk.consistentIndex)
		key.Subject = members[t.At[0]].Name + "/disk-index"
		key.Caption = name + " commits " + describeStoredIndex(is)
	case t.Action == "skip" && is.hasSkipped(int(entry)-1):
		key.Name = fmt.Sprint("Skips unwritten ", entry)
		key.NamesFailure = true
		key.Caption = fmt.Sprintf("%s skips entry %d, whose write it lacks", name, entry)
	}
	return key
}
