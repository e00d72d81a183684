package diagram_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/band"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

func TestDamageIsMarkedOnTheChunk(t *testing.T) {
	const link = "hdds-16810?v=damage.on&e=dm2-10-x&p=converges"
	_, f := annotated(t, link, "", 0)
	drawn, _ := annotated(t, link, "", f.StepsBeforeTail)
	got := marked(render(t, drawn.Render(diagram.Options{})), "harm badged")
	if !slices.Equal(got, []string{"d2/chunks-on-disk"}) || drawn.Scene.Node("d2").Place("Container BCSID").HasFlag(scene.Harm) {
		t.Errorf("the badge is on %q, want it on the chunk, and no flag on the BCSID", got)
	}
}

func TestBoundOfTheModelHasNoCause(t *testing.T) {
	const query = "v=d1.adopt-healthy.d2.adopt-healthy.d3.adopt-healthy.d1-start.4.d3-start.1.failures.2" +
		"&e=st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.rp2-3-0.ra2.wt2.sc2.st3-1-2.fr3-1-i.f3-2.rp3-2-1.ra3.wt3.sc3.st1-2-3.f1-2.f1-3.sc1"
	at, err := address.Parse(reports(), "/s/hdds-16810", query)
	if err != nil {
		t.Fatal(err)
	}
	drawn := diagram.New(at.Scenario, engine.Replay(at.Setup.Machine(), at.Schedule).Finalized(), at.Step, at.Step-1)
	if !drawn.Scene.HasFlag(scene.Harm) {
		t.Fatal("the model flags nothing at its bound")
	}
	diagram.NewAnnotator(analysis.Analyze(nil, at)).Annotate(drawn, at.Step)
	if drawn.Scene.HasFlag(scene.Cause) || drawn.Scene.HasFlag(scene.Harm) {
		t.Error("a run without a failure has a flag")
	}
}

func TestNoEntryIsMissingAfterAConflict(t *testing.T) {
	const link = "hdds-17579?v=third.full.before.6.permits.10&e=w1.w1.w1.r1-2.el2-3"
	for step, want := range map[int]bool{4: true, 5: false} {
		drawn, _ := annotated(t, link, "", step)
		lacking := marked(render(t, drawn.Render(diagram.Options{})), "lacking")
		if got := slices.Contains(lacking, "om2/raft-log"); got != want {
			t.Errorf("step %d: entries are missing in %q", step, lacking)
		}
	}
}

func TestLaneClaimsOnlyThatNothingFailed(t *testing.T) {
	const link = "hdds-16804?v=d1.peers-in-key.threads.2.sends.2.kinds.peers.time.on&e=s1-1-r.s1-1-r4.dp1.dp1.fo2.hb1.p1.p1.cl1-1-r-1.cl1-1-r4-1"
	_, f := annotated(t, link, "", end)
	if _, got := band.OfOutcomes(f, f.Trace.Len()).Outcome(); !strings.Contains(got, "no failure") {
		t.Errorf("the lane says %q of a run that drops all its commands, want %q in it", got, "no failure")
	}
}
