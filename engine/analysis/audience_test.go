package analysis_test

import (
	"testing"

	"interleave/engine/analysis"
)

func TestOnlyPagesExcuseAWait(t *testing.T) {
	const paused = "hdds-17458?v=om1.wait.om2.wait.pause.on&e=a1.a1.a2.p2"
	if released := account(t, paused).RunEnding(); released.Sign != analysis.Bad {
		t.Errorf("programs read %q, want a failure", released)
	}
	onPage := pageAccount(t, paused).RunEnding()
	if onPage.Sign != analysis.NoSign || onPage.Conclusion.WaitsFor != "om2 to resume" {
		t.Errorf("a page has the sign %q and waits for %q, want no sign and %q", onPage.Sign, onPage.Conclusion.WaitsFor, "om2 to resume")
	}
}

func TestOnlyPagesTellOfAStall(t *testing.T) {
	const patched = "hdds-16832?v=a.add-always"
	if account(t, patched).Outlook().Conclusion.MayStall || !pageAccount(t, patched).Outlook().Conclusion.MayStall {
		t.Error("pages, and only pages, must say that the model has stalls")
	}
}

func TestEachAudienceHasItsWording(t *testing.T) {
	const failed = "hdds-17458?p=report"
	released := account(t, failed).Forecast
	onPage := pageAccount(t, failed).Forecast
	if a, b := flagOf(released, analysis.FlagHarm), flagOf(onPage, analysis.FlagHarm); a.Step != b.Step {
		t.Errorf("the run fails at step %d for programs, and at step %d on pages, want the same step", a.Step, b.Step)
	}
	const fixed = "hdds-17458?v=om1.wait.om2.wait&p=report"
	released = account(t, fixed).Forecast
	onPage = pageAccount(t, fixed).Forecast
	if a, b := flagOf(released, analysis.FlagAgree).Label, flagOf(onPage, analysis.FlagAgree).Label; a != "agree again" || b != "converged" {
		t.Errorf("programs read %q, and pages %q, want %q and %q", a, b, "agree again", "converged")
	}
}
