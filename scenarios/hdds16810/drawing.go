package hdds16810

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
)

// drawScene draws SCM above the datanodes, and the client where a version lets it read a hole.
func (m *model) drawScene(s *state, c scene.Context) scene.Scene {
	b := m.blameReplicas(s, c)
	nodes := []scene.Node{m.scmNode(s, c)}
	if m.anyVersionRaisesPerBlock() {
		nodes = append(nodes, m.clientNode(s, c))
	}
	for i := range int8(m.nodeCount) {
		nodes = append(nodes, m.datanodeNode(s, i, b.replicas[i]))
	}
	drawing := scene.Scene{Nodes: nodes, Arrows: append(b.arrows, lostCalls(c)...), Outlook: m.outlookSentence(s)}
	if c.Step == 0 && m.isSuiteLayout {
		drawing.Outlook = otherContainer
	}
	return drawing
}

// lostCalls returns an arrow for the call that the step has lost, if there is one. The state only counts such calls,
// so their ends come from the event, such as "fail-rpc:d2:d1:b0".
func lostCalls(c scene.Context) []scene.Arrow {
	args, isLost := strings.CutPrefix(c.Event, "fail-rpc:")
	if !isLost {
		return nil
	}
	caller, args, _ := strings.Cut(args, ":")
	peer, _, _ := strings.Cut(args, ":")
	return []scene.Arrow{{From: caller, To: peer, Text: "call lost", Lost: true}}
}

// otherContainer warns a reader who has learned from the ticket's run that BCSID 4 covers four chunks.
const otherContainer = "This run uses another container, not the ticket’s. Its commits are numbered differently: one for each block, 0 to 2."

// drawLockstepScene draws this setup, with the container BCSIDs of the shipped code beside its own.
func (m *model) drawLockstepScene(p *statePair, c scene.Context) scene.Scene {
	drawing := m.drawScene(&p.here, c)
	datanodes := drawing.Nodes[len(drawing.Nodes)-m.nodeCount:]
	for i := range datanodes {
		here, shipped := &p.here.nodes[i].replica, &p.shipped.nodes[i].replica
		places := datanodes[i].Places
		bcsid := &places[slices.IndexFunc(places, func(p scene.Place) bool { return p.Title == bcsidTitle })]
		if unpatched := numberOrDash(shipped.BCSID, shipped.State != datanode.NoReplica); unpatched != bcsid.Items[0].Text {
			bcsid.Hint = "unpatched: " + unpatched
		}
		if c.IsBroken("patch-only-lowers") && *here != *shipped && here.BCSID >= shipped.BCSID {
			bcsid.Items[0].Flag = scene.Harm
		}
	}
	return drawing
}

func (m *model) anyVersionRaisesPerBlock() bool {
	for _, v := range m.versions[:m.nodeCount] {
		if v.RaisesPerBlock {
			return true
		}
	}
	return false
}

func (m *model) datanodeNode(s *state, i int8, flags replicaFlags) scene.Node {
	n := &s.nodes[i]
	role := "no replica"
	if n.replica.State == datanode.QuasiClosed {
		role = kit.Only(m.scmActs, "not closed yet") // closing matters only where SCM acts
	} else if n.replica.State != datanode.NoReplica {
		role = n.replica.State.String()
	}
	chunks := m.chunkPlace(s, i, flags)
	chunks.Placement = scene.Featured
	blocks := m.blockPlace(s, i, flags)
	blocks.Placement = scene.InRow
	bcsid := m.bcsidPlace(s, i, flags)
	bcsid.Placement = scene.InRow
	places := []scene.Place{chunks, blocks, bcsid, m.treePlace(s, i, flags), scanPlace(s, i)}
	if m.grain != grainRound {
		places = append(places, m.peerPlaces(s, i)...)
	}
	return scene.Node{Key: nodeName(i), Role: role, Places: places, Uncompared: n.replica.State == datanode.NoReplica}
}

// isObtainable reports whether some replica has a chunk intact, and those before it in its block.
func (m *model) isObtainable(s *state, chunk int8) bool {
	for c := chunk - chunk%datanode.ChunksPerBlock; c <= chunk; c++ {
		if !m.isIntactSomewhere(s, c) {
			return false
		}
	}
	return true
}

