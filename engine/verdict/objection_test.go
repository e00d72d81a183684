package verdict_test

import (
	"context"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/verdict"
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

// withCurrentResults returns the reports as the program has them once it has checked their fingerprints.
func withCurrentResults() []*engine.Scenario {
	reports := scenarios.All()
	for _, s := range reports {
		s.VerdictsAreCurrent = true
	}
	return reports
}

func TestObjections(t *testing.T) {
	stored := scenarios.All()
	unstored := withoutStoredResults()
	const goodFix = "hdds-17458?v=om1.cache-over-db-ids.om2.cache-over-db-ids&k=15&p=report"
	const luckyFix = "hdds-17458?v=om1.wait-one.om2.wait-one&p=half-step"
	const omittedFix = "hdds-17579?v=om1.term-check-laf-reject.om2.term-check-laf-reject&p=lesson"
	const closesAGap = "hdds-17579?v=om1.term-check-laf-reject.om2.term-check-laf-reject.om3.term-check-laf-reject&e=a2.s2.f2.rd2-f.ix2.sv2&p=limit&x=continues.limit"
	const sharesAGap = "hdds-17579?v=om1.all-four&p=limit-single"
	for _, c := range []struct {
		name    string
		reports []*engine.Scenario
		link    string
		want    verdict.ObjectionKind
	}{
		{
			name: "a fix that passes Check", reports: stored, link: goodFix,
			want: verdict.NoObjection,
		},
		{
			name: "a fix that fails on Check", reports: stored, link: luckyFix,
			want: verdict.AnotherRunFails,
		},
		{
			name: "only a search shows a good fix safe", reports: unstored, link: goodFix,
			want: verdict.NoObjection,
		},
		{
			name: "only a search finds the failing run", reports: unstored, link: luckyFix,
			want: verdict.AnotherRunFails,
		},
		{
			name: "a partial upgrade that passes Check", reports: stored, link: "hdds-16832?v=a.add-always&p=report",
			want: verdict.NoObjection,
		},
		{
			name: "a fix that the table omits, and a declared setup covers", reports: stored, link: omittedFix,
			want: verdict.NoObjection,
		},
		{
			name: "only a search shows an omitted fix safe", reports: unstored, link: omittedFix,
			want: verdict.NoObjection,
		},
		{
			name: "a partial upgrade without a row", reports: stored, link: "hdds-17579?v=om2.term-check-laf-reject&p=lesson",
			want: verdict.NotSearched,
		},
		{
			name: "a follow-up that closes this gap, and leaves another", reports: stored, link: closesAGap,
			want: verdict.NoObjection,
		},
		{
			name: "an omitted fix that fails where the patch fails too, and no stored search clears", reports: unstored, link: sharesAGap,
			want: verdict.FailsInSettings,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			run := analysis.Analyze(nil, parse(t, c.reports, c.link))
			if got := verdict.OfEnding(run).Own().Objection.Kind; got != c.want {
				t.Errorf("%s has the objection %d, want %d", c.link, got, c.want)
			}
		})
	}
}

// A caller that may not search gets the same kind from stored results, or else Pending.
func TestVerdictWithoutOutlooks(t *testing.T) {
	const link = "hdds-13086?v=d1.turns&p=report"
	for name, c := range map[string]struct {
		reports []*engine.Scenario
		want    verdict.Kind
	}{
		"with stored results":    {withCurrentResults(), verdict.Safe},
		"without stored results": {withoutStoredResults(), verdict.Pending},
	} {
		run := analysis.Analyze(nil, parse(t, c.reports, link)).WithoutOutlooks()
		if got := verdict.OfEnding(run).Own().Kind; got != c.want {
			t.Errorf("%s, %s is %q, want %q", name, link, got, c.want)
		}
	}
}

func TestTickNeedsASearchOfTheSameSettings(t *testing.T) {
	const goodFix = "hdds-17458?v=om1.cache-over-db-ids.om2.cache-over-db-ids"
	for preset, want := range map[string]verdict.Kind{"report": verdict.Safe, "catch-up": verdict.Pending} {
		run := analysis.Analyze(nil, parse(t, withCurrentResults(), goodFix+"&p="+preset)).WithoutOutlooks()
		if got := verdict.OfEnding(run).Own().Kind; got != want {
			t.Errorf("%s is %q without a search, want %q", preset, got, want)
		}
	}
}

func TestPartialUpgradeWithNothingToPrevent(t *testing.T) {
	at := parse(t, scenarios.All(), "hdds-17458?v=om1.wait.log.plain&e=a1")
	if got := verdict.Of(analysis.Analyze(nil, at)).Own().Objection; got.Kind != verdict.NothingToPrevent {
		t.Errorf("%s has the objection %d, want NothingToPrevent", at, got.Kind)
	}
}

// A countingSource counts the searches for an outlook.
type countingSource struct {
	analysis.Backend
	outlooks int
}

func (s *countingSource) LookAhead(l analysis.OutlookQuery) *analysis.OutlookResult {
	s.outlooks++
	return s.Backend.LookAhead(l)
}

// The patch fails this run and another fix passes it, so the box of that fix needs an outlook.
func TestWithoutOutlooksSearchesNone(t *testing.T) {
	source := &countingSource{Backend: analysis.Searching(context.Background())}
	run := analysis.Analyze(source, parse(t, scenarios.All(), "hdds-17579?p=limit-no-hint"))
	versions := compare.VersionSetups(run.Address.Setup)
	for _, version := range versions {
		verdict.OfEnding(run.WithSetup(version.Setup).WithoutOutlooks())
	}
	if source.outlooks != 0 {
		t.Errorf("the verdicts have searched for %d outlooks, want none", source.outlooks)
	}
	for _, version := range versions {
		verdict.OfEnding(run.WithSetup(version.Setup))
	}
	if source.outlooks == 0 {
		t.Error("no box needs an outlook either, so the test shows nothing")
	}
}

// The page of the run that an objection names must not call it the reader's own.
func TestFailingRunIsMarkedAsFound(t *testing.T) {
	for name, link := range map[string]string{
		"a search finds it": "hdds-17458?v=om2.wait&k=15&p=report",
		"Check has it":      "hdds-17458?v=om1.wait-one.om2.wait-one&p=half-step",
	} {
		failing := verdict.OfEnding(analysis.Analyze(nil, parse(t, scenarios.All(), link))).Own().Objection.At
		if !failing.Display.Found {
			t.Errorf("%s: %s is not marked as found", name, failing)
		}
	}
}
