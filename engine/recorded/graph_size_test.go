package recorded_test

import (
	"fmt"
	"math"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/engine"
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

// Drawing a run fills a cache for each setup. The estimate covers all of them.
func TestEstimateCoversDrawnGraph(t *testing.T) {
	const steps, fields, variables = 400, 100, 8
	others := repeat(variables, "\n", func(i int) string { return fmt.Sprintf(`/\ y%d = 0`, i) })
	states := make([]string, steps+1)
	for n := range states {
		record := repeat(fields, ", ", func(i int) string { return fmt.Sprintf("f%d |-> %d", i, n%2) })
		states[n] = fmt.Sprintf("/\\ n = %d\n/\\ x = [%s]\n%s", n, record, others)
	}
	graph := chain(states...)
	want := estimate(t, graph.Content).Kept

	before := liveHeap()
	sc, err := recorded.Open([]recorded.File{graph})
	if err != nil {
		t.Fatal(err)
	}
	for _, setting := range sc.Settings {
		if !strings.HasPrefix(setting.Key, "hide") {
			continue
		}
		setup, err := sc.Default().With(engine.Assignment{Key: setting.Key, Choice: "on"})
		if err != nil {
			t.Fatal(err)
		}
		machine := setup.Machine()
		run := engine.Replay(machine, slices.Repeat(engine.Schedule{machine.Events()[0].Event}, steps))
		run.Scene(steps / 2)
		run.Scene(steps)
	}
	if kept := liveHeap() - before; kept > want {
		t.Errorf("the drawn graph takes %d KiB, want at most the estimate of %d KiB", kept>>10, want>>10)
	}
	runtime.KeepAlive(sc)
	runtime.KeepAlive(graph)
}
