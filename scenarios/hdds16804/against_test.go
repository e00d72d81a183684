package hdds16804_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/hdds16804"
)

// TestAgainstReference compares the model with a second implementation of its rules.
func TestAgainstReference(t *testing.T) { testAgainstReference(t, true) }

func testAgainstReference(t *testing.T, isSample bool) {
	enginetest.Against(t, hdds16804.Scenario(), enginetest.Comparison{
		New: newReference, IsSample: isSample, Runs: 12, Steps: 30,
		Setups: []string{
			"datanodes=2 d2=requeue kinds=mixed time=on threads=2 sends=5 terms=3",
			"kinds=mixed pools=per-volume time=on net=queue stale-leader=on dn-term=none sends=5",
			"d1=no-term-check kinds=targets terms=3 stale-leader=on sends=22",
			"d1=peers-in-key kinds=peers threads=3 dn-term=none terms=3 sends=22",
			"d1=term-in-key kinds=replication time=on threads=2 sends=22 net=queue",
			"d1=requeue kinds=ec time=on containers=1 terms=3 sends=22 stale-leader=on",
			"d1=requeue containers=3 threads=2 terms=3 sends=22",
		},
	})
}
