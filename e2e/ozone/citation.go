package main

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"interleave/engine/report/compared"
)

// citableRuns holds the runs in which Ozone agreed with the model to the end, by names such as
// "report" and "patched/limit".
type citableRuns map[string]citableRun

type citableRun struct {
	run
	build string
}

func (all citableRuns) add(s *suite, rec recording, res comparison) {
	for _, seen := range rec.runs {
		if !res.diverged[seen.name] {
			all[path.Join(s.variantName(), seen.name)] = citableRun{seen, "Ozone " + rec.version}
		}
	}
}

// resolve returns the recording that a line of answer.txt cites. A citation is the name of a run followed by
// CELL=VALUE pairs. The recording's Step is the last step at which Ozone went from not having all those
// values to having them.
func (all citableRuns) resolve(citation string) (compared.Recording, error) {
	name, rest, _ := strings.Cut(citation, " ")
	seen, ok := all[name]
	values := strings.Fields(rest)
	found := compared.Recording{Citation: citation, Build: seen.build, Setup: seen.setup, Events: seen.joinedEventCodes()}
	switch {
	case !ok:
		return found, fmt.Errorf("answer.txt cites the run %s, which is not recorded or differs from the model", name)
	case len(values) == 0:
		return found, fmt.Errorf("answer.txt cites the run %s without a value: add CELL=VALUE", name)
	case !seen.isTimed() && strings.Contains(rest, "=pending"):
		return found, fmt.Errorf("answer.txt cites a pending write of the run %s, in which the driver did not wait: cite a timed run", name)
	}
	events := 0
	hadValues := false
	for _, s := range seen.steps {
		if !s.isRefused {
			events += len(s.codes)
		}
		hasValues := s.cells.hasAll(values)
		if hasValues && !hadValues {
			found.Step = events
		}
		hadValues = hasValues
	}
	if found.Step == 0 {
		return found, fmt.Errorf("answer.txt cites %s, which Ozone had at no step of the run %s", rest, name)
	}
	return found, nil
}

// hasAll reports whether c has every given CELL=VALUE pair, such as "om1/flushed=4".
func (c cells) hasAll(pairs []string) bool {
	return !slices.ContainsFunc(pairs, func(pair string) bool {
		key, want, _ := strings.Cut(pair, "=")
		got, wasRead := c[key]
		return !wasRead || got != want
	})
}

// listCitations returns what the lines "recorded" and "control" of an answer.txt cite.
func listCitations(answer string) []string {
	var all []string
	for line := range strings.Lines(answer) {
		if key, citation, _ := strings.Cut(strings.TrimSpace(line), " "); key == "recorded" || key == "control" {
			all = append(all, citation)
		}
	}
	return all
}
