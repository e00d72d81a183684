package commentary_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/explore/results"
	"interleave/engine/render/commentary"
	"interleave/engine/report/checktable"
	"interleave/engine/verdict"
)

func TestBoxOfPartialUpgrade(t *testing.T) {
	for _, c := range []struct {
		name, link string
		signs      []analysis.Sign // unpatched, patched, and the run's own versions
	}{
		{
			name: "a bound protects the unpatched version", link: "hdds-16810?v=d2.cap.d3.cap&e=st2-1-3.st3-1-2",
			signs: []analysis.Sign{analysis.NoSign, analysis.Good, analysis.NoSign},
		},
		{
			name:  "the table has no row for a second datanode",
			link:  "hdds-16804?v=d1.requeue.datanodes.2.kinds.replication.time.on&e=s1-1-p2.dp1.fo2.tk0.s1-1-p2.dp1.p1.cl1-1-p2-1",
			signs: []analysis.Sign{analysis.Bad, analysis.Good, analysis.NoSign},
		},
		{
			name: "Check has no row for this fix on one node", link: "hdds-17579?v=om2.term-check-laf-reject&p=lesson",
			signs: []analysis.Sign{analysis.Bad, analysis.Good, analysis.NoSign},
		},
		{
			name: "no version can fail", link: "hdds-17458?v=om1.wait.log.plain&e=a1",
			signs: []analysis.Sign{analysis.Good, analysis.Good, analysis.NoSign},
		},
		{
			name: "the one node that needs the patch has it", link: "hdds-16832?v=a.add-always&p=report",
			signs: []analysis.Sign{analysis.Bad, analysis.Good, analysis.Good},
		},
	} {
		n := commentary.New(verdict.Of(analysis.Analyze(nil, parse(t, c.link))))
		var signs []analysis.Sign
		for _, o := range n.Outcomes() {
			signs = append(signs, o.Sign)
		}
		if !slices.Equal(signs, c.signs) {
			t.Errorf("%s: %s has %v, want the signs %q", c.name, c.link, n.Outcomes(), c.signs)
		}
	}
}

func TestPartialUpgradeIsNeverGreenByMistake(t *testing.T) {
	testPartialUpgrades(t, engine.Find(reports(), "hdds-17458"), "", 12)
}

// testPartialUpgrades judges seeded runs of a reader's own. settings give the report more than one node to patch.
func testPartialUpgrades(t *testing.T, s *engine.Scenario, settings string, runs int) {
	random := rand.New(rand.NewPCG(3, 4))
	table := checktable.New(s)
	candidates := 0
	// Few runs would have ✓ by themselves, and a new preset changes which runs are drawn. So the sweep goes on until it has one.
	maxRuns := 10 * runs
	for n := range maxRuns {
		if n >= runs && candidates > 0 {
			break
		}
		at, ok := randomPartialRun(s, settings, random)
		if !ok {
			continue
		}
		n := commentary.New(verdict.Of(analysis.Analyze(nil, at)))
		if box := n.Verdict.Own(); box.Sign == analysis.Good || box.Objection.Kind != verdict.NoObjection {
			candidates++
		}
		if n.Outcome().Sign != analysis.Good {
			continue
		}
		if n.Verdict.Boxes[0].Conclusion.Kind == analysis.CannotFail {
			t.Errorf("%s has ✓, although the unpatched version cannot fail either: %v", at, n.Outcomes())
		}
		if row, ok := table.RowOf(at.Setup); !ok || !table.Judge(row, results.FindInTable).Passes() {
			t.Errorf("%s has ✓, although Check has none for this upgrade: %v", at, n.Outcomes())
		}
	}
	if candidates == 0 {
		t.Errorf("none of %d runs of %s would have ✓ by itself, so the sweep shows nothing", maxRuns, s.ID)
	}
}

// randomPartialRun returns the first events of a preset, with the patch on some of its nodes but not on all.
func randomPartialRun(s *engine.Scenario, settings string, random *rand.Rand) (at address.Address, ok bool) {
	setup, events, _ := s.Preset(s.Presets[random.IntN(len(s.Presets))].Name)
	setup, _ = compare.WithRole(setup, engine.SetupUnpatched)
	setup, err := setup.Read(settings)
	if err != nil {
		return at, false
	}
	patches := compare.Patches(setup)
	if len(patches) < 2 {
		return at, false
	}
	for _, i := range random.Perm(len(patches))[:1+random.IntN(len(patches)-1)] {
		if setup, err = setup.With(engine.Assignment{Key: patches[i].Switch.Key, Choice: patches[i].Choice}); err != nil {
			return at, false
		}
	}
	return address.Of(s, setup, events[:random.IntN(len(events)+1)]), true
}
