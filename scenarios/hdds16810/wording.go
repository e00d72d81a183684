package hdds16810

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// actionWords is what readers see of an action. See [engine.Action] for the fields.
type actionWords struct {
	label, brief string
	says         func(*state, engine.At) engine.Words
}

// withWords gives each action its label, its command and its sentence.
func (m *model) withWords(actions []action) []action {
	words := map[string]actionWords{
		"start":            {label: "{0} starts to reconcile with "},
		"serve":            {label: "{0} starts to answer {1}", says: m.saysServe},
		"fetch":            {label: "{0} compares Merkle trees with {1}", says: m.saysFetch},
		"repair":           {label: "{0} pulls {2} from {1}", says: m.saysRepair},
		"read-chunk":       {label: "{0} pulls {2} from {1}", says: saysReadChunk},
		"put-block":        {label: "{0} stores the metadata of {2}, pulled from {1}", says: saysPutBlock},
		"raise":            {label: "{0} raises its container BCSID", says: m.saysRaise},
		"write-tree":       {label: "{0} writes its Merkle tree", says: m.saysWriteTree},
		"round":            {label: "{0} reconciles with {1}", says: m.saysRound},
		"scan":             {label: "{0} scans its replica"},
		"report":           {label: "{0} reports its replica to SCM", brief: "report", says: saysReport},
		"force-close":      {label: "SCM force closes the replicas with the highest BCSID", says: saysForceClose},
		"close-mismatched": {label: "SCM sends a force close to {0}, too", brief: "force close"},
		"close":            {label: "{0} handles the force close", brief: "close"},
		"copy":             {label: "SCM copies the replica of {0} to {1}", brief: "copy to {1}"},
		"delete-stale":     {label: "SCM deletes the stale replica on {0}", brief: "delete replica"},
		"place":            {label: "{0} gets an empty replica", brief: "add replica"},
		"fail-rpc":         {label: "{0} asks {1} for {2}, and gets no answer", says: saysFailRPC},
		"damage":           {label: "{0} has a disk fault: {1} {2}", brief: "damage {1}"},
		"upgrade":          {label: "{0} is upgraded"},
	}
	for i := range actions {
		a := &actions[i]
		w := words[actions[i].Name]
		a.Label = w.label
		a.Brief = w.brief
		a.Says = w.says
		if a.Name == "start" { // its second argument is the order of peers, such as "d2:d1"
			peers := strings.Split(a.Each[0][1].Name, ":")
			a.Label = a.Label + strings.Join(peers, ", then ")
			a.Brief = startCommand(peers)
			a.Says = saysStart(a.Label, peers)
		}
	}
	return actions
}

// saysStart returns the sentence and the button text for the start of a reconciliation.
func saysStart(label string, peers []string) func(*state, engine.At) engine.Words {
	return func(_ *state, at engine.At) engine.Words {
		words := engine.Words{Sentence: strings.Replace(label, "{0}", nodeName(at[0]), 1), Brief: "ask " + strings.Join(peers, " ")}
		if len(peers) == 2 {
			words.Brief = "ask " + peers[0] + " first"
		}
		return words
	}
}

// startCommand returns the command that starts a reconciliation. It tells the orders of peers apart.
func startCommand(peers []string) string {
	if len(peers) <= 2 {
		return "start with " + peers[0]
	}
	return "start " + strings.Join(peers, " ")
}

func (m *model) saysServe(s *state, at engine.At) engine.Words {
	reads := "its container BCSID"
	if m.version(s, at[0]).ServesTreeFirst {
		reads = "its Merkle tree"
	}
	return engine.Words{
		Sentence: fmt.Sprintf("%s starts to answer %s, and reads %s", nodeName(at[0]), nodeName(at[1]), reads),
		Brief:    "answer " + nodeName(at[1]),
	}
}

