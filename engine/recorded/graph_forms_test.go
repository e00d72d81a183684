package recorded_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"interleave/engine/analysis"
	"interleave/engine/explore"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

func TestGraphForms(t *testing.T) {
	for _, c := range []struct {
		files               string
		states, transitions int
		coverage            traceinfo.Coverage
		warnings            []string
	}{
		{"stopped.dot", 4, 3, traceinfo.CoverageUnknown, nil},
		{"constraint.dot", 2, 1, traceinfo.CoverageUnknown, nil},
		{"whole.dot", 8, 14, traceinfo.CoverageUnknown, nil},
		{"lamps.dot", 4, 6, traceinfo.CoverageUnknown, nil},
		{"stopped.dot stopped.out", 4, 3, traceinfo.CoveragePartial, []string{"TLC stopped early, with 1 state left on its queue"}},
		{"stopped.dot continue.out", 4, 3, traceinfo.CoveragePartial, []string{"it has 4 states, and TLC's output counts 8", "5 traces"}},
		{"whole.dot stopped.out", 8, 14, traceinfo.CoverageUnknown, nil},
		{"whole.dot two-properties.out", 8, 14, traceinfo.CoverageFinished, nil},
		{"edge.dot edge.out", 4, 3, traceinfo.CoveragePartial, []string{"stopped early", "State 3 of the trace is not in edge.dot"}},
		{"cups.dot", 7, 8, traceinfo.CoverageUnknown, []string{"SYMMETRY: Pour(c1) and Pour(c2)"}},
		{"no-labels.dot", 4, 4, traceinfo.CoverageUnknown, []string{"actionlabels"}},
		{"bare.dot", 8, 14, traceinfo.CoverageUnknown, []string{"actionlabels"}},
		{"latin1.dot", 2, 1, traceinfo.CoverageUnknown, []string{"Latin-1"}},
	} {
		t.Run(c.files, func(t *testing.T) {
			s := openForms(t, strings.Fields(c.files)...)
			r := explore.Search(t.Context(), s.Default().Machine(), explore.Options{})
			if r.States != c.states || r.Transitions != c.transitions || traceinfo.CoverageOf(s.Default()) != c.coverage {
				t.Errorf("%d states, %d transitions, coverage %d; want %+v", r.States, r.Transitions, traceinfo.CoverageOf(s.Default()), c)
			}
			if hasTrace := strings.HasSuffix(c.files, ".out"); (statusOf(s) == analysis.Violated) != hasTrace {
				t.Errorf("the status is %s, want a violation exactly if a trace is among %s", statusOf(s), c.files)
			}
			checkWarnings(t, s, c.warnings...)
		})
	}
}

func TestOutputWithoutTraceCompletesAGraph(t *testing.T) {
	output := func(states int) recorded.File {
		return recorded.File{Content: fmt.Appendf(nil, "Model checking completed. No error has been found.\n15 states generated, %d distinct states found, 0 states left on queue.\n", states)}
	}
	for states, want := range map[int]traceinfo.Coverage{8: traceinfo.CoverageFinished, 7: traceinfo.CoverageUnknown, 9: traceinfo.CoveragePartial} {
		s, err := recorded.Open(append(formFiles(t, "whole.dot"), output(states)))
		if err != nil || traceinfo.CoverageOf(s.Default()) != want || (len(s.Warnings) == 0) != (states == 8) {
			t.Errorf("an output of %d states gives %+v, %v, want the coverage %v, and warnings unless it has 8 states",
				states, s, err, want)
		}
	}
}

func TestTraceOpensAloneIfItsOwnGraphLacksItsSteps(t *testing.T) {
	const output = "Error: Invariant Low is violated.\nState 1:\n/\\ level = (c1 :> 0 @@ c2 :> 0)\n/\\ last = 0\nState 2:\n/\\ level = (c1 :> 0 @@ c2 :> 1)\n/\\ last = 0\n" +
		"State 3:\n/\\ level = (c1 :> 0 @@ c2 :> 2)\n/\\ last = 1\n9 states generated, 7 distinct states found, 0 states left on queue.\n"
	s, err := recorded.Open(append(formFiles(t, "cups.dot"), recorded.File{Content: []byte(output)}))
	if err != nil {
		t.Fatalf("opening the trace beside cups.dot failed: %v", err)
	}
	if traceinfo.Of(s).Origin != traceinfo.OriginTrace {
		t.Fatalf("the origin is %v, want %v", traceinfo.Of(s).Origin, traceinfo.OriginTrace)
	}
	if len(s.Run) != 2 {
		t.Fatalf("the run has %d steps, want 2", len(s.Run))
	}
	checkWarnings(t, s, "The state graph is left out")
}

