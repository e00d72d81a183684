// Package raft models the parts of a replicated log that the scenarios need: terms and roles, replication of one
// entry at a time, CONF entries that change the ring, commit by a majority, and purging. The scenario decides
// what a member does with a committed entry.
//
// A Ring is a comparable value. A method BlocksX returns why the event X cannot happen now, or the zero Reason
// if it can. These reasons take the names of members from the list "om" in the model's [engine.Names]. A call
// is answered at once, so one event is a request together with its response.
// The rules follow Ratis' master of 2026-07-21 and its tag 3.2.1.
package raft
