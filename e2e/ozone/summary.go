package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/internal/compared"
)

// fixedSuffix ends the name of a run that takes a preset of the bug with the patch.
const fixedSuffix = "-fixed"

// load reads the recording of a suite from below a folder.
func (s *suite) load(folder string) (recording, error) {
	text, err := os.ReadFile(filepath.Join(folder, s.dataFile()))
	if err != nil {
		return recording{}, err
	}
	return parseRecording(string(text))
}

// review compares all recordings of a report with its model, and returns the text of compared.txt.
// The error lists each recording that is absent or reads too little, each difference that is not
// known, and each known one that is gone.
func (r *report) review(folder string) (string, error) {
	var failures []error
	var listed []compared.Run
	total := tally{known: map[string]int{}, runs: map[string]int{}}
	for _, s := range r.suites {
		rec, err := s.load(folder)
		if err != nil {
			failures = append(failures, err)
			continue
		}
		res, err := r.compare(rec, asRecorded)
		if err = errors.Join(err, res.unexplained(), r.unread(res)); err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", s.name(), err))
		}
		total.add(s, rec, res)
		listed = append(listed, s.outcomes(rec, res)...)
	}
	return r.summary(total, listed), errors.Join(append(failures, r.unseen(total.known))...)
}

// tally sums up the recordings of a report.
type tally struct {
	builds           []string
	runs, known      map[string]int // by build, and by reason
	patched, changes int
}

func (t *tally) add(s *suite, rec recording, res result) {
	if !slices.Contains(t.builds, rec.version) {
		t.builds = append(t.builds, rec.version)
	}
	t.runs[rec.version] += len(rec.runs)
	if t.changes += res.changes; s.isPatched {
		t.patched += len(rec.runs)
	}
	for reason, runs := range res.known {
		t.known[reason] += runs
	}
}

// summary returns the paragraphs of the report's page, one on a line.
func (r *report) summary(total tally, listed []compared.Run) string {
	var builds []string
	for _, build := range total.builds {
		builds = append(builds, sentences.Count(total.runs[build], "run", "runs")+" beside Ozone "+build)
	}
	outcome := "No value differs."
	if len(r.known) > 0 {
		outcome = "They agree, except for " + sentences.Count(len(r.known), "known difference", "known differences") + "."
	}
	lines := []string{
		fmt.Sprintf("This model went through %s, %d of them with a fix. The two were compared after each step, and those steps changed %s. %s",
			strings.Join(builds, " and "), total.patched, sentences.Count(total.changes, "value", "values"), outcome),
		"Real: " + r.real,
		"Fixes: hooks in Ozone's methods, which are our rendering of the report's prose, and not its attachment. " + r.hooks,
		"Mocked: " + r.mocked, "Not run: " + r.notRun,
	}
	for _, k := range r.known {
		lines = append(lines, fmt.Sprintf("Differs in %s: %s", sentences.Count(total.known[k.reason], "run", "runs"), k.reason))
	}
	return strings.Join(append(lines, compared.Lines(listed)...), "\n") + "\n"
}

// outcomes returns what a recording says about the presets. Rules are judged in the model, so only a
// run in which Ozone agreed with it to the end can reproduce a preset.
func (s *suite) outcomes(rec recording, res result) []compared.Run {
	var all []compared.Run
	entry := func(name string) compared.Run {
		return compared.Run{Preset: name, Build: "Ozone " + rec.version, Patched: s.isPatched}
	}
	for _, p := range s.scenario.Presets {
		u, schedule, _ := s.scenario.Preset(p.Name)
		events := strings.Split(s.scenario.Codes(schedule), ".")
		isHarmful := s.harms(u, events, p.Headline)
		endsWith := func(seen run, harm bool) bool {
			return !res.parted[seen.name] && s.harms(s.setup(seen.setup), seen.events(), p.Headline) == harm
		}
		if seen, ok := rec.find(p.Name + fixedSuffix); ok && endsWith(seen, false) && s.harms(s.setup(u.Words()), events, p.Headline) {
			fixed := entry(p.Name)
			fixed.Fixed = true
			all = append(all, fixed)
		}
		own := entry(p.Name)
		seen, wasRun := rec.find(p.Name)
		wasRun = wasRun && slices.Equal(s.versions(u), s.versions(s.setup(seen.setup)))
		own.Reproduced = wasRun && endsWith(seen, isHarmful) && s.tookAll(seen, events)
		for _, other := range s.standIns {
			if seen, ok := rec.find(other.run); ok && other.preset == p.Name && !own.Reproduced && s.hasCode(u) {
				wasRun, own.Reproduced, own.Change = true, endsWith(seen, isHarmful), other.change
			}
		}
		if wasRun {
			all = append(all, own)
		}
	}
	bug, _ := s.scenario.ReportPreset()
	for _, name := range s.harmfulSetups {
		if seen, ok := rec.find(name); ok {
			own := entry(name)
			own.Reproduced = !res.parted[name] && s.harms(s.setup(name), seen.events(), bug.Headline)
			all = append(all, own)
		}
	}
	return all
}

// harms reports whether some events break a rule of the model. A liveness rule counts if it is not
// met at their end.
func (r *report) harms(u engine.Setup, events []string, rule string) bool {
	w := newWalker(r, u)
	var last engine.Verdict
	for _, code := range events {
		w.do(code)
		verdicts := w.machine.Check(w.state)
		if last = verdicts[slices.IndexFunc(verdicts, func(v engine.Verdict) bool { return v.Property == rule })]; last.Outcome == engine.Broken {
			return true
		}
	}
	return last.Kind == engine.KindEventually && last.Reason != ""
}

// tookAll reports whether each of some events happened in a run, at least as often.
func (r *report) tookAll(seen run, events []string) bool {
	left := seen.events()
	for _, code := range events {
		i := slices.Index(left, code)
		if i < 0 {
			return false
		}
		left = slices.Delete(left, i, i+1)
	}
	return true
}
