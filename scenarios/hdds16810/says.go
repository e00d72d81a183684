package hdds16810

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// chunkSays are the values of a chunk on disk, for readers. The model's "missing" is a chunk that the
// metadata lists although its bytes are gone.
var chunkSays = map[string]string{"good": "intact", "missing": "lost", engine.Absent: "missing"}

// leafSays are the values of a chunk in a Merkle tree, for readers.
var leafSays = map[string]string{"ok": "listed", engine.Absent: "not listed"}

// readSays are the answers to a client's read, for readers.
var readSays = map[string]string{
	"UNKNOWN_BCSID":  "refused: container BCSID too low",
	"BCSID_MISMATCH": "refused: block BCSID too low",
	"NO_SUCH_BLOCK":  "no such block",
}

// obstacles shorten the reasons of [datanode.Reconciliation.Raises] that keep a container BCSID
// below an adopted block BCSID. The reasons themselves are values of a cell, which links contain.
var obstacles = map[string]string{
	"a block did not become as complete as d{0}'s":           "a block is incomplete",
	"{0|chunk was|chunks were} dropped as unhealthy at d{1}": "d{1} has a corrupt chunk",
	"d{0} sends no container BCSID":                          "d{0} sends no BCSID",
	"d{0} itself claims no more than {1}":                    "d{0} reports only {1}",
}

// obstacle says in a few words what prevents a raise. It is empty if there is nothing to raise to.
func obstacle(why engine.Reason) string {
	why.Text = obstacles[why.Text]
	return why.Say(nil)
}

// raiseSays says what the rule for the container BCSID makes of a datanode's round, also after the
// raise has happened.
func (m *model) raiseSays(s *state, i int8) string {
	t, v, r := &s.nodes[i].task, m.version(s, i), &s.nodes[i].replica
	reached := t.Adopted
	if t.PeerKnown {
		reached = min(reached, t.PeerBCSID)
	}
	switch value, why := t.Raises(v, r); {
	case t.Phase < datanode.ReconcileRepairs || t.Pending():
		return ""
	case why.Well():
		return fmt.Sprintf("will rise to %d", value)
	case r.BCSID == reached && r.BCSID > m.init.nodes[i].replica.BCSID:
		return fmt.Sprintf("raised to %d", r.BCSID)
	case obstacle(why) != "":
		return fmt.Sprintf("stays at %d: %s", r.BCSID, obstacle(why))
	}
	return fmt.Sprintf("stays at %d", r.BCSID)
}

// worklistBlocks returns the blocks that a round has still to repair. One can come twice.
func worklistBlocks(t *datanode.Reconciliation) []int8 {
	var all []int8
	for try := *t; try.Pending(); try.DropHead() {
		all = append(all, try.Head())
	}
	return all
}

// numbered names some things by their numbers: "chunk 1", "chunks 3 and 4".
func numbered[N int | int8](noun string, numbers []N) string {
	words := make([]string, len(numbers))
	for i, n := range numbers {
		words[i] = strconv.Itoa(int(n))
	}
	if len(words) > 1 {
		noun += "s"
	}
	return noun + " " + joinAnd(words)
}

// joinAnd joins words as a sentence does: "d1, d2 and d3".
func joinAnd(words []string) string {
	if last := len(words) - 1; last > 0 {
		return strings.Join(words[:last], ", ") + " and " + words[last]
	}
	return strings.Join(words, "")
}
