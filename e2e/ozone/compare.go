package main

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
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
	events, refused, values int
	known                   map[string]int // the number of runs with a known difference, by its reason
	other                   []difference   // the first ones of each run
}

// compare replays a recording on the machines that build returns for its setups.
func (r *report) compare(rec recording, build func(engine.Setup) (engine.Machine, error)) (result, error) {
	total := result{known: map[string]int{}}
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
	met := map[string]bool{}
	for i := range seen.steps {
		haveParted := false
		differences := r.compareStep(run{seen.name, seen.setup, seen.steps[:i+1]}, model, total)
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
			break
		}
	}
	for reason := range met {
		total.known[reason]++
	}
}

// compareStep takes the last step of a run in the model, and returns the differences after it.
func (r *report) compareStep(seen run, model *walker, total *result) []difference {
	s := seen.steps[len(seen.steps)-1]
	happened := model.follow(s.codes)
	d := difference{run: seen, setup: model.setup, action: model.event(s.codes[0]).Action, cells: model.cells()}
	if happened == s.isRefused {
		d.key, d.ozone, d.model = happens, fmt.Sprint(!s.isRefused), fmt.Sprint(happened)
		return []difference{d}
	}
	if total.events++; s.isRefused {
		total.refused++
	}
	if r.respell != nil {
		r.respell(d.cells)
	}
	var all []difference
	for _, key := range slices.Sorted(maps.Keys(s.cells)) {
		if d.key, d.ozone, d.model = key, s.cells[key], d.cells[key]; d.model == unknown {
			continue
		}
		if total.values++; d.ozone != d.model {
			all = append(all, d)
		}
	}
	return all
}

// unexplained returns an error that lists the differences which are not known, or nil.
func (res result) unexplained() error {
	const most = 40
	var all []error
	for _, d := range res.other[:min(len(res.other), most)] {
		all = append(all, errors.New(d.String()))
	}
	if len(res.other) > most {
		all = append(all, fmt.Errorf("and %d more differences", len(res.other)-most))
	}
	return errors.Join(all...)
}

// unseen returns an error that lists the known differences which a result does not have, or nil.
func (r *report) unseen(res result) error {
	var all []error
	for _, k := range r.known {
		if res.known[k.reason] == 0 {
			all = append(all, fmt.Errorf("no run has this known difference any more: %s", k.reason))
		}
	}
	return errors.Join(all...)
}

// summary returns the paragraphs of the report's page, one on a line.
func (r *report) summary(rec recording, res result) string {
	outcome := "No value differs."
	if len(r.known) > 0 {
		outcome = "They agree, except for " + sentences.Count(len(r.known), "known difference", "known differences") + "."
	}
	lines := []string{
		fmt.Sprintf("Ozone %s and this model went through the same %s, and %s were compared. %s",
			rec.version, sentences.Count(len(rec.runs), "run", "runs"), sentences.Count(res.values, "value", "values"), outcome),
		"Real: " + r.real, "Mocked: " + r.mocked, "Not run: " + r.notRun,
	}
	for _, k := range r.known {
		lines = append(lines, fmt.Sprintf("Differs in %s: %s", sentences.Count(res.known[k.reason], "run", "runs"), k.reason))
	}
	return strings.Join(lines, "\n") + "\n"
}
