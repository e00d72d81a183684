package hdds16810

import "interleave/engine"

// The answers to "How bad is it?" and "Which releases?".
const (
	severity = "A replica that lacks a committed chunk has the same BCSID as a complete one, so SCM can close the container on it and copy from it. " +
		"In the run shown here no replica has that chunk intact, and the bug hides the loss: SCM no longer keeps the container QUASI_CLOSED. " +
		"If a healthy replica has the chunk, a client's read fails over to it, and a later reconcile repairs the hole, but only an " +
		"administrator starts one. The report ran the wrong BCSID and the datanode's close, and read the rest from the code."
	releases = "None has this logic: it came with HDDS-15542 and is on master only. Releases 2.1 and 2.2 have an older one, which raises the BCSID" +
		" after every pulled block. Run on release 2.2.0, it raises the BCSID too far as well, and the datanode then serves a block that lacks a chunk."
)

// scope returns which cases a search of a setup covers.
func scope(u engine.Setup) string {
	commands := map[string]string{"1": "one reconcile", "2": "two reconciles", "3": "three reconciles", "4": "four reconciles"}[u.Get("commands")] + " per datanode"
	if u.Is("grain", "round") {
		commands = "reconciles that do not overlap"
	}
	failures := map[string]string{"0": "no failed call", "1": "up to one failed call", "2": "up to two failed calls"}[u.Get("failures")]
	return "one initial state of the replicas, " + commands + ", " + failures
}
