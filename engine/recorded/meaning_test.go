package recorded_test

import (
	"strings"
	"testing"

	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

func TestNestedFieldNamesTheSteps(t *testing.T) {
	run := replayed(opened(t, "misread/nested-action.itf.json"))
	steps := repeat(run.Len(), " ", func(i int) string { return run.Words(i + 1).Sentence })
	if want := "Propose(n1) Accept(n2) Restart(n2)"; steps != want {
		t.Errorf("the steps are %q, want %q", steps, want)
	}
}

func TestLongSharedValueShowsItsChange(t *testing.T) {
	columns := lastColumns(t, opened(t, "misread/long-tray.out", "misread/Tray.tla"))
	tray := columns[0].Rows["shared"][0]
	if len(tray.Summary) != 2 || !strings.Contains(tray.Summary[0].Text, "105") || tray.Summary[1].Text != "and 4 others" {
		t.Errorf("the tray reads %+v, want entry 105 and a count", tray.Summary)
	}
}

func TestPreviewOfARecordSaysWhatItOmits(t *testing.T) {
	const broker = "[entries |-> <<[position |-> 1, term |-> 1, writer |-> 1]>>, alive |-> TRUE, fenced |-> FALSE]"
	run := replayed(openText(t, tlcTrace(": q = <<"+broker+">>", "Next: q = <<"+broker+", "+broker+">>")))
	got := sceneAt(t, run, 1).Node("shared").Place("q").Tree.Members[0].Text
	if !strings.Contains(got, "alive") || !strings.HasSuffix(got, "…") {
		t.Errorf("the record reads %q, want it to name alive and end in an ellipsis", got)
	}
}

func TestLongFormulaIsTheViolatedProperty(t *testing.T) {
	if d := traceinfo.Of(opened(t, "misread/long-formula.tla")).Definition; d == nil || !strings.Contains(d.Text, "limit_si_8") {
		t.Errorf("the property is %+v, want the whole formula", d)
	}
	if d := traceinfo.Of(openForms(t, "apalache-violation.tla")).Definition; d != nil {
		t.Errorf("a short formula has the definition %+v, want none, since the headline shows it", d)
	}
}

func TestTupleWithNoneIsNoLog(t *testing.T) {
	if columns := sceneAt(t, replayed(opened(t, "misread/tuple-with-none.out")), 2).Aligned; len(columns) > 0 {
		t.Errorf("the rows show %s as a sequence, want no aligned columns", columns[0].Path)
	}
}

func TestRowsShowWhatTheFormulaReads(t *testing.T) {
	s := opened(t, "misread/state-of-constants.tla")
	if columns := sceneAt(t, replayed(s), 2).Aligned; len(columns) != 1 || columns[0].Path != "choice" {
		t.Errorf("the rows show %+v, want choice", columns)
	}
	if reads := traceinfo.Of(opened(t, "misread/long-formula.tla")).Definition.Variables; len(reads) != 1 || reads[0] != "weights" {
		t.Errorf("the long formula reads %q, want weights", reads)
	}
}

func TestLogsOfAJoinedNodeAreCompared(t *testing.T) {
	columns := sceneAt(t, replayed(opened(t, "misread/joining-node.out")), 3).Aligned
	if len(columns) != 1 || len(columns[0].FirstDifferences) != 1 || columns[0].FirstDifferences[0].Text != "1" {
		t.Errorf("the rows show %+v, want logs that differ at entry 1", columns)
	}
}

func TestNodeIsNotComparedBeforeItJoins(t *testing.T) {
	run := replayed(opened(t, "misread/joining-node.out"))
	for step, want := range []string{"log= 1= 2=", "log< 1< 2= [om3]"} {
		if got := outlineColumns(sceneAt(t, run, step).Aligned); got != want {
			t.Errorf("step %d has %q, want %q", step, got, want)
		}
	}
}

func TestChangesBeginWithWhatThePropertyReads(t *testing.T) {
	const module = "---- MODULE M ----\nVARIABLES a, msgs, term, z\nSafe == term > 0 /\\ msgs = {} /\\ z = 0\n===="
	const start = ": a = 0; z = 0; b = 0; msgs = {}; term = (p :> 1 @@ q :> 1)"
	const step = `Go: a = 1; z = 1; b = 1; msgs = {[type |-> "Vote", from |-> p, to |-> q]}; term = (p :> 0 @@ q :> 1)`
	s, err := recorded.Open([]recorded.File{{Content: []byte(tlcTrace(start, step))}, {Content: []byte(module)}})
	if err != nil {
		t.Fatal(err)
	}
	edits := sceneAt(t, replayed(s), 1).Edits
	got := repeat(len(edits), " ", func(i int) string { return edits[i].Variable })
	if want := "term msgs z a b"; got != want {
		t.Errorf("the changes are those of %q, want %q", got, want)
	}
}

func TestNamelessStepIsNamedByWhatThePropertyReadsFirst(t *testing.T) {
	const module = "---- MODULE M ----\nVARIABLES a, z\nSafe == z = 0 \\/ a = 0\n===="
	trace := tlcTrace(": a = 0; z = 0", "MCNextAsync: a = 1; z = 1")
	s, err := recorded.Open([]recorded.File{{Content: []byte(trace)}, {Content: []byte(module)}})
	if err != nil {
		t.Fatal(err)
	}
	if got, want := replayed(s).Words(1).Sentence, "z → 1"; got != want {
		t.Errorf("the step is called %q, want %q", got, want)
	}
}
