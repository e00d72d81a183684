package skeleton

import (
	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// replicas are the nodes. The client writes to n1, which is 0, and n1 copies the write to n2.
var replicas = kit.Replicas("n", 2)

const primary, backup = 0, 1

// The types of the state have only integers, booleans, arrays, cluster.List and cluster.Set. All
// that changes in a run must be in them.
type (
	write   int8
	writes  = cluster.List[write, [1]write] // it has room for one
	replica struct {
		buffer, disk writes
		mustAnswer   bool
	}
	message struct {
		isAck bool
		write write
	}
	client struct{ hasOK bool }

	state = cluster.State[replica, message, client]
	turn  = cluster.Turn[replica, message, client]
	step  = cluster.Step[replica, message, client]
)

const theWrite write = 1

func (r *replica) has(w write) bool { return r.buffer.Has(w) || r.disk.Has(w) }

// model has what a setup has chosen. It must not change in a run.
type model struct{ flushesFirst [2]bool }

func newModel(setup engine.Setup) model {
	var m model
	for i, r := range replicas {
		m.flushesFirst[i] = setup.Is(r.Name, "flush-first")
	}
	return m
}
