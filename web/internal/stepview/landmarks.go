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
	"interleave/web/internal/page"
)

// Timeline is the position in a run and its tail.
type Timeline struct {
	run             *Run // as the address has it, without steps of its tail
	step, own, last int  // the step shown, the run's last, and the tail's last
	marks           []landmark
}

// landmark is a step that the timeline names.
type landmark struct {
	button
	kind  string // its class
	step  int
	share int // of the timeline's width since the landmark before, in percent
}

// newTimeline returns the timeline of runs that share an address. It has their tails, if they have
// forecasts.
func newTimeline(runs ...*Run) Timeline {
	u := runs[0]
	t := Timeline{run: u, step: u.a.Step + u.a.Tail, own: u.trace.Len(), last: u.trace.Len()}
	for _, r := range runs {
		if r.forecast != nil {
			t.last = max(t.last, lastStep(r.forecast))
		}
	}
	for _, r := range runs {
		if r.forecast != nil {
			t.addLandmarks(r.forecast)
		}
	}
	t.addFork()
	slices.SortStableFunc(t.marks, func(a, b landmark) int { return a.step - b.step })
	before := 0
	for i, m := range t.marks {
		at := t.percent(m.step)
		t.marks[i].share, before = max(1, at-before), at
	}
	return t
}

func (t Timeline) percent(step int) int { return 100 * step / max(1, t.last) }

// link leads to a step of the run or of its tail.
func (t Timeline) link(n int) page.Link {
	u := t.run
	to := u.a.InTail(0).At(min(n, t.own))
	switch {
	case n <= t.own:
	case u.caption != "": // each of two runs has its own tail
		to = to.InTail(n - t.own)
	default:
		to = stepInto(to, u.forecast, n)
	}
	return u.link(to, fmt.Sprint("k.", n))
}

// move leads to another step. It leads nowhere if there is none.
func (t Timeline) move(n int) page.Link {
	if n < 0 || n > t.last || n == t.step {
		return page.Link{}
	}
	return t.link(n)
}

// addLandmarks names the steps that tell the story of a run. Of two runs, the first to have a
// kind of landmark names it.
func (t *Timeline) addLandmarks(f *analysis.Forecast) {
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
func (t *Timeline) addFork() {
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
func (t Timeline) stops() string {
	var steps []string
	for _, m := range t.marks {
		if m.kind != "fork" {
			steps = append(steps, strconv.Itoa(m.step))
		}
	}
	return strings.Join(steps, " ")
}
