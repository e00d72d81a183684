package catalog

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
)

// repeat joins n texts, in which %[1]d is the position and %[2]d the next one.
func repeat(n int, format, between string) string {
	all := make([]string, n)
	for i := range all {
		all[i] = strings.NewReplacer("%[1]d", fmt.Sprint(i+1), "%[2]d", fmt.Sprint(i+2)).Replace(format)
	}
	return strings.Join(all, between)
}

func tlcTrace(first, further string) string {
	return "Error: Invariant Safe is violated.\nError: The behavior up to this point is:\nState 1: <Initial predicate>\n" + first + "\n\n" + further
}

const tlcStep = "State %[2]d: <Put(%[1]d) line 1, col 1 to line 1, col 9 of module M>\n/\\ x = %[1]d\n\n"

func liveHeap() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

// TestEstimate opens the shapes that take the most memory for their size. If it fails, a reader has
// come to keep more: make it leaner, or raise the numbers in cost.go.
func TestEstimate(t *testing.T) {
	for name, text := range map[string]string{
		"long ITF list":   `{"vars":["x"],"states":[{"x":[` + repeat(20_000, "0", ",") + `]},{"x":[` + repeat(20_000, "1", ",") + `]}]}`,
		"tiny ITF states": `{"vars":["x"],"states":[` + repeat(3000, `{"x":%[1]d}`, ",") + `]}`,
		"TLC sequence":    tlcTrace("/\\ x = <<"+repeat(20_000, "0", ",")+">>", repeat(1, tlcStep, "")),
		"TLC record":      tlcTrace("/\\ x = <<"+repeat(5000, "[a|->0,b|->0]", ",")+">>", repeat(1, tlcStep, "")),
		"TLC events":      tlcTrace("/\\ x = 0", repeat(3000, tlcStep, "")),
		"log messages":    repeat(3000, `{"node":"n1","msg":"e%[1]d"}`, "\n"),
		"first states":    "strict digraph DiskGraph {\n" + repeat(3000, `%[1]d [label="x = %[1]d",style = filled]`, "\n") + "\n1 -> 2 [label=\"A\"];\n}\n",
	} {
		before := liveHeap()
		files := []recorded.File{{Name: "f", Content: []byte(text)}}
		sc, err := recorded.Open(files)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		run := engine.Replay(sc.Default().Machine(), sc.Run)
		want := estimate(files)
		if kept := liveHeap() - before; kept > want.cached || want.cached > want.reading {
			t.Errorf("%s: the scenario takes %d KiB, and the estimate is %d KiB", name, kept>>10, want.cached>>10)
		}
		runtime.KeepAlive(run)
		runtime.KeepAlive(sc)
	}
}

func TestTwoLargestGraphsFit(t *testing.T) {
	const edge = "1 -> 2 [label=\"A\"];\n"
	text := []byte("strict digraph DiskGraph {\n" + strings.Repeat(edge, recorded.MaxText/len(edge)-2))
	if c := estimate([]recorded.File{{Content: text}}); 2*c.reading > DefaultBudget {
		t.Errorf("a graph of %d MiB needs %d MiB", len(text)>>20, c.reading>>20)
	}
}
