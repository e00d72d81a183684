package timeline

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine/render/textwidth"
	"interleave/static"
)

func drawingOf(step int, runs ...*Run) Drawing {
	d := Drawing{Step: step}
	for _, r := range runs {
		d.Tracks = append(d.Tracks, Track{Run: r})
		d.Last = max(d.Last, r.trace.Len())
	}
	return d
}

func namesOf(l *layout) (all []*name) {
	for _, r := range l.rows {
		all = append(all, r.names...)
	}
	return all
}

// phoneWidth is that of the lanes in a window of 390 pixels.
const phoneWidth = 24

func hasLabel(n *name, width textwidth.Em) bool {
	tier := slices.Index(widthTiers, width)
	return slices.ContainsFunc(n.labels, func(l label) bool { return l.first <= tier && tier <= l.last })
}

func TestAxisKeepsOrderAndHoldsStill(t *testing.T) { testAxisKeepsOrderAndHoldsStill(t, 1) }

func testAxisKeepsOrderAndHoldsStill(t *testing.T, runs int) {
	eachRandomRun(t, runs, func(t *testing.T, link string, r *Run) {
		start := drawingOf(0, r).layOut()
		for n := range r.trace.Steps {
			if x, next := start.axis.x(n), start.axis.x(n+1); !(0 <= x && x < next && next <= 1) {
				t.Fatalf("%s: step %d is at %v, and the next at %v; want them to ascend between 0 and 1", link, n, x, next)
			}
		}
		for _, e := range r.Events {
			l := drawingOf(e.Step, r).layOut()
			if !slices.Equal(l.axis, start.axis) {
				t.Fatalf("%s: the axis has moved at step %d", link, e.Step)
			}
			if !slices.ContainsFunc(namesOf(l), func(n *name) bool { return n.Step == e.Step && n.tier == 0 && hasLabel(n, phoneWidth) }) {
				t.Fatalf("%s: a phone does not name step %d while it shows it", link, e.Step)
			}
		}
	})
}

func TestMainRunsNameEveryKeyEvent(t *testing.T) {
	const besidePanel = 64 // the width of the lanes in a window of 1280 pixels
	for _, s := range reports() {
		for _, preset := range []string{"report", "patched"} {
			r := runAt(t, s.ID+"?p="+preset)
			for _, n := range namesOf(drawingOf(max(r.extended.Landmarks.Failure, r.extended.Landmarks.Acts), r).layOut()) {
				for _, width := range []textwidth.Em{besidePanel, designWidth} {
					if n.text != "" && !hasLabel(n, width) {
						t.Errorf("%s, %s: %q has no text in lanes of %v em", s.ID, preset, n.text, width)
					}
				}
			}
		}
	}
}

func TestShortenedTextsStayDistinct(t *testing.T) {
	r := runAt(t, "hdds-16810?p=limit-order") // it has "Pulls block 0" and "Pulls block 1"
	names := namesOf(drawingOf(r.trace.Len(), r).layOut())
	for _, n := range names {
		for _, l := range n.labels {
			start, isCut := strings.CutSuffix(l.text, "…")
			fitsToo := func(other *name) bool { return other.text != n.text && strings.HasPrefix(other.text, start) }
			if isCut && slices.ContainsFunc(names, fitsToo) {
				t.Errorf("%q could stand for another text than %q", l.text, n.text)
			}
		}
	}
}

