package replicas_test

import (
	"os"
	"strings"
	"testing"

	"interleave/engine/analysis"
	"interleave/engine/internal/replicas"
)

// TestPresetsKeepConverging has all presets that converged in 0.10, as declared or with the patch.
func TestPresetsKeepConverging(t *testing.T) {
	links, err := os.ReadFile("testdata/converging.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(links)) {
		link := strings.TrimSpace(line)
		if f := extendedRunOf(t, link); f.Convergence() < 0 {
			t.Errorf("%s does not converge: %s", link, f.Replicas().At(f.Trace.Len()).Sentence())
		}
	}
}

func TestVoterMustHaveTheEntries(t *testing.T) {
	f := extendedRunOf(t, "hdds-17579?v=cut.on&e=ct3.w1.r1-2.c1.h1.a1.l2.h2.a2.s2.f2")
	if last := f.Trace.Len(); f.HasConverged(last) || f.Replicas().At(last).Relation() != replicas.Lags {
		t.Error("the partitioned voter does not lag")
	}
	if extendedRunOf(t, "hdds-17579?p=report").Replicas().At(3).Relation() != replicas.Lags {
		t.Error("the voter does not lag at step 3 of the report")
	}
}

func TestRecoveryEndsDivergence(t *testing.T) {
	for _, link := range []string{
		"hdds-17458?p=install", "hdds-16092?p=answer-only",
		"hdds-16092?v=log.delete&e=a1.a1.a2.a2.a3.a3.c1.st1.w1.v1.en1.rs1.a1.c1.v1",
	} {
		f := extendedRunOf(t, link)
		if f.End != analysis.Recovered || f.Replicas().At(f.Landmarks.Failure).Relation() != replicas.Diverged {
			t.Fatalf("%s does not diverge and recover", link)
		}
		for n := f.Landmarks.Recovered; n <= f.Trace.Len(); n++ {
			if now := f.Replicas().At(n); now.Relation() >= replicas.Conflict {
				t.Errorf("%s has recovered at step %d, but: %s", link, n, now.Sentence())
			}
		}
	}
}

func TestConflictMayInvolveACommittedRecord(t *testing.T) {
	now := extendedRunOf(t, "kafka-kip-101?p=limit").Replicas().At(14)
	if got := now.Sentence(); now.Relation() != replicas.Conflict || !strings.HasPrefix(got, "The records") {
		t.Errorf("got %q, want a conflict whose sentence begins with %q", got, "The records")
	}
}

func TestShortSignNamesWhoLags(t *testing.T) {
	c := extendedRunOf(t, "hdds-16810?p=report").Replicas().At(0).Among("container-bcsid", []string{"d1", "d2", "d3"})
	if got := c.ShortSign(); got != "d2, d3 lag" {
		t.Errorf("ShortSign = %q, want %q", got, "d2, d3 lag")
	}
	c = extendedRunOf(t, "hdds-16810?p=report").Replicas().At(4).Among("chunks-on-disk", []string{"d2", "d3"})
	if got := c.ShortSign(); got != "d3 lags" {
		t.Errorf("for chunks, ShortSign = %q, want %q", got, "d3 lags")
	}
}

// At step 12 the BCSID of d3 is false, but equal to that of d1.
func TestShortSignOfAFalseClaimIsNoDivergence(t *testing.T) {
	c := extendedRunOf(t, "hdds-16810?p=report").Replicas().At(12).Among("container-bcsid", []string{"d1", "d2", "d3"})
	if got := c.ShortSign(); got != "✕ too high" {
		t.Errorf("ShortSign = %q, want %q", got, "✕ too high")
	}
}

func TestUnlikeCachesAreNotSaidToAgree(t *testing.T) {
	run := extendedRunOf(t, "hdds-17458?p=control-together").Replicas()
	for step, want := range map[int]bool{0: true, 17: false} {
		if got := run.At(step).Sentence(); strings.Contains(got, "agree") != want {
			t.Errorf("step %d: got %q; want it to say that they agree: %v", step, got, want)
		}
	}
}

func TestOnlyAChunkNeverReceivedIsClaimedFalsely(t *testing.T) {
	run := extendedRunOf(t, "hdds-16810?p=report").Replicas()
	for step, want := range map[int]replicas.Relation{0: replicas.Lags, 12: replicas.Diverged} {
		if got := run.At(step); got.Relation() != want {
			t.Errorf("step %d: the relation is %d (%s), want %d", step, got.Relation(), got.Sentence(), want)
		}
	}
}
