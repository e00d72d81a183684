package om

import "interleave/engine"

// Code returns an empty Source.
//
// Deprecated: no source is read any more.
func Code() engine.Source { return engine.Source{} }
