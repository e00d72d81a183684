package pictureview

import (
	"bytes"
	"image"
	"slices"
	"testing"

	"interleave/engine"
)

// TestCrowdedTimelineKeepsItsPoint gives a lane more names than it has room for.
func TestCrowdedTimelineKeepsItsPoint(t *testing.T) {
	lane := timelineLane{events: []timelineEvent{{1, "▲ Drops a duplicate", "cause"}}}
	for step := 2; step < 60; step++ {
		lane.events = append(lane.events, timelineEvent{step, "Does something", ""})
	}
	lane.events = append(lane.events, timelineEvent{60, "✕ Command lost", "failure"})
	p := newPen()
	placed := p.placeEvents([]timelineLane{lane}, placesWidth)
	if len(placed) < 4 || placed[0].look != "cause" || placed[len(placed)-1].look != "failure" {
		t.Fatalf("the timeline has %v, want at least 4 events, from the cause to the failure", placed)
	}
	end := 0
	for _, e := range slices.Concat(placed, []placedEvent{{x: placesWidth}}) {
		half := p.widestLine(e.lines) / 2
		if e.x-half < end {
			t.Errorf("the name of step %d begins at %d, and the one before ends at %d, want no overlap", e.step, e.x-half, end)
		}
		end = e.x + half
	}
}

// TestTimelineHasTheEventsOfTheCause uses runs whose cause names an early event.
func TestTimelineHasTheEventsOfTheCause(t *testing.T) {
	for _, c := range []struct {
		scenario *engine.Scenario
		query    string
		step     int
		event    string
	}{
		{report("hdds-16810"), "p=limit-order", 7, "Pulls block 1"},
		{report("hdds-16810"), "p=limit", 3, "Misses chunk 2"},
		{report("hdds-16810"), "p=closed", 4, "Pulls block 1"},
		{report("hdds-17458"), "p=report", 3, "Applies purge"},
	} {
		placed := newPen().placeEvents(subjectIn(t, c.scenario, c.query).timeline, placesWidth)
		if !slices.ContainsFunc(placed, func(e placedEvent) bool { return e.step == c.step && e.text == c.event }) {
			t.Errorf("%s lacks step %d, %s: %v", c.query, c.step, c.event, placed)
		}
	}
}

func TestFutilePatchIsNotGreen(t *testing.T) {
	for query, want := range map[string]bool{"p=limit-order": false, "p=patched": true} {
		p := newPen()
		p.img = image.NewRGBA(box{0, 0, cardWidth, leastHeight}.pixels())
		p.drawTimeline(0, subjectIn(t, report("hdds-16810"), query).timeline, "")
		if got := bytes.Contains(p.img.Pix, []byte{green.R, green.G, green.B, green.A}); got != want {
			t.Errorf("the timeline of %s has green: %v, want %v", query, got, want)
		}
	}
}
