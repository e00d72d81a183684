package hdds17579_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/hdds17579"
)

// all is more of the environment than any declared setup has.
const all = " stall=on pause=on cut=on crash=on reads=any"

// TestAgainstReference compares the model with a second implementation of its rules.
func TestAgainstReference(t *testing.T) { testAgainstReference(t, true) }

func testAgainstReference(t *testing.T, isSample bool) {
	enginetest.Against(t, hdds17579.Scenario(), enginetest.Comparison{
		New: newReference, IsSample: isSample, Runs: 4, Steps: 50, AllCells: true,
		Rare: map[string]string{"terms=3 cut=on crash=on": "ct1.el2-3.cx2.hl1.sd1"},
		Setups: []string{
			"terms=3 option=linearizable service=deleting" + all,
			"om1=term-check om2=all-four terms=3 option=linearizable third=full lease=on before=3" + all,
			"om1=callback-waits om2=callback-waits om1-queue=edge terms=3 option=linearizable skip=on service=other" + all,
			"om1=ratis-waits om2=service-check terms=3 third=full option=linearizable service=deleting first=full" + all,
			"third=full om*=in-order om*-queue=edge option=linearizable terms=3" + all,
			"third=full om*=callback-waits om*-queue=edge option=linearizable terms=3" + all,
			"om*=ratis2-ready om2-index=h10546 om1-index=none terms=3 first=full write=layout before=1 permits=3" + all,
			"om2=service-check service=snapshots before=1" + all,
			"om2=lease-fix write=bucket lease=on before=2 permits=1" + all,
			"oms=1 prefill=5 permits=2 option=linearizable" + all,
			"oms=1 om1=term-check om1-index=none before=3 permits=10 terms=3 service=other" + all,
			"prefill=2 om1=laf-reject om2=laf-reject option=linearizable third=full terms=3" + all,
		},
	})
}
