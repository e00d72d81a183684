//go:build long

package hdds16810_test

import (
	"context"
	"fmt"
	"maps"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/scenarios/hdds16810"
)

// violated lists the always-properties that a search found violated, with the
// length of the shortest schedule.
func violated(r explore.Result) map[string]int {
	all := map[string]int{}
	for _, a := range r.Answers {
		if a.Kind == engine.KindAlways && a.Verdict == engine.Violated {
			all[a.Name] = len(a.Schedule)
		}
	}
	return all
}

func search(t *testing.T, words string) explore.Result {
	t.Helper()
	s := hdds16810.Scenario()
	setup, err := s.Setup(words)
	if err != nil {
		t.Fatal(err)
	}
	return explore.Search(context.Background(), s.Build(setup), explore.Options{})
}

// TestLargeGrains searches setups in which an event does less, or a datanode repairs twice. It
// checks which always-properties are violated, and after how many events.
func TestLargeGrains(t *testing.T) {
	for _, c := range []struct {
		setup string
		want  map[string]int
	}{
		{"patched grain=fine-2", nil},
		{"patched grain=chunk", nil},
		{"cap-healthy grain=fine-2", nil},
		{"cap-b grain=fine-2", nil},
		{"cap-race grain=fine-2", map[string]int{"bcsid-held": 10, "bcsid-good": 10}},
		{"cap-b commands=2", map[string]int{"bcsid-held": 14, "bcsid-good": 14, "closed-complete": 16, "source-complete": 16}},
	} {
		if got := violated(search(t, c.setup)); !maps.Equal(got, c.want) {
			t.Errorf("%s: violated %v, want %v", c.setup, got, c.want)
		}
	}
}

// With two commands for each datanode, and a peer that answers in two steps, the patch's third known
// limitation appears: from the start of schedule B, bcsid-held is violated after 18 events.
func TestLargeTwoCommands(t *testing.T) {
	s := hdds16810.Scenario()
	setup, err := s.Setup("cap-b commands=2 grain=fine-2")
	if err != nil {
		t.Fatal(err)
	}
	r := explore.Search(context.Background(), s.Build(setup), explore.Options{MaxDepth: 18})
	a, _ := r.Answer("bcsid-held")
	if len(a.Schedule) != 18 {
		t.Errorf("bcsid-held is violated after %d events, want 18: %s", len(a.Schedule), s.Codes(a.Schedule))
	}
}

// TestLargeOnlyLowers compares the patch with the unpatched code in whole rounds, from all
// prefixes of d2 and d3: it never raises more, and data and trees are the same.
func TestLargeOnlyLowers(t *testing.T) {
	for _, d1 := range []string{"4", "corrupt-b0c1", "missing-b0c1", "gone-b0"} {
		if raisesMore(t, "d*=cap failures=2 d1-start="+d1) {
			t.Errorf("d1 %s: the patch raises more than the unpatched code", d1)
		}
	}
	// The rule for equal trees may adopt more.
	if !raisesMore(t, "d*=adopt-any") {
		t.Error("adopt-any never raises more than the unpatched code")
	}
}

// raisesMore reports whether some order of rounds violates patch-only-lowers.
func raisesMore(t *testing.T, words string) bool {
	t.Helper()
	for start := range 25 {
		setup := fmt.Sprintf("%s lockstep=on grain=round d2-start=%d d3-start=%d", words, start/5, start%5)
		if _, is := violated(search(t, setup))["patch-only-lowers"]; is {
			return true
		}
	}
	return false
}
