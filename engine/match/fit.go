package match

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/match/logs"
)

// Fit is a schedule that fits the logs. It also says what is true of all schedules that fit equally well.
type Fit struct {
	Schedule engine.Schedule
	Lines    []Placed // the lines that the schedule's events write
	Missing  int      // lines that the schedule writes and the logs lack
	SetAside []Placed // lines of the logs that the schedule does not explain, the gravest first
	Fewest   bool     // no schedule of this setup fits better
	Values   []Value  // what the cluster has in place of the model's values
	Unlogged []string // titles of the nodes of the run of which there is no log
	// Every says that the search found all schedules that fit equally well. Only and Properties are set
	// only then.
	Every      bool
	Only       bool // no other schedule fits equally well
	Properties []Judged

	search *search
	ends   []scheduleEnd // the ends of all best schedules if Every is set, otherwise of this schedule
}

// Placed is a line that an event of the schedule writes, or one that is set aside.
type Placed struct {
	Step      int // from 1; 0: the line is set aside
	Component string
	Entry     *logs.Entry // nil: the log lacks it
	Times     int         // how many equal lines of the log it stands for
	Words     string      // the text of the line as the model writes it

	title string // of the component
	cost  int32  // the cost of leaving the line unexplained
}

// Judged says whether the schedules that fit violate an invariant.
type Judged struct {
	Name     string
	Title    string
	Violated Share
	// Other is set if Violated is Some. It is another schedule that fits, but has the opposite result for this
	// property.
	Other engine.Schedule
	Tell  *Tell // a log line that would tell the two schedules apart; nil if there is none
}

// Share says how many of the schedules that fit violate a property.
type Share string

// The shares.
const (
	None Share = "none" // no violation up to the last explained line; one may still follow later
	Some Share = "some"
	All  Share = "all"
)

// Stop is the best schedule that was found when no schedule fits. It does not fit because it leaves a line of the
// failure unexplained.
type Stop struct {
	Schedule engine.Schedule
	Missing  int    // lines that it writes and the logs lack
	Read     int    // lines that it accounts for
	Next     []Next // the lines of the failure that it does not explain
}

// Next is a line of the failure that a schedule does not explain.
type Next struct {
	Component string
	Entry     logs.Entry
	Why       []string // a sentence each

	title string // of the component
}

// bestFit returns the best schedule. If the search is complete, the result also says what is true of all best
// schedules.
func (s *search) bestFit() *Fit {
	path := s.pathTo(slices.MinFunc(s.ends, func(a, b int32) int { return cmp.Compare(s.visits[a].events, s.visits[b].events) }))
	f := &Fit{Every: s.isComplete(), Fewest: s.cheapestUnexpanded >= s.cost, search: s}
	if f.Every {
		c := s.collectBestSchedules()
		path = c.pathAvoiding(func(int32) bool { return false })
		f.Only = c.hasOneSchedule()
		f.Properties = c.judgeProperties(path)
		f.ends = c.endStates()
	} else {
		f.ends = []scheduleEnd{s.endOfPath(path)}
	}
	f.Schedule = s.scheduleOfPath(path)
	f.Values = s.maps.maps[s.visits[path[len(path)-1]].values]
	f.Lines, f.SetAside = s.assignLinesToSteps(path)
	for _, l := range f.Lines {
		if l.Entry == nil {
			f.Missing++
		}
	}
	return f
}

// unexplainedFailureLines returns a Stop that lists the lines of the failure which f leaves unexplained, each
// with the reason why. It returns nil if there are no such lines.
func (s *search) unexplainedFailureLines(f *Fit, why string) []Stop {
	stop := Stop{Schedule: f.Schedule, Missing: f.Missing, Read: len(f.Lines) - f.Missing}
	for _, l := range f.SetAside {
		if l.cost == failureCost {
			stop.Next = append(stop.Next, Next{l.Component, *l.Entry, []string{why}, l.title})
		}
	}
	if stop.Next == nil {
		return nil
	}
	return []Stop{stop}
}

// pathTo returns the places on the best path from the first place to place n.
func (s *search) pathTo(n int32) []int32 {
	var path []int32
	for ; n >= 0; n = s.visits[n].parent {
		path = append(path, n)
	}
	slices.Reverse(path)
	return path
}

func (s *search) endOfPath(path []int32) scheduleEnd {
	return scheduleEnd{s.states.states[s.visits[path[len(path)-1]].state], path}
}

// scheduleOfPath returns the events that lead from each place of a path to the next.
func (s *search) scheduleOfPath(path []int32) engine.Schedule {
	schedule := engine.Schedule{}
	for i := 1; i < len(path); i++ {
		event, _ := s.cheapestStepBetween(path[i-1], path[i])
		schedule = append(schedule, s.states.machine.Events()[event.event].Event)
	}
	return schedule
}

// cheapestStepBetween returns the event of the cheapest move from one place to the next, and the
// positions of its lines.
func (s *search) cheapestStepBetween(from, to int32) (event step, read []int) {
	least := int32(never)
	for _, one := range s.states.stepsFrom(s.visits[from].state) {
		s.matchEventLines(partialMatch{place: s.visits[from].place}, one, func(m partialMatch) {
			if m.place == s.visits[to].place && m.cost < least {
				event = one
				read = slices.Clone(m.read)
				least = m.cost
			}
		})
	}
	return event, read
}

// assignLinesToSteps returns the lines that the events of a path write, each with its step, and the
// lines of the logs that the path leaves unexplained.
func (s *search) assignLinesToSteps(path []int32) (written, aside []Placed) {
	explained := map[[2]int]bool{} // by track and position
	for i := 1; i < len(path); i++ {
		event, read := s.cheapestStepBetween(path[i-1], path[i])
		for j, l := range event.lines {
			t := s.tracks[l.track]
			one := Placed{Component: t.component, Times: 1, title: s.scenario.TitleOf(t.component)}
			if read[j] != missingLine {
				one = s.lineWithoutStep(t, t.lines[read[j]])
				explained[[2]int{l.track, read[j]}] = true
			}
			one.Step = i
			one.Words = l.text
			written = append(written, one)
		}
	}
	for i, t := range s.tracks {
		for j, o := range t.lines {
			if !explained[[2]int{i, j}] {
				aside = append(aside, s.lineWithoutStep(t, o))
			}
		}
	}
	aside = append(aside, s.beyond...)
	slices.SortStableFunc(aside, func(a, b Placed) int {
		return cmp.Or(cmp.Compare(b.cost, a.cost), cmp.Compare(logs.Rank(b.Entry.Level), logs.Rank(a.Entry.Level)))
	})
	return written, aside
}

// lineWithoutStep returns a line of a track as a [Placed] without a step.
func (l *Lines) lineWithoutStep(t track, o observedLine) Placed {
	return Placed{Component: t.component, Entry: &o.entry, Times: o.times, title: l.scenario.TitleOf(t.component), cost: o.cost}
}
