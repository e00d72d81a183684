package hdds16092

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// timeline shows whether a Ratis snapshot falls between a flush and the advance of the applied index.
func timeline() engine.Timeline[state] {
	return engine.Timeline[state]{
		Names:    map[string]string{"snapshot": "Begins snapshot", "stop": "Shuts down", "crash": "Crashes"},
		KeyEvent: keyEvent,
		Window:   "the applied index is behind what is flushed",
		Nodes:    omArgs,
		InWindow: func(s *state, x int8) bool { return s.oms[x].isRunning() && s.oms[x].Applied < s.oms[x].Rows },
		Values: []engine.MainValue{
			{Key: "index", Label: "Transaction index"}, {Key: "applied", Label: "Applied index"}, {Key: "rows", Label: "Last flushed entry"},
		},
	}
}

func keyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	was, is := &t.Before.oms[t.At[0]], &t.After.oms[t.At[0]]
	name := omArgs[t.At[0]].Name
	index := name + "/index"
	switch {
	case t.Action == "snapshot":
		key.Caption = name + " begins a snapshot" + describeSnapshotIndex(is)
	case t.Action == "stop":
		key.Caption = name + " shuts down" + kit.Only(is.Taking && !was.Taking, ", and begins a snapshot"+describeSnapshotIndex(is))
	case t.Action == "commit":
		key.Name = fmt.Sprint("Flushes up to ", is.Flushed)
		key.Caption = fmt.Sprintf("%s flushes up to entry %d, with transaction index %d", name, is.Flushed, is.Index)
	case t.Action == "advance":
		key.Name = fmt.Sprint("Advances to ", is.Applied)
		key.Caption = fmt.Sprintf("%s advances its applied index to %d, in memory", name, is.Applied)
	case t.Action == "write" && is.Index == was.Index:
		key.Name = fmt.Sprint("Keeps index ", is.Index)
		key.Subject = index
		key.Caption = fmt.Sprintf("%s’s snapshot leaves the transaction index at %d", name, is.Index)
	case t.Action == "write":
		key.Name = fmt.Sprint("Stores index ", is.Index)
		key.Subject = index
		verb := "raises"
		if is.Index < was.Index {
			verb = "lowers"
		}
		key.Caption = fmt.Sprintf("%s’s snapshot %s the transaction index from %d to %d", name, verb, was.Index, is.Index)
	case t.Action == "restart":
		key.Name = fmt.Sprint("Restarts from ", is.Index)
		key.Caption = fmt.Sprintf("%s restarts from index %d", name, is.Index)
		if is.isIndexTooLow() {
			key.Caption += fmt.Sprint(", though it has flushed up to ", is.Rows)
		}
	case t.Action == "apply" && is.phase == terminated:
		key.Name = fmt.Sprintf("Reapplies %d: terminates", was.Handed+1)
		key.NamesFailure = true
		key.Caption = fmt.Sprintf("%s applies entry %d again, finds a newer version of its key, and terminates", name, was.Handed+1)
	case t.Action == "apply" && is.Handed <= was.Rows:
		key.Name = fmt.Sprint("Reapplies ", is.Handed)
		key.Caption = fmt.Sprintf("%s applies entry %d again", name, is.Handed)
	}
	return key
}

// describeSnapshotIndex returns the end of a caption on the index that a new snapshot will write, or "".
func describeSnapshotIndex(o *replica) string {
	switch {
	case o.Read == om.Kept:
		return ""
	case o.Read < o.Index:
		return fmt.Sprint(" while its applied index is still ", o.Applied)
	}
	return fmt.Sprint(" at index ", o.Read)
}
