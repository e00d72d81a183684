package reportview

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/answer"
	"interleave/engine/report/fix"
	"interleave/engine/verdict/patch"
)

// The tests in this file read the pages of the built-in reports as a committer would, beside the ticket.

func checkOf(t *testing.T, id string) checkView {
	t.Helper()
	return checkViewOf(t, engine.Find(reports(), id), "")
}

func TestRegressionOf16810BeginsWithAPartialUpgrade(t *testing.T) {
	v := checkOf(t, "hdds-16810")
	stuck := slices.IndexFunc(v.Table.Patched().Setups, func(u engine.Setup) bool { return u.Is("d3-start", "2") })
	if stuck < 0 {
		t.Fatal("the table is not searched in the settings of the ticket's regression")
	}
	for name, want := range map[string]bool{"none": false, "only d2 and d3": true, "all": true} {
		if a, _ := v.Search(rowNamed(t, v, name).Setups[stuck]).Result.Answer("closable"); a.Failed() != want {
			t.Errorf("%s: the container can stay open: %v, want %v", name, a.Failed(), want)
		}
	}
}

func TestCellsOf16810NameTheRegression(t *testing.T) {
	v := checkOf(t, "hdds-16810")
	for _, row := range rowsOf(v) {
		if got := row.searched[0]; got.Tone == fix.Good || got.Mark != "✕" && !strings.Contains(got.Says, "but some do") {
			t.Errorf("%s has %+v, want no good tone, and ✕ or an exception", row.name, got)
		}
	}
}

func TestFailureWithoutAnAssumptionIsNoCross(t *testing.T) {
	v := checkOf(t, "hdds-17458")
	cell := cellNamed(t, v, "OM termination", "Trust the marker, IDs from RocksDB")
	if got := strings.Join(cell.AsLongAs, " "); cell.Sign != patch.Passes || !strings.Contains(got, "batch of its own") {
		t.Errorf("the ticket's alternative %s and relies on %q, want it to pass and to rely on a \"batch of its own\"", cell.Sign, got)
	}
	for name, text := range map[string]string{"the first view": wordsOf(t, v.Fragment(), "alternatives"), "the comment": v.Share.Jira} {
		if !strings.Contains(text, "batch of its own") {
			t.Errorf("%s does not say on what the alternative relies: %s", name, text)
		}
	}
	if got := cellNamed(t, v, "OM termination", "Patched").AsLongAs; got != nil {
		t.Errorf("the patch relies on %q in the grid, want nothing", got)
	}
	if got := rowNamed(t, v, "both").searched[0]; strings.Contains(got.Says, "batch") {
		t.Errorf("the patch needs no assumption, but has %+v", got)
	}
	own := checkViewOf(t, v.Setup.Scenario(), "cache-over-db-ids")
	if got := wordsOf(t, own.Fragment(), "answer"); !strings.Contains(got, "holds here, as long as") {
		t.Errorf("the version's own page says %q, want it to contain \"holds here, as long as\"", got)
	}
}

func TestCostsNameTheWrites(t *testing.T) {
	for _, id := range []string{"hdds-17458", "hdds-17579"} {
		points := checkOf(t, id).Answer.Points
		cost := points[slices.IndexFunc(points, func(p patch.Point) bool { return p.Kind() == answer.Cost })]
		for _, words := range []string{cost.Says, cost.Short(), cost.Brief()} {
			if !strings.Contains(words, "write") {
				t.Errorf("%s: the cost reads %q, want it to mention writes", id, words)
			}
		}
	}
}

func TestRollingUpgradeOf16810IsAStatedLimit(t *testing.T) {
	isStatedUpgrade := func(p patch.Point) bool {
		return p.Run.Preset == "mixed" && p.Group == patch.Group{Effect: patch.Left, Mention: patch.InTicket}
	}
	if !slices.ContainsFunc(checkOf(t, "hdds-16810").Answer.Points, isStatedUpgrade) {
		t.Error("the rolling upgrade is not among the stated limits")
	}
}

