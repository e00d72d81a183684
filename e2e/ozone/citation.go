package main

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"interleave/engine/report/conformance"
)

// citableRuns holds the runs in which Ozone agreed with the model to the end, by names such as "report" and
// "patched/limit". Such a name stands for the runs on master and on the release, in that order.
// "master/report" stands only for the first.
type citableRuns map[string][]citableRun

type citableRun struct {
	run
	build     string
	isRealFix bool
}

func (all citableRuns) add(s *suite, rec recording, res comparison) {
	for _, seen := range rec.runs {
		if res.diverged[seen.name] {
			continue
		}
		for _, prefix := range slices.Compact([]string{s.variantName(), s.fixName()}) {
			name := path.Join(prefix, seen.name)
			all[name] = append(all[name], citableRun{seen, rec.buildNames(), s.realFix != ""})
		}
	}
}

// resolve returns the recording that a line of answer.txt cites. A citation is the name of a run followed by
// CELL=VALUE pairs. It takes the preferred build if that has the run, and otherwise the newest code that had those values.
func (all citableRuns) resolve(citation, preferredBuild string) (conformance.Recording, error) {
	name, rest, _ := strings.Cut(citation, " ")
	runs := all[name]
	values := strings.Fields(rest)
	switch {
	case runs == nil:
		return conformance.Recording{}, fmt.Errorf("answer.txt cites the run %s, which is not recorded or differs from the model", name)
	case len(values) == 0:
		return conformance.Recording{}, fmt.Errorf("answer.txt cites the run %s without a value: add CELL=VALUE", name)
	case !runs[0].isTimed() && strings.Contains(rest, "=pending"):
		return conformance.Recording{}, fmt.Errorf("answer.txt cites a pending write of the run %s, in which the driver did not wait: cite a timed run", name)
	}
	if i := slices.IndexFunc(runs, func(r citableRun) bool { return r.build == preferredBuild }); i >= 0 {
		runs = runs[i : i+1]
	}
	for _, seen := range runs {
		if step := seen.findValues(values); step > 0 {
			return conformance.Recording{
				Citation:  citation,
				Build:     seen.build,
				Setup:     seen.setup,
				Events:    seen.joinedEventCodes(),
				Step:      step,
				IsRealFix: seen.isRealFix,
			}, nil
		}
	}
	return conformance.Recording{}, fmt.Errorf("answer.txt cites %s, which Ozone had at no step of the run %s", rest, name)
}

// findValues returns the number of events after which Ozone last went from not having all the values to having
// them, or 0.
func (r run) findValues(values []string) int {
	found := 0
	events := 0
	hadValues := false
	for _, s := range r.steps {
		if !s.isRefused {
			events += len(s.codes)
		}
		hasValues := s.cells.hasAll(values)
		if hasValues && !hadValues {
			found = events
		}
		hadValues = hasValues
	}
	return found
}

// hasAll reports whether c has every given CELL=VALUE pair, such as "om1/flushed=4".
func (c cells) hasAll(pairs []string) bool {
	return !slices.ContainsFunc(pairs, func(pair string) bool {
		key, want, _ := strings.Cut(pair, "=")
		got, wasRead := c[key]
		return !wasRead || got != want
	})
}

// resolveAll returns the recordings that the lines "recorded" and "control" of an answer.txt cite. A control is
// taken from the build of the line "recorded" above it, if that build has it.
func (all citableRuns) resolveAll(answer string) ([]conformance.Recording, error) {
	var found []conformance.Recording
	var failures []error
	lastBuild := ""
	for line := range strings.Lines(answer) {
		key, citation, _ := strings.Cut(strings.TrimSpace(line), " ")
		if key != "recorded" && key != "control" {
			continue
		}
		if key == "recorded" {
			lastBuild = ""
		}
		cited, err := all.resolve(citation, lastBuild)
		if err != nil {
			failures = append(failures, err)
			continue
		}
		lastBuild = cited.Build
		found = append(found, cited)
	}
	return found, errors.Join(failures...)
}