func TestNoTextSeemsToNameABareDot(t *testing.T) {
	const width = 64
	r := runAt(t, "hdds-16810?p=limit-order")
	tier := slices.Index(widthTiers, width)
	names := namesOf(drawingOf(r.trace.Len(), r).layOut())
	bare := slices.DeleteFunc(slices.Clone(names), func(n *name) bool { return hasLabel(n, width) })
	for _, n := range names {
		for _, l := range n.labels {
			isShown := l.first <= tier && tier <= l.last
			if isShown && (placement{name: n, shift: l.shift}).isNearerToAny(bare, width) {
				t.Errorf("%q stands above the dot of another step than %d", l.text, n.Step)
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
			if room := (1 - l.axis.x(step)) * designWidth; room < float64(textwidth.Of(word)) {
				t.Errorf("%s, %s: %q has only %.1f em", s.ID, preset, word, room)
			}
		}
	}
}

func TestStyleSheetHasTheTiers(t *testing.T) {
	sheet := strings.Join(strings.Fields(static.Content("stage.css")), "")
	for _, width := range widthTiers {
		if rule := fmt.Sprintf("(min-width:%vem){.%s{", width, width.Below()); !strings.Contains(sheet, rule) {
			t.Errorf("the style sheet lacks %s", rule)
		}
	}
}

func TestTextsKeepApartAndInside(t *testing.T) { testTextsKeepApartAndInside(t, 1) }

func testTextsKeepApartAndInside(t *testing.T, runs int) {
	eachRandomRun(t, runs, func(t *testing.T, link string, r *Run) {
		for _, e := range r.Events {
			names := namesOf(drawingOf(e.Step, r).layOut())
			slices.SortFunc(names, func(a, b *name) int { return a.Step - b.Step })
			for tier, width := range widthTiers {
				const rounding = 0.26
				ends := map[int]float64{} // of the last text on each shelf, from the start of the overhang
				for _, n := range names {
					for _, l := range n.labels {
						if tier < l.first || tier > l.last {
							continue
						}
						room := n.widthOf(l.text)
						left := leftOverhang + n.x*float64(width) + l.shift - room/2
						if left < ends[n.shelf]-rounding || left+room > leftOverhang+float64(width)+rounding || tier < n.tier {
							t.Fatalf("%s, step %d: %q is misplaced in %v em", link, e.Step, n.text, width)
						}
						ends[n.shelf] = left + room
					}
				}
			}
		}
	})
}

func TestPhoneNamesCauseFailureAndCurrentEvent(t *testing.T) {
	links := []string{"hdds-17579?p=service", "hdds-16092?p=loop", "hdds-16092?p=two-names"} // these have long names
	for _, s := range reports() {
		links = append(links, s.ID+"?p=report")
	}
	for _, link := range links {
		r := runAt(t, link)
		for _, e := range r.Events {
			isSeen := map[look]bool{}
			for _, n := range namesOf(drawingOf(e.Step, r).layOut()) {
				isEssential := n.Step == e.Step || (n.look == cause || n.look == failure) && !isSeen[n.look]
				isSeen[n.look] = true
				if isEssential != hasLabel(n, phoneWidth) {
					t.Errorf("%s, step %d: %q is named: %v, want %v", link, e.Step, n.text, !isEssential, isEssential)
				}
			}
		}
	}
}

func TestOnlyAnOwnRunHasRoutine(t *testing.T) {
	d := drawingOf(0, runAt(t, "hdds-16810?p=report"))
	for _, c := range []struct {
		isOwn bool
		lanes int
	}{{false, 2}, {true, 3}} {
		d.IsOwn = c.isOwn
		l := d.layOut()
		lanes := len(l.rows) - 1
		hasDots := l.dotPaths(l.rows[1])[routineDot] != nil
		if lanes != c.lanes || hasDots != c.isOwn {
			t.Errorf("%+v: it has %d lanes, and routine dots: %v; want %d and %v", c, lanes, hasDots, c.lanes, c.isOwn)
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
	if kind, _ := l.caption(); kind != "" || len(namesOf(l)) == 0 {
		t.Errorf("it has the caption %q and %d names, want no caption and some names", kind, len(namesOf(l)))
	}
	for _, n := range namesOf(l) {
		if n.Step > d.Step || n.look != plain {
			t.Errorf("it shows %q at step %d, want only plain names up to step %d", n.text, n.Step, d.Step)
		}
	}
}

// TestArrowsLeadToTheReceiver looks at a run in which d2 first gets the tree of d1, whose lane is above its own.
func TestArrowsLeadToTheReceiver(t *testing.T) {
	r := runAt(t, "hdds-16810?p=report")
	d := drawingOf(2, r)
	d.IsOwn = true
	if l := d.layOut(); l.messagePath(l.rows[1], l.Step) != nil {
		t.Error("an arrow crosses the name of its event")
	}
	r.Events = r.Events[1:]
	l := d.layOut()
	got := string(l.messagePath(l.rows[1], l.Step))
	want := fmt.Sprintf("M%d -5V4", l.axis.units(2))
	if !strings.HasPrefix(got, want) || strings.Count(got, "M") != 1 {
		t.Errorf("the arrows are %q, want only %q", got, want)
	}
	for _, l.Step = range []int{-1, 0, 12} {
		if l.messagePath(l.rows[1], l.Step) != nil {
			t.Errorf("step %d shows the messages of another step", l.Step)
		}
	}
}

func TestMessageInFlightHasNoArrow(t *testing.T) {
	r := runAt(t, "kafka-kip-101?p=report")
	arrows := 0
	for step := 1; step <= r.trace.Len(); step++ {
		d := drawingOf(step, r)
		l := d.layOut()
		received := 0
		drawn := 0
		for _, p := range r.trace.MessageEvents(step) {
			if p.To == r.nodes[step] {
				received++
			}
		}
		for _, row := range l.rows {
			drawn += strings.Count(string(l.messagePath(row, l.Step)), "M")
		}
		arrows += drawn
		if drawn > received {
			t.Errorf("step %d has %d arrows, but %s receives %d messages", step, drawn, r.nodes[step], received)
		}
	}
	if arrows == 0 {
		t.Fatal("no message arrives")
	}
}
