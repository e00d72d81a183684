package skeleton

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

func properties() []engine.Property[state] {
	return []engine.Property[state]{
		engine.Always("durable", "Both replicas keep an acknowledged write", acknowledgedWriteIsKept),
		engine.Eventually("acknowledged", "The client gets its OK in the end", clientHasOK),
	}
}

// acknowledgedWriteIsKept holds if both replicas have the write once the client has its OK. Otherwise it
// returns a reason, which the page shows as its headline.
func acknowledgedWriteIsKept(s *state) engine.Reason {
	for i := range s.Size() {
		if s.Shared.hasOK && !s.Node(i).has(theWrite) {
			return engine.Because("n{0} has acknowledged the write, and lost it"+highlightDisk, int(i)+1)
		}
	}
	return engine.Reason{}
}

// clientHasOK must eventually hold. The page shows the text before "~" while the run can go on, and the text after
// "~" once the run is over.
func clientHasOK(s *state) engine.Reason {
	return kit.Require(s.Shared.hasOK, "the client has no OK yet ~ the client never gets its OK"+highlightOK)
}
