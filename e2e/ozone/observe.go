package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"interleave/engine/report/conformance"
	"interleave/engine/sentences"
)

// recordReport records what Ozone does in the runs of a report, and writes the summary for the report's page.
// It keeps a recording even if it differs from the model, so that the difference can be resolved without
// Java. Recordings that need other jars are left unchanged.
func recordReport(ctx context.Context, r *report, o options) error {
	suites := r.suitesFor(o)
	for _, s := range r.suites {
		if !slices.Contains(suites, s) {
			fmt.Fprintf(os.Stderr, "%s is kept, because it needs other jars\n", s.recordingFile())
		}
	}
	isChosen := func(_ *suite, n run) bool { return o.runs == nil || o.runs.MatchString(n.name) }
	seen, failure := executeSuites(ctx, suites, isChosen, o)
	if ctx.Err() != nil || len(seen) == 0 {
		return failure
	}
	for s, rec := range seen {
		earlier, err := s.loadRecording(ozoneDir)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return errors.Join(failure, err)
		}
		rec = mergeRecordings(s.planWithSeed(o.seed), rec, earlier, func(n run) bool { return isChosen(s, n) })
		if err := os.WriteFile(filepath.Join(ozoneDir, s.recordingFile()), []byte(rec.String()), 0o644); err != nil {
			return errors.Join(failure, err)
		}
	}
	summary, err := r.checkRecordings(ozoneDir)
	return errors.Join(failure, err, os.WriteFile(r.summaryFile(), []byte(summary), 0o644))
}

// mergeRecordings combines the new recording seen with the earlier recording, in the order of plan. A run
// that was not chosen keeps its earlier recording, if that names the same build. A chosen run that has failed
// is left out, so that the tests fail too. The earlier builds are still named if no run has changed.
func mergeRecordings(plan []run, seen, earlier recording, isChosen func(run) bool) recording {
	build := seen.builds[0]
	isNamed := slices.Contains(earlier.builds, build)
	rec := recording{builds: earlier.builds}
	for _, planned := range plan {
		n, ok := seen.findRun(planned.name)
		if !isChosen(planned) && isNamed {
			n, ok = earlier.findRun(planned.name)
		}
		if ok {
			rec.runs = append(rec.runs, n)
		}
	}
	switch {
	case rec.String() != earlier.String():
		rec.builds = seen.builds
	case !isNamed && build.Release != "":
		rec.builds = slices.Concat(earlier.builds, seen.builds)
	case !isNamed:
		rec.builds = slices.Concat(seen.builds, earlier.builds)
	}
	return rec
}

// compareLive replays runs on Ozone, and fails if they differ from the model in an unknown way.
func compareLive(ctx context.Context, r *report, o options) error {
	suites := r.suitesFor(o)
	seen, failure := executeSuites(ctx, suites, o.selectsForLive, o)
	failures := []error{failure}
	for _, s := range suites {
		rec := seen[s]
		if len(rec.runs) == 0 {
			continue
		}
		res, err := s.compareRecording(rec, unchangedMachine)
		runs := sentences.Count(len(rec.runs), "run", "runs")
		changes := sentences.Count(res.changes, "changed value", "changed values")
		differences := sentences.Count(len(res.unknown), "unknown difference", "unknown differences")
		fmt.Printf("%s: %s beside %s, with %s; %s\n", s.name(), runs, rec.buildNames(), changes, differences)
		failures = append(failures, err, res.checkUnknownDifferences())
		if o.runs == nil {
			failures = append(failures, r.checkRequiredCellsChanged(res))
		}
	}
	return errors.Join(failures...)
}

// selectsForLive reports whether the command "live" replays a run.
func (o options) selectsForLive(s *suite, n run) bool {
	switch {
	case o.hasOwnPatch && !s.isAllPatched(s.mustParseSetup(n.setup)):
		return false
	case o.runs != nil:
		return o.runs.MatchString(n.name)
	}
	return o.hasOwnPatch && !n.isTimed() || slices.Contains(s.defaultLiveRuns, n.name)
}

// executeSuites executes the chosen runs of the suites on Ozone, and returns the recordings of the runs that
// finished. No run is tried twice. It fails if a hook has never fired, unless -run has narrowed the choice.
func executeSuites(ctx context.Context, suites []*suite, isChosen func(*suite, run) bool, o options) (map[*suite]recording, error) {
	const mostFailures = 3
	classPath, err := readClassPath(o)
	if err != nil {
		return nil, err
	}
	var d *driver
	defer func() { d.close() }()
	var failures []error
	all := map[*suite]recording{}
	for _, s := range suites {
		builds := []conformance.Build{s.describeBuild(classPath, o)}
		for _, planned := range s.planWithSeed(o.seed) {
			if !isChosen(s, planned) || len(failures) == mostFailures {
				continue
			}
			began := time.Now()
			if d == nil {
				if d, err = startDriver(ctx, s.scenario.ID, classPath, o); err != nil {
					return all, err
				}
			}
			seen, err := d.executeRun(s, planned)
			outcome := sentences.Count(len(seen.steps), "step", "steps")
			if err == nil {
				all[s] = recording{builds, append(all[s].runs, seen)}
			} else {
				all[s] = recording{builds, all[s].runs} // keeps the build, even if no run has finished
				d.close()                               // The next run gets a new JVM.
				d = nil
				outcome = err.Error()
				failure := fmt.Errorf("run %s of %s failed at the end of: %s %s", seen.name, s.name(), seen.setup, seen.joinedEventCodes())
				failures = append(failures, failure)
			}
			fmt.Fprintf(os.Stderr, "%s %s, %.1f s: %s\n", s.name(), seen.name, time.Since(began).Seconds(), outcome)
		}
	}
	switch {
	case failures != nil:
		return all, errors.Join(failures...)
	case d == nil:
		return nil, errors.New("no run has such a name")
	case o.runs == nil && len(d.unfiredHooks) > 0:
		return nil, fmt.Errorf("these hooks never fired, so the runs prove nothing: %s", strings.Join(d.unfiredHooks, ", "))
	}
	return all, nil
}
