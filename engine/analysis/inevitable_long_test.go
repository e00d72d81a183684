//go:build long

package analysis_test

import "testing"

func TestLargeInevitableInReports(t *testing.T) {
	counts := compareInReports(t, map[string]string{
		"hdds-17458": "naive limit", // no paused flush: the oracle would call a wait a failure
		"hdds-17579": "minimal stuck",
		"hdds-16832": "limit-already",
		"hdds-16804": "shortest limit",
		"hdds-16810": "patched-b",
		"hdds-13086": "limit",
		"hdds-16092": "answer-only",
		"etcd-13766": "report limit",
	})
	if counts[true] < 30 || counts[false] < 100 {
		t.Errorf("only %d decided steps and %d others were compared", counts[true], counts[false])
	}
}
