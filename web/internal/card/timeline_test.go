package card

import (
	"slices"
	"testing"
)

// TestCrowdedTimelineKeepsItsPoint gives a lane more names than it has room for.
func TestCrowdedTimelineKeepsItsPoint(t *testing.T) {
	lane := timelineLane{events: []timelineEvent{{1, "▲ Drops a duplicate", "cause"}}}
	for step := 2; step < 60; step++ {
		lane.events = append(lane.events, timelineEvent{step, "Does something", ""})
	}
	lane.events = append(lane.events, timelineEvent{60, "✕ Command lost", "failure"})
	p := newPen()
	placed := p.placeEvents([]timelineLane{lane}, placesRoom)
	if len(placed) < 4 || placed[0].look != "cause" || placed[len(placed)-1].look != "failure" {
		t.Fatalf("the timeline has %v", placed)
	}
	end := 0
	for _, e := range slices.Concat(placed, []placedEvent{{x: placesRoom}}) {
		half := p.measure(nameStyle, e.text) / 2
		if e.x-half < end {
			t.Errorf("the name of step %d begins at %d, and the one before ends at %d", e.step, e.x-half, end)
		}
		end = e.x + half
	}
}
