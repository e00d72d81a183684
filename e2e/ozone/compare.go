package main

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/engine"
)

// happens is the key of a difference in whether an event can happen.
const happens = "can happen"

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
	return fmt.Sprintf("run %s (%s %s), at %s: %s is %q in Ozone, and %q in the model", d.run.name, d.run.setup, d.run.codes(), last.codes[0], d.key, d.ozone, d.model)
}

// knownDifference is a way in which the model differs from Ozone on purpose.
type knownDifference struct {
	// reason says what Ozone does and the model does not, in a sentence for the report's page.
	reason  string
	matches func(d difference) bool
	// passes reports whether Ozone and the model will agree again. If not, or if it is nil, the rest of
	// the run is not compared.
	passes func(d difference) bool
}

// result is the outcome of a comparison.
type result struct {
	values  int             // counts each cell again after each step
	changes int             // those of them that the step has changed
	changed map[string]bool // their cells
	known   map[string]int  // the number of runs with a known difference, by its reason
	other   []difference    // the first ones of each run
	parted  map[string]bool // the runs whose rest was not compared
	empty   []string        // the runs in which no value was compared
}

// compare replays a recording on the machines that build returns for its setups.
func (r *report) compare(rec recording, build func(engine.Setup) (engine.Machine, error)) (result, error) {
	total := result{changed: map[string]bool{}, known: map[string]int{}, parted: map[string]bool{}}
	for _, seen := range rec.runs {
		u, err := r.scenario.Setup(seen.setup)
		if err != nil {
			return total, err
		}
		m, err := build(u)
		if err != nil {
			return total, err
		}
		r.compareRun(seen, walkerOn(r, u, m), &total)
	}
	return total, nil
}

// compareRun adds a run to a result. It stops where Ozone and the model part.
func (r *report) compareRun(seen run, model *walker, total *result) {
	met, valuesBefore, before := map[string]bool{}, total.values, model.driverCells()
	for i := range seen.steps {
		haveParted := false
		var differences []difference
		differences, before = r.compareStep(run{seen.name, seen.setup, seen.steps[:i+1]}, model, before, total)
		for _, d := range differences {
			k := slices.IndexFunc(r.known, func(k knownDifference) bool { return k.matches(d) })
			if k < 0 {
				total.other = append(total.other, d)
			} else {
				met[r.known[k].reason] = true
			}
			haveParted = haveParted || k < 0 || r.known[k].passes == nil || !r.known[k].passes(d)
		}
		if haveParted {
			total.parted[seen.name] = true
			break
		}
	}
	if total.values == valuesBefore && !total.parted[seen.name] {
		total.empty = append(total.empty, seen.name)
	}
	for reason := range met {
		total.known[reason]++
	}
}

// compareStep takes the last step of a run in the model. It gets the model's cells from before that
// step, and returns the differences and the cells after it.
func (r *report) compareStep(seen run, model *walker, before cells, total *result) ([]difference, cells) {
	s := seen.steps[len(seen.steps)-1]
	happened := model.follow(s.codes)
	d := difference{run: seen, setup: model.setup, action: model.event(s.codes[0]).Action, cells: model.driverCells()}
	if happened == s.isRefused {
		d.key, d.ozone, d.model = happens, fmt.Sprint(!s.isRefused), fmt.Sprint(happened)
		return []difference{d}, d.cells
	}
	var all []difference
	for _, key := range slices.Sorted(maps.Keys(s.cells)) {
		if d.key, d.ozone, d.model = key, s.cells[key], d.cells[key]; d.model == unknown {
			continue
		}
		if total.values++; d.ozone != d.model {
			all = append(all, d)
		} else if d.model != before[key] && before[key] != unknown {
			total.changes, total.changed[key] = total.changes+1, true
		}
	}
	return all, d.cells
}

// unexplained returns an error that lists the differences which are not known, and the runs without
// a value, or nil.
func (res result) unexplained() error {
	const most = 40
	var all []error
	for _, d := range res.other[:min(len(res.other), most)] {
		all = append(all, errors.New(d.String()))
	}
	if len(res.other) > most {
		all = append(all, fmt.Errorf("and %d more differences", len(res.other)-most))
	}
	if res.empty != nil {
		all = append(all, fmt.Errorf("no value was compared in these runs: %s", strings.Join(res.empty, ", ")))
	}
	return errors.Join(all...)
}

// unread returns an error that lists the cells of mustRead of which a result has no change, or nil.
func (r *report) unread(res result) error {
	missing := slices.DeleteFunc(slices.Clone(r.mustRead), func(key string) bool { return res.changed[key] })
	if len(missing) > 0 {
		return fmt.Errorf("no run shows a change of these cells: %s", strings.Join(missing, ", "))
	}
	return nil
}

// unseen returns an error that lists the known differences which no run has met, or nil.
func (r *report) unseen(met map[string]int) error {
	var all []error
	for _, k := range r.known {
		if met[k.reason] == 0 {
			all = append(all, fmt.Errorf("no run has this known difference any more: %s", k.reason))
		}
	}
	return errors.Join(all...)
}