// numberOrDash returns a number, or a dash where there is none.
func numberOrDash(n int8, there bool) string {
	if !there {
		return "–"
	}
	return strconv.Itoa(int(n))
}

const bcsidTitle = "Container BCSID"

func (m *model) bcsidPlace(s *state, i int8, f replicaFlags) scene.Place {
	r := &s.nodes[i].replica
	return scene.Place{
		Title:  bcsidTitle,
		Hint:   cmp.Or(f.origin, m.claimText(r)),
		Term:   "BCSID",
		Shape:  scene.BigValue,
		Ticked: true,
		Main:   f.lagIsMain,
		Data:   &scene.Data{Kind: scene.Counters, Counts: []int{int(r.BCSID)}, Overstates: m.firstClaimedChunkNotHeld(r) != noChunk},
		Items: []scene.Item{
			{
				ID:    bcsidID(i),
				Text:  numberOrDash(r.BCSID, r.State != datanode.NoReplica),
				Flag:  cmp.Or(scene.Cause.If(f.misleads), f.bcsid),
				Cells: []string{nodeName(i) + "/container/bcsid"},
			},
		},
	}
}

// claimText says which chunks the container BCSID of a replica stands for.
func (m *model) claimText(r *datanode.Replica) string {
	switch claimed := r.Claimed(m.layout); {
	case r.State == datanode.NoReplica:
		return ""
	case claimed == 0:
		return "claims nothing"
	case claimed == 1:
		return "claims chunk 1"
	default:
		return fmt.Sprintf("claims chunks 1 to %d", claimed)
	}
}

func bcsidID(node int8) string { return nodeName(node) + "-bcsid" }

func blockID(node, block int8) string { return nodeName(node) + "-" + datanode.BlockName(block) }

func chunkID(node, chunk int8) string { return nodeName(node) + "-" + datanode.ChunkName(chunk) }

func (m *model) chunkPlace(s *state, i int8, f replicaFlags) scene.Place {
	n := &s.nodes[i]
	r := &n.replica
	place := scene.Place{Title: "Chunks on disk", Term: "Chunk", Essential: true, Data: m.chunkData(r)}
	for c := range m.layout.Chunks() {
		item := scene.Item{
			Text:  strconv.Itoa(datanode.ChunkNumber(c)),
			Sub:   "missing",
			Look:  scene.Absent,
			Flag:  f.chunks[c],
			Cells: []string{nodeName(i) + "/chunk/" + datanode.ChunkName(c)},
		}
		place.Heads = append(place.Heads, fmt.Sprintf("block %d\nchunk %s", c/datanode.ChunksPerBlock, item.Text))
		switch r.Chunks[c] {
		case datanode.ChunkGood:
			item.ID = chunkID(i, c)
			item.Sub = "intact"
			item.Look = scene.Disk
			if peer := n.task.Peer(); peer > 0 {
				item.From = chunkID(peer-1, c)
			}
		case datanode.ChunkCorrupt:
			item.Sub = "corrupt"
			item.Look = scene.Corrupt
		case datanode.ChunkMissing, datanode.ChunkGone:
			item.Sub = "lost"
			item.Look = scene.Deleted
		}
		place.Items = append(place.Items, item)
	}
	place.Main = f.damageIsMain
	place.Marks = []scene.Mark{{Label: "BCSID " + numberOrDash(r.BCSID, r.State != datanode.NoReplica), Term: "BCSID",
		Through: int(r.Claimed(m.layout)), Flag: f.bcsid, Cells: []string{nodeName(i) + "/container/bcsid"}}}
	return place
}

// chunkData returns the data that says which chunks a replica has received. It sets no position, so a false claim
// shows as a divergence of the BCSID and not of the chunks.
func (m *model) chunkData(r *datanode.Replica) *scene.Data {
	data := &scene.Data{Unit: [2]string{"chunk", "chunks"}}
	for c, chunk := range r.Chunks[:m.layout.Chunks()] {
		data.Content = append(data.Content, kit.Only(chunk.Listed(), "held"))
		if chunk.Listed() && chunk != datanode.ChunkGood {
			data.Damaged = append(data.Damaged, c)
		}
	}
	return data
}

