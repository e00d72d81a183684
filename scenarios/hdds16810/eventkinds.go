package hdds16810

import "interleave/engine"

// eventKinds are the slots for events on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"start", "round", "fetch", "repair", "read-chunk", "put-block", "raise", "write-tree"}, Idle: "nothing to reconcile"},
	{Actions: []string{"serve"}, Idle: "no peer to answer"},
	{Actions: []string{"scan"}, Idle: "nothing to scan"},
	{Actions: []string{"report", "close"}, Idle: "nothing to report"},
	{Actions: []string{"force-close", "close-mismatched", "place", "copy", "delete-stale"}, Idle: "no command of SCM"},
	{Actions: []string{"upgrade"}, Idle: "no upgrade"},
}
