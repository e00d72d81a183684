package kafkakip101

import "interleave/engine"

// eventKinds are the slots for events on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"produce"}, Idle: "no record to append"},
	{Actions: []string{"request"}, Idle: "nothing to request"},
	{Actions: []string{"receive"}, Idle: "nothing to receive"},
	{Actions: []string{"elect", "shrink"}, Idle: "no change of ISR or leader", OneAtATime: true},
	{Actions: []string{"crash", "restart"}, Idle: "no crash", OneAtATime: true},
}
