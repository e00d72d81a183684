package stategraph_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"interleave/engine/recorded/stategraph"
)

const head = "strict digraph DiskGraph {\nnode [shape=box,style=rounded]\nsubgraph cluster_graph {\n"

// small has three states: two edges have one name, and one of them is written twice.
const small = head + `1 [label="/\\ x = 0\n/\\ s = \"a\\nb\"",style = filled]
1 -> -2 [label="Add(\"n\")",color="black",fontcolor="black"];
-2 [label="/\\ x = 1\n/\\ s = \"a\\nb\"",tooltip="/\\ x = 1\n/\\ s = \"a\\nb\""];
1 -> 3 [label="Add(\"n\")",color="black",fontcolor="black"];
3 [label="/\\ x = 2\n/\\ s = \"\"",tooltip="/\\ x = 2\n/\\ s = \"\""];
-2 -> 3 [label="Add(\"n\")",color="black",fontcolor="black"];
-2 -> 3 [label="Add(\"n\")",color="black",fontcolor="black"];
3 -> 3 [style="dashed",color="lightgray"];
`

const tail = "{rank = same; 1;}\n}\n}"

func read(t *testing.T, text string) *stategraph.Graph {
	t.Helper()
	g, err := stategraph.Read(t.Context(), strings.NewReader(text), stategraph.Limits{})
	if err != nil {
		t.Fatal(err)
	}
	return g
}

// told is a graph in a line: each state with what follows it.
func told(g *stategraph.Graph) string {
	g.Sort(func(_, _ int, label uint32) uint32 { return label })
	var b strings.Builder
	for n := range g.Bound() {
		if !g.Has(n) {
			continue
		}
		fmt.Fprintf(&b, "%s:", g.Value(n, 0))
		for _, e := range g.Edges(n, nil) {
			fmt.Fprintf(&b, " %s %s", g.Labels[e.Label], g.Value(int(e.To), 0))
		}
		b.WriteString("; ")
	}
	return b.String()
}

func TestRead(t *testing.T) {
	const want = `0: Add("n") 1 Add("n") 2; 1: Add("n") 2; 2:; `
	lines := strings.SplitAfter(small, "\n")
	n := len(lines)
	mixed := strings.Join(lines[:n-5], "") + lines[n-4] + lines[n-5] + lines[n-3] + lines[n-2] // two workers write
	for name, text := range map[string]string{
		"one worker":  small + tail,
		"two workers": mixed + "1 -> -2 [label=\"Add(\\\"n\\\")\"];\n" + tail,
		"Windows":     strings.ReplaceAll(small+tail, "\n", "\r\n"),
		"differences": strings.Replace(small, `3 [label="/\\ x = 2\n/\\ s = \"\"",`, `3 [label="/\\ x = 2",`, 1) + tail,
	} {
		g := read(t, text)
		if got := told(g); got != want {
			t.Errorf("%s: the transitions are %q, want %q", name, got, want)
		}
		if g.Len() != 3 {
			t.Errorf("%s: the graph has %d states, want 3", name, g.Len())
		}
		if g.Cut {
			t.Errorf("%s: the graph is marked as cut, want it whole", name)
		}
		if len(g.First) != 1 {
			t.Errorf("%s: the initial states are %v, want one", name, g.First)
		}
		got := g.Value(0, 1)
		if want := `"a\nb"`; got != want {
			t.Errorf("%s: the text is %s, want %s", name, got, want)
		}
	}
}

// A truncated file is read as far as it goes, and the graph is marked as cut.
func TestCut(t *testing.T) {
	for end := strings.Index(small, "1 -> -2"); end < len(small); end++ {
		g := read(t, small[:end])
		if !g.Cut {
			t.Fatalf("cut after %d bytes: the graph is not marked as cut", end)
		}
		if got := told(g); !strings.HasPrefix(got, "0:") {
			t.Fatalf("cut after %d bytes: the transitions are %q, want them to begin with state 0", end, got)
		}
		if g.Len() > 3 {
			t.Fatalf("cut after %d bytes: the graph has %d states, want at most 3", end, g.Len())
		}
	}
}

func TestRefused(t *testing.T) {
	for name, c := range map[string]struct {
		text string
		want error
	}{
		"liveness": {head + `"1.0" [style = filled] [label="/\\ x = 0"]` + "\n", stategraph.ErrLiveness},
		"records":  {"digraph DiskGraph {\nnode [shape=record]\n1 [label=\"x\"]\n", stategraph.ErrLiveness},
		"empty":    {head, stategraph.ErrEmpty},
	} {
		if _, err := stategraph.Read(t.Context(), strings.NewReader(c.text), stategraph.Limits{}); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
	large := new(strings.Builder)
	write(large, 5000)
	_, err := stategraph.Read(t.Context(), strings.NewReader(large.String()), stategraph.Limits{Size: int64(large.Len()), Bytes: 1 << 18})
	if too, ok := errors.AsType[*stategraph.LargeError](err); !ok || too.Needs <= too.Most {
		t.Errorf("a graph that needs too much memory gives %v, want a LargeError with Needs above Most", err)
	}
}
