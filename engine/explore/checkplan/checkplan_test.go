package checkplan_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/explore/checkplan"
	"interleave/scenarios/hdds17458"
)

func planWith(answer string) (*engine.Scenario, checkplan.Plan) {
	s := hdds17458.Scenario()
	s.AnswerText = answer
	return s, checkplan.New(s)
}

func TestSetsGoFromNoNodeToAll(t *testing.T) {
	_, plan := planWith("")
	var got [][]bool
	for _, row := range plan.Sets {
		got = append(got, row.IsPatched)
	}
	want := [][]bool{{false, false}, {true, false}, {false, true}, {true, true}}
	if !slices.EqualFunc(got, want, slices.Equal) || len(plan.Patch().Partial()) != 2 {
		t.Errorf("the sets of %v are %v, want %v; %d are partial, want 2", plan.Nodes, got, want, len(plan.Patch().Partial()))
	}
}

func TestManyNodesGetFewSets(t *testing.T) {
	for nodes, want := range map[int]int{1: 2, 4: 16, 5: 12} {
		if got := checkplan.Subsets(nodes); len(got) != want {
			t.Errorf("%d nodes have the sets %b, want %d", nodes, got, want)
		}
	}
}

func TestStatementsShapeTheTable(t *testing.T) {
	_, plain := planWith("")
	s, plan := planWith(`table: unsplit batches
  settings log=new-bucket split=none
  assumes Ozone splits its batches
table: Older ideas
  aside skip-marker
table: it is the same
  omit wait-one
`)
	if plan.Mistakes != nil || !slices.Equal(plan.Cases, []string{"", "unsplit batches"}) {
		t.Fatalf("the cases are %q, with the mistakes %q; want %q and none", plan.Cases, plan.Mistakes, []string{"", "unsplit batches"})
	}
	if len(plan.Aside) != 1 || len(plan.Versions) != len(plain.Versions)-2 {
		t.Errorf("of %d versions, %d are left and %d aside, want two fewer left and 1 aside",
			len(plain.Versions), len(plan.Versions), len(plan.Aside))
	}
	if plan.AssumptionOf(plan.Patched().Setups[1]) == "" || plan.AssumptionOf(s.Default()) != "" {
		t.Error("exactly the second case must rest on the assumption")
	}
}

func TestMistakesAreReported(t *testing.T) {
	for _, line := range []string{"settings log=none", "version nothing", "colour blue"} {
		if _, plan := planWith("table: words\n  " + line + "\n"); len(plan.Mistakes) != 1 {
			t.Errorf("%q gives the mistakes %q, want one", line, plan.Mistakes)
		}
	}
}

func TestRowOfIgnoresSettings(t *testing.T) {
	s, plan := planWith("")
	setup, err := s.Setup("om2=wait crash=on")
	if err != nil {
		t.Fatal(err)
	}
	if row, ok := plan.RowOf(setup); !ok || !slices.Equal(row.IsPatched, []bool{false, true}) {
		t.Errorf("the row is %v, found: %v; want [false true]", row.IsPatched, ok)
	}
}
