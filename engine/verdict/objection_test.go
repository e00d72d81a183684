package verdict_test

import (
	"context"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/whatif"
	"interleave/scenarios"
)

func parse(t *testing.T, reports []*engine.Scenario, link string) address.Address {
	t.Helper()
	id, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(reports, "/s/"+id, query)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

// withoutStoredResults returns the reports as another module has them before it has stored any search.
func withoutStoredResults() []*engine.Scenario {
	reports := scenarios.All()
	for _, s := range reports {
		s.Verdicts = ""
		s.ReportVerdicts = ""
	}
	return reports
}

func TestObjections(t *testing.T) {
	stored := scenarios.All()
	unstored := withoutStoredResults()
	const goodFix = "hdds-17458?v=om1.cache-over-db-ids.om2.cache-over-db-ids&k=15&p=report"
	const luckyFix = "hdds-17458?v=om1.wait-one.om2.wait-one&p=half-step"
	const omittedFix = "hdds-17579?v=om1.term-check-laf-reject.om2.term-check-laf-reject&p=lesson"
	const sharesAGap = "hdds-17579?v=om1.all-four&p=limit-single"
	for _, c := range []struct {
		name     string
		reports  []*engine.Scenario
		link     string
		searched judge.ObjectionKind // in a box
		inList   judge.ObjectionKind // in Code
	}{
		{
			name: "a fix that passes Check", reports: stored, link: goodFix,
			searched: judge.NoObjection, inList: judge.NoObjection,
		},
		{
			name: "a fix that fails on Check", reports: stored, link: luckyFix,
			searched: judge.AnotherRunFails, inList: judge.AnotherRunFails,
		},
		{
			name: "only a search shows a good fix safe", reports: unstored, link: goodFix,
			searched: judge.NoObjection, inList: judge.NotSearched,
		},
		{
			name: "only a search finds the failing run", reports: unstored, link: luckyFix,
			searched: judge.AnotherRunFails, inList: judge.NotSearched,
		},
		{
			name: "a partial upgrade that passes Check", reports: stored, link: "hdds-16832?v=a.add-always&p=report",
			searched: judge.NoObjection, inList: judge.NotSearched,
		},
		{
			name: "a fix that the table omits, and a declared setup covers", reports: stored, link: omittedFix,
			searched: judge.NoObjection, inList: judge.NoObjection,
		},
		{
			name: "only a search shows an omitted fix safe", reports: unstored, link: omittedFix,
			searched: judge.NoObjection, inList: judge.NotSearched,
		},
		{
			name: "a partial upgrade without a row", reports: stored, link: "hdds-17579?v=om2.term-check-laf-reject&p=lesson",
			searched: judge.NotSearched, inList: judge.NotSearched,
		},
		{
			name: "an omitted fix that fails where the patch fails too", reports: stored, link: sharesAGap,
			searched: judge.FailsInSettings, inList: judge.NoObjection, // a list has no ✓ to withhold
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			account := analysis.Analyze(nil, parse(t, c.reports, c.link))
			if _, got := judge.Boxes(account, true); got.Kind != c.searched {
				t.Errorf("Boxes(%s) objects with kind %d, want %d", c.link, got.Kind, c.searched)
			}
			if _, got := judge.StoredBoxes(account); got.Kind != c.inList {
				t.Errorf("StoredBoxes(%s) objects with kind %d, want %d", c.link, got.Kind, c.inList)
			}
		})
	}
}

func TestStoredSearchKeepsTheTickWhereThePatchFails(t *testing.T) {
	const link = "hdds-13086?v=d1.turns&p=report"
	for name, c := range map[string]struct {
		reports []*engine.Scenario
		want    analysis.Sign
	}{
		"with stored results":    {scenarios.All(), analysis.Good},
		"without stored results": {withoutStoredResults(), analysis.NoSign},
	} {
		guide, _ := judge.StoredBoxes(analysis.Analyze(nil, parse(t, c.reports, link)))
		if got := guide.Versions[2].Sign; got != c.want {
			t.Errorf("%s, the own box of %s has the sign %q, want %q", name, link, got, c.want)
		}
	}
}

// No report has another fix whose row fails only in runs that the patch fails too. A failing patch stands in for one.
func TestRowThatFailsLikeThePatch(t *testing.T) {
	for name, c := range map[string]struct {
		reports []*engine.Scenario
		depth   judge.Depth
	}{
		"stored":   {scenarios.All(), judge.Stored},
		"searched": {withoutStoredResults(), judge.Searched},
	} {
		account := analysis.Analyze(nil, parse(t, c.reports, "hdds-13086?p=report")).UnderRole(engine.SetupPatched)
		if got := judge.Versions(account, c.depth); got.Kind != judge.FailsOnCheck {
			t.Errorf("%s, the row objects with kind %d, want FailsOnCheck", name, got.Kind)
		}
	}
}

func TestCertainTickNeedsASearchOfTheSameSettings(t *testing.T) {
	const goodFix = "hdds-17458?v=om1.cache-over-db-ids.om2.cache-over-db-ids"
	for preset, want := range map[string]analysis.Sign{"report": analysis.Good, "catch-up": analysis.NoSign} {
		account := analysis.Analyze(nil, parse(t, scenarios.All(), goodFix+"&p="+preset))
		if stored, _ := judge.StoredBoxes(account); stored.Versions[2].Sign != analysis.Good {
			t.Fatalf("%s has no ✓ in a list either, so the test shows nothing", preset)
		}
		if certain, _ := judge.CertainBoxes(account); certain.Versions[2].Sign != want {
			t.Errorf("%s has the sign %q, want %q", preset, certain.Versions[2].Sign, want)
		}
	}
}

func TestPartialUpgradeWithNothingToPrevent(t *testing.T) {
	at := parse(t, scenarios.All(), "hdds-17458?v=om1.wait.log.plain&e=a1")
	if _, got := judge.Boxes(analysis.Analyze(nil, at), false); got.Kind != judge.NothingToPrevent {
		t.Errorf("Boxes(%s) objects with kind %d, want NothingToPrevent", at, got.Kind)
	}
}

// A countingSource counts the searches for an outlook.
type countingSource struct {
	analysis.Source
	outlooks int
}

func (s *countingSource) LookAhead(l analysis.OutlookQuery) *analysis.OutlookResult {
	s.outlooks++
	return s.Source.LookAhead(l)
}

// The patch fails this run and another fix passes it, so the box of that fix needs an outlook.
func TestStoredBoxesSearchNoOutlook(t *testing.T) {
	source := &countingSource{Source: analysis.Searching(context.Background())}
	account := analysis.Analyze(source, parse(t, scenarios.All(), "hdds-17579?p=limit-no-hint"))
	versions := whatif.Versions(account.At.Setup)
	for _, version := range versions {
		judge.StoredBoxes(account.Under(version.Setup))
	}
	if source.outlooks != 0 {
		t.Errorf("StoredBoxes has searched for %d outlooks, want none", source.outlooks)
	}
	for _, version := range versions {
		account.Under(version.Setup).InEachVersion(true)
	}
	if source.outlooks == 0 {
		t.Error("no box needs an outlook either, so the test shows nothing")
	}
}
