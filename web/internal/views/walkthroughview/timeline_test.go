package walkthroughview

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine/address"
	"interleave/engine/render/timeline"
	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
)

// TestTimelines checks that an open question shows nothing beyond its step, and that two orders then
// stand as timelines with different names.
func TestTimelines(t *testing.T) {
	names := func(d timeline.Drawing) (all []string) {
		for _, e := range d.Tracks[0].Run.Events {
			if e.Step <= d.Last {
				all = append(all, e.Node+e.Name)
			}
		}
		return all
	}
	eachChapter(t, func(l shownChapter) {
		for _, d := range l.timelines() {
			if l.index == 0 || d.Conceals != l.Asks() || d.Last != l.First().Address.Step {
				t.Errorf("%s has a timeline up to step %d, concealed: %v; want step %d, concealed: %v, and none in the first chapter",
					l.addr, d.Last, d.Conceals, l.First().Address.Step, l.Asks())
			}
			if l.Shown.OmitsNode(scene.Node{Key: "om3"}) && !l.Shown.OmitsNode(scene.Node{Key: "om1"}) {
				var html strings.Builder
				if err := d.Render().Render(t.Context(), &html); err != nil {
					t.Fatal(err)
				}
				named := regexp.MustCompile(`\bom[13]\b`).FindAllString(html.String(), -1)
				if slices.Contains(named, "om3") || !slices.Contains(named, "om1") {
					t.Errorf("%s omits om3 and draws om1, but its timeline names %v, want only om1", l.addr, named)
				}
			}
		}
		if l.Summary && !l.hasNamedWindow() && !slices.Contains([]string{"hdds-16832", "hdds-16810"}, l.addr.Scenario.ID) {
			t.Errorf("%s never shows its race window, although a moment decides", l.addr)
		}
		if l.Move.Rival() == nil {
			return
		}
		for _, l.addr.Answer = range []string{address.Revealed, walkthrough.RivalKey} {
			if both := l.timelines(); len(both) != 2 || slices.Equal(names(both[0]), names(both[1])) {
				t.Errorf("%s does not tell two orders apart", l.addr)
			}
		}
		l.addr.HasStep = true
		l.addr.Step = l.Before.Address.Step
		if all := l.timelines(); len(all) != 1 || !all[0].Conceals {
			t.Errorf("%s gives the result away while it plays", l.addr)
		}
	})
}

func TestNoTimelineIsEmpty(t *testing.T) {
	eachChapter(t, func(l shownChapter) {
		for _, d := range l.timelines() {
			if !slices.ContainsFunc(d.Tracks[0].Run.Events, func(e timeline.Event) bool { return e.Step <= d.Last }) {
				t.Errorf("%s has a timeline without events", l.addr)
			}
		}
	})
}
