package sentences

import "interleave/engine/traceinfo"

// NoSuccessor is the sentence for a state of a graph that has no successor in the file. The model
// may have one.
const NoSuccessor = "No successor in this file."

// Coverage returns a sentence on how much of its model a state graph is known to have.
func Coverage(c traceinfo.Coverage) string {
	switch c {
	case traceinfo.CoveragePartial:
		return "The graph is partial, so the model may have more states."
	case traceinfo.CoverageFinished:
		return "TLC finished its search, so only a CONSTRAINT, SYMMETRY or VIEW can hide further states."
	}
	return "A graph alone does not show whether TLC finished its search: open it with the output of that search."
}
