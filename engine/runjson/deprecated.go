package runjson

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// Of returns the JSON of an address. It replays the address itself, because the status needs
// the steps ahead.
//
// Deprecated: Use [New].
func Of(at address.Address, _ engine.Trace, link string) Run {
	return New(at, analysis.Replay(at), link)
}

// SecondOf returns the other run of an address that compares two.
//
// Deprecated: Use the field Second of the result of [New].
func SecondOf(at address.Address, _ engine.Trace, _ engine.View) *Second {
	return secondRunJSON(at, analysis.Replay(at))
}
