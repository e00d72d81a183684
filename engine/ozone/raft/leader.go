package raft

import "interleave/engine"

// StartIndex returns the index of a leader's startup entry, the first of its term
// (LeaderStateImpl.StartupLogEntry). It returns 0 on a follower.
func (n *Node) StartIndex() int8 {
	if n.Role != Leader {
		return 0
	}
	for i, e := range n.Entries[:n.Last] {
		if e.Term == n.Term {
			return int8(i + 1)
		}
	}
	return 0
}

// Transaction returns the index of the last transaction at or before an index, or 0.
func (n *Node) Transaction(index int8) int8 {
	for i := min(index, n.Last); i > 0; i-- {
		if !n.Entries[i-1].Conf() {
			return i
		}
	}
	return 0
}

// Configuration returns the index of the last CONF entry at or before an index, or 0.
func (n *Node) Configuration(index int8) int8 {
	for i := min(index, n.Last); i > 0; i-- {
		if n.Entries[i-1].Conf() {
			return i
		}
	}
	return 0
}

// Between returns the number of transactions in (after, through].
func (n *Node) Between(after, through int8) int {
	many := 0
	for i := after + 1; i <= min(through, n.Last); i++ {
		if !n.Entries[i-1].Conf() {
			many++
		}
	}
	return many
}

// LeaderOf returns the leader of a member's term, or -1. The member need not have heard of it yet.
func (r *Ring) LeaderOf(f int8) int8 {
	for i := range r {
		if r[i].Role == Leader && r[i].Term == r[f].Term {
			return int8(i)
		}
	}
	return -1
}

// Current returns the leader of the highest term that any member has taken, or -1 if that term has
// none. A leader of an older term is deposed, although it may not know that yet.
func (r *Ring) Current() int8 {
	term := max(r[0].Term, r[1].Term, r[2].Term)
	for i := range r {
		if r[i].Role == Leader && r[i].Term == term {
			return int8(i)
		}
	}
	return -1
}

// BlocksStepDown returns why a leader does not step down. It does when one of the members that it
// reaches answers its heartbeat with a higher term.
func (r *Ring) BlocksStepDown(l int8, reach Peers) engine.Reason {
	if why := r.BlocksLead(l); !why.Well() {
		return why
	}
	if r.highestTerm(reach) <= r[l].Term {
		return engine.Because("{0:om} reaches no OM of a higher term", int(l))
	}
	return engine.Reason{}
}

// StepDown makes a leader a follower, in the highest term of the members that it reaches.
func (r *Ring) StepDown(l int8, reach Peers) { r[l].adoptTerm(r.highestTerm(reach)) }

func (r *Ring) highestTerm(among Peers) (term int8) {
	for i := range r {
		if among.Has(int8(i)) {
			term = max(term, r[i].Term)
		}
	}
	return term
}

// BlocksConfirm returns why leader l cannot give its commit index to a read. A majority must answer
// its heartbeat, and a member of a newer term does not. reach has the members that it can call.
func (r *Ring) BlocksConfirm(l int8, reach Peers) engine.Reason {
	var answer Peers
	for i := range r {
		if reach.Has(int8(i)) && r[i].Term <= r[l].Term {
			answer = answer.With(int8(i))
		}
	}
	if ring := r[l].Members(); !answer.isMajorityOf(ring) {
		return engine.Because("{0:om} reaches {1} of {2} OMs, which is no majority", int(l), (answer & ring).Len(), ring.Len())
	}
	return engine.Reason{}
}
