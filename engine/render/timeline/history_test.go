package timeline

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
)

// TestHistoryOfManyProcesses checks that a history is computed from all processes, and that the
// one that differs has a lane wherever it stands.
func TestHistoryOfManyProcesses(t *testing.T) {
	for _, c := range []struct{ processes, odd, omitted int }{{64, 64, 0}, {65, 65, 1}, {200, 130, 136}} {
		var log strings.Builder
		for i := range c.processes {
			fmt.Fprintf(&log, `{"node":"n%03d","event":"start","term":1}`+"\n", i+1)
		}
		odd := fmt.Sprintf("n%03d", c.odd)
		fmt.Fprintf(&log, `{"node":%q,"event":"elect","term":777}`+"\n"+`{"node":"n001","event":"idle","term":1}`+"\n", odd)
		s, err := recorded.Open([]recorded.File{{Name: "terms.ndjson", Content: []byte(log.String())}})
		if err != nil {
			t.Fatal(err)
		}
		h := OfTrace(s, engine.Replay(s.Default().Machine(), s.Run)).History("term")
		change := c.processes + 1
		if got := h.LastChange(change + 1); got != change {
			t.Errorf("of %d processes: the last change is at step %d, want %d", c.processes, got, change)
		}
		if last := h.differs[len(h.differs)-1]; last != (span{change, change + 1}) {
			t.Errorf("of %d processes: they last differ in the steps %v, want from %d on", c.processes, last, change)
		}
		if !slices.ContainsFunc(h.waves, func(w wave) bool { return w.title == odd && w.segments[len(w.segments)-1].text == "777" }) {
			t.Errorf("of %d processes: %s has no lane with 777", c.processes, odd)
		}
		if got := h.OmittedLanes(); got != c.omitted {
			t.Errorf("of %d processes: %d have no lane, want %d", c.processes, got, c.omitted)
		}
		if len(h.waves) != maxWaves {
			t.Errorf("of %d processes: got %d lanes, want %d", c.processes, len(h.waves), maxWaves)
		}
		if !slices.IsSortedFunc(h.waves, func(a, b wave) int { return strings.Compare(a.title, b.title) }) {
			t.Errorf("of %d processes: the lanes are out of order, want them sorted by title", c.processes)
		}
	}
}

func TestTintFollowsTheSign(t *testing.T) {
	h := runAt(t, "hdds-17458?p=install").History("answer/4")
	if want := []span{{11, 27}}; !slices.Equal(h.differs, want) { // step 28 recovers
		t.Errorf("the answers are tinted in %v, want %v", h.differs, want)
	}
}
