package raft

import "math/bits"

// Peers is a set of members, by their numbers.
type Peers uint8

// Only returns the set of the given members.
func Only(members ...int8) Peers {
	var p Peers
	for _, n := range members {
		p |= 1 << n
	}
	return p
}

// Has reports whether a member is in the set.
func (p Peers) Has(n int8) bool { return p&(1<<n) != 0 }

// With returns the set with member n added.
func (p Peers) With(n int8) Peers { return p | 1<<n }

// Without returns the set with member n removed.
func (p Peers) Without(n int8) Peers { return p &^ (1 << n) }

// Len returns the number of members.
func (p Peers) Len() int { return bits.OnesCount8(uint8(p)) }

// isMajorityOf reports whether the set has more than half of a ring. An empty ring has no majority.
func (p Peers) isMajorityOf(ring Peers) bool { return 2*(p&ring).Len() > ring.Len() }
