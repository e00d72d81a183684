package hdds16092

import (
	"fmt"

	"interleave/engine"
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
	index := omArgs[t.At[0]].Name + "/index"
	switch {
	case t.Action == "commit":
		key.Name = fmt.Sprint("Flushes up to ", is.Flushed)
	case t.Action == "advance":
		key.Name = fmt.Sprint("Advances to ", is.Applied)
	case t.Action == "write" && is.Index == was.Index:
		key.Name, key.Subject = fmt.Sprint("Keeps index ", is.Index), index
	case t.Action == "write":
		key.Name, key.Subject = fmt.Sprint("Stores index ", is.Index), index
	case t.Action == "restart":
		key.Name = fmt.Sprint("Restarts from ", is.Index)
	case t.Action == "apply" && is.phase == terminated:
		key.Name, key.NamesFailure = fmt.Sprintf("Reapplies %d: terminates", was.Handed+1), true
	case t.Action == "apply" && is.Handed <= was.Rows:
		key.Name = fmt.Sprint("Reapplies ", is.Handed)
	}
	return key
}
