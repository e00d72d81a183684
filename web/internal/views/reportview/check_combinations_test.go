package reportview

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/kit"
	"interleave/scenarios/testdata/clustertest"
)

const twelveOf32 = "12 of 32 combinations"

// With five switches, the patch on c2 passes in every row, but fails in a combination that has no row.
func TestCheckSpeaksOnlyForItsRows(t *testing.T) {
	s := clustertest.Scenario(clustertest.Options{FailsInOneMix: true})
	mix, err := s.Setup(clustertest.FailingMix)
	if err != nil {
		t.Fatal(err)
	}
	if !explore.Search(t.Context(), mix.Machine(), explore.Options{}).Failed() {
		t.Fatalf("%s passes, want a failure", clustertest.FailingMix)
	}
	v := searchedView(t, s)
	if _, hasRow := v.Table.RowOf(mix); hasRow {
		t.Fatalf("%s has a row, want none", clustertest.FailingMix)
	}

	if got := wordsOf(t, v.Fragment(), "rollout-combinations"); !strings.Contains(got, twelveOf32) {
		t.Errorf("the note on the table is %q, want %q in it", got, twelveOf32)
	}
	for name, text := range map[string]string{
		"the advice":           wordsOf(t, v.Fragment(), "needed"),
		"the Jira comment":     v.Share.Jira,
		"the Markdown comment": v.Share.Markdown,
	} {
		if want := twelveOf32 + " of patched nodes. In those, only c2 needs the patch"; !strings.Contains(text, want) {
			t.Errorf("%s lacks %q:\n%s", name, want, text)
		}
	}
}

func TestEveryAdviceNamesTheCombinationsSearched(t *testing.T) {
	for _, c := range []struct {
		name  string
		works func(engine.Setup) bool // whether the patch of c2 has its effect
		want  string
	}{
		{
			name:  "all nodes are needed",
			works: func(setup engine.Setup) bool { return setup == patch.With(setup) },
			want:  "In those, the bug remains until all nodes have the patch.",
		},
		{
			name:  "a declared setup fails",
			works: func(setup engine.Setup) bool { return setup.Is("load", "off") },
			want:  "In those, at least c2 needs the patch.",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			declared := clustertest.Declaration(clustertest.Options{})
			declared.Settings = []engine.Switch{kit.OnOff("load", "load", "the replicas are busy")}
			declared.Setups = append(declared.Setups, engine.NamedSetup{Name: "loaded", Set: "c2=patched load=on"})
			build := declared.Build
			declared.Build = func(setup engine.Setup) engine.Machine {
				if setup.Is("c2", "patched") && !c.works(setup) {
					setup = patch.Without(setup)
				}
				return build(setup)
			}
			got := wordsOf(t, searchedView(t, kit.Ready(declared)).Fragment(), "needed")
			if want := twelveOf32 + " of patched nodes. " + c.want; !strings.HasSuffix(got, want) {
				t.Errorf("the advice is %q, want it to end with %q", got, want)
			}
		})
	}
}

func TestCompleteTableCountsNoCombinations(t *testing.T) {
	page := plainWords(markupOf(t, checkViewOf(t, engine.Find(reports(), "hdds-16832"), "").Fragment()))
	if strings.Contains(page, "combinations") {
		t.Errorf("a table with a row for each combination counts them:\n%s", page)
	}
}
