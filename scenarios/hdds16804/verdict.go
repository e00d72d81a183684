package hdds16804

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// The answers to "How bad is it?" and "Which releases?".
const (
	severity = "No data is harmed, but requested work is left undone. A lost reconcile command stays lost until an administrator repeats it, and the " +
		"only trace is an INFO line on the datanode. SCM sends a lost replication or EC reconstruction command again after its timeout, 12 " +
		"minutes by default (read from the code, not run)."
	releases = "The report names no release. It found the bug on master, at commit 1e528b97."
)

// scope returns which cases a search of a setup covers.
func scope(u engine.Setup) string {
	commands := map[string]string{
		"reconcile": "reconcile commands only", "peers": "reconcile commands only", "ec": "EC reconstruction commands only",
		"replication": "replication commands only", "targets": "replication commands only", "mixed": "all three kinds of command",
	}[u.Get("kinds")]
	threads := u.Get("threads") + " threads"
	if u.Is("threads", "1") {
		threads = "1 thread"
	}
	return commands + ", " + threads + kit.Only(u.Is("time", "off"), ", no deadlines")
}
