package faults_test

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/web/internal/faults"
)

func parse(t *testing.T, id, query string) address.Address {
	t.Helper()
	at, err := address.Parse(reports, "/s/"+id, query)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

// With a third term, om1 no longer flushes as part of applying an entry. So its flush is inserted, in the run and in
// its branches, and w1 stays on disk.
func TestElectionInsertsTheFlush(t *testing.T) {
	at := parse(t, "hdds-17579", "v=crash.on&e=w1.r1-2.c1.h1.a1.el2.cx2&b=6.r2-1")
	terms3, _ := at.Setup.With(engine.Assignment{Key: "terms", Choice: "3"})
	got := faults.Carry(at, terms3, replay, counterparts).String()
	want := "/s/hdds-17579?v=terms.3.crash.on&e=w1.r1-2.c1.h1.a1.s1.f1.el2.cx2&b=8.r2-1"
	if got != want {
		t.Errorf("Carry(%s) = %s, want %s", at, got, want)
	}
	if offered := checkInjections(t, at); len(offered) == 0 {
		t.Errorf("%s offers no fault and no election", at)
	}
}

func TestInjectionKeepsThePast(t *testing.T) { testInjectionKeepsThePast(t, 1, 12) }

// testInjectionKeepsThePast checks the first presets of each report, and seeded random runs. It goes two faults deep.
func testInjectionKeepsThePast(t *testing.T, presets, runs int) {
	random := rand.New(rand.NewPCG(8, 6))
	count := 0
	for _, s := range reports {
		var starts []address.Address
		for _, preset := range s.Presets[:min(presets, len(s.Presets))] {
			setup, schedule, _ := s.Preset(preset.Name)
			starts = append(starts, address.Of(s, setup, schedule))
		}
		for range runs {
			starts = append(starts, enginetest.RandomRun(s, random))
		}
		for _, at := range starts {
			offered := checkInjections(t, at)
			count += len(offered)
			if len(offered) > 0 {
				count += len(checkInjections(t, offered[random.IntN(len(offered))]))
			}
		}
	}
	if count == 0 {
		t.Error("no fault was offered")
	}
	t.Logf("%d events were offered", count)
}

// checkInjections checks each fault, election and bounded event that is offered at an address, and returns the runs that they lead to.
func checkInjections(t *testing.T, at address.Address) (offered []address.Address) {
	t.Helper()
	isChecked := map[engine.Setup]bool{}
	for _, f := range find(at) {
		if f.Reason != "" {
			continue
		}
		to := faults.Carry(at, f.Setup, replay, counterparts).Then(f.Event.Event)
		offered = append(offered, to)
		after := replay(to.Setup, to.Schedule)
		if !after.Steps[to.Step].Happened() {
			t.Errorf("%s: the setting %v does not allow %s", at, f.Change, f.Event.Code)
		}
		if changes := f.Setup.Against(at.Setup); len(changes) != 1 {
			t.Errorf("%s: %s changes %v, want one setting", at, f.Event.Code, changes)
		}
		if !isChecked[f.Setup] {
			isChecked[f.Setup] = true
			checkPast(t, at, f)
		}
	}
	return offered
}

// checkPast compares each step of a run with the step that shows the same moment once f's setting has changed.
func checkPast(t *testing.T, at address.Address, f faults.Injection) {
	t.Helper()
	before := replay(at.Setup, at.Schedule)
	carried := faults.Carry(at, f.Setup, replay, counterparts)
	after := replay(f.Setup, carried.Schedule)
	var counters []string
	if _, err := strconv.Atoi(f.Change.Choice); err == nil {
		counters = changedCells(before.View(0), after.View(0))
	}
	for _, key := range counters {
		if withoutNode(key) != withoutNode(counters[0]) {
			t.Errorf("%s: the setting %v changes %q at the start, want only its own counter, once for each node", at, f.Change, counters)
		}
	}
	known := counterparts(at.Setup, f.Setup, before)
	step := 0
	for n := range at.Step + 1 {
		if n > 0 {
			step++
			if was, is := before.Steps[n].Happened(), after.Steps[step].Happened(); was != is {
				t.Errorf("%s: with the setting %v, step %d happens: %t, want %t", at, f.Change, n, is, was)
			}
			step += len(known[n].Inserted)
		}
		changed := changedCells(before.View(n), after.View(step))
		changed = slices.DeleteFunc(changed, func(key string) bool { return slices.Contains(counters, key) })
		if len(changed) > 0 {
			t.Errorf("%s: the setting %v changes %q at step %d", at, f.Change, changed, n)
			return
		}
		if was, is := before.Steps[n].HasViolation(), after.Steps[step].HasViolation(); was != is {
			t.Errorf("%s: with the setting %v, step %d has a defect: %t, want %t", at, f.Change, n, is, was)
		}
	}
}

func withoutNode(cell string) string {
	_, key, _ := strings.Cut(cell, "/")
	return key
}

// changedCells returns the keys of the cells that both views have, with different values.
func changedCells(before, after engine.View) (keys []string) {
	for cell := range before.Cells() {
		if other, ok := after.Cell(cell.Full()); ok && other.Value != cell.Value {
			keys = append(keys, cell.Full())
		}
	}
	return keys
}
