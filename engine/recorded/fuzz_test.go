package recorded_test

import (
	"errors"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

// fuzzReader checks that a file is refused, or opens as a run that can be shown. A panic would
// become exit code 4 or status 500.
func fuzzReader(f *testing.F, seeds ...string) {
	for _, name := range seeds {
		text := string(file(f, "forms/"+name).Content)
		if _, trace, ok := strings.Cut(text, "Starting..."); ok { // short seeds mutate better
			text = "TLC2 Version" + trace
		}
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, content []byte) {
		s, err := recorded.Open([]recorded.File{{Name: "fuzz", Content: content}})
		if _, failed := errors.AsType[*engine.Panic](err); failed {
			t.Fatal(err)
		}
		if err != nil {
			return
		}
		checkShown(t, s)
		if n := len(traceinfo.Of(s).Traces); n > 0 {
			if s, err = traceinfo.Of(s).Traces[n-1].Open(); err != nil {
				t.Fatal(err)
			}
			checkShown(t, s)
		}
	})
}

func checkShown(t *testing.T, s *engine.Scenario) {
	schedule := s.Run
	if traceinfo.Of(s).Origin == traceinfo.OriginGraph {
		for _, e := range s.Events() {
			schedule = append(schedule, e.Event)
		}
	}
	run := engine.Replay(s.Default().Machine(), schedule).Finalized()
	for n := 1; n <= run.Len(); n++ {
		if !run.Steps[n].Happened() && traceinfo.Of(s).Origin != traceinfo.OriginGraph {
			t.Fatalf("step %d does not happen: %s", n, run.Steps[n].Reason)
		}
		run.Words(n)
		run.Scene(n)
		s.Details(run, n)
	}
	run.View(run.Len())
	traceinfo.Of(s).Variables(s.Default(), run.Steps[run.Len()].State)
}

func FuzzTLCOutput(f *testing.F) {
	fuzzReader(f, "mail-wrapped.txt", "assert-tool-pasted.out", "two-properties.out", "dfid.out", "latin1.out", "eval.out",
		"../misread/lost-message.out", "../misread/one-slot.out", "../misread/nested-assert.tool.out")
}

func FuzzTLAValues(f *testing.F) {
	fuzzReader(f, "apalache-violation.tla", "simulated.tla", "dumped-trace.tla", "toolbox-copy.txt")
}

func FuzzQuintConsole(f *testing.F) { fuzzReader(f, "quint-console.txt") }

func FuzzJSONTrace(f *testing.F) {
	fuzzReader(f, "apalache-loop.itf.json", "quint-run-ok.itf.json", "params.itf.json", "loop-order.itf.json", "module-path.json")
}

func FuzzLog(f *testing.F) {
	f.Add([]byte("[\n{\"node\": \"a\", \"e\": {\"name\": \"x\"}},\n{\"node\": \"b\", \"m\": {\"from\": \"b\", \"to\": \"a\"}}\n]"))
	fuzzReader(f,
		"torn.ndjson",
		"dropped-lines.ndjson",
		"escapes.ndjson",
		"../misread/lines-are-messages.jsonl",
		"../misread/receipt-has-more.ndjson",
	)
}

func FuzzStateGraph(f *testing.F) { fuzzReader(f, "lamps.dot", "no-labels.dot", "latin1.dot") }
