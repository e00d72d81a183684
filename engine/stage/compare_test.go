package stage_test

import (
	"slices"
	"testing"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/stage"
	"interleave/scenarios/skeleton"
)

func TestModelWithoutData(t *testing.T) {
	s := skeleton.Scenario()
	for _, c := range []struct {
		preset     string
		step       int
		sign, lane string
	}{
		{"report", 0, "= same", "agree"},
		{"report", 2, "≠ differs", "differ"},
		{"report", end, "≠ differs", "broken"},
		{"patched", end, "✓ same", "converged"},
	} {
		setup, schedule, _ := s.Preset(c.preset)
		account := analysis.NewAccount(analysis.Replaying(), address.Of(s, setup, schedule))
		f, step := account.Forecast, c.step
		if f.Replicas().HasData() {
			t.Fatal("this test needs a model without Data")
		}
		if step == end {
			step = f.Trace.Len()
		}
		drawn := stage.New(s, f.Trace, step, step)
		stage.NewAnnotator(account).Annotate(drawn, step)
		if _, columns := drawn.Table(); !slices.ContainsFunc(columns, func(column stage.Column) bool { return column.Sign == c.sign }) {
			t.Errorf("%s at %d: no column says %q", c.preset, step, c.sign)
		}
		if got := laneAt(t, f, step); got != c.lane {
			t.Errorf("%s at %d: the lane says %q, want %q", c.preset, step, got, c.lane)
		}
		badges := marked(render(t, drawn.Render(stage.Options{})), "harm badged")
		if (badges != nil) != (c.lane == "broken") {
			t.Errorf("%s at %d: the failure's badge is on %q", c.preset, step, badges)
		}
	}
}

func TestOutlookStandsAloneWhereEachReplicaLags(t *testing.T) {
	// om1 has applied more than om2, and flushed less.
	_, f := annotated(t, "hdds-16092?e=a1.a1.a1.a2.a2", "", 0)
	if got, differ := stage.NewOutcomeBand(f, 5).Agreement(5, "Outlook."); got != "Outlook." || !differ {
		t.Errorf("got %q, %t", got, differ)
	}
}