// saysFetch says what the comparison of the two Merkle trees finds.
func (m *model) saysFetch(s *state, at engine.At) engine.Words {
	try := *s
	m.fetch(&try, at, nil)
	t := &try.nodes[at[0]].task
	peer := &s.nodes[at[1]].replica
	result := "nothing to pull"
	switch {
	case peer.State == datanode.NoReplica:
		return engine.Words{Sentence: fmt.Sprintf("%s finds no replica on %s", nodeName(at[0]), nodeName(at[1])), Brief: "ask " + nodeName(at[1])}
	case t.Phase != datanode.ReconcileRepairs && s.nodes[at[0]].task.Dropped(peer) > 0:
		result = "what it lacks is corrupt there"
	case t.Phase == datanode.ReconcileRepairs && t.Equal:
		result = "equal, but a higher BCSID there"
	case t.Phase == datanode.ReconcileRepairs:
		result = listNumbered("block", slices.Compact(slices.Sorted(slices.Values(worklistBlocks(t))))) + " to repair"
	}
	return engine.Words{
		Sentence: fmt.Sprintf("%s compares Merkle trees with %s: %s", nodeName(at[0]), nodeName(at[1]), result),
		Brief:    "ask " + nodeName(at[1]),
	}
}

// saysRepair says which chunks of the block are pulled, and whether that raises the container BCSID.
func (m *model) saysRepair(s *state, at engine.At) engine.Words {
	try := *s
	m.repair(&try, at, noRPC, nil)
	before, after := &s.nodes[at[0]].replica, &try.nodes[at[0]].replica
	var pulled []int
	for c := range m.layout.Chunks() {
		if after.Chunks[c] == datanode.ChunkGood && before.Chunks[c] != datanode.ChunkGood {
			pulled = append(pulled, datanode.ChunkNumber(c))
		}
	}
	chunks := "no chunk"
	if len(pulled) > 0 {
		chunks = listNumbered("chunk", pulled)
	}
	sentence := fmt.Sprintf("%s pulls %s of block %d from %s", nodeName(at[0]), chunks, at[2], nodeName(at[1]))
	return engine.Words{Sentence: sentence + raiseClause(before, after), Brief: "repair " + blockArgs[at[2]].Title}
}

// saysReadChunk says whether the chunk arrives.
func saysReadChunk(s *state, at engine.At) engine.Words {
	try := *s
	verb := "pulls"
	chunk := chunkArgs[at[2]].Title
	readChunk(&try, at, noRPC, nil)
	if try.nodes[at[0]].task.Repair.Failed {
		verb = "fails to pull"
	}
	return engine.Words{Sentence: fmt.Sprintf("%s %s %s from %s", nodeName(at[0]), verb, chunk, nodeName(at[1])), Brief: "pull " + chunk}
}

// saysPutBlock says whether there is a block to store.
func saysPutBlock(s *state, at engine.At) engine.Words {
	name := nodeName(at[0])
	peer := nodeName(at[1])
	block := blockArgs[at[2]].Title
	chunks := s.nodes[at[0]].replica.Chunks[at[2]*datanode.ChunksPerBlock:][:datanode.ChunksPerBlock]
	if !slices.ContainsFunc(chunks, datanode.Chunk.InMetadata) {
		return engine.Words{Sentence: fmt.Sprintf("%s gives up %s: it got no chunk from %s", name, block, peer), Brief: "give up " + block}
	}
	return engine.Words{Sentence: fmt.Sprintf("%s stores the metadata of %s, pulled from %s", name, block, peer), Brief: "store " + block}
}

func (m *model) saysRaise(s *state, at engine.At) engine.Words {
	n := &s.nodes[at[0]]
	to, _ := n.task.Raises(m.version(s, at[0]), &n.replica)
	return engine.Words{Sentence: fmt.Sprintf("%s raises its container BCSID to %d", nodeName(at[0]), to), Brief: "raise BCSID"}
}

// saysWriteTree also says why the round has raised nothing, since that has no event of its own.
func (m *model) saysWriteTree(s *state, at engine.At) engine.Words {
	n := &s.nodes[at[0]]
	w := engine.Words{Sentence: nodeName(at[0]) + " writes its Merkle tree", Brief: "write tree"}
	if _, why := n.task.Raises(m.version(s, at[0]), &n.replica); raiseObstacle(why) != "" {
		w.Sentence += fmt.Sprintf(" and keeps BCSID %d: %s", n.replica.BCSID, raiseObstacle(why))
		if n.task.PeerKnown && n.task.PeerBCSID != s.nodes[n.task.Peer()-1].replica.BCSID { // it has risen since
			w.Sentence = strings.Replace(w.Sentence, " reports ", " reported ", 1)
		}
	}
	return w
}

