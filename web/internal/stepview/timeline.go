package stepview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/stage"
	"interleave/web/internal/replays"
	"interleave/web/internal/setupwords"
)

// Timeline is the bar under the stage. It has Back, Next and Play, the landmarks, a row of dots for
// each component, and the band: a coloured strip with the outcome of each step.
type Timeline struct {
	step, runLength, last int // see position
	back, next            stepControl
	nextEvent             string  // what Next does, in words; "" unless the page has a guide
	player                *player // nil: the run cannot be played
	marks                 []landmark
	lanes                 []lane
	bands                 []bandRow
	x, tailX, lastX       int // the positions of step, runLength and last in the band
}

// player is what the script needs to play a run.
type player struct {
	nextBreak int    // the next step that breaks a rule; 0: none does
	stops     string // the steps at which it pauses
	changed   string // the keys of the cells that this step has changed
}

// lane is the row of dots for the steps of one component, as an SVG path for each of dotKinds.
type lane struct {
	title string
	paths map[string][]byte
}

// bandRow is the band of one run.
type bandRow struct {
	label string
	band  *stage.Band
}

// nextEventText returns the words for the event that Next takes to reach a step.
func nextEventText(f *analysis.Forecast, step int) string {
	if !f.Trace.Steps[step].Happened() {
		return "skip “" + f.Trace.Event(step).Label + "”"
	}
	return f.Headline(step)
}

func newTimeline(at position, runs []*Run) Timeline {
	first := runs[0]
	band := first.timelineBandUpTo(at.last)
	t := Timeline{step: at.step, runLength: at.runLength, last: at.last, back: at.stepControlFor(at.step - 1), next: at.stepControlFor(at.step + 1),
		marks: newLandmarks(at, runs, band), x: band.X(at.step), tailX: band.X(at.runLength), lastX: band.X(at.last)}
	if first.guide != nil && at.step < at.last {
		t.nextEvent = setupwords.Spell(first.addr.Scenario, nextEventText(first.ahead(), at.step+1))
	}
	if !first.hidesSpoilers {
		t.player = &player{nextBreakingStep(first), pauseSteps(t.marks), changedCellKeys(first)}
	}
	for _, key := range timelineLanes(runs) { // of two runs, the second is the one that has more to do
		t.lanes = append(t.lanes, lane{first.addr.Scenario.TitleOf(key), laneDotPaths(runs[len(runs)-1], key, at.last)})
	}
	for _, r := range runs {
		t.bands = append(t.bands, bandRow{cmp.Or(r.caption, band.Label()), r.timelineBandUpTo(at.last)})
	}
	return t
}

// activeComponents returns the components that have events in this setup or in the schedule, in the
// scenario's order.
func activeComponents(r *Run) []string {
	has := map[string]bool{}
	for _, e := range r.machine.Events() {
		has[e.Component] = has[e.Component] || e.Absent == ""
	}
	for actor := range r.stepIndex().stepsByActor {
		has[actor] = true
	}
	var lanes []string
	for _, c := range r.addr.Scenario.Components {
		if has[c.Key] {
			lanes = append(lanes, c.Key)
		}
	}
	return lanes
}

// maxLanes is the number of lines of dots and bands that the timeline has room for.
const maxLanes = 5

// timelineBand returns the timeline's coloured strip, which shows the outcome of each step of r and
// of its tail.
func (r *Run) timelineBand() *stage.Band {
	if r.forecast == nil {
		return r.stepIndex().band
	}
	return r.timelineBandUpTo(lastTailStep(r.ahead()))
}

// timelineBandUpTo returns the coloured strip with the outcome of each step, for a timeline that
// ends at the given step. For an opened file, that step is ignored. The latest result is cached.
func (r *Run) timelineBandUpTo(last int) *stage.Band {
	if r.forecast == nil {
		return r.stepIndex().band
	}
	if r.bands[last] == nil {
		b := stage.NewOutcomeBand(r.ahead(), last)
		if r.hidesSpoilers {
			b = b.Blind()
		}
		r.bands = map[int]*stage.Band{last: b}
	}
	return r.bands[last]
}

// timelineLanes returns the keys of the components that get a row of dots. If they do not fit, it
// returns one empty key, which stands for a shared row.
func timelineLanes(runs []*Run) []string {
	if lanes := activeComponents(runs[0]); len(lanes) > 0 && len(lanes)+len(runs) <= maxLanes {
		return lanes
	}
	return []string{""}
}

// dotKinds are the CSS classes of the dots on the timeline. Later ones are drawn over earlier ones.
var dotKinds = []string{"done", "ahead", "missed", "bad", "now", "now bad"}

