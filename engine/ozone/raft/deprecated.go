package raft

import "interleave/engine"

// Known is the former name of LeaderOf.
//
// Deprecated: use LeaderOf.
func (r *Ring) Known(f int8) int8 { return r.LeaderOf(f) }

// Code returns an empty Source.
//
// Deprecated: no source is read any more.
func Code() engine.Source { return engine.Source{} }
