package stategraph_test

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"runtime"
	"strconv"
	"testing"

	"interleave/engine/recorded/stategraph"
)

// write writes a graph as TLC does: about 1,000 bytes for each state.
func write(to io.Writer, states int) {
	const nodes, after = 3, 4
	w := bufio.NewWriterSize(to, 1<<20)
	defer w.Flush()
	label := func(n int) string {
		pc := [...]string{"idle", "waiting", "done", "voted"}
		return fmt.Sprintf(`/\\ pc = (n1 :> \"%s\" @@ n2 :> \"%s\" @@ n3 :> \"%s\")\n/\\ term = (n1 :> %d @@ n2 :> %d @@ n3 :> %d)\n`+
			`/\\ net = {[type |-> \"vote\", from |-> n1, to |-> n2, term |-> %d], [type |-> \"ack\", from |-> n2, to |-> n1, term |-> %d]}\n/\\ log = <<%d, %d, %d>>`,
			pc[n%4], pc[n/4%4], pc[n/16%4], n%7, n/7%7, n/49%7, n/64%999, n/999%999, n/5000, n/70, n)
	}
	print := func(n int) string { return strconv.FormatInt(int64(uint64(n+1)*0x9e3779b97f4a7c15), 10) }
	fmt.Fprint(w, "strict digraph DiskGraph {\nnode [shape=box,style=rounded]\nnodesep=0.35;\nsubgraph cluster_graph {\ncolor=\"white\";\n")
	fmt.Fprintf(w, "%s [label=\"%s\",style = filled]\n", print(0), label(0))
	found := 1
	for n := range states {
		for i := range after {
			to := found
			if i > 0 || found == states { // an older state
				to = (n*7 + i*31) % found
			}
			fmt.Fprintf(w, "%s -> %s [label=\"Step%d(n%d)\",color=\"black\",fontcolor=\"black\"];\n", print(n), print(to), i, n%nodes+1)
			if to == found {
				text := label(to)
				fmt.Fprintf(w, "%s [label=\"%s\",tooltip=\"%s\"];\n", print(to), text, text)
				found++
			}
		}
	}
	fmt.Fprint(w, "{rank = same; 1;}\n}\n}")
}

// BenchmarkRead reads a graph from a file, and reports what it takes in memory. STATES says how
// many states it has, and GRAPH where the file stays.
func BenchmarkRead(b *testing.B) {
	states, _ := strconv.Atoi(os.Getenv("STATES"))
	states = max(states, 20_000)
	path := os.Getenv("GRAPH") // to keep the file
	if path == "" {
		path = b.TempDir() + "/large.dot"
	}
	file, err := os.Create(path)
	if err != nil {
		b.Fatal(err)
	}
	write(file, states)
	info, err := file.Stat()
	if err != nil {
		b.Fatal(err)
	}
	b.SetBytes(info.Size())
	before := heap()
	var g *stategraph.Graph
	for b.Loop() {
		g = nil
		if _, err := file.Seek(0, io.SeekStart); err != nil {
			b.Fatal(err)
		}
		if g, err = stategraph.Read(b.Context(), file, stategraph.Limits{Size: info.Size()}); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(heap()-before)/float64(g.Len()), "B/state")
	b.ReportMetric(float64(info.Size())/float64(g.Len()), "text/state")
	runtime.KeepAlive(g)
}

func heap() int64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}
