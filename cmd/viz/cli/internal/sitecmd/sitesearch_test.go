package sitecmd

import (
	"io"
	"log/slog"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/report/checktable"
	"interleave/scenarios/skeleton"
	"interleave/scenarios/testdata/clustertest"
)

func TestSiteSearchesWhatItLacks(t *testing.T) {
	p := newPublisher(skeleton.Scenario())
	if err := p.Base.Set("https://example.org/bugs/"); err != nil {
		t.Fatal(err)
	}
	if err := p.searchForSite(t.Context(), io.Discard); err != nil {
		t.Fatal(err)
	}
	files, err := p.renderSite(t.Context(), []byte("engine"), nil, nil, slog.New(slog.DiscardHandler), io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	if report := string(files["s/draft-0/about/index.html"]); !strings.Contains(report, `id="verdict"><b class="mark ok"`) {
		t.Errorf("the Report has no verdict:\n%s", report)
	}
	if !strings.Contains(string(files[workerName]), `"searched":{"draft-0":`) {
		t.Error("the engine does not get the results")
	}
}

// The engine in the browser renders Check, so it needs a result for each row, also without "table:" in answer.txt.
func TestSiteSearchesEveryRowOfCheck(t *testing.T) {
	current := clustertest.Scenario(clustertest.Options{})
	var declared []explore.Result
	for _, named := range current.Setups {
		setup, _ := current.Named(named.Name)
		declared = append(declared, explore.Search(t.Context(), setup.Machine(), explore.Options{}))
	}
	text, err := results.Print(current, declared)
	if err != nil {
		t.Fatal(err)
	}
	current.Verdicts = text
	current.VerdictsAreCurrent = true

	for name, s := range map[string]*engine.Scenario{
		"without stored results":            clustertest.Scenario(clustertest.Options{}),
		"with those of the declared setups": current,
	} {
		t.Run(name, func(t *testing.T) {
			p := newPublisher(s)
			if err := p.searchForSite(t.Context(), io.Discard); err != nil {
				t.Fatal(err)
			}
			inBrowser := clustertest.Scenario(clustertest.Options{})
			p.searched[s.ID].Apply(inBrowser)
			for _, setup := range checktable.New(inBrowser).Setups() {
				result, ok := results.FindInTable(setup)
				if !ok {
					t.Errorf("the engine gets no result for %s", setup.Label())
					continue
				}
				if want := setup.Is("c2", "shipped"); result.Failed() != want {
					t.Errorf("%s fails: %v, want %v", setup.Label(), result.Failed(), want)
				}
			}
		})
	}
}
