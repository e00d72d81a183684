package reorder_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/enginetest"
	"interleave/engine/reorder"
)

func stripsOf(t *testing.T, link string) (address.Address, []reorder.Strip) {
	t.Helper()
	id, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(reports, "/s/"+id, query)
	if err != nil {
		t.Fatal(err)
	}
	patched, _ := compare.WithRole(at.Setup, engine.SetupPatched)
	return at, reorder.Strips(analysis.Extend(nil, at.Setup, at.Schedule), at.Step, at.Setup, patched)
}

// letters has one for each moment: X fails, x recovers, d has a latent defect, o ends well, and . is impossible.
func letters(s reorder.Strip) (row string) {
	letterOf := map[analysis.Outcome]string{analysis.Failed: "X", analysis.Recovered: "x", analysis.Latent: "d", analysis.OK: "o", "": "."}
	for _, m := range s.Moments {
		row += letterOf[m.Outcome]
	}
	return row
}

func TestStrips(t *testing.T) {
	for link, want := range map[string]string{
		"hdds-17458?k=15&p=report": "..............XXXXXXXX.XXo.",
		"hdds-17458?k=11&p=report": "...dddddddXXXXX...XXXXXXXXX",
		"hdds-17579?k=23&p=report": "ooooooooooooooooooooooxxxo.oooo",
		"hdds-16804?k=6&p=lesson":  "ooooXXoooo.",
		"hdds-16804?k=8&p=lesson":  ".......XXXo",
		"hdds-16810?k=2&p=report":  ".X.....Xo....o.oooo",
		"etcd-13766?k=10&p=report": "oooooooooX...",
	} {
		at, strips := stripsOf(t, link)
		wantPatched := strings.NewReplacer("X", "o", "x", "o", "d", "o").Replace(want)
		got := letters(strips[0])
		patched := letters(strips[1])
		if got != want || patched != wantPatched {
			t.Errorf("%s:\n got %s, patched %s\nwant %s, patched %s", link, got, patched, want, wantPatched)
		}
		if own := strips[0].Moments[at.Step-1]; !slices.Equal(own.Schedule, at.Schedule) {
			t.Errorf("%s: in its own place, the event gives %v, want %v", link, own.Schedule, at.Schedule)
		}
	}
}

func TestMovingThePartitionDoesNotHelp(t *testing.T) {
	if _, strips := stripsOf(t, "hdds-16832?k=32&p=report"); strips[0].Helps() || !strips[1].Helps() {
		t.Errorf("the strips are %s and %s, want only the second to help", letters(strips[0]), letters(strips[1]))
	}
}

func TestLongRunGetsTheNearMoments(t *testing.T) {
	_, strips := stripsOf(t, "hdds-17458?v=pause.on&k=501&e="+strings.Repeat("p1.u1.", 500)+"a1")
	if all := strips[0].Moments; len(all) > 10 || all[0].To >= 501 || all[len(all)-1].To <= 501 {
		t.Errorf("%d moments go from %d to %d, want at most 10, on both sides of step 501", len(all), all[0].To, all[len(all)-1].To)
	}
}

// TestOwnPlaceChangesNothing allows the schedule to grow by a tail that fails.
func TestOwnPlaceChangesNothing(t *testing.T) {
	for _, s := range reports {
		random := rand.New(rand.NewPCG(87, 1))
		for range 3 {
			at := enginetest.RandomRun(s, random)
			f := analysis.Extend(nil, at.Setup, at.Schedule)
			step := random.IntN(len(at.Schedule) + 1)
			if step == 0 || !f.Trace.Steps[step].Happened() {
				continue
			}
			moments := reorder.Strips(f, step, at.Setup)[0].Moments
			own := moments[step-moments[0].To]
			if own.Step != step || !slices.Equal(own.Schedule[:len(at.Schedule)], at.Schedule) {
				t.Errorf("%s becomes %v, want the same step and schedule", at.AtStep(step), own)
			}
		}
	}
}

// TestFailingTailJoinsTheRun has a run that ends with the crash, so only its tail shows the loss.
func TestFailingTailJoinsTheRun(t *testing.T) {
	_, strips := stripsOf(t, "etcd-13766?e=t1.w1.t1.w1.c1.t2.w2.t2.c2.x2&k=10")
	if unpatched, patched := strips[0].Moments[9], strips[1].Moments[9]; unpatched.Outcome != analysis.Failed || patched.Sign != analysis.Good {
		t.Errorf("the moments are %+v and %+v, want a failure unpatched and a good sign patched", unpatched, patched)
	}
}

// With only om2 patched, these orders pass, but others fail.
func TestPartialUpgradeGetsNoTick(t *testing.T) {
	_, strips := stripsOf(t, "hdds-17458?v=om2.wait&k=15&p=report")
	hasTick := func(m reorder.Moment) bool { return m.Sign == analysis.Good }
	if partial := strips[0]; !partial.Helps() || slices.ContainsFunc(partial.Moments, hasTick) {
		t.Errorf("the partial upgrade has the strip %s, and should pass without a ✓", letters(partial))
	}
	if !slices.ContainsFunc(strips[1].Moments, hasTick) {
		t.Error("the patch has no ✓")
	}
}

func TestAnotherFixThatPassesItsSearchGetsATick(t *testing.T) {
	_, strips := stripsOf(t, "hdds-17458?v=om1.cache-over-db-ids.om2.cache-over-db-ids&k=15&p=report")
	if !slices.ContainsFunc(strips[0].Moments, func(m reorder.Moment) bool { return m.Sign == analysis.Good }) {
		t.Errorf("the strip %s has no ✓, although the run's box has one", letters(strips[0]))
	}
}
