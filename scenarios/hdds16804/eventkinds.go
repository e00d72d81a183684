package hdds16804

import "interleave/engine"

// eventKinds are the slots for events on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"send"}, Idle: "nothing to send"},
	{Actions: []string{"failover"}, Idle: "no election"},
	{Actions: []string{"send-old"}, Idle: "no old leader"},
	{Actions: []string{"deliver"}, Idle: "nothing to receive"},
	{Actions: []string{"heartbeat", "init-term"}, Idle: "no new term"},
	{Actions: []string{"dispatch"}, Idle: "nothing to dispatch"},
	{Actions: []string{"pick", "pick-volume"}, Idle: "no task to take"},
	{Actions: []string{"cleanup"}, Idle: "no task to remove"},
	{Actions: []string{"finish"}, Idle: "no task to finish"},
}