// The recording of the wait hands over no later entry, so it cannot show that later writes wait.
func TestLaterWritesOf17458WaitInTheModelOnly(t *testing.T) {
	points := checkOf(t, "hdds-17458").Answer.Points
	cost := points[slices.IndexFunc(points, func(p patch.Point) bool { return p.Kind() == answer.Cost })]
	for _, words := range []string{cost.Says, cost.Short(), cost.Brief()} {
		if _, later, _ := strings.Cut(words, "later write"); !strings.Contains(later, "(model only)") {
			t.Errorf("%q has the evidence %q, want \"(model only)\" after \"later write\" in those words", words, evidenceOf(cost))
		}
	}
}

func TestOverlapOf16832IsAFindingAndABound(t *testing.T) {
	const exception, overlap = "NullPointerException", "during a bootstrap"
	v := checkOf(t, "hdds-16832")
	points := v.Answer.Points
	i := slices.IndexFunc(points, func(p patch.Point) bool { return strings.Contains(p.Says, exception) })
	if i < 0 || strings.Contains(v.Answer.caveat(), exception) {
		t.Fatalf("the finding is missing, or is in the caveat %q", v.Answer.caveat())
	}
	finding := points[i]
	if finding.Doubt != "" {
		t.Errorf("the finding has the doubt %q, want none", finding.Doubt)
	}
	if finding.IsReal() {
		t.Error("the finding cites a real run, want none")
	}
	if finding.HasRun() {
		t.Errorf("the finding links the run %s, want none", finding.Run)
	}
	if evidenceOf(finding) == "" {
		t.Error("the finding names no evidence, want some")
	}
	if bounds := wordsOf(t, v.Fragment(), "bounds"); !strings.Contains(bounds, overlap) {
		t.Errorf("Check has the bounds %q, want them to contain %q", bounds, overlap)
	}
	bounds, findings, _ := strings.Cut(v.Share.Jira, "*Evidence:*")
	if !strings.Contains(bounds, overlap) {
		t.Errorf("the text for Jira has the bounds %q, want them to contain %q", bounds, overlap)
	}
	// A reader of the ticket could not replay the finding, since it has no run.
	if strings.Contains(findings, exception) {
		t.Errorf("the text for Jira has the findings %q, want none with %q", findings, exception)
	}
}

func TestVersionsOf17458RequireNoTerminationRightly(t *testing.T) {
	v := checkOf(t, "hdds-17458")
	required := 0
	for _, version := range v.Setup.Scenario().Switches[0].Choices {
		if !strings.Contains(version.Closes, "no OM terminates") {
			continue
		}
		required++
		setup, err := v.Setup.Scenario().Setup("log=new-bucket om1=" + version.Key + " om2=" + version.Key)
		if a, _ := v.Search(setup).Result.Answer("no-termination"); err != nil || a.Verdict != engine.Holds {
			t.Errorf("%s is said to fix %q, but with a new bucket the search says %v %v", version.Key, version.Closes, a.Verdict, err)
		}
	}
	if required == 0 {
		t.Error("no version requires that property")
	}
}

// With the patch of HDDS-16832, a follower can still stall because of a bug in Ratis. HDDS-16092 is the control.
func TestVerdictNamesAnotherBug(t *testing.T) {
	for id, want := range map[string]string{"hdds-16832": "in Ratis, a follower can stall", "hdds-16092": ""} {
		details := wordsOf(t, checkOf(t, id).Fragment(), "patch-details")
		_, name, hasOtherBug := strings.Cut(details, "Another bug remains")
		if hasOtherBug != (want != "") {
			t.Errorf("%s says %q, want another bug in it: %t", id, details, want != "")
		}
		if !strings.Contains(name, want) {
			t.Errorf("%s says %q, want it to name the other bug: %q", id, details, want)
		}
	}
}
