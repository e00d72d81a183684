package hdds13086

import "interleave/engine"

// eventKinds are the slots for events on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"request"}, Idle: "nothing to request"},
	{Actions: []string{"move"}, Idle: "no replica to move"},
	{Actions: []string{"dispatch"}, Idle: "nothing to dispatch"},
	{Actions: []string{"pick"}, Idle: "no task to take"},
	{Actions: []string{"finish", "give-up"}, Idle: "no task to finish"},
}