// blockProgress returns the BCSID of a block, or -1 if the replica lacks it.
func blockProgress(r *datanode.Replica, block int8) int {
	if !r.HasBlock(block) {
		return -1
	}
	return int(r.Blocks[block])
}

func (m *model) blockPlace(s *state, i int8, f replicaFlags) scene.Place {
	r := &s.nodes[i].replica
	place := scene.Place{Title: "Block BCSIDs", Hint: f.blockScope, Term: "Block", Main: f.lagIsMain, Data: &scene.Data{Kind: scene.Counters}}
	for b := range m.layout.Blocks {
		item := scene.Item{
			ID:    blockID(i, b),
			Text:  numberOrDash(r.Blocks[b], r.HasBlock(b)),
			Sub:   fmt.Sprintf("block %d", b),
			Flag:  f.blocks[b],
			Cells: []string{nodeName(i) + "/block/" + datanode.BlockName(b)},
		}
		if !r.HasBlock(b) {
			item.Look = scene.Absent
		}
		place.Items = append(place.Items, item)
		place.Heads = append(place.Heads, item.Sub)
		place.Data.Counts = append(place.Data.Counts, blockProgress(r, b))
	}
	return place
}

// treePlace shows the chunks that the Merkle tree lists. Peers see nothing else of a replica.
func (m *model) treePlace(s *state, i int8, f replicaFlags) scene.Place {
	var listed, bad, cells []string
	r := &s.nodes[i].replica
	isStale := false
	for c := range m.layout.Chunks() {
		cells = append(cells, nodeName(i)+"/tree/"+datanode.ChunkName(c))
		switch number := strconv.Itoa(datanode.ChunkNumber(c)); r.Tree.Leaf(c) {
		case "ok":
			listed = append(listed, number)
		case "unhealthy":
			listed = append(listed, number)
			bad = append(bad, number)
		default:
			isStale = isStale || r.Chunks[c] == datanode.ChunkGood
		}
	}
	text := "lists no chunks"
	if listed != nil {
		text = "lists chunk" + kit.Only(len(listed) > 1, "s") + " " + strings.Join(listed, ", ")
		if bad != nil {
			text += " (" + strings.Join(bad, ", ") + " as bad)"
		}
	}
	place := scene.ValuePlace("Merkle tree", scene.Item{Text: text, Flag: f.tree, Cells: cells})
	place.Hint = kit.Only(isStale, "not updated yet")
	place.Term = "Merkle tree"
	place.Span = 4
	return place
}

func scanPlace(s *state, i int8) scene.Place {
	item := scene.Item{Text: "–", Cells: []string{nodeName(i) + "/scan"}}
	if s.nodes[i].scanDue {
		item.Text = "due"
		item.Look = scene.Held
	}
	place := scene.ValuePlace("Scan", item)
	place.Term = "Scanner"
	place.Span = 2
	return place
}

// peerPlaces draws the reconciliation: the peers that are left, and the one of this round with the
// container BCSID that it has sent. Without a task, the places say whether there has been one.
func (m *model) peerPlaces(s *state, i int8) []scene.Place {
	t := &s.nodes[i].task
	task := nodeName(i) + "/task/"
	left := scene.Place{
		Title: "Peers to ask",
		Term:  "Peer",
		Shape: scene.Queue,
		Span:  3,
		Flows: true,
		Cells: []string{task + "peers", task + "peer"},
	}
	current := scene.Place{
		Title: "Reconciling with",
		Term:  "Reconciliation",
		Shape: scene.Queue,
		Span:  3,
		Cells: []string{task + "peer", task + "peer-bcsid", task + "peers"},
	}
	for n, peer := range t.Peers {
		if peer == 0 {
			break
		}
		item := scene.Item{ID: nodeName(i) + "-peer-" + nodeName(peer-1), Text: nodeName(peer - 1)}
		if n > 0 || t.Phase == datanode.ReconcileNext {
			left.Items = append(left.Items, item)
			continue
		}
		item.Look = scene.Memory
		if t.PeerKnown {
			item.Text += fmt.Sprintf(" · BCSID %d", t.PeerBCSID)
		}
		current.Items = append(current.Items, item)
	}
	if n := &s.nodes[i]; t.Phase == datanode.ReconcileIdle && n.replica.State != datanode.NoReplica {
		if n.commandsLeft == m.init.nodes[i].commandsLeft {
			left.Items = []scene.Item{{Text: "not started", Look: scene.Absent}}
		} else {
			current.Items = []scene.Item{{Text: "done"}}
		}
	}
	for _, p := range []*scene.Place{&left, &current} {
		p.Cells = append(p.Cells, nodeName(i)+"/commands", nodeName(i)+"/container/state")
	}
	return []scene.Place{left, current}
}

