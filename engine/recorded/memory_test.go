package recorded_test

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"math"
	"runtime"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
)

// joinNumbered joins n texts, in which %[1]d is the position and %[2]d the next one.
func joinNumbered(n int, format, between string) string {
	all := make([]string, n)
	for i := range all {
		all[i] = strings.NewReplacer("%[1]d", fmt.Sprint(i+1), "%[2]d", fmt.Sprint(i+2)).Replace(format)
	}
	return strings.Join(all, between)
}

func violationWith(first, further string) string {
	return "Error: Invariant Safe is violated.\nError: The behavior up to this point is:\nState 1: <Initial predicate>\n" + first + "\n\n" + further
}

const numberedStep = "State %[2]d: <Put(%[1]d) line 1, col 1 to line 1, col 9 of module M>\n/\\ x = %[1]d\n\n"

func liveHeap() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

// TestEstimateMemory opens the shapes that take the most memory for their size. If it fails, a reader has
// come to keep more: make it leaner, or raise the numbers in internal/read/memory.go.
func TestEstimateMemory(t *testing.T) {
	zeros, ones := joinNumbered(20_000, "0", ","), joinNumbered(20_000, "1", ",")
	constantNames := joinNumbered(300, `"v%[1]d"`, ",")
	statesWithConstants := `{"x":0,` + joinNumbered(300, `"v%[1]d":0`, ",") + `},` + joinNumbered(300, `{"x":%[1]d}`, ",")
	largeStates := joinNumbered(20, `%[2]d [label="x = <<`+strings.Repeat("0,", 2000)+`%[1]d>>"];`+"\n1 -> %[2]d [label=\"A\"];", "\n")
	firstStates := joinNumbered(3000, `%[1]d [label="x = %[1]d",style = filled]`, "\n")
	for name, text := range map[string]string{
		"long ITF list":      `{"vars":["x"],"states":[{"x":[` + zeros + `]},{"x":[` + ones + `]}]}`,
		"tiny ITF states":    `{"vars":["x"],"states":[` + joinNumbered(3000, `{"x":%[1]d}`, ",") + `]}`,
		"TLC sequence":       violationWith("/\\ x = <<"+joinNumbered(20_000, "0", ",")+">>", joinNumbered(1, numberedStep, "")),
		"TLC record":         violationWith("/\\ x = <<"+joinNumbered(5000, "[a|->0,b|->0]", ",")+">>", joinNumbered(1, numberedStep, "")),
		"TLC events":         violationWith("/\\ x = 0", joinNumbered(3000, numberedStep, "")),
		"TLC -difftrace":     violationWith(joinNumbered(300, "/\\ v%[1]d = 0", "\n")+"\n/\\ x = 0", joinNumbered(300, numberedStep, "")),
		"sparse ITF":         `{"vars":["x"],"states":[` + joinNumbered(300, `{"x":0,"v%[1]d":0}`, ",") + `]}`,
		"ITF constants":      `{"params":[` + constantNames + `],"vars":["x"],"states":[` + statesWithConstants + `]}`,
		"log messages":       joinNumbered(3000, `{"node":"n1","msg":"e%[1]d"}`, "\n"),
		"large graph states": "strict digraph DiskGraph {\n1 [label=\"x = 0\",style = filled]\n" + largeStates + "\n}\n",
		"first states":       "strict digraph DiskGraph {\n" + firstStates + "\n1 -> 2 [label=\"A\"];\n}\n",
	} {
		before := liveHeap()
		files := []recorded.File{{Name: "f", Content: []byte(text)}}
		want := estimate(t, files[0].Content)
		sc, err := recorded.OpenWith(t.Context(), files, recorded.Options{CheckMemory: func(more recorded.Memory) error {
			want.Kept += more.Kept
			return nil
		}})
		if err != nil {
			t.Errorf("%s: opening the file failed: %v", name, err)
			continue
		}
		run := engine.Replay(sc.Default().Machine(), sc.Run)
		if kept := liveHeap() - before; kept > want.Kept {
			t.Errorf("%s: the scenario takes %d KiB, want at most the estimate of %d KiB", name, kept>>10, want.Kept>>10)
		}
		runtime.KeepAlive(run)
		runtime.KeepAlive(sc)
	}
}

func TestEstimateLooksIntoPackedFiles(t *testing.T) {
	text := []byte(joinNumbered(3000, `{"node":"n1","msg":"e"}`, "\n"))
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, _ = z.Write(text) // into memory
	_ = z.Close()
	got := estimate(t, packed.Bytes())
	if want := estimate(t, text); got != want {
		t.Errorf("the packed file needs %v, want %v like its text", got, want)
	}
}

func estimate(t *testing.T, content []byte) recorded.Memory {
	t.Helper()
	m, err := recorded.EstimateMemory(t.Context(), []recorded.File{{Content: content}}, math.MaxInt64)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// Opening is most of the work before an export of a long log can be refused.
func TestOpeningALogAllocatesLittle(t *testing.T) {
	const lines, maxBytesPerLine = 4000, 16_000
	log := repeat(lines, "\n", func(i int) string {
		const format = `{"ts": %d, "node": "p%d", "event": %q, "from": "p%d", "to": "p%d", "n": %d}`
		return fmt.Sprintf(format, i, (i+1)/2%50, []string{"send", "receive"}[i%2], i/2%50, (i/2+1)%50, i/2)
	})
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	openText(t, log)
	runtime.ReadMemStats(&after)
	if got := (after.TotalAlloc - before.TotalAlloc) / lines; got > maxBytesPerLine {
		t.Errorf("opening allocates %d bytes for each line, want at most %d", got, maxBytesPerLine)
	}
}
