package hdds17579

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// The answers to "How bad is it?" and "Which releases?".
const (
	severity = "A client can get KEY_NOT_FOUND or an empty listing for an acknowledged write, and nothing corrects that answer. The write itself " +
		"is not lost: it appears once the new leader has applied its backlog of at most 10,000 entries. Background services can act on the " +
		"same stale state. With the patch the leader rejects writes as well as reads until then, and clients retry."
	releases = "1.4.0 to 2.2.1, as the report lists them. The window opened with the move to Ratis 3 (HDDS-9192)."
)

// scope returns which cases a search of a setup covers.
func scope(u engine.Setup) string {
	reads := map[string]string{
		"none": "no reads", "no-hint": "reads without a hint only", "linearizable": "linearizable reads only", "any": "all kinds of reads",
	}[u.Get("reads")]
	if reads == "" {
		reads = u.Get("reads") + " reads only"
	}
	return reads + ", " + u.Get("terms") + " terms" + kit.Only(u.Is("oms", "1"), ", one OM") +
		kit.Only(u.Is("service", "off"), ", no background service") + kit.Only(u.Is("crash", "off"), ", no crash")
}
