package recorded_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"interleave/engine/recorded"
)

// chain returns a state graph in which each state leads to the next one by the action Put.
func chain(states ...string) recorded.File {
	var b strings.Builder
	b.WriteString("strict digraph DiskGraph {\n")
	fmt.Fprintf(&b, "1 [label=%q,style = filled]\n", states[0])
	for i, state := range states[1:] {
		fmt.Fprintf(&b, "%d -> %d [label=\"Put\"];\n%d [label=%q];\n", i+1, i+2, i+2, state)
	}
	b.WriteString("}\n")
	return recorded.File{Name: "chain.dot", Content: []byte(b.String())}
}

// fastestOpen returns the shortest of a few times that it takes to open the files.
func fastestOpen(t *testing.T, files ...recorded.File) time.Duration {
	t.Helper()
	fastest := time.Duration(math.MaxInt64)
	for range 3 {
		start := time.Now()
		if _, err := recorded.Open(files); err != nil {
			t.Fatal(err)
		}
		fastest = min(fastest, time.Since(start))
	}
	return fastest
}

// Finding a trace in a graph takes about as long as reading both, even if they list a large set in different
// orders. Comparing the members pairwise takes over 100 times as long.
func TestTraceWithLargeSetIsFoundQuickly(t *testing.T) {
	const members = 20_000
	rising := "x = {" + repeat(members, ", ", func(i int) string { return fmt.Sprint(i) }) + "}"
	falling := "x = {" + repeat(members, ", ", func(i int) string { return fmt.Sprint(members - 1 - i) }) + "}"
	graph := chain(rising, "x = {}")
	trace := recorded.File{Name: "chain.out", Content: []byte(tlcTrace(": "+falling, "Put: x = {}"))}

	apart := fastestOpen(t, graph) + fastestOpen(t, trace)
	if together := fastestOpen(t, graph, trace); together > 20*apart {
		t.Errorf("the files open in %v together, want at most 20 times the %v that they take apart", together, apart)
	}
}
