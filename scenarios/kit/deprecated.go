package kit

import "interleave/engine"

// Code returns an empty Source.
//
// Deprecated: no source is read any more.
func Code() engine.Source { return engine.Source{} }

// Built returns nothing.
//
// Deprecated: no source is read any more.
func Built(engine.Source, ...engine.Source) []engine.Source { return nil }

// Components is [ComponentsOf] with a note that nothing shows.
//
// Deprecated: use ComponentsOf.
func Components(replicas []engine.Arg, _ string) []engine.Component { return ComponentsOf(replicas) }