func (m *model) saysRound(s *state, at engine.At) engine.Words {
	try := *s
	m.round(&try, at, nil)
	sentence := fmt.Sprintf("%s reconciles with %s", nodeName(at[0]), nodeName(at[1]))
	return engine.Words{
		Sentence: sentence + raiseClause(&s.nodes[at[0]].replica, &try.nodes[at[0]].replica),
		Brief:    "repair from " + nodeName(at[1]),
	}
}

// raiseClause ends the sentence of an event that has raised the container BCSID on its way.
func raiseClause(before, after *datanode.Replica) string {
	if before.BCSID == after.BCSID {
		return ""
	}
	return fmt.Sprintf(" and raises its BCSID to %d", after.BCSID)
}

func saysReport(s *state, at engine.At) engine.Words {
	r := &s.nodes[at[0]].replica
	return engine.Words{Sentence: fmt.Sprintf("%s reports to SCM: %s, BCSID %d", nodeName(at[0]), r.State, r.BCSID), Brief: "report"}
}

func saysForceClose(s *state, _ engine.At) engine.Words {
	chosen, _ := s.scm.replicasToForceClose()
	return engine.Words{Sentence: "SCM sends a force close to " + joinAnd(strings.Fields(listNodes(chosen))), Brief: "force close"}
}

func saysFailRPC(_ *state, at engine.At) engine.Words {
	name := nodeName(at[0])
	peer := nodeName(at[1])
	if rpc(at[2]) == getChecksumInfo {
		return engine.Words{Sentence: fmt.Sprintf("%s cannot reach %s", name, peer), Brief: "fail call to " + peer}
	}
	part := partArgs[slices.IndexFunc(partArgs, func(p engine.Arg) bool { return p.N == at[2] })].Title
	return engine.Words{Sentence: fmt.Sprintf("%s fails to get %s from %s", name, part, peer), Brief: "fail " + part}
}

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

// raiseObstacles shorten the reasons of [datanode.Reconciliation.Raises] that keep a container BCSID
// below an adopted block BCSID. The reasons themselves are values of a cell, which links contain.
var raiseObstacles = map[string]string{
	"a block did not become as complete as d{0}'s":           "a block is incomplete",
	"{0|chunk was|chunks were} dropped as unhealthy at d{1}": "d{1} has a corrupt chunk",
	"d{0} sends no container BCSID":                          "d{0} sends no BCSID",
	"d{0} itself claims no more than {1}":                    "d{0} reports only {1}",
}

// raiseObstacle says in a few words what prevents a raise. It is empty if there is nothing to raise to.
func raiseObstacle(why engine.Reason) string {
	why.Text = raiseObstacles[why.Text]
	return why.Say(nil)
}

// describeRaise says what the rule for the container BCSID makes of a datanode's round, also after the
// raise has happened.
func (m *model) describeRaise(s *state, i int8) string {
	t := &s.nodes[i].task
	v := m.version(s, i)
	r := &s.nodes[i].replica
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
	case raiseObstacle(why) != "":
		return fmt.Sprintf("stays at %d: %s", r.BCSID, raiseObstacle(why))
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

// listNumbered names some things by their numbers: "chunk 1", "chunks 3 and 4".
func listNumbered[N int | int8](noun string, numbers []N) string {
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

// chunkStates name the values of [datanode.Chunk].
var chunkStates = []string{"missing", "intact", "corrupt", "lost", "lost"}

// listNodes returns a set of datanodes as the value of a cell: "d1 d3", or "empty".
func listNodes(who nodeSet) string {
	list := ""
	for i, is := range who {
		if is {
			list += " " + nodeName(int8(i))
		}
	}
	return kit.List(strings.TrimPrefix(list, " "))
}

// nodeName returns the name of the datanode with an index: "d1" for 0.
func nodeName(i int8) string { return nodeArgs[i].Name }
