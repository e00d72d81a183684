package match_test

import (
	"context"
	"strconv"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/engine/symptom"
	"interleave/scenarios"
)

// The logs of two OMs, of which the second one refuses to delete the bucket.
const (
	created = "2026-03-01 12:00:01,000 INFO om.OMSnapshotCreateRequest: Created snapshot 'nightly' (snapshotId='5f') under path 'sales/orders'\n"
	purged  = "2026-03-01 12:00:02,000 INFO om.OMSnapshotPurgeRequest: Successfully executed snapshotPurgeRequest for snapshots: [/sales/orders/nightly (snapshotId='5f')] along with updating snapshots: [].\n"

	first = created + purged +
		"2026-03-01 12:00:05,000 INFO om.OmSnapshotManager: Created checkpoint: /x for snapshot /sales/orders/nightly\n"
	second = created + purged +
		"2026-03-01 12:00:03,000 ERROR om.OMBucketDeleteRequest: Delete bucket failed for bucket:orders in volume:sales\n"
)

// TestSetAside checks that a line which no event explains is set aside, and one that the log lacks is missing.
func TestSetAside(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-17458")
	line := strings.SplitAfter(second, "\n")
	day := ""
	for i := range 200 {
		day += strings.NewReplacer("12:00:01", "09:00:00", "nightly", "hourly"+strconv.Itoa(i)).Replace(line[0])
	}
	for _, c := range []struct {
		name, om2      string
		aside, missing int
	}{
		{"as it was", second, 0, 0},
		{"one line twice", second + strings.Replace(line[0], "12:00:01", "12:00:06", 1), 1, 0},
		{"one line left out", line[0] + line[2], 0, 1},
		{"after a long day", day + second, 200, 0},
	} {
		f := linesOf(t, s, map[string]string{"om1.log": first, "om2.log": c.om2}).Find(t.Context(), s.Default(), match.DefaultLimits).Fit
		if f == nil || len(f.SetAside) != c.aside || f.Missing != c.missing {
			t.Errorf("%s: the fit is %+v, want %d lines set aside and %d missing", c.name, f, c.aside, c.missing)
		}
	}
}

// TestUnexplainedFailure checks that a line of the failure is not set aside: no run fits then.
func TestUnexplainedFailure(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-17458")
	patched, _ := s.Named("patched")
	f := linesOf(t, s, realLogs(t, "17458-report/*")).Best(t.Context(), []engine.Setup{patched}, match.DefaultLimits)
	if f.Verdict() != match.NothingFits {
		t.Fatalf("the verdict for the patched setup is %s, want %s", f.Verdict(), match.NothingFits)
	}
	if f.Diagnosis.Answer != symptom.Bug {
		t.Fatalf("the diagnosis is %q, want %q", f.Diagnosis.Answer, symptom.Bug)
	}
	if f.Limit != match.NoLimit {
		t.Fatalf("the search stopped at the limit %q, want a complete search", f.Limit)
	}
	if len(f.Stops) != 1 {
		t.Fatalf("got the stops %+v, want exactly one", f.Stops)
	}
	if next := f.Stops[0].Next; len(next) != 1 || next[0].Entry.File != "om2-audit.log" || next[0].Entry.Line != 3 {
		t.Errorf("these lines are not explained: %+v, want the refusal", next)
	}
}

// TestStopped checks that a stopped search gives no answer, and says nothing about all runs.
func TestStopped(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-16832")
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	lines := linesOf(t, s, realLogs(t, "16832-report/om1*"))
	for bound, f := range map[match.Limit]match.Found{
		match.TimeLimit:  lines.Best(ended, match.Setups(s), match.DefaultLimits),
		match.StateLimit: lines.Best(t.Context(), []engine.Setup{s.Default()}, match.Limits{States: 5, Places: 1000}),
	} {
		if f.Verdict() != match.Unknown {
			t.Fatalf("limit %s: the verdict is %s, want %s", bound, f.Verdict(), match.Unknown)
		}
		if f.Diagnosis.Answer != "" {
			t.Fatalf("limit %s: the diagnosis is %q, want none", bound, f.Diagnosis.Answer)
		}
		if f.Limit != bound {
			t.Fatalf("the search stopped at the limit %q, want %q", f.Limit, bound)
		}
		if len(f.Stops[0].Next) == 0 {
			t.Fatalf("limit %s: the first stop names no unexplained line, want at least one", bound)
		}
		said := f.Headline() + f.Answer() + f.Stops[0].Sentence() + f.Stops[0].Next[0].Why[0]
		if strings.Contains(strings.ToLower(said), "no run") {
			t.Errorf("%s: it speaks of all runs: %s", bound, said)
		}
	}
}

// Lines of different logs must fit in the order of their timestamps, unless they are closer than the allowed
// clock skew.
func TestClocks(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-13086")
	scm := "2026-03-01 12:00:%s,000 INFO scm.ReconcileContainerEventHandler: Reconcile container event triggered for container #7 with peers [a, b]"
	d1 := "2026-03-01 12:00:05,000 INFO dn.ReplicationSupervisor: Successful DONE reconcileContainerCommand: containerId=7, peerNodes=[a, b], queued at 12:00"
	for second, fits := range map[string]bool{"04": true, "06": true, "08": false} {
		var logs []match.Written
		for _, w := range [][2]string{{"scm", strings.Replace(scm, "%s", second, 1)}, {"d1", d1}} {
			log, err := match.Read(w[1])
			if err != nil {
				t.Fatal(err)
			}
			logs = append(logs, match.Written{Component: w[0], Log: log})
		}
		lines, err := match.Of(s, logs, 2000)
		if err != nil {
			t.Fatal(err)
		}
		r := lines.Find(t.Context(), s.Default(), match.DefaultLimits)
		if got := r.Fit != nil && r.Fit.Missing+len(r.Fit.SetAside) == 0; got != fits {
			t.Errorf("asked at :%s, done at :05, with clocks that differ by 2s: fits %v, want %v: %+v %+v", second, got, fits, r.Fit, r.Stops)
		}
	}
}
