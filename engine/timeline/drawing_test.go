package timeline

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine/stage"
	"interleave/static"
)

func drawingOf(step int, runs ...*Run) Drawing {
	d := Drawing{Step: step}
	for _, r := range runs {
		d.Tracks, d.Last = append(d.Tracks, Track{Run: r}), max(d.Last, r.trace.Len())
	}
	return d
}

func namesOf(l *layout) (all []*name) {
	for _, r := range l.rows {
		all = append(all, r.names...)
	}
	return all
}

func TestAxisKeepsOrderAndHoldsStill(t *testing.T) {
	eachRandomRun(t, func(t *testing.T, link string, r *Run) {
		start := drawingOf(0, r).layOut()
		for n := range r.trace.Steps {
			if x, next := start.axis.x(n), start.axis.x(n+1); !(0 <= x && x < next && next <= 1) {
				t.Fatalf("%s: step %d is at %v, and the next at %v", link, n, x, next)
			}
		}
		for _, e := range r.Events {
			l := drawingOf(e.Step, r).layOut()
			if !slices.Equal(l.axis, start.axis) {
				t.Fatalf("%s: the axis has moved at step %d", link, e.Step)
			}
			if !slices.ContainsFunc(namesOf(l), func(n *name) bool { return n.Step == e.Step && n.tier == 0 }) {
				t.Fatalf("%s: a phone does not name step %d while it shows it", link, e.Step)
			}
		}
	})
}

func TestTriggersFitALaptop(t *testing.T) {
	for _, s := range reports() {
		r := runAt(t, s.ID+"?p=report")
		for _, n := range namesOf(drawingOf(r.forecast.Marks.Harm, r).layOut()) {
			if n.Step <= r.forecast.Marks.Harm && (n.tier < 0 || widthTiers[n.tier] > designWidth) {
				t.Errorf("%s has no room for %q", s.ID, n.text)
			}
		}
	}
}

func TestOutcomeHasRoomForItsWord(t *testing.T) {
	for _, s := range reports() {
		for _, preset := range []string{"report", "patched"} {
			l := drawingOf(0, runAt(t, s.ID+"?p="+preset)).layOut()
			step, word := l.rows[len(l.rows)-1].band.Outcome()
			if word == "" && preset == "report" {
				t.Errorf("%s: the run of the report has no outcome", s.ID)
			}
			if room := (1 - l.axis.x(step)) * designWidth; room < float64(stage.TextWidth(word)) {
				t.Errorf("%s, %s: %q has only %.1f em", s.ID, preset, word, room)
			}
		}
	}
}

func TestStyleSheetHasTheTiers(t *testing.T) {
	sheet := strings.Join(strings.Fields(static.Content("stage.css")), "")
	for i, width := range widthTiers[1:] {
		if rule := fmt.Sprintf("(width<%vem){.key-box.tier%d{", width, i+1); !strings.Contains(sheet, rule) {
			t.Errorf("the style sheet lacks %s", rule)
		}
	}
}

func TestSharedBeginningIsNamedOnce(t *testing.T) {
	l := drawingOf(0, runAt(t, "hdds-17458?p=report"), runAt(t, "hdds-17458?v=om1.wait.om2.wait&p=report")).layOut()
	counts := map[int]int{}
	for _, n := range namesOf(l) {
		counts[n.Step]++
	}
	if counts[3] != 1 || counts[14] != 1 || counts[15] != 2 {
		t.Errorf("the runs part at step 15, but have these numbers of names by step: %v", counts)
	}
}

func TestConcealedDrawingGivesNothingAway(t *testing.T) {
	d := drawingOf(22, runAt(t, "hdds-17579?p=report"))
	d.Conceals = true
	l := d.layOut()
	if l.caption() != "" || len(namesOf(l)) == 0 {
		t.Errorf("it has the caption %q and %d names", l.caption(), len(namesOf(l)))
	}
	for _, n := range namesOf(l) {
		if n.Step > d.Step || n.look != plain {
			t.Errorf("it shows %q at step %d", n.text, n.Step)
		}
	}
}

// TestArrowsLeadToTheReceiver looks at a run in which d2 first gets the tree of d1, whose lane is above its own.
// That event has a name, so the arrow ends at the edge of the lane.
func TestArrowsLeadToTheReceiver(t *testing.T) {
	d := drawingOf(2, runAt(t, "hdds-16810?p=report"))
	l := d.layOut()
	if got, want := string(l.messagePath(l.rows[1], l.Step)), fmt.Sprintf("M%d -5V0", l.axis.units(2)); !strings.HasPrefix(got, want) || strings.Count(got, "M") != 1 {
		t.Errorf("the arrows are %q, want only %q", got, want)
	}
	for _, l.Step = range []int{-1, 0, 12} {
		if l.messagePath(l.rows[1], l.Step) != nil {
			t.Errorf("step %d shows the messages of another step", l.Step)
		}
	}
}

func TestMessageInFlightHasNoArrow(t *testing.T) {
	r, arrows := runAt(t, "kafka-kip-101?p=report"), 0
	for step := 1; step <= r.trace.Len(); step++ {
		d := drawingOf(step, r)
		l, received, drawn := d.layOut(), 0, 0
		for _, p := range r.trace.Passages(step) {
			if p.To == r.nodes[step] {
				received++
			}
		}
		for _, row := range l.rows {
			drawn += strings.Count(string(l.messagePath(row, l.Step)), "M")
		}
		if arrows += drawn; drawn > received {
			t.Errorf("step %d has %d arrows, but %s receives %d messages", step, drawn, r.nodes[step], received)
		}
	}
	if arrows == 0 {
		t.Fatal("no message arrives")
	}
}
