package hdds16810

import "interleave/engine"

// picture sets what d3 reports beside the chunk that it lacks.
func picture() []engine.Holding {
	return []engine.Holding{
		{Who: "d3 reports", Cell: "d3/container/bcsid", Says: func(bcsid string) string { return "BCSID " + bcsid }},
		{Who: "chunk 2 on d3", Cell: "d3/chunk/b0c1", Rule: "bcsid-held"},
	}
}
