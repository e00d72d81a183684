package timeline

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
)

// logRun returns the run of a log in which some processes take turns to set the value "term". value returns it as JSON.
func logRun(t testing.TB, processes, events int, value func(event int) string) *Run {
	var log strings.Builder
	for i := range events {
		fmt.Fprintf(&log, `{"node":"n%d","event":"set","term":%s}`+"\n", 1+i%processes, value(i))
	}
	s, err := recorded.Open([]recorded.File{{Name: "terms.ndjson", Content: []byte(log.String())}})
	if err != nil {
		t.Fatal(err)
	}
	return OfTrace(s, engine.Replay(s.Default().Machine(), s.Run))
}

func historyDrawing(r *Run, h *History) Drawing {
	return Drawing{Tracks: []Track{{Run: r, History: h}}, Step: r.trace.Len() / 2, Last: r.trace.Len()}
}

func TestOnlyAFewNumbersAreCurves(t *testing.T) {
	number := func(event int) string { return fmt.Sprint(event) }
	for _, c := range []struct {
		name      string
		processes int
		value     func(event int) string
		isCurve   bool
	}{
		{name: "one process", processes: 1, value: number, isCurve: true},
		{name: "six processes", processes: 6, value: number, isCurve: true},
		{name: "seven processes", processes: 7, value: number},
		{name: "fractions below zero", processes: 2, value: func(i int) string { return fmt.Sprint(-0.25 * float64(i+1)) }, isCurve: true},
		{name: "words", processes: 2, value: func(i int) string { return fmt.Sprintf(`"t%d"`, i) }},
		{name: "one word among numbers", processes: 2, value: func(i int) string { return strings.Replace(number(i), "13", `"lost"`, 1) }},
		{name: "IDs too long for a float", processes: 2, value: func(i int) string { return fmt.Sprint(1<<60 + int64(i)) }},
	} {
		r := logRun(t, c.processes, 20, c.value)
		var markup strings.Builder
		if err := historyDrawing(r, r.History("term")).Render().Render(t.Context(), &markup); err != nil {
			t.Fatal(err)
		}
		if got := strings.Contains(markup.String(), `class="curve"`); got != c.isCurve {
			t.Errorf("%s: has a curve: %v, want %v", c.name, got, c.isCurve)
		}
		if got := strings.Contains(markup.String(), `class="wave"`); got == c.isCurve {
			t.Errorf("%s: has rows: %v, want %v", c.name, got, !c.isCurve)
		}
	}
}

// checkLines compares the lines of a history with the cells of a step.
func checkLines(t *testing.T, h *History, key string, view engine.View, step int) {
	t.Helper()
	for i, line := range h.lines {
		cell, _ := view.Cell(h.waves[i].node + "/" + key)
		want := cell.Value
		if want == "" || engine.Bare(want) {
			want = "none"
		}
		if got := line.At(step).String(); got != want {
			t.Fatalf("the line of %s on %s has %s at step %d, want %s", key, line.Name, got, step, want)
		}
	}
}

func TestCurveOfAFileFollowsItsStates(t *testing.T) {
	r := logRun(t, 3, 50, func(event int) string { return fmt.Sprint(event * 7 % 11) })
	h := r.History("term")
	if len(h.lines) != 3 {
		t.Fatalf("got %d lines, want 3", len(h.lines))
	}
	for step := range r.trace.Steps {
		checkLines(t, h, "term", r.trace.View(step), step)
	}
}

// In the ticket's run, d3 jumps to BCSID 4 and lacks a chunk. With the patch, BCSIDs that stay too low are not red.
func TestCounterIsRedOnceItClaimsTooMuch(t *testing.T) {
	for _, link := range []string{"hdds-16810?p=report", "hdds-16810?p=patched-b"} {
		r := runAt(t, link)
		h := r.History("container/bcsid")
		if len(h.lines) != 3 {
			t.Fatalf("%s has %d lines, want 3", link, len(h.lines))
		}
		for _, line := range h.lines {
			for step := range r.extended.StepsBeforeTail + 1 {
				want := strings.HasSuffix(link, "report") && line.Name == "d3" && step >= r.extended.Landmarks.Failure
				if got := line.At(step).IsFalse; got != want {
					t.Errorf("%s: %s is red at step %d: %v, want %v", link, line.Name, step, got, want)
				}
			}
		}
	}
}

// BenchmarkHistory tracks a number through a log of 100,000 events, as a curve and as rows. A server finds a history
// once, and draws it at each step.
func BenchmarkHistory(b *testing.B) {
	r := logRun(b, 3, 100_000, func(event int) string { return fmt.Sprint(event * 7919 % 1000) })
	b.Run("find", func(b *testing.B) {
		for b.Loop() {
			r.History("term")
		}
	})
	asCurve := r.History("term")
	asRows := *asCurve
	asRows.lines = nil
	for name, h := range map[string]*History{"draw curve": asCurve, "draw rows": &asRows} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if err := historyDrawing(r, h).Render().Render(b.Context(), io.Discard); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