// firstDifference compares the chunks of all replicas, and then their container BCSIDs.
func (m *model) firstDifference(s *state) engine.Reason {
	var damage, bcsids engine.Reason
	first := -1
	for i := range m.nodeCount {
		r := &s.nodes[i].replica
		if r.State == datanode.NoReplica {
			continue
		}
		if first < 0 {
			first = i
		}
		other := &s.nodes[first].replica
		for c := range m.layout.Chunks() {
			a, b := other.Chunks[c], r.Chunks[c]
			if chunkStates[a] == chunkStates[b] {
				continue
			}
			const text = "chunk {0} is {1:chunk} on d{2} and {3:chunk} on d{4}"
			why := engine.Because(text, datanode.ChunkNumber(c), int(a), first+1, int(b), i+1)
			switch {
			case a == datanode.ChunkGood || b == datanode.ChunkGood:
				return why
			case damage.Well(): // neither has it, which is hard to see as a difference
				damage = why
			}
		}
		if bcsids.Well() && other.BCSID != r.BCSID {
			bcsids = engine.Because("d{0} has container BCSID {1}, and d{2} has {3}", first+1, int(other.BCSID), i+1, int(r.BCSID))
		}
	}
	if !damage.Well() {
		return damage
	}
	return bcsids
}

// outlookSentence names the replicas that have a hole and rightly keep their BCSID below it, which is what the patch
// achieves. If there are none, it names a complete replica whose BCSID has stayed behind. If that complete replica
// cannot reconcile again, it is named even if other replicas have a hole.
func (m *model) outlookSentence(s *state) string {
	var holed []string
	hole := int8(-1)
	behind := ""
	stuck := ""
	for i := range int8(m.nodeCount) {
		n := &s.nodes[i]
		isFinished := m.grain != grainRound && n.task.Phase == datanode.ReconcileIdle && n.commandsLeft == 0
		switch gap := m.firstHole(&n.replica); {
		case m.firstClaimedChunkNotHeld(&n.replica) != noChunk:
			return ""
		case isFinished && m.isBehind(&n.replica) && m.isIntact(&n.replica):
			stuck = cmp.Or(stuck, fmt.Sprintf("%s has every chunk, but its container BCSID stays at %d.", nodeName(i), n.replica.BCSID))
		case gap >= 0 && (hole < 0 || gap == hole):
			hole = gap
			holed = append(holed, nodeName(i))
		case behind == "" && n.task.Phase == datanode.ReconcileIdle && m.isBehind(&n.replica) && m.isIntact(&n.replica):
			behind = fmt.Sprintf("%s has every chunk, but its container BCSID is only %d.", nodeName(i), n.replica.BCSID)
		}
	}
	switch {
	case stuck != "" || holed == nil:
		return cmp.Or(stuck, behind)
	case len(holed) == 1:
		return fmt.Sprintf("%s lacks chunk %d, and its container BCSID does not claim it.", holed[0], datanode.ChunkNumber(hole))
	}
	return fmt.Sprintf("%s lack chunk %d, and their container BCSIDs do not claim it.", joinAnd(holed), datanode.ChunkNumber(hole))
}

// firstHole returns the first chunk that a replica lacks although it has a later one, or -1.
func (m *model) firstHole(r *datanode.Replica) int8 {
	gap := int8(-1)
	for c := range m.layout.Chunks() {
		switch listed := r.Chunks[c].Listed(); {
		case listed && gap >= 0:
			return gap
		case !listed && gap < 0:
			gap = c
		}
	}
	return -1
}
