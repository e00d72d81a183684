package hdds17458

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// The answers to "How bad is it?" and "Which releases?".
const (
	severity = "The OMs' databases diverge, and no fault is needed. After a leader change, clients can see a bucket that they were told is " +
		"deleted. Only a checkpoint install repairs that. If the leader is the one that refuses, the client's retry makes the OMs agree " +
		"again. With the patch, a DeleteBucket that finds a purged snapshot in the cache waits for a flush, and so do all later writes: " +
		"normally milliseconds, up to about a second on an idle OM, and longer if the flush itself waits."
	releases = "The report names no release. It found the bug on master, at commit a5814528."
)

// scope returns which cases a search of a setup covers.
func scope(u engine.Setup) string {
	return bounds(u) + kit.Only(u.Is("pause", "off"), ", every flush finishes") + kit.Only(u.Is("crash", "off"), ", no crash")
}
