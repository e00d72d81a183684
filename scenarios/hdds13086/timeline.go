package hdds13086

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// timeline shows whether a command with other peers arrives while a task is in flight.
func timeline() engine.Timeline[state] {
	return engine.Timeline[state]{
		Names:    map[string]string{"move": "Moves d3 → d4", "pick": "Starts task", "finish": "Finishes task", "give-up": "Gives up"},
		KeyEvent: keyEvent,
		Window:   "a task for c1 is queued or running",
		Nodes:    []engine.Arg{d1Arg},
		InWindow: func(s *state, _ int8) bool { return s.d1.InFlight() > 0 },
		Values: []engine.MainValue{
			{Key: "running", Label: "Running tasks"}, {Key: "queue", Label: "Queued tasks"}, {Key: "replicas", Label: "Other replicas of c1"},
		},
	}
}

func keyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	was, is := &t.Before.d1, &t.After.d1
	switch {
	case t.Action == "request" && t.Before.hasMoved:
		key.Name = "Sends peers d2, d4"
	case t.Action == "request":
		key.Name = "Sends peers d2, d3"
	case t.Action == "pick" && len(is.In(datanode.Running)) > 1:
		key.Name = "Runs both at once"
		key.NamesFailure = true
	case t.Action != "dispatch":
		return key
	case is.InFlight() == was.InFlight():
		key.Name = "Drops duplicate"
	case was.InFlight() > 0:
		key.Name = "Queues second task"
		key.IsCause = true
		key.Caption = "d1 sees no duplicate, and queues a second task"
	default:
		key.Name = "Queues task"
		key.Caption = "d1 queues a task for c1"
	}
	return key
}
