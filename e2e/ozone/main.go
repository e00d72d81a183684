// Command ozone runs the models beside the jars of Apache Ozone. It needs a JDK, Maven and Linux,
// and is started from the top of the repository:
//
//	go run ./e2e/ozone record [REPORT...]   records what Ozone does, into testdata
//	go run ./e2e/ozone live [REPORT...]     replays a few runs of each report, and compares them with its model
//
// The tests of this package replay the recordings on the models, and need no Java.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/report/conformance"
)

// ozoneDir is the folder of the drivers and the recordings.
const ozoneDir = "e2e/ozone"

// recordedSeed decides the random runs of the recordings.
const recordedSeed = 3

// options are the flags of the command.
type options struct {
	seed        uint64
	runs        *regexp.Regexp // nil: all for record, and report.defaultLiveRuns for live
	logs        string
	isBuilt     bool
	jars        []string           // absolute paths, which come before the release's jars
	commit      string             // the commit from which the jars were built
	change      conformance.Change // what was applied to that commit, without its Kind
	hasOwnPatch bool
}

func main() {
	var o options
	flag.Uint64Var(&o.seed, "seed", recordedSeed, "the `number` that decides the random runs")
	flag.StringVar(&o.logs, "logs", "", "write Ozone's logs below this `folder`")
	flag.BoolVar(&o.isBuilt, "built", false, "do not call Maven first")
	flag.Func("run", "take only the runs whose names match this `regexp`", func(text string) (err error) {
		o.runs, err = regexp.Compile(text)
		return err
	})
	flag.Func("jars", "put this class `path` before the jars of the release; an entry may be a pattern such as 'lib/*.jar'", func(text string) (err error) {
		o.jars, err = findJars(text)
		return err
	})
	flag.StringVar(&o.commit, "commit", "", "for record with -jars: the `hash` of the commit of master that they were built from")
	flag.Func("change", "with -jars: the pull request, Ratis ticket or reverted ticket that they have, as `ID@HASH`", func(text string) error {
		o.change.ID, o.change.Commit, _ = strings.Cut(text, "@")
		return nil
	})
	flag.BoolVar(&o.hasOwnPatch, "own-patch", false, "with -jars: they have a fix, so set no hook for it, and take all runs in which every component is patched")
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: go run ./e2e/ozone [flags] record|live [REPORT...]")
		flag.PrintDefaults()
	}
	flag.Parse()
	commands := map[string]func(context.Context, *report, options) error{
		"record": recordReport,
		"live":   compareLive,
	}
	do, ok := commands[flag.Arg(0)]
	if !ok {
		flag.Usage()
		os.Exit(2)
	}
	if err := o.validate(flag.Arg(0), flag.Args()[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "ozone:", err)
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := buildAndRunForReports(ctx, flag.Args()[1:], o, do)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "ozone:", err)
		os.Exit(1)
	}
}

// findJars returns the files and folders of a class path. An entry that matches no file is an error,
// because Java would ignore it without a word.
func findJars(path string) ([]string, error) {
	var all []string
	for _, entry := range filepath.SplitList(path) {
		pattern, err := filepath.Abs(entry)
		if err != nil {
			return nil, err
		}
		found, _ := filepath.Glob(pattern) // A malformed pattern finds nothing.
		if entry == "" || len(found) == 0 {
			return nil, fmt.Errorf("no file matches %q", entry)
		}
		all = append(all, found...)
	}
	if all == nil {
		return nil, errors.New("the class path is empty")
	}
	return all, nil
}

// commitHash matches the hash of a commit, which may be shortened.
var commitHash = regexp.MustCompile(`^[0-9a-f]{7,40}$`)

// validate returns an error if the options do not fit a command and its reports.
func (o options) validate(command string, ids []string) error {
	recordsJars := command == "record" && o.jars != nil
	switch {
	case o.jars != nil && len(ids) == 0:
		return errors.New("with -jars, name the reports whose code they have")
	case o.jars == nil && (o.hasOwnPatch || o.change.ID != ""):
		return errors.New("-own-patch and -change go only with -jars")
	case o.commit != "" && !recordsJars:
		return errors.New("-commit goes only with -jars and record")
	case recordsJars && !commitHash.MatchString(o.commit):
		return fmt.Errorf("a recording names its commit, and %q is none: give -commit 7 to 40 hex digits", o.commit)
	case o.change.ID != "" && !commitHash.MatchString(o.change.Commit):
		return fmt.Errorf("-change %s lacks its commit: add @ and 7 to 40 hex digits", o.change.ID)
	}
	all := allReports()
	for _, id := range ids {
		i := slices.IndexFunc(all, func(r *report) bool { return r.scenario.ID == id })
		if i < 0 {
			return fmt.Errorf("no driver for %q: name a report such as %s", id, all[0].scenario.ID)
		}
		suites := all[i].suitesFor(o)
		if len(suites) == 0 || recordsJars && !suites[0].isBuiltAs(o) {
			return fmt.Errorf("%s has no recording of such jars. With -jars, it takes %s", id, all[i].listJarFlags())
		}
	}
	return nil
}

// buildAndRunForReports builds the drivers, and calls do for the reports with the given IDs, or for
// all.
func buildAndRunForReports(ctx context.Context, ids []string, o options, do func(context.Context, *report, options) error) error {
	if _, err := os.Stat(filepath.Join(ozoneDir, "pom.xml")); err != nil {
		return errors.New("start this command from the top of the repository")
	}
	if !o.isBuilt {
		maven := exec.CommandContext(ctx, "mvn", "--batch-mode", "--quiet", "--file", ozoneDir)
		maven.Stdout, maven.Stderr = os.Stderr, os.Stderr
		if err := maven.Run(); err != nil {
			return fmt.Errorf("building the drivers with Maven: %w", err)
		}
	}
	var failures []error
	for _, r := range allReports() {
		if len(ids) == 0 || slices.Contains(ids, r.scenario.ID) {
			if err := do(ctx, r, o); err != nil {
				failures = append(failures, fmt.Errorf("%s: %w", r.scenario.ID, err))
			}
		}
	}
	return errors.Join(failures...)
}
