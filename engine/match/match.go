// Package match finds the schedules that fit a cluster's log.
//
// A model's events write lines in Ozone's words, and the forms beside a
// scenario's anchors say which of their values mean what. A schedule fits when it
// writes every line that was read and known, each log's in its order, and
// between logs in one that the clocks allow. Lines that it writes and no log has
// are missing; the fewer the better. Values of a cluster stand for those of the
// model by maps that are found on the way.
package match

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"interleave/engine"
	"interleave/engine/logs"
)

// Lines are those of some logs that a scenario knows.
type Lines struct {
	scenario *engine.Scenario
	forms    known
	tracks   []track
	skew     int64 // milliseconds
	numbers  map[string]int32
	choices  []Choice
	Yield    func() // called often during a search, so that others have their turn; nil: there are none
}

// Written is a log and the component that wrote it.
type Written struct {
	Component string
	Log       logs.Log
}

// CanMatch returns an error unless the anchors of a scenario describe log lines.
func CanMatch(s *engine.Scenario) error {
	forms, err := formsOf(s.Anchors)
	if err == nil && len(forms) == 0 {
		err = errors.New("the model of " + s.ID + " knows no log lines of its system, so no log can be matched")
	}
	return err
}

// Of reads the lines of logs, whose clocks differ by so many milliseconds at most. With about, it leaves out
// lines about other buckets, containers, snapshots and keys. It fails when no line is known.
func Of(s *engine.Scenario, written []Written, skew int64, about ...string) (*Lines, error) {
	forms, err := formsOf(s.Anchors)
	if err != nil || len(forms) == 0 {
		return nil, CanMatch(s)
	}
	if len(written) > MostLogs {
		return nil, fmt.Errorf("these are %d logs: give at most %d", len(written), MostLogs)
	}
	l := &Lines{scenario: s, forms: forms, skew: skew, numbers: map[string]int32{}}
	sum := 0
	for _, w := range written {
		l.tracks = append(l.tracks, trackOf(w, forms))
		sum += len(l.tracks[len(l.tracks)-1].lines)
	}
	if sum == 0 {
		return nil, errors.New("no line is one that " + s.ID + " knows: viz anchors " + s.ID + " lists those")
	}
	if err := l.choose(about); err != nil {
		return nil, err
	}
	for i := range l.tracks {
		t := &l.tracks[i]
		t.fold(l.number)
		t.apart = l.apart(*t)
		if len(t.lines) > math.MaxUint16 {
			return nil, fmt.Errorf("the log of %s has %d lines that %s knows: cut out the time that matters, at most %d are matched", t.component, len(t.lines), s.ID, math.MaxUint16)
		}
	}
	return l, nil
}

// number gives equal lines equal numbers.
func (l *Lines) number(s said) int32 {
	key := fmt.Sprintf("%d %q", s.form, s.values)
	id, known := l.numbers[key]
	if !known {
		id = int32(len(l.numbers))
		l.numbers[key] = id
	}
	return id
}

// Counts says of a component's log how many lines are known and how many are
// not.
type Counts struct {
	Component string `json:"component" says:"that logs it"`
	Known     int    `json:"known" says:"lines that the scenario knows"`
	Unknown   int    `json:"unknown" says:"entries that were left out"`
}

// Counts are those of each log.
func (l *Lines) Counts() []Counts {
	var all []Counts
	for _, t := range l.tracks {
		all = append(all, Counts{t.component, t.known, t.unknown})
	}
	return all
}

// Limits end a search that would take too long.
type Limits struct {
	States int // of the model
	Places int // states together with how far the logs are read
}

// DefaultLimits take about a gigabyte at most.
var DefaultLimits = Limits{States: 400_000, Places: 2_000_000}

// Bound is the limit that ended a search.
type Bound string

// The bounds.
const (
	NoBound     Bound = ""
	BoundTime   Bound = "time"
	BoundStates Bound = "states"
	BoundPlaces Bound = "places"
)

// Result is what a search of one setup has found.
type Result struct {
	Setup  engine.Setup
	States int   // of the model that were looked at
	Places int   // states together with how far the logs are read
	Bound  Bound // what cut the search; NoBound: it is complete
	Least  int   // lines that the logs lack for any schedule of this setup to fit, at least
	Fit    *Fit  // nil: none was found
	Stops  []Stop
}

// Find searches a setup for the schedules that fit. Where a limit ends that before there
// is one, it looks for any, as far again. It ends soon after ctx.
func (l *Lines) Find(ctx context.Context, setup engine.Setup, limits Limits) Result {
	p := l.product(setup, limits)
	r := Result{Setup: setup, Bound: p.search(ctx)}
	r.States, r.Places, r.Least = len(p.states.all), len(p.all), int(p.least)
	switch {
	case len(p.ends) > 0:
		r.Fit = p.fit(r.Bound == NoBound)
	case r.Bound != NoBound:
		p = l.product(setup, limits)
		p.hasty, p.queue.hasty = true, true
		if p.search(ctx); len(p.ends) > 0 {
			r.Fit = p.fit(false)
		}
	}
	if r.Fit == nil {
		r.Stops = p.stops()
		return r
	}
	r.Fit.Fewest = r.Fit.Missing <= r.Least
	return r
}

// product is a search that has not begun.
func (l *Lines) product(setup engine.Setup, limits Limits) *product {
	p := &product{Lines: l, limits: limits, maps: newMaps(l.forms), ids: map[place]int32{}}
	p.states = newStates(setup.Machine(), l.forms, p.says)
	p.far = furthest{writers: map[writer][]int{}, notes: map[blocked]note{}}
	return p
}

// says reads a line of the model. It does not count where its component has no
// log, or one without lines of its level or of a release that does not write it.
func (p *product) says(l engine.LogLine) (line, bool) {
	i := slices.IndexFunc(p.tracks, func(t track) bool { return t.component == l.Component })
	if l.Level == engine.Note || i < 0 || logs.Rank(string(l.Level)) < p.tracks[i].least {
		return line{}, false
	}
	s, ok := p.forms.model(l.Class, string(l.Level), l.Text)
	if !ok || p.forms[s.form].written&p.tracks[i].in != p.tracks[i].in { // a release that may have written the log lacks it
		return line{}, false
	}
	return line{said: s, id: p.number(s), track: i}, true
}