func TestEventsOfAGraphWithoutLabels(t *testing.T) {
	m := openForms(t, "bare.dot").Default().Machine()
	got := possible(m, m.Start())
	if want := "change(heat), change(door)"; got != want {
		t.Errorf("the first events are %q, want %q", got, want)
	}
}

func TestOlderGraphs(t *testing.T) {
	text := string(file(t, "forms/whole.dot").Content)
	want := content(t, openText(t, text))
	older := strings.ReplaceAll(regexp.MustCompile(`,tooltip=.*"`).ReplaceAllString(text, ""), `\n`, "\n")
	older = regexp.MustCompile(`(?s) (\[label=.*?"),style = filled\]`).ReplaceAllString(older, " [style = filled] $1]")
	older = strings.ReplaceAll(older, `",color="black",`, `" color="black" `)
	for _, text := range []string{older, strings.ReplaceAll(older, `/\\`, `/\`)} {
		if got := content(t, openText(t, text)); got != want {
			t.Errorf("got %s, want %s for\n%s", got, want, text)
		}
	}
	checkWarnings(t, openText(t, strings.Replace(text, "{rank", "oops\n{rank", 1)), "1 line is left out")
}

func TestLongInitialStatesDiffer(t *testing.T) {
	state := `%d [label="x = [note |-> \"` + strings.Repeat("long ", 20) + `\", n |-> %[1]d]",style = filled]` + "\n"
	m := openText(t, "digraph {\n"+fmt.Sprintf(state, 1)+fmt.Sprintf(state, 2)+"}").Default().Machine()
	got := possible(m, m.Start())
	if want := "Start with x[n] = 1, Start with x[n] = 2"; got != want {
		t.Errorf("the first events are %q, want %q", got, want)
	}
}

// randomGraph returns a connected graph whose labels are made to clash, and its counts.
func randomGraph(rng *rand.Rand) (text string, states, transitions int) {
	labels := []string{
		"", "A", "A(1)", "A(2)", "A(1) (2)", "A at 1", "A (2)", "A:1", "A(", "A()",
		"1", "start", "Start with x", `B(\"a\", <<1, 2>>)`, "{0}", "s1", "ä\\n",
	}
	rng.Shuffle(len(labels), func(i, j int) { labels[i], labels[j] = labels[j], labels[i] })
	labels = labels[:1+rng.IntN(6)]
	var b strings.Builder
	b.WriteString("strict digraph DiskGraph {\n")
	states = 1 + rng.IntN(18)
	firsts := 1 + rng.IntN(2)
	codes := rng.Perm(18)
	edges := map[string]bool{}
	addEdge := func(from, to int) {
		edge := fmt.Sprintf("%d -> %d [label=\"%s\",color=\"black\"];\n", from, to, labels[rng.IntN(len(labels))])
		edges[edge] = true
		b.WriteString(edge)
	}
	for n := range states {
		end := "];"
		if n < firsts {
			end = ",style = filled]"
		} else {
			addEdge(rng.IntN(n), n)
		}
		fmt.Fprintf(&b, `%d [label="/\\ pc = <<%d, %d>>\n/\\ x = %d"%s`+"\n", n, codes[n]%3, codes[n]/3%3, codes[n]/9, end)
	}
	for range rng.IntN(3 * states) {
		addEdge(rng.IntN(states), rng.IntN(states))
	}
	return b.String() + "}\n", states, len(edges)
}

func TestRandomGraphKeepsItsCounts(t *testing.T) {
	for seed := range uint64(300) {
		text, states, transitions := randomGraph(rand.New(rand.NewPCG(seed, 0)))
		r := explore.Search(t.Context(), openText(t, text).Default().Machine(), explore.Options{Threads: 1})
		if r.Panic != nil {
			t.Fatalf("seed %d: the search failed with %v for\n%s", seed, r.Panic, text)
		}
		if r.States != states {
			t.Fatalf("seed %d: the search found %d states, want %d for\n%s", seed, r.States, states, text)
		}
		if r.Transitions != transitions {
			t.Fatalf("seed %d: the search found %d transitions, want %d for\n%s", seed, r.Transitions, transitions, text)
		}
	}
}
