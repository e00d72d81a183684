package stage_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/stage"
)

var bookkeepingColumn = regexp.MustCompile(`class="column [^"]*\bbookkeeping\b[^>]*aria-label="([^"]*)"`)

// listBookkeeping returns the titles of the columns that every window folds.
func listBookkeeping(t *testing.T, at address.Address) (titles []string) {
	account := analysis.NewAccount(analysis.Replaying(), at)
	drawn := stage.New(at.Scenario, account.Forecast.Trace, at.Step, max(0, at.Step-1))
	stage.NewAnnotator(account).Annotate(drawn, at.Step)
	for _, match := range bookkeepingColumn.FindAllStringSubmatch(render(t, drawn.Render(stage.Options{})), -1) {
		titles = append(titles, match[1])
	}
	return titles
}

func parseRunLink(t *testing.T, link string) address.Address {
	id, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(reports(), "/s/"+id, query)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

func TestBookkeepingSparesTheEvidence(t *testing.T) {
	for link, titles := range map[string][]string{
		"hdds-16092?p=lost-blocks": {"Result"},
		"hdds-17579?p=report":      {"Double buffer", "Table cache", "RocksDB", "Last applied index"},
		"hdds-17579?p=patched":     {"Double buffer"},
		"hdds-16810?p=report":      {"Merkle tree"},
		"hdds-16832?p=report":      {"Snapshot provider"},
		"kafka-kip-101?p=report":   {"In the ISR"}, // the premise names it
	} {
		for _, title := range listBookkeeping(t, parseRunLink(t, link)) {
			if slices.Contains(titles, title) {
				t.Errorf("%s folds %q", link, title)
			}
		}
	}
}

func TestBookkeepingHoldsStill(t *testing.T) {
	at := parseRunLink(t, "hdds-16810?p=report")
	want := listBookkeeping(t, at)
	if want == nil {
		t.Fatal("the preset folds nothing")
	}
	patched, _ := compare.WithRole(at.Setup, engine.SetupPatched)
	left := at.At(1).Then(at.Schedule[7])
	for _, other := range []address.Address{at.At(0), at.Under(patched), left, left.Turn(left.Branches[0])} {
		if got := listBookkeeping(t, other); !slices.Equal(got, want) {
			t.Errorf("%s folds %q, want %q", other, got, want)
		}
	}
	for _, events := range []engine.Schedule{nil, at.Schedule} {
		if got := listBookkeeping(t, address.Of(at.Scenario, at.Setup, events)); got != nil {
			t.Errorf("an own run of %d events folds %q", len(events), got)
		}
	}
}
