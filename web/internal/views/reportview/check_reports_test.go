package reportview

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/patchspec"
	"interleave/engine/report/assess"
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
		if got := row.searched[0]; got.Tone == assess.Good || got.Mark != "✕" && !strings.Contains(got.Says, "but some do") {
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
		cost := points[slices.IndexFunc(points, func(p patch.Point) bool { return p.Kind() == patchspec.Cost })]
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
	cost := points[slices.IndexFunc(points, func(p patch.Point) bool { return p.Kind() == patchspec.Cost })]
	for _, words := range []string{cost.Says, cost.Short(), cost.Brief()} {
		if _, later, _ := strings.Cut(words, "later write"); !strings.Contains(later, "(model only)") {
			t.Errorf("%q has the evidence %q, want \"(model only)\" after \"later write\" in those words", words, evidenceOf(cost))
		}
	}
}

// The exception that survives the patch of HDDS-16832 is another bug with a run, and the null check handles it.
func TestOverlapOf16832IsAnotherBug(t *testing.T) {
	const preset = "limit-bootstrap"
	v := checkOf(t, "hdds-16832")
	if tone := v.Answer.Tone(); tone != assess.Good {
		t.Errorf("the patch has the tone %v, want %v", tone, assess.Good)
	}
	rows := v.Answer.RowsWith(patch.OtherBug)
	if len(rows) != 1 {
		t.Fatalf("%d rows are other bugs, want 1", len(rows))
	}
	row := rows[0]
	_, events, _ := v.Setup.Scenario().Preset(preset)
	if got := row.Patched().Run.Schedule; !slices.Equal(got, events) {
		t.Errorf("the patched cell plays %v, want the events of %s", got, preset)
	}
	if row.Closer == nil || !row.Closer.Run.Setup.Is("c", "add-always-null-check") {
		t.Errorf("the row is closed by %+v, want a run with the patch and the null check", row.Closer)
	}
	points := v.Answer.Points
	finding := points[slices.IndexFunc(points, func(p patch.Point) bool { return p.Value("preset") == preset })]
	if finding.Doubt != "" {
		t.Errorf("the finding has the doubt %q, want none", finding.Doubt)
	}
	if finding.IsReal() {
		t.Error("the finding cites a real run, want none")
	}
	if !strings.Contains(v.Share.Jira, finding.Short()) {
		t.Errorf("the text for Jira is %q, want it to contain %q", v.Share.Jira, finding.Short())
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
