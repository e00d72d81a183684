package hdds16810

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// This file has the arguments of events, and says which events a setup lacks.

var nodeArgs = kit.Replicas("d", maxNodes)

var scmArgs = []engine.Arg{{Name: "scm", Short: "0", N: 0}}

var blockArgs = []engine.Arg{
	{Name: "b0", Title: "block 0", Short: "0", N: 0},
	{Name: "b1", Title: "block 1", Short: "1", N: 1},
	{Name: "b2", Title: "block 2", Short: "2", N: 2},
}

var chunkArgs = []engine.Arg{
	{Name: "b0c0", Title: "chunk 1", Short: "00", N: 0}, {Name: "b0c1", Title: "chunk 2", Short: "01", N: 1},
	{Name: "b1c0", Title: "chunk 3", Short: "10", N: 2}, {Name: "b1c1", Title: "chunk 4", Short: "11", N: 3},
	{Name: "b2c0", Title: "chunk 5", Short: "20", N: 4}, {Name: "b2c1", Title: "chunk 6", Short: "21", N: 5},
}

// partArgs has an argument for each [diskPart], and rpcArgs for each [rpc].
var (
	partArgs = append(offsetArgNumbers(blockArgs, datanode.MaxChunks), chunkArgs...)
	rpcArgs  = append([]engine.Arg{{Name: "info", Title: "its Merkle tree", Short: "i", N: int8(getChecksumInfo)}}, partArgs...)
)

// offsetArgNumbers returns copies of arguments whose numbers are higher by an offset.
func offsetArgNumbers(args []engine.Arg, by int8) []engine.Arg {
	var all []engine.Arg
	for _, a := range args {
		a.N += by
		all = append(all, a)
	}
	return all
}

// A damageKind is the effect of a disk fault on a chunk, or on all chunks of a block.
type damageKind struct {
	arg       engine.Arg
	to        datanode.Chunk
	hitsBlock bool
}

var damageKinds = []damageKind{
	{engine.Arg{Name: "corrupt", Title: "becomes corrupt", Short: "x", N: 0}, datanode.ChunkCorrupt, false},
	{engine.Arg{Name: "missing", Title: "is cut off", Short: "m", N: 1}, datanode.ChunkMissing, false},
	{engine.Arg{Name: "gone", Title: "loses its file", Short: "d", N: 2}, datanode.ChunkGone, true},
}

// damageArgs returns each datanode with each part of its replica and each damage that can hit it.
func damageArgs() [][]engine.Arg {
	var all [][]engine.Arg
	for _, node := range nodeArgs {
		for _, kind := range damageKinds {
			for _, part := range partArgs {
				if kind.hitsBlock == diskPart(part.N).isFile() {
					all = append(all, []engine.Arg{node, part, kind.arg})
				}
			}
		}
	}
	return all
}

// nodePairsWithArgs returns each pair of datanodes with each of some further arguments.
func nodePairsWithArgs(more []engine.Arg) [][]engine.Arg {
	var all [][]engine.Arg
	for _, pair := range engine.Pairs(nodeArgs) {
		for _, a := range more {
			all = append(all, []engine.Arg{pair[0], pair[1], a})
		}
	}
	return all
}

// peerNumbers has the numbers of peers in the order in which they are asked, followed by zeros.
type peerNumbers = [datanode.MaxPeers]int8

// peerOrder is an order in which a datanode may ask its peers.
type peerOrder struct {
	arg   engine.Arg // "d2:d1"
	peers peerNumbers
}

// peerOrders returns all orders of two or of three peers of a datanode.
func peerOrders(of int8) []peerOrder {
	var all []peerOrder
	for a := range int8(maxNodes) {
		for b := range int8(maxNodes) {
			if a == b || a == of || b == of {
				continue
			}
			all = append(all, newPeerOrder(a, b))
			c := int8(0+1+2+3) - a - b - of // the one index that is left
			all = append(all, newPeerOrder(a, b, c))
		}
	}
	return all
}

func newPeerOrder(peers ...int8) peerOrder {
	var o peerOrder
	var names, shorts []string
	for i, peer := range peers {
		names = append(names, nodeName(peer))
		shorts = append(shorts, nodeArgs[peer].Short)
		o.peers[i] = numberOf(peer)
	}
	o.arg = engine.Arg{Name: strings.Join(names, ":"), Short: strings.Join(shorts, "-")}
	return o
}

const noSpare = "there is no d4 with spare=off"

// absent returns the Absent function of an action whose first nodeArgCount arguments are datanodes. If the setup
// lacks any of these datanodes, that function says so. Otherwise it returns why, which may be empty.
func (m *model) absent(nodeArgCount int, why string) func(engine.At) string {
	return func(at engine.At) string {
		if int(slices.Max(at[:nodeArgCount])) >= m.nodeCount {
			return noSpare
		}
		return why
	}
}

// absentOrder is like [model.absent], for the start of a task with an order of peers.
func (m *model) absentOrder(order peerOrder, why string) func(engine.At) string {
	if int(slices.Max(order.peers[:])) > m.nodeCount {
		why = noSpare
	}
	return m.absent(1, why)
}

// absentBlock is like [model.absent], for two datanodes and a block, which the layout may lack.
func (m *model) absentBlock(why string, blockOf func(engine.At) int8) func(engine.At) string {
	absentNodes := m.absent(2, why)
	return func(at engine.At) string {
		if block := blockOf(at); block >= m.layout.Blocks {
			return fmt.Sprintf("block %d is there only with layout=suite", block)
		}
		return absentNodes(at)
	}
}

// absentRPC returns the Absent function of a failing call.
func (m *model) absentRPC() func(engine.At) string {
	return m.absentBlock(kit.Only(m.init.failuresLeft == 0, "no call fails with failures=0"), func(at engine.At) int8 {
		if call := rpc(at[2]); call != getChecksumInfo {
			return call.block()
		}
		return 0
	})
}

// absentDamage returns the Absent function of a disk fault.
func (m *model) absentDamage() func(engine.At) string {
	absentNode := m.absent(1, kit.NotOff(m.setup, "damage"))
	return func(at engine.At) string {
		if diskPart(at[1]).block() >= m.layout.Blocks {
			return "block 2 is there only with layout=suite"
		}
		return absentNode(at)
	}
}

// absentUnlessGrain returns why an action does not exist, or "" if the setup has one of the grains.
func (m *model) absentUnlessGrain(grains ...grain) string {
	switch {
	case slices.Contains(grains, m.grain):
		return ""
	case slices.Contains(grains, grainRound) || slices.Contains(grains, grainFine) && m.grain == grainChunk:
		return "this step is split into smaller ones with grain=" + m.setup.Get("grain")
	}
	return "this step is part of another one with grain=" + m.setup.Get("grain")
}

// whyScanIsNoOwnEvent returns why a scan is no event of its own, or "".
func (m *model) whyScanIsNoOwnEvent() string {
	return kit.Only(m.grain == grainRound && !m.scansAnyTime, "with grain=round a scan is part of each round")
}
