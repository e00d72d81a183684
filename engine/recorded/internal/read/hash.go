package read

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
)

// Hash returns a hash of the files' bytes. The order of the files does not matter, except among state graphs,
// because the first graph is the version that is shown first. Stored links depend on this rule.
//
// The hash is the ID of the files' scenario, unless more than their bytes decided its status or its lines.
func Hash(files []File) string {
	var sums, graphs []string
	for _, f := range files {
		sum := sha256.Sum256(f.Content)
		sums = append(sums, string(sum[:]))
		if len(files) > 1 && isGraph(f.Content) {
			graphs = append(graphs, string(sum[:]))
		}
	}
	all := sha256.New()
	slices.Sort(sums)
	if len(graphs) > 1 {
		sums = append(sums, graphs...)
	}
	for _, sum := range sums {
		all.Write([]byte(sum))
	}
	return hex.EncodeToString(all.Sum(nil)[:10])
}

// hashWithLargeGraphs is like Hash, with graphs whose files were too large to be kept.
func hashWithLargeGraphs(large []GraphFile, files []File) string {
	if len(large) == 0 {
		return Hash(files)
	}
	var sums File // one file, so that their order counts
	for _, g := range large {
		sums.Content = append(sums.Content, g.Graph.Summary()...)
	}
	return Hash(append(slices.Clip(files), sums))
}
