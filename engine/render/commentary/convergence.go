package commentary

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/render/curve"
	"interleave/engine/sentences"
	"interleave/engine/verdict"
)

// A convergence is how the model's counter parts and meets in a run that has converged. It is the same at every step.
type convergence struct {
	title  string
	first  int      // the step at which the curve begins
	nodes  []string // the component of each line
	lines  []curve.Line
	joined curve.Level
	dashed *curve.Level // nil unless a replica ends lower without the fix

	main []int // the lines of the replicas that the run is about
	lag  lag   // from the first step at which one of those is behind, until the last one has caught up
}

// A lag is a range of steps in which a replica has a lower count than another.
type lag struct {
	from, caughtUp int
	size           float64 // the sum of its distances at those steps
}

// convergence returns what the story's curve shows. It returns nil if the model declares no counter, if the replicas
// have not converged by the story's last step, or if they never differed in that counter.
func (com Commentary) convergence() *convergence {
	if com.saved != nil {
		return com.saved.convergence
	}
	return com.findConvergence()
}

func (com Commentary) findConvergence() *convergence {
	f := com.extended()
	if f.Counter() == nil || com.Verdict == nil {
		return nil
	}
	step := f.Convergence()
	if step < 0 || step > com.lastStep() {
		return nil
	}
	c := &convergence{title: f.Counter().Declared.Label}
	c.addLines(f)
	if len(c.lines) < 2 || len(c.lines) > curve.MaxLines || !c.join(step, com.lastStep()) {
		return nil
	}
	lags := c.worstLags()
	if !slices.ContainsFunc(lags, func(l lag) bool { return l.size > 0 }) {
		return nil
	}
	if box, name, ok := com.boxWithoutFix(); ok {
		c.compareWith(box, name)
	}
	if c.main == nil {
		c.main = []int{com.busiestLaggard(c.nodes, lags)}
	}
	c.focusOnMain(lags)
	c.first = c.lastMeeting()
	return c
}

// lastMeeting returns the step at which the replicas last met before the main ones fell behind, or 0. What comes
// before that, such as the start of a cluster, would only flatten the curve.
func (c *convergence) lastMeeting() int {
	areEqual := func(step int) bool {
		first := c.lines[0].At(step)
		return !slices.ContainsFunc(c.lines, func(line curve.Line) bool { return line.At(step).Value != first.Value })
	}
	step := c.lag.from
	if c.dashed != nil {
		step = min(step, c.dashed.From)
	}
	for step > 0 && !areEqual(step) {
		step--
	}
	for step > 0 && areEqual(step-1) {
		step--
	}
	return step
}

// addLines adds a line for each replica that counts at the end of the run.
func (c *convergence) addLines(f *analysis.ExtendedRun) {
	compared := f.Replicas()
	for _, count := range f.Counter().Last() {
		if compared.HasData() && !compared.At(f.Trace.Len()).Compares(count.Node) {
			continue
		}
		line := curve.Line{Name: f.Setup.Scenario().TitleOf(count.Node)}
		key := count.Node + "/" + f.Counter().Declared.Key
		for step, counts := range f.Counter().All() {
			value, isNumber := curve.Parse(counts.Of(count.Node))
			line.Add(curve.Point{Step: step, Value: value, IsGap: !isNumber, IsFalse: compared.At(step).Overstates(key)})
		}
		c.nodes = append(c.nodes, count.Node)
		c.lines = append(c.lines, line)
	}
}

// join sets the green line, which begins at the step of convergence, or else once the count has stopped changing. It
// reports whether all lines have the same true count from there on, and whether that is by the step last.
func (c *convergence) join(converged, last int) bool {
	c.joined = curve.Level{From: converged, Value: c.lines[0].At(last).Value}
	for _, line := range c.lines {
		end := line.At(last)
		if end.IsGap || end.IsFalse || end.Value != c.joined.Value {
			return false
		}
		c.joined.From = max(c.joined.From, end.Step)
	}
	value := curve.Format(c.joined.Value)
	c.joined.Label = []string{"✓ all end at " + value}
	c.joined.Sentence = fmt.Sprintf("The replicas have converged, and all have %s from step %d.", value, c.joined.From)
	return true
}

// worstLags returns the greatest lag of each line, which is the zero lag if the line is never behind. A replica that
// has no count yet is behind by all that the others have.
func (c *convergence) worstLags() []lag {
	worst := make([]lag, len(c.lines))
	current := make([]lag, len(c.lines))
	values := make([]float64, len(c.lines))
	for step := range c.joined.From + 1 {
		for i, line := range c.lines {
			values[i] = line.At(step).Value
		}
		highest := slices.Max(values)
		for i, value := range values {
			if value < highest {
				current[i].size += highest - value
				continue
			}
			current[i].caughtUp = step
			if current[i].size > 0 && current[i].size >= worst[i].size {
				worst[i] = current[i]
			}
			current[i] = lag{from: step + 1}
		}
	}
	return worst
}

// boxWithoutFix returns the box of the same run without the run's own fix, and a short name for it. That is the patch
// alone after a follow-up, and otherwise the unpatched code. ok is false if there is no such box, or if its replay
// does not show how it ends.
func (com Commentary) boxWithoutFix() (box verdict.Box, name string, ok bool) {
	own := com.extended().Setup
	box, name = com.Verdict.Boxes[0], "unpatched"
	if com.Verdict.IsMixed() {
		if _, isFollowUp := followUpOf(own); isFollowUp {
			box, name = com.Verdict.Boxes[1], "patch alone"
		}
	}
	if box.Setup == own || !box.HasValidOrder {
		return box, "", false
	}
	f := box.Result.Extended
	hasEnded := f.Stop == analysis.AtRest || f.Stop == analysis.InLoop
	return box, name, hasEnded && f.End != analysis.Infeasible
}

