package hdds17579

import "interleave/engine"

// eventKinds are the slots for events on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"write"}, Idle: "no write"},
	{Actions: []string{"read"}, Idle: "no read"},
	{Actions: []string{"replicate", "commit", "learn"}, Idle: "no Raft message"},
	{Actions: []string{"elect"}, Idle: "no election"},
	{Actions: []string{"apply", "conf-end", "hand", "conf"}, Idle: "nothing to apply"},
	{Actions: []string{"swap", "flush"}, Idle: "nothing to flush", OneAtATime: true},
	{Actions: []string{"serve", "index", "timeout"}, Idle: "no read to serve"},
	{Actions: []string{"service-start", "service-submit"}, Idle: "no service"},
	{Actions: []string{"release", "stall"}, Idle: "no lock"},
	{Actions: []string{"restart", "heal", "unpause", "crash", "cut", "pause"}, Idle: "no fault"},
}
