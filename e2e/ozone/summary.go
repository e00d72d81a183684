package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/report/conformance"
	"interleave/engine/sentences"
)

// fixedSuffix ends the name of a run that replays one of the bug's presets with the patch applied.
const fixedSuffix = "-fixed"

// loadRecording reads the suite's recording from the testdata of a folder.
func (s *suite) loadRecording(folder string) (recording, error) {
	text, err := os.ReadFile(filepath.Join(folder, s.recordingFile()))
	if err != nil {
		return recording{}, err
	}
	return parseRecording(string(text))
}

// checkRecordings compares all recordings of a report with its model, and returns the text of
// compared.txt. The error lists missing recordings, required cells that never change, unknown
// differences, known ones that no longer occur, and false citations.
func (r *report) checkRecordings(folder string) (string, error) {
	var failures []error
	var listed []conformance.Run
	citable := citableRuns{}
	total := recordingTotals{known: map[string]int{}, runsByBuild: map[conformance.Build]int{}}
	for _, s := range r.suites {
		rec, err := s.loadRecording(folder)
		if err != nil {
			failures = append(failures, err)
			continue
		}
		res, err := s.compareRecording(rec, unchangedMachine)
		if err = errors.Join(err, res.checkUnknownDifferences(), r.checkRequiredCellsChanged(res)); err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", s.name(), err))
		}
		total.add(s, rec, res)
		citable.add(s, rec, res)
		if s.followUp == "" { // No preset has a follow-up.
			listed = append(listed, s.presetOutcomes(rec, res)...)
		}
	}
	text := r.summaryText(total, listed)
	cited, err := citable.resolveAll(r.scenario.AnswerText)
	for _, c := range cited {
		text += formatRecording(c) + "\n"
	}
	return text, errors.Join(append(failures, err, r.checkKnownDifferencesOccur(total.known))...)
}

// recordingTotals sums up the recordings of a report.
type recordingTotals struct {
	builds                 []conformance.Build
	runsByBuild            map[conformance.Build]int
	known                  map[string]int // the number of runs, by reason
	runs, patched, changes int            // A recording of two builds counts once.
}

func (t *recordingTotals) add(s *suite, rec recording, res comparison) {
	for _, b := range rec.builds {
		if !slices.Contains(t.builds, b) {
			t.builds = append(t.builds, b)
		}
		t.runsByBuild[b] += len(rec.runs)
	}
	t.runs += len(rec.runs)
	t.changes += res.changes
	if s.isPatched {
		t.patched += len(rec.runs)
	}
	for reason, runs := range res.known {
		t.known[reason] += runs
	}
}

// summaryText returns the paragraphs of the report's page, one on a line.
func (r *report) summaryText(total recordingTotals, listed []conformance.Run) string {
	var builds, declarations []string
	for _, b := range total.builds {
		builds = append(builds, sentences.Count(total.runsByBuild[b], "run", "runs")+" on "+spellOut(b))
		declarations = append(declarations, "Build: "+formatBuild(b))
	}
	outcome := "No value differs."
	if len(r.known) > 0 {
		outcome = "They agree, except for " + sentences.Count(len(r.known), "known difference", "known differences") + "."
	}
	lines := []string{
		fmt.Sprintf("This model went through %s beside real Ozone, %d of them with a fix. The two were compared after each step, and those steps changed %s. %s",
			sentences.Count(total.runs, "run", "runs"), total.patched, sentences.Count(total.changes, "value", "values"), outcome),
		"Code: " + strings.Join(builds, "; ") + ".",
		"Real: " + r.real,
		"Fixes: " + r.fixed,
		"Mocked: " + r.mocked,
		"Not run: " + r.notRun,
	}
	for _, k := range r.known {
		lines = append(lines, fmt.Sprintf("Differs in %s: %s", sentences.Count(total.known[k.reason], "run", "runs"), k.reason))
	}
	return strings.Join(slices.Concat(lines, declarations, formatRuns(listed)), "\n") + "\n"
}

// presetOutcomes returns what a recording shows about each preset, such as whether Ozone reproduced it.
// Properties are checked only in the model, so a run can reproduce a preset only if Ozone agreed with the
// model to the end.
func (s *suite) presetOutcomes(rec recording, res comparison) []conformance.Run {
	var all []conformance.Run
	entry := func(name string) conformance.Run {
		return conformance.Run{Preset: name, Build: rec.buildNames(), Patched: s.isPatched, IsRealFix: s.realFix != ""}
	}
	for _, p := range s.scenario.Presets {
		u, schedule, _ := s.scenario.Preset(p.Name)
		events := strings.Split(s.scenario.Codes(schedule), ".")
		isFailure := s.violatesProperty(u, events, p.Headline)
		endsWith := func(seen run, failure bool) bool {
			return !res.diverged[seen.name] && s.violatesProperty(s.mustParseSetup(seen.setup), seen.eventCodes(), p.Headline) == failure
		}
		patched, hasPatched := rec.findRun(p.Name + fixedSuffix)
		patchedPasses := hasPatched && endsWith(patched, false)
		if patchedPasses && s.violatesProperty(s.mustAddChoices(u.Label()), events, p.Headline) {
			fixed := entry(p.Name)
			fixed.Fixed = true
			all = append(all, fixed)
		}
		own := entry(p.Name)
		seen, wasRun := rec.findRun(p.Name)
		wasRun = wasRun && slices.Equal(s.componentVersions(u), s.componentVersions(s.mustParseSetup(seen.setup)))
		own.Reproduced = wasRun && endsWith(seen, isFailure) && s.containsAllEvents(seen, events)
		for _, other := range s.standIns {
			if seen, ok := rec.findRun(other.run); ok && other.preset == p.Name && !own.Reproduced && s.coversSetup(u) {
				wasRun = true
				own.Reproduced = endsWith(seen, isFailure)
				own.Change = other.change
			}
		}
		if wasRun {
			all = append(all, own)
		}
	}
	return all
}

// violatesProperty reports whether the events violate the named property of the model. A liveness property counts
// as violated if it is not satisfied after the last event.
func (r *report) violatesProperty(u engine.Setup, events []string, property string) bool {
	w := newWalker(r, u)
	var last engine.PropertyStatus
	for _, code := range events {
		w.applyEvent(code)
		verdicts := w.machine.Check(w.state)
		last = verdicts[slices.IndexFunc(verdicts, func(v engine.PropertyStatus) bool { return v.Property == property })]
		if last.Result == engine.Violated {
			return true
		}
	}
	return last.Kind == engine.KindEventually && last.Reason != ""
}

// containsAllEvents reports whether each of the events happened in a run, at least as often as it
// is listed.
func (r *report) containsAllEvents(seen run, events []string) bool {
	left := seen.eventCodes()
	for _, code := range events {
		i := slices.Index(left, code)
		if i < 0 {
			return false
		}
		left = slices.Delete(left, i, i+1)
	}
	return true
}