// compareWith adds the dashed line if a replica ends lower in the run of a box. The lowest replicas become the main ones.
func (c *convergence) compareWith(box verdict.Box, name string) {
	other := box.Result.Extended
	lowest := c.joined.Value
	for i, node := range c.nodes {
		value, isNumber := curve.Parse(other.Counter().Last().Of(node))
		if !isNumber || value >= c.joined.Value || value > lowest {
			continue
		}
		if value < lowest {
			c.main = nil
		}
		lowest = value
		c.main = append(c.main, i)
	}
	if c.main == nil {
		return
	}
	c.dashed = &curve.Level{From: c.joined.From, Value: lowest, IsFailure: other.EndsBadly()}
	for _, i := range c.main {
		c.dashed.From = min(c.dashed.From, stepAbove(c.lines[i], lowest))
	}
	ending := fmt.Sprintf(" %s at %s", c.verb("ends", "end"), curve.Format(lowest))
	c.dashed.Sentence = sentences.Capitalize(name) + ": " + sentences.JoinWithAnd(c.mainNames()) + ending + "."
	if c.dashed.IsFailure {
		name = signs["failure"] + name
	}
	c.dashed.Label = []string{name + ":", strings.Join(c.mainNames(), ", ") + ending}
}

// stepAbove returns the first step at which a line is above a value. It must get there.
func stepAbove(line curve.Line, value float64) int {
	return line.Points[slices.IndexFunc(line.Points, func(p curve.Point) bool { return !p.IsGap && p.Value > value })].Step
}

func (c *convergence) mainNames() (names []string) {
	for _, i := range c.main {
		names = append(names, c.lines[i].Name)
	}
	return names
}

// verb returns the form that goes with the main replicas.
func (c *convergence) verb(singular, plural string) string {
	if len(c.main) == 1 {
		return singular
	}
	return plural
}

// busiestLaggard returns the line of the replica with the most key events, among those that lag. The size of a lag
// would mislead: a replica that nothing happens to may be left behind until the tail.
func (com Commentary) busiestLaggard(nodes []string, lags []lag) int {
	events := map[string]int{}
	for _, e := range com.Timeline.Events {
		events[e.Node]++
	}
	busiest := -1
	for i, node := range nodes {
		if lags[i].size > 0 && (busiest < 0 || events[node] > events[nodes[busiest]]) {
			busiest = i
		}
	}
	return busiest
}

// focusOnMain makes the other lines thin, and sets c.lag. That stays zero unless all main replicas lag.
func (c *convergence) focusOnMain(lags []lag) {
	for i := range c.lines {
		c.lines[i].IsThin = !slices.Contains(c.main, i)
		c.lines[i].Focus = lags[i].caughtUp
	}
	if slices.ContainsFunc(c.main, func(i int) bool { return lags[i].size == 0 }) {
		return
	}
	c.lag = lags[c.main[0]]
	for _, i := range c.main {
		c.lag.from = min(c.lag.from, lags[i].from)
		c.lag.caughtUp = max(c.lag.caughtUp, lags[i].caughtUp)
	}
}

// note says who has caught up and when. Before that step, it says where the curve begins.
func (c *convergence) note(step int) string {
	if c.lag.size > 0 && step >= c.lag.caughtUp {
		return fmt.Sprintf("%s %s step %d", strings.Join(c.mainNames(), ", "), c.verb("catches up at", "catch up by"), c.lag.caughtUp)
	}
	if c.first > 0 {
		return fmt.Sprint("from step ", c.first)
	}
	return ""
}

// changesAt reports whether a step changes one of some lines.
func changesAt(step int, lines ...curve.Line) bool {
	return slices.ContainsFunc(lines, func(line curve.Line) bool { return line.At(step).Step == step })
}

// The smallest size of the curve's lines in em, as convergence.css has it.
const (
	curveWidth  = 17
	curveHeight = 5
)

// curve returns the drawing at the story's step. Its marks are the steps of the rows that the story keeps.
func (s story) curve() curve.Curve {
	const stepsWidth = 0.93 // the rest is for the green line, if the last step converges
	c := s.convergence
	last := s.lastStep()
	drawn := curve.Curve{
		Title: c.title, Lines: c.lines, Joined: &c.joined, Dashed: c.dashed,
		First: c.first, Step: min(s.Step, last), Last: last, Width: curveWidth, Height: curveHeight,
		X: func(step int) float64 {
			if step > last {
				return 1
			}
			return stepsWidth * float64(step-c.first) / float64(last-c.first)
		},
		Marks: []curve.Mark{{Step: c.joined.From, IsGood: true}},
	}
	if c.lag.size > 0 {
		drawn.Marks = append(drawn.Marks, curve.Mark{Step: c.lag.caughtUp})
	}
	for _, r := range s.told {
		if r.look == "effect" {
			drawn.Marks = append(drawn.Marks, curve.Mark{Step: r.step, IsGood: true})
		}
	}
	for _, r := range s.told {
		if r.fold != alwaysFolded {
			drawn.Marks = append(drawn.Marks, curve.Mark{Step: r.step})
		}
	}
	if c.first > 0 {
		drawn.Marks = append(drawn.Marks, curve.Mark{Step: c.first})
	}
	return drawn
}