// stepIndex lists the steps of a run by component and by result, so that a long run is scanned only
// once.
type stepIndex struct {
	band         *stage.Band      // of an opened file
	stepsByActor map[string][]int // by the component that acts, in ascending order
	steps        int
	skipped      []int // the steps whose event did not happen
	breaking     []int // the steps that break a rule
}

// stepIndex returns r's steps listed by component, and those that were skipped or break a rule. The
// result is cached.
func (r *Run) stepIndex() *stepIndex {
	if r.cachedIndex == nil {
		r.cachedIndex = replays.Summary(r.replays, r.setup, r.addr.Schedule, func() *stepIndex { return newStepIndex(r) })
	}
	return r.cachedIndex
}

// newStepIndex lists the steps of r, and of its tail if that is shown, by component. It also lists
// those that were skipped or break a rule. In a model, the latter count only if their outcome is harm.
func newStepIndex(r *Run) *stepIndex {
	o, events, t := &stepIndex{stepsByActor: map[string][]int{}}, r.machine.Events(), r.trace
	if r.forecast == nil {
		o.band = stage.NewBand(r.addr.Scenario, t)
	} else if !r.hidesSpoilers {
		t = r.ahead().Trace
	}
	o.steps = t.Len()
	for n := 1; n <= t.Len(); n++ {
		step := &t.Steps[n]
		actor := cmp.Or(step.Effects.Actor, events[step.Event].Component)
		o.stepsByActor[actor] = append(o.stepsByActor[actor], n)
		if step.Reason != "" {
			o.skipped = append(o.skipped, n)
		}
		if (r.forecast == nil || r.ahead().At(n) == analysis.Harm) && breaksRule(t, n) {
			o.breaking = append(o.breaking, n)
		}
	}
	return o
}

// laneDotPaths returns the timeline's row of dots for component, one dot for each of its steps up
// to step end, as SVG path data by CSS class. Dots that would overlap are left out. If component is
// "", the row has the steps of all components.
func laneDotPaths(r *Run, component string, end int) map[string][]byte {
	const apart = 3 // units of the band; closer dots of one kind would look like one
	o, band := r.stepIndex(), r.timelineBandUpTo(end)
	paths, before := map[string][]byte{}, map[string]int{}
	add := func(n int) {
		if kind, x := dotKind(r, n), band.X(n); paths[kind] == nil || x/apart != before[kind] {
			paths[kind], before[kind] = fmt.Appendf(paths[kind], "M%d 5h.01", x), x/apart
		}
	}
	steps := o.stepsByActor[component]
	if component == "" {
		steps = make([]int, o.steps)
		for i := range steps {
			steps[i] = i + 1
		}
	}
	last := -1
	for _, n := range steps {
		if x := band.X(n) / apart; n <= end && (x != last || n == r.addr.Step || o.isSkippedOrBreaking(n)) {
			last = x
			add(n)
		}
	}
	return paths
}

// isSkippedOrBreaking reports whether step n did not happen or breaks a rule.
func (o *stepIndex) isSkippedOrBreaking(n int) bool {
	_, isMissed := slices.BinarySearch(o.skipped, n)
	_, isBreaking := slices.BinarySearch(o.breaking, n)
	return isMissed || isBreaking
}

// dotKind returns the CSS class of the timeline's dot for step n, such as "done", "now" or "ahead".
func dotKind(r *Run, n int) string {
	_, isBreaking := slices.BinarySearch(r.stepIndex().breaking, n)
	_, isMissed := slices.BinarySearch(r.stepIndex().skipped, n)
	switch {
	case n == r.addr.Step && isBreaking:
		return "now bad"
	case n == r.addr.Step:
		return "now"
	case isBreaking:
		return "bad"
	case isMissed:
		return "missed"
	case n > r.addr.Step:
		return "ahead"
	}
	return "done"
}

// timelinePercent formats x, a position from 0 to [stage.TimelineWidth], as a percentage: "12.5%".
func timelinePercent(x int) string { return fmt.Sprintf("%.1f%%", float64(x)*100/stage.TimelineWidth) }

// nextBreakingStep returns the next step that breaks a rule, or 0 if none does.
func nextBreakingStep(r *Run) int {
	for _, n := range r.stepIndex().breaking {
		if n > r.addr.Step {
			return n
		}
	}
	return 0
}

// changedCellKeys returns the keys of the cells that the step has changed, separated by spaces.
func changedCellKeys(r *Run) string {
	var keys []string
	for _, c := range r.trace.Changes(r.addr.Step) {
		keys = append(keys, c.Key)
	}
	return strings.Join(keys, " ")
}
