package hdds16092

import "interleave/engine"

// eventKinds are the slots for events on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"apply"}, Idle: "nothing to apply"},
	{Actions: []string{"commit", "advance"}, Idle: "nothing to flush", OneAtATime: true},
	{Actions: []string{"snapshot", "write"}, Idle: "no snapshot", OneAtATime: true},
	{Actions: []string{"stop", "end", "restart"}, Idle: "no shutdown", OneAtATime: true},
}
