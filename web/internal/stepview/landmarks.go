package stepview

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/stage"
)

// landmark is a step that the timeline names.
type landmark struct {
	button
	kind  string // its class
	step  int
	share int // of the timeline's width since the landmark before, in percent
	x     int // in the band
}

// landmarks are those of a timeline, in the order of their steps.
type landmarks struct {
	position
	marks []landmark
}

func newLandmarks(at position, runs []*Run, band *stage.Band) []landmark {
	t := landmarks{position: at}
	for _, r := range runs {
		if r.showsTail() {
			t.addLandmarks(r.forecast)
		}
	}
	t.addFork()
	slices.SortStableFunc(t.marks, func(a, b landmark) int { return a.step - b.step })
	before := 0
	for i, m := range t.marks {
		at := t.percent(m.step)
		t.marks[i].x, t.marks[i].share, before = band.X(m.step), max(1, at-before), at
	}
	return t.marks
}

// addLandmarks names the steps that tell the story of a run. Of two runs, the first to have a
// kind of landmark names it.
func (t *landmarks) addLandmarks(f *analysis.Forecast) {
	add := func(kind, label string, n int) {
		if n < 0 || n > t.last || slices.ContainsFunc(t.marks, func(m landmark) bool { return m.kind == kind }) {
			return
		}
		m := landmark{button: button{id: "mark-" + kind, label: label, link: t.link(n), attributes: step(n)}, kind: kind, step: n}
		if m.attributes["title"] = fmt.Sprint("step ", n); kind == "harm" {
			m.attributes["aria-keyshortcuts"] = "v"
		}
		t.marks = append(t.marks, m)
	}
	add("acts", actor(f.Setup)+" acts", f.Marks.Acts)
	add("decided", "decided", f.Marks.Decided)
	add("harm", f.HarmLabel(), f.Marks.Harm)
	if f.Marks.Healed >= 0 {
		add("healed", "healed", f.Marks.Healed)
	} else if f.At(f.Trace.Len()) == analysis.Well {
		add("agree", "replicas agree", f.Marks.Agree)
	}
}

// addFork names the step at which the reader has left another run, and leads back to that one. Of
// several it takes a preset, or else the longest.
func (t *landmarks) addFork() {
	u, s := t.run, t.run.a.Scenario
	var fork landmark
	best := 0
	for i, b := range u.a.Branches {
		path := u.a.Path(b)
		back, label, rank := u.a.Onto(path, b.Step), "↩ other run", len(path)
		for _, preset := range s.Presets {
			at, _ := u.places.Preset(s, preset.Name)
			if n := len(at.Schedule); n > b.Step && n <= len(path) && slices.Equal(at.Schedule, path[:n]) && (preset.IsReport() || back.Preset == "" && at.Setup == u.a.Setup) {
				back.Preset, rank = preset.Name, rank+address.MaxEvents
			}
		}
		if back.Preset == engine.ReportPresetName {
			label, rank = "↩ report’s run", rank+address.MaxEvents
		}
		if rank > best {
			title := templ.Attributes{"title": fmt.Sprint("Back to the run that this one leaves after step ", b.Step)}
			best, fork = rank, landmark{button: button{"mark-fork", label, u.link(back, fmt.Sprint("b.", i)), title}, kind: "fork", step: b.Step}
		}
	}
	if best > 0 {
		t.marks = append(t.marks, fork)
	}
}

// stops lists the steps at which Play lingers.
func stops(marks []landmark) string {
	var steps []string
	for _, m := range marks {
		if m.kind != "fork" {
			steps = append(steps, strconv.Itoa(m.step))
		}
	}
	return strings.Join(steps, " ")
}
