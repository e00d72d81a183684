package raft

import "interleave/engine"

// Match returns leader l's matchIndex of follower f, up to which their logs agree. An append and its
// answer are one event, so the leader always knows it.
func (r *Ring) Match(l, f int8) int8 { return Common(&r[l], &r[f]) }

// Next returns leader l's nextIndex of follower f.
func (r *Ring) Next(l, f int8) int8 { return r.Match(l, f) + 1 }

// blocksAppend requires that l is a leader, and f a member of its ring whose term is not higher.
func (r *Ring) blocksAppend(l, f int8) engine.Reason {
	switch {
	case r[l].Role != Leader:
		return engine.Because("{0:om} is not the leader", int(l))
	case !r[l].Members().Has(f):
		return engine.Because("{1:om} is not in the ring of {0:om}", int(l), int(f))
	case r[f].Term > r[l].Term:
		return engine.Because("{1:om} is in a higher term than {0:om}", int(l), int(f))
	}
	return engine.Reason{}
}

// BlocksReplicate returns why leader l cannot send follower f the entry at its nextIndex. There must
// be one, it must not be purged, and [Ring.Orphan] must be false.
func (r *Ring) BlocksReplicate(l, f int8, p Previous) engine.Reason {
	if why := r.blocksAppend(l, f); !why.Well() {
		return why
	}
	next := r.Next(l, f)
	switch {
	case next > r[l].Last:
		return engine.Because("{1:om} has all entries of {0:om}", int(l), int(f))
	case next <= r[l].Purged:
		return engine.Because("{1:om} needs entry {2}, but {0:om} has purged entries 1 to {3}", int(l), int(f), int(next), int(r[l].Purged))
	case r.Orphan(l, f, p):
		return engine.Because("{0:om} has purged the entry before entry {1}", int(l), int(next))
	}
	return engine.Reason{}
}

// Replicate sends follower f its next entry. The follower takes the term, and drops entries that
// conflict.
func (r *Ring) Replicate(l, f int8) {
	next := r.Next(l, f)
	n := &r[f]
	n.adoptTerm(r[l].Term)
	n.truncate(next - 1)
	n.Entries[next-1] = r[l].Entries[next-1]
	n.Last = next
}

// BlocksCommit returns why leader l cannot move its commit index. A majority must have an uncommitted
// entry of the leader's own term.
func (r *Ring) BlocksCommit(l int8) engine.Reason {
	n := &r[l]
	if n.Role != Leader {
		return engine.Because("{0:om} is not the leader", int(l))
	}
	if n.Commit == n.Last {
		return engine.Because("{0:om} has committed all its entries", int(l))
	}
	if r.lastCommittable(l) > n.Commit {
		return engine.Reason{}
	}
	first := n.Commit + 1
	if own := r.firstUncommittedOfTerm(l); own > first {
		holders := r.membersHoldingEntry(l, own).Len()
		return engine.Because("only {1} of {2} OMs have entry {0}, the leader's startup entry", int(own), holders, n.Members().Len())
	}
	return engine.Because("only {1} of {2} OMs have entry {0}", int(first), r.membersHoldingEntry(l, first).Len(), n.Members().Len())
}

// membersHoldingEntry returns the members of the leader's ring whose logs have its entry i.
func (r *Ring) membersHoldingEntry(l, i int8) Peers {
	held := Only(l)
	for k := range r {
		if n := int8(k); n != l && r.Match(l, n) >= i {
			held = held.With(n)
		}
	}
	return held & r[l].Members()
}

// lastCommittable returns the last index that the leader may commit now. Entries of older terms are
// committed only along with one of its own.
func (r *Ring) lastCommittable(l int8) int8 {
	n := &r[l]
	for i := n.Last; i > n.Commit; i-- {
		if n.At(i).Term == n.Term && n.Quorum(r.membersHoldingEntry(l, i)) {
			return i
		}
	}
	return n.Commit
}

// firstUncommittedOfTerm returns the first entry of the leader's own term that is not committed.
func (r *Ring) firstUncommittedOfTerm(l int8) int8 {
	n := &r[l]
	i := n.Commit + 1
	for i < n.Last && n.At(i).Term != n.Term {
		i++
	}
	return i
}

// Advance moves the leader's commit index to the last entry of its own term that a majority has.
func (r *Ring) Advance(l int8) { r[l].Commit = r.lastCommittable(l) }

// BlocksLearn returns why a heartbeat of leader l would tell follower f nothing. A follower that needs
// a purged entry gets no heartbeat.
func (r *Ring) BlocksLearn(l, f int8) engine.Reason {
	if why := r.blocksAppend(l, f); !why.Well() {
		return why
	}
	match := r.Match(l, f)
	switch {
	case match < r[l].Purged:
		return engine.Because("{1:om} needs entry {2}, but {0:om} has purged entries 1 to {3}", int(l), int(f), int(match)+1, int(r[l].Purged))
	case r[f].Term == r[l].Term && r[f].Commit >= min(r[l].Commit, match):
		return engine.Because("{0:om} has nothing new for {1:om}", int(l), int(f))
	}
	return engine.Reason{}
}

// Learn delivers a heartbeat. The follower takes the term, and the commit index as far as its log
// agrees.
func (r *Ring) Learn(l, f int8) {
	r[f].adoptTerm(r[l].Term)
	r[f].Commit = max(r[f].Commit, min(r[l].Commit, r.Match(l, f)))
}
