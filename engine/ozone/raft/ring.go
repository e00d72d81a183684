package raft

import "interleave/engine"

// Ring has the state of every node, including those that are not members yet. In its methods l is the
// number of a leader, and f that of a follower.
type Ring [MaxMembers]Node

// Leads returns the leader with the highest term among some members, or -1. It may be deposed.
func (r *Ring) Leads(among Peers) int8 {
	leader := int8(-1)
	for i := range r {
		n := int8(i)
		if !among.Has(n) || r[n].Role != Leader {
			continue
		}
		if leader < 0 || r[n].Term > r[leader].Term {
			leader = n
		}
	}
	return leader
}

// Newest returns the member whose log is ahead of all others. It has every committed entry.
func (r *Ring) Newest() int8 {
	best := int8(0)
	for i := range r {
		if r[i].isAheadOf(&r[best]) {
			best = int8(i)
		}
	}
	return best
}

// BlocksLead returns a reason unless l takes itself for the leader.
func (r *Ring) BlocksLead(l int8) engine.Reason {
	if r[l].Role != Leader {
		return engine.Because("{0:om} is not the leader", int(l))
	}
	return engine.Reason{}
}

// Write adds a transaction to the leader's log.
func (r *Ring) Write(l int8) { r[l].appendEntry(0) }

// Reconfigure adds a CONF entry with a new ring to the leader's log.
func (r *Ring) Reconfigure(l int8, ring Peers) { r[l].appendEntry(ring) }

// Lead makes a member the leader of a term at once, as the only member of its
// ring, with its startup CONF entry committed.
func (r *Ring) Lead(l, term int8) {
	r[l].Term = term
	r[l].Ring = Only(l)
	r[l].becomeLeader()
	r[l].Commit = r[l].Last
}

// becomeLeader makes the node the leader of its term, and appends its startup entry.
func (n *Node) becomeLeader() {
	n.Role = Leader
	n.appendEntry(n.Members())
}

// BlocksElect returns why candidate x cannot win an election. It needs the votes of a majority, and
// nobody votes for a log that is behind its own. reach has the members that it can call.
func (r *Ring) BlocksElect(x int8, reach Peers) engine.Reason {
	n := &r[x]
	ring := n.Members()
	switch {
	case n.Role == Leader:
		return engine.Because("{0:om} is the leader", int(x))
	case !ring.Has(x):
		return engine.Because("{0:om} does not know yet that it is a member", int(x))
	}
	if votes := r.votersFor(x, reach); !n.Quorum(votes) {
		return engine.Because("{0:om} gets only {1} of {2} votes", int(x), (votes & ring).Len(), ring.Len())
	}
	return engine.Reason{}
}

// votersFor returns the members that vote for candidate x, including x.
func (r *Ring) votersFor(x int8, reach Peers) Peers {
	votes := Only(x)
	for i := range r {
		if n := int8(i); reach.Has(n) && !r[n].isAheadOf(&r[x]) {
			votes = votes.With(n)
		}
	}
	return votes
}

// Elect makes a candidate the leader of a new term. Every member that it
// reaches takes the term; a leader among them steps down.
func (r *Ring) Elect(x int8, reach Peers) {
	term := r.highestTerm(reach.With(x)) + 1
	for i := range r {
		if reach.Has(int8(i)) {
			r[i].adoptTerm(term)
		}
	}
	r[x].Term = term
	r[x].becomeLeader()
}

// adoptTerm makes the node a follower in a term, if that is higher than its own.
func (n *Node) adoptTerm(term int8) {
	if term > n.Term {
		n.Term = term
		n.Role = Follower
	}
}
