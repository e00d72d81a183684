//go:build long

package hdds17579_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/scenarios/hdds17579"
)

// randomWritingRun returns a run with few reads and elections, so that writes have the time to be acknowledged.
func randomWritingRun(setup engine.Setup, random *rand.Rand) address.Address {
	const length, rarity = 40, 8
	var events engine.Schedule
	run := engine.Replay(setup.Machine(), nil)
	for run.Len() < length {
		enabled, _ := run.Next(run.Len())
		if len(enabled) == 0 {
			break
		}
		event := enabled[random.IntN(len(enabled))].Event
		isRare := event.Action == "read" || event.Action == "elect"
		if isRare && random.IntN(rarity) > 0 {
			continue
		}
		events = append(events, event.Event)
		run = run.Further(events[run.Len():])
	}
	return address.Of(setup.Scenario(), setup, events)
}

// The state does not record when a read was sent, so this test compares the scene with the history of random runs.
func TestEarlyReadWasSentBeforeTheOK(t *testing.T) {
	setups := enginetest.Setups(t, hdds17579.Scenario(),
		"reads=any terms=3", "reads=any terms=3 lease=on", "reads=any terms=3 option=linearizable", "reads=any stall=on")
	random := rand.New(rand.NewPCG(17579, 1))
	checked := 0
	for i := range 400 {
		at := randomWritingRun(setups[i%len(setups)], random)
		run := engine.Replay(at.Setup.Machine(), at.Schedule)
		sent := 0
		for step := 1; step <= run.Len(); step++ {
			if run.Steps[step].Happened() && run.Event(step).Action == "read" {
				sent = step
			}
			if sent == 0 {
				continue
			}
			number, isEarly := strings.CutPrefix(clientItem(run, step, "Read").Text, "sent before w")
			if !isEarly {
				continue
			}
			checked++
			if write, _ := run.View(sent).Cell("client/write/" + number[:1]); write.Value == "OK" {
				t.Errorf("%s shows \"sent before w%s\", but that OK came before step %d", at.AtStep(step), number, sent)
			}
		}
	}
	t.Logf("checked %d steps", checked)
	if checked == 0 {
		t.Error("no random run shows an early read")
	}
}
