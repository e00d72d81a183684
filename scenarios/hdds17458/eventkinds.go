package hdds17458

import "interleave/engine"

// eventKinds are the slots for events on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"apply", "resume"}, Idle: "nothing to apply", OneAtATime: true},
	{Actions: []string{"swap", "flush", "idle"}, Idle: "nothing to flush", OneAtATime: true},
	{Actions: []string{"evict"}, Idle: "nothing to evict"},
	{Actions: []string{"pause", "unpause"}, Idle: "no pause", OneAtATime: true},
	{Actions: []string{"open-reader", "close-reader"}, Idle: "no reader", OneAtATime: true},
	{Actions: []string{"crash", "restart"}, Idle: "no crash", OneAtATime: true},
	{Actions: []string{"elect"}, Idle: "no election"},
	{Actions: []string{"install"}, Idle: "no checkpoint"},
}
