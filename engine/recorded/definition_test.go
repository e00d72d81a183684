package recorded_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/render/timeline"
	"interleave/engine/traceinfo"
)

// withSpecs opens a trace with modules, each given as its name and its body.
func withSpecs(t *testing.T, trace string, namesAndBodies ...string) *engine.Scenario {
	t.Helper()
	files := []recorded.File{{Content: []byte(trace)}}
	for pair := range slices.Chunk(namesAndBodies, 2) {
		module := fmt.Appendf(nil, "---- MODULE %s ----\n%s\n====\n", pair[0], pair[1])
		files = append(files, recorded.File{Name: pair[0] + ".tla", Content: module})
	}
	s, err := recorded.Open(files)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestVariablesThatAPropertyReads(t *testing.T) {
	trace := tlcTrace(": x = 0; y = 0; z = 0; in = 0", "Go: x = 1")
	for _, c := range []struct{ name, spec, want string }{
		{"in their order", "Safe == y > x", "y x"},
		{"through operators", "Deep == z\nHalf(n) == n + Deep\nSafe == Half(1) > x\nOther == y", "x z"},
		{"through a recursive one", "RECURSIVE Sum(_)\nSum(n) == IF n = 0 THEN y ELSE Sum(n - 1)\nSafe == Sum(2) = 0", "y"},
		{"through a function", "f[i \\in 1..z] == y\nSafe == f[1] = 0", "z y"},
		{"not in comments or strings", "Safe == \\* y\n  (* y (* y *)\n y == *) x # \"y \\\" (* y\" /\\ z", "x z"},
		{"not as fields", "Safe == x.y = [y |-> 1] /\\ x \\in [y : {1}, in : {2}]", "x"},
		{"as a bound or a domain", "Safe == \\A i \\in 1..y, j \\in z : {x : k \\in {}} = {}", "y z x"},
		{"not as parameters", "Twice(y) == y + y\nVARIABLE y\nSafe == Twice(x) = 0", "x"},
		{"in LET", "Safe ==\nLET a == x\nb == y\nIN a = b\nOther == z", "x y"},
		{"up to an indented definition", "Safe == x\n  Other == z", "x"},
		{"up to a theorem", "Safe == x\nTHEOREM y => z", "x"},
		{"up to an infix operator", "Safe == x\na ++ b == z", "x"},
		{"with a head of two lines", "Both(a,\n     F(_)) == z\nSafe == Both(x, Id)", "x z"},
		{"not in the subscript", "vars == <<x, y, z>>\nSafe == [][x' > x]_vars", "x"},
		{"not in PlusCal", "(* --algorithm a\ndefine\n Safe == y\nend define *)\nSafe == x", "x"},
	} {
		d := traceinfo.Of(withSpecs(t, trace, "M", c.spec)).Definition
		if d == nil {
			t.Errorf("%s: found no definition of Safe in %q", c.name, c.spec)
			continue
		}
		if got := strings.Join(d.Variables, " "); got != c.want {
			t.Errorf("%s: in %q, Safe reads the variables %q, want %q", c.name, c.spec, got, c.want)
		}
	}
}

func TestDefinitionAcrossModules(t *testing.T) {
	trace := tlcTrace(": x = 0; y = 0", "Go: x = 1")
	const model = "EXTENDS Base, Naturals\n\\* why\nSafe == Inv\n\n\\* the next one\nOther == 1"
	const base = "  Low == y\n  Inv ==\n    x < Low \\* at most"
	d := traceinfo.Of(withSpecs(t, trace, "M", model, "Base", base)).Definition
	if d == nil {
		t.Fatalf("found no definition of Safe in %q", model)
	}
	if want := "Safe == Inv\nInv ==\n  x < Low \\* at most"; d.Text != want {
		t.Errorf("the definition is %q, want %q", d.Text, want)
	}
	if want := []string{"Low == y"}; !slices.Equal(d.Operators, want) {
		t.Errorf("the operators are %q, want %q", d.Operators, want)
	}
	if want := []string{"x", "y"}; !slices.Equal(d.Variables, want) {
		t.Errorf("the variables are %q, want %q", d.Variables, want)
	}
	if d.Lacks != nil {
		t.Errorf("the missing modules are %q, want nil", d.Lacks)
	}
	if d := traceinfo.Of(withSpecs(t, trace, "M", model)).Definition; d.Variables != nil || !slices.Equal(d.Lacks, []string{"Base"}) {
		t.Errorf("without Base, the variables are %q and the missing modules %q, want nil and Base", d.Variables, d.Lacks)
	}
	undefined := []*engine.Scenario{
		withSpecs(t, trace),
		withSpecs(t, trace, "M", "Other == x"),
		opened(t, "commit-dead.out", "Commit.tla"),
	}
	for _, s := range undefined {
		if traceinfo.Of(s).Definition != nil {
			t.Errorf("%s has the definition %+v, want none", s.Title, traceinfo.Of(s).Definition)
		}
	}
	d = traceinfo.Of(opened(t, "commit-shipped.out", "commit-shipped.dot", "Commit.tla")).Definition
	if d == nil || !slices.Equal(d.Variables, []string{"state"}) {
		t.Errorf("beside a state graph, the definition is %+v, want one that reads only state", d)
	}
}

func TestDefinitionInQuint(t *testing.T) {
	const (
		trace = "[State 0] { x: 0, y: 0, z: 0 }\n[State 1] { x: 1, y: 0, z: 0 }\n[violation] Found an issue (3ms).\n  ❌ safe\nerror: Invariant violated\n"
		spec  = "module m {\n  var x: int\n  def low = y // z\n  val safe = all {\n    x <= low,\n  }\n  action step = z' = 1\n}\n"
	)
	s, err := recorded.Open([]recorded.File{{Content: []byte(trace)}, {Name: "m.qnt", Content: []byte(spec)}})
	if err != nil {
		t.Fatal(err)
	}
	if d := traceinfo.Of(s).Definition; d == nil || d.Text != "val safe = all {\n  x <= low,\n}" || !slices.Equal(d.Variables, []string{"x", "y"}) {
		t.Errorf("the definition is %+v, want the whole text of safe, which reads x and y", d)
	}
}

func TestPropertyLeadsDiagramAndTimeline(t *testing.T) {
	each := func(name, a, b string) string { return name + " = (a :> " + a + " @@ b :> " + b + ")" }
	many := repeat(20, "; ", func(i int) string { return each(fmt.Sprint("extra", i), "0", "0") })
	trace := tlcTrace(
		": "+each("state", "0", "0")+"; "+each("lease", "0", "0")+"; "+each("imported", "FALSE", "FALSE")+"; term = 0; "+many,
		"Lease(a): "+each("lease", "1", "0"),
		"Lease(b): "+each("lease", "1", "1")+"; term = 1",
		"Other(a): "+each("extra0", "1", "0"),
		"Commit(a): "+each("state", "1", "0"),
	)
	plain := withSpecs(t, trace)
	s := withSpecs(t, trace, "M", "Safe == imported /\\ lease /\\ term /\\ state")
	run := replayed(s)
	drawn := sceneAt(t, run, 3)
	markup := outline(drawn)
	if want := "a(imported lease state extra0 "; !strings.HasPrefix(markup, want) {
		t.Errorf("the diagram has %q, want the prefix %q", markup, want)
	}
	rows := drawn.Comparison().Rows
	paths := repeat(len(rows), " ", func(i int) string { return rows[i].Path })
	if want := "imported lease state term"; paths != want {
		t.Errorf("the table has %q, want %q", paths, want)
	}
	named := func(s *engine.Scenario) string {
		events := timeline.OfTrace(s, replayed(s)).Events
		return repeat(len(events), "; ", func(i int) string { return fmt.Sprint(events[i].Step, " ", events[i].Node, " ", events[i].Name) })
	}
	keyEvents := named(s)
	if want := "2 b Writes lease, term; 4 a Safe"; keyEvents != want {
		t.Errorf("the timeline has %q, want %q", keyEvents, want)
	}
	if got := named(plain); got != "4 a Safe" || sceneAt(t, replayed(plain), 3).Comparison().IsOfProperty {
		t.Errorf("without the specification, the timeline has %s", got)
	}
	if s.Codes(s.Run) != plain.Codes(plain.Run) || run.View(4).Digest() != replayed(plain).View(4).Digest() {
		t.Error("the specification changes the steps or the cells")
	}
}

func TestSavedPageHasTheDefinition(t *testing.T) {
	if page := exported(t, "html", opened(t, "rows/logs.out", "rows/Ledger.tla")); !strings.Contains(page, "SealedAgree ==") {
		t.Error("the page lacks the definition")
	}
}

func TestTimelineNamesAFailureWithoutAProperty(t *testing.T) {
	labelsByFile := map[string]string{
		"forms/assert.out":   "✕ TLC stopped",
		"commit-dead.out":    "✕ Deadlock",
		"commit-shipped.out": "✕ Agreement",
	}
	for file, want := range labelsByFile {
		s := opened(t, file)
		if events := timeline.OfTrace(s, replayed(s)).Events; len(events) != 1 || events[0].Text() != want {
			t.Errorf("%s: got %v, want %q", file, events, want)
		}
	}
}

func TestDeadlockMarksNoProcess(t *testing.T) {
	hasMark := func(files ...string) bool {
		return strings.Contains(exported(t, "html", opened(t, files...)), "acting subject")
	}
	if deadlock, write := hasMark("commit-dead.out"), hasMark("commit-shipped.out", "Commit.tla"); deadlock || !write {
		t.Errorf("a deadlock marks a process: %t; a last write does: %t; want false and true", deadlock, write)
	}
}

func TestDefinitionsOfSeveralProperties(t *testing.T) {
	const spec = "Low == y\nA == <>(x = 2)\nLive == <>(Low = 3)\nB == Live\nC == A"
	for names, want := range map[string]string{
		"A and B":       "A == <>(x = 2)\nB == Live\nLive == <>(Low = 3)",
		"B, C, and A":   "B == Live\nLive == <>(Low = 3)\nC == A\nA == <>(x = 2)",
		"Unknown and B": "B == Live\nLive == <>(Low = 3)",
	} {
		trace := strings.Replace(tlcTrace(": x = 0; y = 0", "Go: x = 1"), "Invariant Safe is", "Temporal properties "+names+" were", 1)
		if d := traceinfo.Of(withSpecs(t, trace, "M", spec)).Definition; d == nil || d.Text != want || !slices.Equal(d.Operators, []string{"Low == y"}) {
			t.Errorf("%s: the definition is %+v, want the text %q and the operator Low", names, d, want)
		}
	}
}
