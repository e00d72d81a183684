package match

import (
	"context"
	"errors"
	"fmt"

	"interleave/engine"
	"interleave/engine/match/logs"
	"interleave/engine/symptom"
)

// Lines holds the lines of some logs that a scenario knows.
type Lines struct {
	scenario *engine.Scenario
	forms    knownForms
	model    components
	cluster
	plays      map[string]string // the model's component that stands for each node, if any
	records    []record          // the known lines about the chosen subjects, log by log
	choices    []Choice
	diagnosis  symptom.Diagnosis
	lacksLogs  bool // see [Found.LacksLogs]
	fallsShort bool // see [Found.FallsShort]
	tracks     []track
	beyond     []Placed         // lines that the search does not even try to explain
	skew       int64            // milliseconds
	numbers    map[string]int32 // see lineID
	Yield      func()           // if not nil, it is called often during a search, so that other work gets a turn
}

// Written is a log and the component that wrote it.
type Written struct {
	Component string
	Log       logs.Log
}

// mostLogs is the largest number of logs that a run can explain. The audit log of a component
// counts as one more.
const mostLogs = 8

// CanMatch returns an error unless the anchors of a scenario describe log lines.
func CanMatch(s *engine.Scenario) error {
	_, err := newVocabulary(s)
	return err
}

// Of finds the lines of some logs that a scenario knows. skew is the largest difference between the logs' clocks,
// in milliseconds. about names buckets, containers, snapshots or keys, and lines about others of their kind are
// left out. Without about, Of takes the most suspicious of several buckets or containers.
func Of(s *engine.Scenario, written []Written, skew int64, about ...string) (*Lines, error) {
	words, err := newVocabulary(s)
	if err != nil {
		return nil, err
	}
	if len(written) == 0 {
		return nil, errNoLog
	}
	l := &Lines{scenario: s, model: loggingComponents(s), cluster: cluster{written: written}, skew: skew}
	if err := l.prepareForSearch(words, about); err != nil {
		return nil, err
	}
	return l, nil
}

var errNoLog = errors.New("every log is empty")

// prepareForSearch finds the known lines of the logs, judges them, and prepares them for a search.
func (l *Lines) prepareForSearch(words *vocabulary, about []string) error {
	l.forms = words.forms
	l.numbers = map[string]int32{}
	for _, w := range l.written {
		for i, e := range w.Log.Entries {
			for _, r := range words.parseRecords(e) {
				r.component = w.Component
				r.ordinal = i
				l.records = append(l.records, r)
			}
		}
	}
	l.addMissingVolumes()
	l.notes = append(l.notes, l.noteMixedHosts()...)
	if err := l.diagnoseAndChooseSubject(about); err != nil {
		return err
	}
	l.plays = l.mapNodesToComponents()
	l.buildTracks(words)
	if len(l.tracks) > mostLogs {
		return fmt.Errorf("these are %d logs: give at most %d", len(l.tracks), mostLogs)
	}
	return nil
}

// lineID returns a number that is the same for lines with the same form and values.
func (l *Lines) lineID(s parsedLine) int32 {
	key := fmt.Sprintf("%d %q", s.form, s.values)
	id, known := l.numbers[key]
	if !known {
		id = int32(len(l.numbers))
		l.numbers[key] = id
	}
	return id
}

// Counts says how many lines of a component's log the scenario knows, and how many it does not know.
type Counts struct {
	Component string `json:"component" says:"that logs it"`
	Known     int    `json:"known" says:"lines that the scenario knows"`
	Unknown   int    `json:"unknown" says:"entries that were left out"`

	title string `json:"-"`
}

// Counts returns the numbers of known and other lines in each log.
func (l *Lines) Counts() []Counts {
	known := map[string]int{}
	for i, r := range l.records {
		if i == 0 || r.component != l.records[i-1].component || r.ordinal != l.records[i-1].ordinal {
			known[r.component]++
		}
	}
	var all []Counts
	for _, w := range l.written {
		n := known[w.Component]
		all = append(all, Counts{w.Component, n, len(w.Log.Entries) + w.Log.Others - n, l.scenario.TitleOf(w.Component)})
	}
	return all
}

// Limits end a search that would take too long.
type Limits struct {
	States int // states of the model
	Places int // pairs of a model state and the positions reached in the logs
}

// DefaultLimits take about a gigabyte at most.
var DefaultLimits = Limits{States: 400_000, Places: 2_000_000}

// Limit is the limit that ended a search.
type Limit string

// The limits that can end a search.
const (
	NoLimit    Limit = ""
	TimeLimit  Limit = "time"
	StateLimit Limit = "states"
	PlaceLimit Limit = "places"
)

// Result holds what a search of one setup has found.
type Result struct {
	Setup  engine.Setup
	States int   // the number of model states that were visited
	Places int   // the number of visited pairs of a model state and positions in the logs
	Limit  Limit // what cut the search; NoLimit: it is complete
	Least  int   // a lower bound on the lines that a best schedule writes and the logs lack
	Fit    *Fit  // nil if no schedule was found that explains the lines of the failure
	Stops  []Stop
}

// Find searches a setup for the schedules that fit best. It ends soon after ctx.
func (l *Lines) Find(ctx context.Context, setup engine.Setup, limits Limits) Result {
	return l.Best(ctx, []engine.Setup{setup}, limits).Result
}
