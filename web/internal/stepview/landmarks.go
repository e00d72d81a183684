package stepview

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/fix"
	"interleave/engine/stage"
	"interleave/web/internal/page"
)

// landmark is a labelled step on the timeline.
type landmark struct {
	button
	kind    string // its CSS class
	step    int
	isRight bool // the label is to the right of its tick
	x       int  // its position in the band
}

// A landmarkBuilder collects the landmarks of a timeline.
type landmarkBuilder struct {
	position
	marks []landmark
}

func newLandmarks(at position, runs []*Run, band *stage.Band) []landmark {
	lb := landmarkBuilder{position: at}
	for _, r := range runs {
		if r.showsTail() {
			lb.addLandmarks(r.ahead())
		}
	}
	lb.addForkLandmark()
	slices.SortStableFunc(lb.marks, func(a, b landmark) int { return a.step - b.step })
	for i, m := range lb.marks {
		lb.marks[i].x = band.X(m.step)
	}
	for _, minor := range []string{"healed", "decided", "agree"} { // two runs or two harms may have more than there is room for
		if (len(runs) > 1 || len(lb.marks) > 4) && labelOverflow(layOutLandmarkLabels(lb.marks)) > 0 {
			lb.marks = slices.DeleteFunc(lb.marks, func(m landmark) bool { return m.kind == minor })
		}
	}
	return lb.marks
}

func (m landmark) class() string {
	if m.isRight {
		return m.kind + " right"
	}
	return m.kind
}

// labelGap is the space between two ticks, with the labels placed in it.
type labelGap struct {
	widthPercent float64 // of the timeline's width
	marks        []landmark
}

// layOutLandmarkLabels lays out the labels of marks, the key steps on the timeline, which must be
// in order. It returns the len(marks)+1 gaps between and around their ticks. Each label is in the
// gap left or right of its tick, chosen so that the total overflow is least.
func layOutLandmarkLabels(marks []landmark) []labelGap {
	var best []labelGap
	least := math.Inf(1)
	for sides := range 1 << len(marks) {
		gaps, before := make([]labelGap, len(marks)+1), 0
		for i, m := range marks {
			side := sides >> i & 1
			m.isRight = side == 1
			gaps[i+side].marks = append(gaps[i+side].marks, m)
			gaps[i].widthPercent, before = float64(m.x-before)*100/stage.TimelineWidth, m.x
		}
		gaps[len(marks)].widthPercent = float64(stage.TimelineWidth-before) * 100 / stage.TimelineWidth
		if over := labelOverflow(gaps); over < least {
			best, least = gaps, over
		}
	}
	return best
}

// labelOverflow returns the total width by which the labels exceed their gaps, in percent of a
// timeline that is 32 em wide. It is 0 if all fit.
func labelOverflow(gaps []labelGap) (sum float64) {
	const width = 32 // em
	for _, gap := range gaps {
		need := 0.0
		for _, m := range gap.marks {
			need += float64(stage.TextWidth(m.label)+1) * 100 / width
		}
		sum += max(0, need-gap.widthPercent)
	}
	return sum
}

// addLandmarks adds a timeline label to lb.marks for each flag of f. It skips a kind of label that
// another run has added already.
func (lb *landmarkBuilder) addLandmarks(f *analysis.Forecast) {
	others := lb.marks
	for _, flag := range f.Flags() {
		kind, n := string(flag.Kind), flag.Step
		if n > lb.last || slices.ContainsFunc(others, func(m landmark) bool { return m.kind == kind }) {
			continue
		}
		m := landmark{button: button{id: "mark-" + kind, label: flag.Label, link: lb.link(n), attributes: stepLinkAttributes(n)}, kind: kind, step: n}
		m.attributes["title"] = joinNonEmpty(". ", fmt.Sprint("Step ", n), flag.Note)
		switch {
		case flag.Kind == analysis.FlagHarm && n > f.Marks.Harm:
			m.id = "mark-worse"
		case flag.Kind == analysis.FlagHarm:
			m.attributes["aria-keyshortcuts"] = "v"
		}
		lb.marks = append(lb.marks, m)
	}
}

// hasFlagAt reports whether the timeline of f has a flag of some kind at step n.
func hasFlagAt(f *analysis.Forecast, kind analysis.FlagKind, n int) bool {
	return slices.ContainsFunc(f.Flags(), func(flag analysis.Flag) bool { return flag.Kind == kind && flag.Step == n })
}

// addForkLandmark adds a timeline label at the step where this run branches off another one, if
// any, with a link back to that run. Of several, it prefers the report's run, then another preset,
// then the longest.
func (lb *landmarkBuilder) addForkLandmark() {
	r, s := lb.run, lb.run.addr.Scenario
	var fork landmark
	best := 0
	for i, other := range r.addr.Branches {
		path := r.addr.Path(other)
		back, label, rank := r.addr.Onto(path, other.Step), "↩ other run", len(path)
		for _, preset := range s.Presets {
			at, _ := r.places.Preset(s, preset.Name)
			if n := len(at.Schedule); n > other.Step && n <= len(path) && slices.Equal(at.Schedule, path[:n]) && (preset.IsReport() || back.Preset == "" && at.Setup == r.addr.Setup) {
				back.Preset, rank = preset.Name, rank+address.MaxEvents
			}
		}
		if back.Preset == engine.ReportPresetName {
			label, rank = "↩ report’s run", rank+address.MaxEvents
		}
		if rank > best {
			best, fork = rank, newForkLandmark(label, r.link(back, fmt.Sprint("b.", i)), other.Step)
		}
	}
	if best == 0 {
		fork = reportForkLandmark(r)
	}
	if fork.link.IsSet() {
		lb.marks = append(lb.marks, fork)
	}
}

// reportForkLandmark returns the timeline label "↩ report’s run", at the step after which r
// diverges from that run. It returns the zero value if r does not diverge, is a preset, has other
// settings, or is in a challenge or a comparison.
func reportForkLandmark(r *Run) landmark {
	report, ok := r.places.ReportRun(r.addr.Scenario)
	if _, isPreset := matchingPreset(r); !ok || isPreset || r.hidesSpoilers || r.addr.Compares() || fix.Settings(report.Setup, r.setup) != "" {
		return landmark{}
	}
	n := 0
	for n < min(len(report.Schedule), len(r.addr.Schedule)) && report.Schedule[n] == r.addr.Schedule[n] {
		n++
	}
	if n == len(report.Schedule) || n == len(r.addr.Schedule) {
		return landmark{}
	}
	return newForkLandmark("↩ report’s run", page.Link{Href: r.places.Href(report.Under(r.setup).At(n))}, n)
}

func newForkLandmark(label string, back page.Link, n int) landmark {
	title := templ.Attributes{"title": fmt.Sprint("Back to the run that this one leaves after step ", n)}
	return landmark{button: button{"mark-fork", label, back, title}, kind: "fork", step: n}
}

// pauseSteps returns the steps at which Play pauses, such as "3 12": those of marks, except the one
// where the run branches off another.
func pauseSteps(marks []landmark) string {
	var steps []string
	for _, m := range marks {
		if m.kind != "fork" {
			steps = append(steps, strconv.Itoa(m.step))
		}
	}
	return strings.Join(steps, " ")
}

// flagLabel returns the label of f's flag of some kind, or "" if it has none.
func flagLabel(f *analysis.Forecast, kind analysis.FlagKind) string {
	for _, flag := range f.Flags() {
		if flag.Kind == kind {
			return flag.Label
		}
	}
	return ""
}
