package datanode

import (
	"fmt"

	"interleave/engine"
)

// Code returns an empty Source.
//
// Deprecated: no source is read any more.
func Code() engine.Source { return engine.Source{} }

// Note is one line about the datanode: its term, and how busy its threads are.
//
// Deprecated: nothing shows the note of a panel.
func (d *Datanode) Note(r *Rules) string {
	if d.Term == 0 {
		return "term unknown · " + d.describeBusyThreads(r)
	}
	return fmt.Sprintf("term %d · %s", d.Term, d.describeBusyThreads(r))
}
