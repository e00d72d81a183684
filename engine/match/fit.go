package match

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/logs"
)

// Fit is a schedule that fits, and what holds in all that fit as well.
type Fit struct {
	Schedule engine.Schedule
	Lines    []Placed
	Missing  int      // lines that the schedule writes and the logs lack
	SetAside []Placed // lines of the logs that the schedule does not explain, the gravest first
	Fewest   bool     // no schedule of this setup fits better
	Values   []Value  // what the cluster has in place of the model's values
	Unlogged []string // titles of the nodes of the run of which there is no log
	// Every says that all schedules that fit as well were found: Only and
	// Properties rest on it.
	Every      bool
	Only       bool // this is the only one
	Properties []Judged

	search *search
	ends   []end // of all that were found, or of this one
}

// Placed is a line that an event of the schedule writes, or one that is set aside.
type Placed struct {
	Step      int // from 1; 0: the line is set aside
	Component string
	Entry     *logs.Entry // nil: the log lacks it
	Times     int         // how many equal lines of the log it stands for
	Words     string      // of the line as the model writes it

	title string // of the component
	cost  int32  // of setting it aside
}

// Judged is an always-property on the schedules that fit.
type Judged struct {
	Name   string
	Title  string
	Broken Share
	// Other is a schedule that fits and differs from the first in this property,
	// with Broken Some.
	Other engine.Schedule
	Tell  *Tell // what would tell the two apart; nil: no line does
}

// Share is how many of the schedules that fit break a property.
type Share string

// The shares.
const (
	None Share = "none" // up to the last line that they explain; it is no promise for the time after it
	Some Share = "some"
	All  Share = "all"
)

// Stop is the best schedule where none fits, because it does not explain a line of the failure.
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

// fit returns the best schedule, with what is said of all if the search is complete.
func (s *search) fit() *Fit {
	way := s.way(slices.MinFunc(s.ends, func(a, b int32) int { return cmp.Compare(s.all[a].events, s.all[b].events) }))
	f := &Fit{Every: s.isComplete(), Fewest: s.cut >= s.cost, search: s}
	if f.Every {
		c := s.candidates()
		way = c.around(func(int32) bool { return false })
		f.Only, f.Properties, f.ends = c.only(), c.judge(way), c.endings()
	} else {
		f.ends = []end{s.endOf(way)}
	}
	f.Schedule, f.Values = s.events(way), s.maps.all[s.all[way[len(way)-1]].values]
	f.Lines, f.SetAside = s.placed(way)
	for _, l := range f.Lines {
		if l.Entry == nil {
			f.Missing++
		}
	}
	return f
}

// stopsOf returns the lines of the failure that a schedule sets aside, with a reason.
func (s *search) stopsOf(f *Fit, why string) []Stop {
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

// way returns the best way to a place, from the first one.
func (s *search) way(n int32) []int32 {
	var way []int32
	for ; n >= 0; n = s.all[n].parent {
		way = append(way, n)
	}
	slices.Reverse(way)
	return way
}

func (s *search) endOf(way []int32) end {
	return end{s.states.all[s.all[way[len(way)-1]].state], way}
}

// events returns those that lead from place to place.
func (s *search) events(way []int32) engine.Schedule {
	schedule := engine.Schedule{}
	for i := 1; i < len(way); i++ {
		event, _ := s.between(way[i-1], way[i])
		schedule = append(schedule, s.states.machine.Events()[event.event].Event)
	}
	return schedule
}

// between returns the event of the cheapest move from one place to the next, and the positions of its lines.
func (s *search) between(from, to int32) (event step, read []int) {
	least := int32(never)
	for _, one := range s.states.from(s.all[from].state) {
		s.write(move{place: s.all[from].place}, one, func(m move) {
			if m.place == s.all[to].place && m.cost < least {
				event, read, least = one, slices.Clone(m.read), m.cost
			}
		})
	}
	return event, read
}

// placed returns the lines that the events of a way write, and those that it sets aside.
func (s *search) placed(way []int32) (written, aside []Placed) {
	explained := map[[2]int]bool{} // by track and position
	for i := 1; i < len(way); i++ {
		event, read := s.between(way[i-1], way[i])
		for j, l := range event.lines {
			t := s.tracks[l.track]
			one := Placed{Component: t.component, Times: 1, title: s.scenario.TitleOf(t.component)}
			if read[j] != lacking {
				one, explained[[2]int{l.track, read[j]}] = s.place(t, t.lines[read[j]]), true
			}
			one.Step, one.Words = i, l.text
			written = append(written, one)
		}
	}
	for i, t := range s.tracks {
		for j, o := range t.lines {
			if !explained[[2]int{i, j}] {
				aside = append(aside, s.place(t, o))
			}
		}
	}
	aside = append(aside, s.beyond...)
	slices.SortStableFunc(aside, func(a, b Placed) int {
		return cmp.Or(cmp.Compare(b.cost, a.cost), cmp.Compare(logs.Rank(b.Entry.Level), logs.Rank(a.Entry.Level)))
	})
	return written, aside
}

// place returns a line of a track that has no step yet.
func (l *Lines) place(t track, o observed) Placed {
	return Placed{Component: t.component, Entry: &o.entry, Times: o.times, title: l.scenario.TitleOf(t.component), cost: o.cost}
}
