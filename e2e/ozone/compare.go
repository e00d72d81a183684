package main

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/engine"
)

// canHappenKey is the key of a difference in which Ozone and the model disagree on whether an event
// can happen.
const canHappenKey = "can happen"

// automaticKey is the key of a difference in which the model takes other events by itself than the recorded step has.
// Those events were planned and not observed, so only the values of the step show what Ozone did.
const automaticKey = "automatic events"

// difference is a value that Ozone and the model disagree on.
type difference struct {
	run               run // up to the step with the difference
	setup             engine.Setup
	action            string // of that step
	key, ozone, model string
	cells             cells // of the model
}

func (d difference) String() string {
	last := d.run.steps[len(d.run.steps)-1]
	where := fmt.Sprintf("run %s (%s %s), at %s", d.run.name, d.run.setup, d.run.joinedEventCodes(), last.codes[0])
	return fmt.Sprintf("%s: %s is %q in Ozone, and %q in the model", where, d.key, d.ozone, d.model)
}

// knownDifference is a way in which the model differs from Ozone on purpose.
type knownDifference struct {
	// reason says what Ozone does and the model does not, in a sentence for the report's page.
	reason  string
	matches func(d difference) bool
	// isOnlyOnMaster is true if the release agrees with the model.
	isOnlyOnMaster bool
	// isTemporary reports whether Ozone and the model will agree again. If not, or if it is nil, the rest of
	// the run is not compared.
	isTemporary func(d difference) bool
}

// comparison holds the counts and the differences from comparing a recording with the model.
type comparison struct {
	values    int             // counts each cell again after each step
	changes   int             // the compared values that their step has changed
	changed   map[string]bool // the keys of the cells that changed
	known     map[string]int  // the number of runs with a known difference, by its reason
	unknown   []difference    // the first unknown differences of each run
	diverged  map[string]bool // the runs whose rest was not compared
	emptyRuns []string        // the runs in which no value was compared
}

// compareRecording replays a recording on the machines that build returns for its setups, and
// compares the values after each step.
func (s *suite) compareRecording(rec recording, build func(engine.Setup) (engine.Machine, error)) (comparison, error) {
	total := comparison{changed: map[string]bool{}, known: map[string]int{}, diverged: map[string]bool{}}
	for _, seen := range rec.runs {
		u, err := s.scenario.Setup(seen.setup)
		if err != nil {
			return total, err
		}
		m, err := build(u)
		if err != nil {
			return total, err
		}
		s.compareRun(seen, newWalkerOnMachine(s.report, u, m), &total)
	}
	return total, nil
}

// compareRun compares one recorded run with the model, and adds the findings to total. It stops
// where the two diverge.
func (s *suite) compareRun(seen run, model *walker, total *comparison) {
	met := map[string]bool{}
	valuesBefore := total.values
	before := model.driverCells()
	for i := range seen.steps {
		haveParted := false
		var differences []difference
		differences, before = compareStep(run{seen.name, seen.setup, seen.steps[:i+1]}, model, before, total)
		for _, d := range differences {
			k := slices.IndexFunc(s.known, func(k knownDifference) bool { return s.mayHave(k) && k.matches(d) })
			if k < 0 {
				total.unknown = append(total.unknown, d)
			} else {
				met[s.known[k].reason] = true
			}
			if !haveParted {
				isTemporary := k >= 0 && s.known[k].isTemporary != nil && s.known[k].isTemporary(d)
				haveParted = !isTemporary
			}
		}
		if haveParted {
			total.diverged[seen.name] = true
			break
		}
	}
	if total.values == valuesBefore && !total.diverged[seen.name] {
		total.emptyRuns = append(total.emptyRuns, seen.name)
	}
	for reason := range met {
		total.known[reason]++
	}
}

// mayHave reports whether a known difference can occur on all builds of the suite.
func (s *suite) mayHave(k knownDifference) bool { return !k.isOnlyOnMaster || s.code == onMaster }

// compareStep applies the first event of the last step of seen to the model, followed by the model's own automatic
// events, and compares the result with Ozone's. before holds the model's cells before that step.
// It returns the differences, and the model's cells after the step.
func compareStep(seen run, model *walker, before cells, total *comparison) ([]difference, cells) {
	s := seen.steps[len(seen.steps)-1]
	taken, happened := model.takeStep(s.codes[0])
	d := difference{run: seen, setup: model.setup, action: model.mustFindEvent(s.codes[0]).Action, cells: model.driverCells()}
	if happened == s.isRefused {
		d.key = canHappenKey
		d.ozone = fmt.Sprint(!s.isRefused)
		d.model = fmt.Sprint(happened)
		return []difference{d}, d.cells
	}
	var all []difference
	if !slices.Equal(taken, s.codes) {
		d.key = automaticKey
		d.ozone = strings.Join(s.codes[1:], ".")
		d.model = strings.Join(taken[1:], ".")
		all = append(all, d)
	}
	for _, key := range slices.Sorted(maps.Keys(s.cells)) {
		d.key = key
		d.ozone = s.cells[key]
		d.model = d.cells[key]
		if d.model == unknownValue {
			continue
		}
		total.values++
		if d.ozone != d.model {
			all = append(all, d)
		} else if d.model != before[key] && before[key] != unknownValue {
			total.changes++
			total.changed[key] = true
		}
	}
	return all, d.cells
}

// checkUnknownDifferences returns an error that lists the unknown differences and the runs in which
// no value was compared, or nil.
func (c comparison) checkUnknownDifferences() error {
	const most = 40
	var all []error
	for _, d := range c.unknown[:min(len(c.unknown), most)] {
		all = append(all, errors.New(d.String()))
	}
	if len(c.unknown) > most {
		all = append(all, fmt.Errorf("and %d more differences", len(c.unknown)-most))
	}
	if c.emptyRuns != nil {
		all = append(all, fmt.Errorf("no value was compared in these runs: %s", strings.Join(c.emptyRuns, ", ")))
	}
	return errors.Join(all...)
}

// checkRequiredCellsChanged returns an error that lists the cells of mustRead that changed in no
// compared run, or nil.
func (r *report) checkRequiredCellsChanged(res comparison) error {
	missing := slices.DeleteFunc(slices.Clone(r.mustRead), func(key string) bool { return res.changed[key] })
	if len(missing) > 0 {
		return fmt.Errorf("no run shows a change of these cells: %s", strings.Join(missing, ", "))
	}
	return nil
}

// checkKnownDifferencesOccur returns an error that lists the known differences that occurred in no
// run, or nil. met counts the runs by reason.
func (r *report) checkKnownDifferencesOccur(met map[string]int) error {
	var all []error
	for _, k := range r.known {
		if met[k.reason] == 0 {
			all = append(all, fmt.Errorf("no run has this known difference any more: %s", k.reason))
		}
	}
	return errors.Join(all...)
}
