package raft

import (
	"fmt"

	"interleave/engine"
)

// Numbering returns the log index that a reader sees for an entry of a member's log.
type Numbering func(n *Node, entry int8) int

// Plain is the [Numbering] of a model in which each entry has one index.
func Plain(_ *Node, entry int8) int { return int(entry) }

// CommitWords describes the [Ring.Advance] that leader l is about to do. titles has the names of
// all members.
func (r *Ring) CommitWords(titles []string, l int8, index Numbering) engine.Words {
	n := &r[l]
	first, last := index(n, n.Commit)+1, index(n, r.lastCommittable(l))
	return engine.Words{
		Sentence: fmt.Sprintf("%s commits %s", titles[l], engine.Entries(first, last)),
		Brief:    fmt.Sprintf("commit %d", last),
	}
}

// LearnWords describes the [Ring.Learn] that follower f is about to do. titles has the names of all
// members.
func (r *Ring) LearnWords(titles []string, l, f int8, index Numbering) engine.Words {
	commit := min(r[l].Commit, r.Match(l, f))
	if commit <= r[f].Commit {
		return engine.Words{Sentence: fmt.Sprintf("%s learns that %s leads term %d", titles[f], titles[l], r[l].Term), Brief: "get heartbeat"}
	}
	return engine.Words{
		Sentence: fmt.Sprintf("%s learns from %s that entry %d is committed", titles[f], titles[l], index(&r[l], commit)),
		Brief:    "get heartbeat",
	}
}
