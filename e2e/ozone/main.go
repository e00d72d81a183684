// Command ozone runs the models beside the released jars of Apache Ozone. It needs a JDK, Maven and Linux,
// and is started from the top of the repository:
//
//	go run ./e2e/ozone record [REPORT...]   records what Ozone does, into testdata
//	go run ./e2e/ozone live [REPORT...]     replays one run of each report, and compares it with its model
//
// The tests of this package replay the recordings on the models, and need no Java.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"time"
)

// module is the folder of the drivers and the recordings.
const module = "e2e/ozone"

// options are the flags of the command.
type options struct {
	seed    uint64
	runs    *regexp.Regexp // nil: all for record, and "report" for live
	logs    string
	isBuilt bool
}

func main() {
	var o options
	flag.Uint64Var(&o.seed, "seed", 1, "the `number` that decides the random runs")
	flag.StringVar(&o.logs, "logs", "", "write Ozone's logs below this `folder`")
	flag.BoolVar(&o.isBuilt, "built", false, "do not call Maven first")
	flag.Func("run", "take only the runs whose names match this `regexp`", func(text string) (err error) {
		o.runs, err = regexp.Compile(text)
		return err
	})
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: go run ./e2e/ozone [flags] record|live [REPORT...]")
		flag.PrintDefaults()
	}
	flag.Parse()
	do, ok := map[string]func(context.Context, *report, options) error{"record": record, "live": live}[flag.Arg(0)]
	if !ok {
		flag.Usage()
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := forReports(ctx, flag.Args()[1:], o, do)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "ozone:", err)
		os.Exit(1)
	}
}

// forReports builds the drivers, and calls do for the reports with the given IDs, or for all.
func forReports(ctx context.Context, ids []string, o options, do func(context.Context, *report, options) error) error {
	all := reports()
	for _, id := range ids {
		if !slices.ContainsFunc(all, func(r *report) bool { return r.scenario.ID == id }) {
			return fmt.Errorf("no driver for %q: name a report such as %s", id, all[0].scenario.ID)
		}
	}
	if _, err := os.Stat(filepath.Join(module, "pom.xml")); err != nil {
		return errors.New("start this command from the top of the repository")
	}
	if !o.isBuilt {
		maven := exec.CommandContext(ctx, "mvn", "--batch-mode", "--quiet", "--file", module)
		maven.Stdout, maven.Stderr = os.Stderr, os.Stderr
		if err := maven.Run(); err != nil {
			return fmt.Errorf("building the drivers with Maven: %w", err)
		}
	}
	var failures []error
	for _, r := range all {
		if len(ids) == 0 || slices.Contains(ids, r.scenario.ID) {
			if err := do(ctx, r, o); err != nil {
				failures = append(failures, fmt.Errorf("%s: %w", r.scenario.ID, err))
			}
		}
	}
	return errors.Join(failures...)
}

// record writes what Ozone does in the runs of a report, and the summary for its page. It keeps the
// recording even if it differs from the model, so that the difference can be settled without Java.
// A run that is not chosen, or fails, keeps its earlier recording.
func record(ctx context.Context, r *report, o options) error {
	file := filepath.Join(module, r.dataFile())
	text, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	earlier, err := parseRecording(string(text))
	if err != nil {
		return err
	}
	plan := r.plan(o.seed)
	seen, failure := observe(ctx, r, matching(plan, cmp.Or(o.runs, regexp.MustCompile(""))), o)
	if len(seen.runs) == 0 {
		return failure
	}
	rec := recording{version: seen.version}
	if earlier.version == seen.version {
		seen.runs = append(seen.runs, earlier.runs...)
	}
	for _, planned := range plan {
		if i := slices.IndexFunc(seen.runs, func(n run) bool { return n.name == planned.name }); i >= 0 {
			rec.runs = append(rec.runs, seen.runs[i])
		}
	}
	res, err := r.compare(rec, asRecorded)
	return errors.Join(failure, err, os.WriteFile(file, []byte(rec.String()), 0o644),
		os.WriteFile(r.summaryFile(), []byte(r.summary(rec, res)), 0o644), res.unexplained(), r.unseen(res))
}

// live replays runs on Ozone, and fails if they differ from the model in an unknown way.
func live(ctx context.Context, r *report, o options) error {
	rec, err := observe(ctx, r, matching(r.plan(o.seed), cmp.Or(o.runs, regexp.MustCompile("^report$"))), o)
	if err != nil {
		return err
	}
	res, err := r.compare(rec, asRecorded)
	fmt.Printf("%s: %d values compared with Ozone %s\n", r.scenario.ID, res.values, rec.version)
	return errors.Join(err, res.unexplained())
}

func matching(runs []run, name *regexp.Regexp) []run {
	return slices.DeleteFunc(slices.Clone(runs), func(n run) bool { return !name.MatchString(n.name) })
}

// observe lets Ozone go through runs, and returns those that came to their end. After a failure it
// starts a new JVM. Only a run whose cluster did not start is tried once more.
func observe(ctx context.Context, r *report, runs []run, o options) (rec recording, err error) {
	const mostFailures = 3
	if len(runs) == 0 {
		return rec, errors.New("no run has such a name")
	}
	var d *driver
	defer func() { d.close() }()
	var failures []error
	for isRetry := false; len(runs) > 0 && len(failures) < mostFailures; {
		began := time.Now()
		if d == nil {
			if d, err = startDriver(ctx, r.scenario.ID, o.logs); err != nil {
				return rec, err
			}
		}
		seen, err := d.play(r, runs[0])
		outcome := fmt.Sprintf("%d steps", len(seen.steps))
		if err == nil {
			rec.version, rec.runs = d.version, append(rec.runs, seen)
		} else {
			d.close()
			d, outcome = nil, err.Error()
		}
		fmt.Fprintf(os.Stderr, "%s %s, %.1f s: %s\n", r.scenario.ID, seen.name, time.Since(began).Seconds(), outcome)
		if isRetry = errors.Is(err, errNotStarted) && !isRetry; isRetry {
			continue
		}
		if runs = runs[1:]; err != nil {
			failures = append(failures, fmt.Errorf("run %s failed at the end of: %s %s", seen.name, seen.setup, seen.codes()))
		}
	}
	return rec, errors.Join(failures...)
}
