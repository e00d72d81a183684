package skeleton

import (
	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// replicas are the nodes. The client writes to n1, which has the index 0. Then n1 copies the write to n2.
var replicas = kit.Replicas("n", 2)

const primary, backup = 0, 1

// Everything that changes during a run must be in these types. Their fields may be integers, booleans, arrays,
// cluster.List and cluster.Set.
type (
	write   int8
	writes  = cluster.List[write, [1]write] // a list with room for one write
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

// model holds the choices of a setup. It must not change during a run.
type model struct{ flushesFirst [2]bool }

func newModel(setup engine.Setup) model {
	var m model
	for i, r := range replicas {
		m.flushesFirst[i] = setup.Is(r.Name, "flush-first")
	}
	return m
}
