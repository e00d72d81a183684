package explore

import (
	"context"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
)

// After each level, LookAhead reports what a brute-force search finds up to that depth. Its final result
// agrees with the whole brute-force search.
func TestLookAhead(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := drawn(t)
		b := bruteForce(m)
		from := rapid.IntRange(0, len(b.states)-1).Draw(t, "from")
		told := 0
		check := func(now Ahead) {
			t.Helper()
			b.ahead(t, from, now)
			told++
		}
		o := Options{From: b.states[from], Threads: rapid.IntRange(1, 2).Draw(t, "threads")}
		last := LookAhead(context.Background(), m, o, check)
		check(last)
		if last.Ended != Exhausted {
			t.Errorf("LookAhead without limits ended as %q, want %q", last.Ended, Exhausted)
		}
		if last.Complete && last.Within != told-1 {
			t.Errorf("Within = %d after %d reports of a complete search, want %d", last.Within, told, told-1)
		}
	})
}

// ahead holds what is known at a level against the brute force.
func (b *brute) ahead(t reporter, from int, now Ahead) {
	t.Helper()
	var watched []int
	for i, v := range b.machine.Check(b.states[from]) {
		if v.Kind == engine.KindAlways && !v.Unpromised && v.Outcome == engine.Holds {
			watched = append(watched, i)
		}
	}
	near, within := b.nearest(from, watched, now.Within)
	if now.States != within {
		t.Errorf("%d states are within %d events, want %d as by brute force", now.States, now.Within, within)
	}
	if want := clipped(near, now.Within, now.Complete); now.Nearest != want {
		t.Errorf("within %d events the nearest violation is %d away, want %d as by brute force", now.Within, now.Nearest, want)
	}
	if len(now.After) != len(b.edges[from]) {
		t.Errorf("%d events can happen, want %d as by brute force", len(now.After), len(b.edges[from]))
	}
	for _, e := range b.edges[from] {
		near, _ := b.nearest(int(e.to), watched, 0)
		if want := clipped(near, now.Within-1, now.Complete); now.After[e.event] != want {
			t.Errorf("within %d events: after event %d the nearest violation is %d away, want %d as by brute force",
				now.Within, e.event, now.After[e.event], want)
		}
	}
}

// nearest is how far from a state the nearest is that breaks one of some
// properties, or -1, and how many states are within a number of events.
func (b *brute) nearest(from int, properties []int, most int) (near, within int) {
	depth := map[int]int{from: 0}
	near = -1
	for queue := []int{from}; len(queue) > 0; queue = queue[1:] {
		n := queue[0]
		if depth[n] <= most {
			within++
		}
		for _, p := range properties {
			if b.broken[n][p] && near < 0 {
				near = depth[n]
			}
		}
		for _, e := range b.edges[n] {
			if _, seen := depth[int(e.to)]; !seen {
				depth[int(e.to)] = depth[n] + 1
				queue = append(queue, int(e.to))
			}
		}
	}
	return near, within
}

// clipped is a distance as far as it can be known.
func clipped(distance, horizon int, complete bool) int {
	if distance > horizon && !complete {
		return -1
	}
	return distance
}
