package hdds17579

import (
	"math/bits"

	"interleave/engine/ozone/om"
)

// client is what the clients have: which writes are acknowledged, and one read.
type client struct {
	acked   uint16 // bit i: the write at index i was acknowledged
	refused int16  // writes that preExecute refused with BUCKET_NOT_FOUND; wide, to leave no padding
	layout  bool   // a write was built for the layout that the bucket had before
	// lacked is the first transaction before the leader's term that was not there
	// when a write was admitted; 0: none.
	lacked int8
	read   read
}

// phase is the progress of a read.
type phase int8

// The phases.
const (
	idle     phase = iota
	routed         // went to Ratis, which has not looked at its role yet
	starting       // waits for a leader's startup future
	waiting        // has a read index and waits until it counts as applied
	answered
	rejected // the client asks again
)

// read is one read, of every key. Fields that a phase does not need are zero,
// so that equal situations are equal states.
type read struct {
	phase  phase
	mode   om.Mode
	om     int8
	leader bool // the OM was a leader when the read arrived
	source int8 // leader that gives the read index
	index  int8 // read index
	passed bool // EDGE: something has woken it
	asked  int8 // last acknowledged index when it arrived; kept in an answer that lacks it
	found  int8 // answered: everything through this index is found
	// locked has the buckets that were locked at the answer, one bit each. The read of their keys is
	// blocked, and the client does not wait for it.
	locked uint8
	why    fault
}

// isOpen reports whether the client waits for the read.
func (r *read) isOpen() bool { return r.phase == routed || r.phase == starting || r.phase == waiting }

// isBlocked reports whether a lock has blocked the read of a write's key.
func (r *read) isBlocked(write int8) bool { return r.locked&(1<<bucket(write)) != 0 }

// fault is why a read was not answered.
type fault int8

// The faults.
const (
	noFault fault = iota
	notLeader
	notReady
	readFailed
)

var faultNames = []string{"-", "OMNotLeaderException", "OMLeaderNotReadyException", "ReadException"}

// run is one run of a background service.
type run struct {
	om    int8 // 1 is om1; 0: none has started
	term  int8 // in which it started
	view  int8 // the last transaction in the view that it took
	early bool // it started on a state that lacks a write from before the leader's term
	stale bool // it submitted in a later term, from a view that lacks a write from before that
	done  bool
}

// last is the highest index that is acknowledged.
func (c *client) last() int8 {
	return int8(bits.Len16(c.acked >> 1))
}
