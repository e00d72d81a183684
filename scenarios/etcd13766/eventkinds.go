package etcd13766

import "interleave/engine"

// eventKinds are the slots for events on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"begin", "skip", "write", "raise"}, Idle: "nothing to apply", OneAtATime: true},
	{Actions: []string{"commit"}, Idle: "nothing to commit"},
	{Actions: []string{"defragment"}, Idle: "nothing to defragment"},
	{Actions: []string{"crash", "restart"}, Idle: "no crash", OneAtATime: true},
}
