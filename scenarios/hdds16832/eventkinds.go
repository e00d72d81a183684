package hdds16832

import "interleave/engine"

// eventKinds are the slots for events on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"start", "bootstrap", "elect", "decommission"}, Idle: "no change of role"},
	{Actions: []string{"replicate", "commit", "learn"}, Idle: "no Raft message"},
	{Actions: []string{"conf", "apply"}, Idle: "nothing to apply", OneAtATime: true},
	{Actions: []string{"install", "install-failed", "reload", "notify", "snapshot"}, Idle: "no checkpoint"},
	{Actions: []string{"restart", "heal", "cut", "crash"}, Idle: "no fault"},
	{Actions: []string{"write"}, Idle: "no write"},
}
