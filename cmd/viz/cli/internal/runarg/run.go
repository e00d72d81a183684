// Package runarg turns flags and arguments into a run. They may name a report, a link or files of other tools.
// It may read files, standard input and short links in the store, and print warnings. It imports no command.
package runarg

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
)

// Options holds the flags that choose a run.
type Options struct {
	SetupOptions
	FileOptions
	preset string
	file   string // path of a saved run or a list of events; "-" is standard input
}

// AddFlags adds the flags and the arguments that choose a run.
func AddFlags(p *app.Program, cmd *cobra.Command, o *Options) {
	AddSetupFlags(p, cmd, &o.SetupOptions)
	AddFileFlags(cmd, &o.FileOptions)
	cmd.Flags().StringVarP(&o.preset, "preset", "p", "", "start with one of the report's named runs, such as report or patched")
	cmd.Flags().StringVarP(&o.file, "file", "f", "", "read a saved run or a list of events from a file. - means standard input")
	cmd.ValidArgsFunction = completeEvents(p, o)
	app.MustRegisterCompletion(cmd, "file", app.CompleteFiles)
	registerFlagCompletion(p, cmd, "preset", func(s *engine.Scenario, _ string) (all []cobra.Completion) {
		for _, preset := range s.Presets {
			all = append(all, cobra.CompletionWithDesc(preset.Name, preset.Title))
		}
		return all
	})
}

// StartState is the state at which a command begins, with warnings about the link that named it.
type StartState struct {
	At       address.Address
	Warnings []string
	Notes    *sharedNotes // nil unless the link carries a reader's notes
	Query    string       // the link's query, unchanged, if the link leads to a step page

	TypedEvents int // how many events the arguments add after At
}

// PrintWarnings prints the warnings to standard error.
func (start StartState) PrintWarnings(cmd *cobra.Command) {
	for _, n := range start.Warnings {
		cmd.PrintErrln("viz: " + n)
	}
}

// Parse returns the address of the run that the flags and arguments of step or export
// describe. It prints any warnings to standard error.
func Parse(p *app.Program, cmd *cobra.Command, o Options, args []string) (address.Address, error) {
	start, at, err := ParseQuietly(p, cmd, o, args)
	if err == nil {
		start.PrintWarnings(cmd)
	}
	return at, err
}

// ParseQuietly is like Parse, but prints nothing. start is the state before the flags and the further events apply.
func ParseQuietly(p *app.Program, cmd *cobra.Command, o Options, args []string) (start StartState, at address.Address, err error) {
	if len(args) == 0 && o.file == "" {
		return start, at, fmt.Errorf("%s needs a report or a link: viz list prints the reports", cmd.Name())
	}
	if len(args) > 0 {
		if start, args, err = ParseStartArgs(cmd.Context(), p, args, o.preset, o.FileOptions); err != nil {
			return start, at, err
		}
	}
	typed := strings.Join(args, " ")
	words := typed
	if o.file != "" {
		found, err := o.readRun(cmd.InOrStdin(), p.Scenarios, start.At.Scenario)
		switch {
		case err != nil:
			return start, at, err
		case !found.Whole:
			words = found.At.Scenario.Codes(found.At.Schedule) + " " + words
		case start.At.Scenario != nil && (start.At.Scenario != found.At.Scenario || len(start.At.Schedule) > 0):
			return start, at, fmt.Errorf("the file of -f has a whole run of %s: leave out what the command begins with", found.At.Scenario.ID)
		default:
			start = StartState{At: found.At}
			if differs := found.Otherwise.String(); differs != "" {
				start.Warnings = []string{differs}
			}
		}
	}
	setup, err := o.ApplyTo(start.At)
	if err != nil {
		return start, at, err
	}
	typedEvents, _ := setup.Scenario().Schedule(typed)
	start.TypedEvents = len(typedEvents)
	at, err = appendEvents(start.At.WithSetup(setup), words)
	return start, at, err
}

// readRun reads a run from the file of -f, or from stdin if that is "-". It looks up the run's scenario in
// all. A plain list of events names no scenario, so it is read as a run of fallback.
func (o Options) readRun(stdin io.Reader, all []*engine.Scenario, fallback *engine.Scenario) (found export.Found, err error) {
	var text []byte
	if o.file == "-" {
		text, err = io.ReadAll(io.LimitReader(stdin, export.MaxRead+1))
	} else {
		text, err = readFile(o.file, export.MaxRead+1)
	}
	if len(text) > export.MaxRead {
		err = fmt.Errorf("%s has more than %d MiB: leave steps out", o.file, export.MaxRead>>20)
	}
	if err != nil {
		return found, fmt.Errorf("-f: %w", err)
	}
	if found, err = export.Read(all, fallback, string(text)); err != nil {
		return found, fmt.Errorf("in the file of -f, %w", err)
	}
	return found, nil
}

// readFile reads at most limit bytes of a file that the user named.
func readFile(path string, limit int64) ([]byte, error) {
	file, err := app.OpenFile(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	content, err := io.ReadAll(io.LimitReader(file, limit))
	if err != nil {
		return nil, fmt.Errorf("%s cannot be read: %w", path, app.UnwrapOSError(err))
	}
	return content, nil
}

// ParseReportOrLink returns the state that arg names. For a link that is the state it shows. For a
// report it is the end of the preset, or the initial state if none is given.
func ParseReportOrLink(p *app.Program, arg, preset string) (StartState, error) {
	if isMistypedPath(p, arg) {
		file, err := app.OpenFile(arg)
		if err != nil {
			return StartState{}, err
		}
		_ = file.Close() // nothing was written
	}
	if strings.ContainsAny(arg, "/? %") {
		if preset != "" {
			return StartState{}, errors.New("-p does not go with a link, which has its own events: leave one of them out")
		}
		return ParseLink(p, arg)
	}
	s, err := p.FindScenario(arg)
	switch {
	case err != nil:
		return StartState{}, err
	case preset == "":
		return StartState{At: address.Of(s, s.Default(), nil)}, nil
	}
	at, err := PresetAddress(s, preset)
	return StartState{At: at}, err
}

// PresetAddress returns the address of a preset's last step.
func PresetAddress(s *engine.Scenario, name string) (address.Address, error) {
	setup, schedule, err := s.Preset(name)
	if err != nil {
		var names []string
		for _, p := range s.Presets {
			names = append(names, p.Name)
		}
		return address.Address{}, withSuggestions(err, s, "preset", name, names)
	}
	at := address.Of(s, setup, schedule)
	at.Preset = name
	return at, nil
}

// appendEvents parses the given events, and appends them after the step that the address shows. It
// fails if an event is unknown, or if the run becomes too long for a link.
func appendEvents(at address.Address, words string) (address.Address, error) {
	events, unknown := at.Scenario.Schedule(words)
	if unknown != nil {
		return at, unknownEventError(at.Scenario, unknown[0])
	}
	if len(events) == 0 && slices.Equal(at.Schedule, at.Scenario.Run) {
		return at, nil // the link of a recorded run has no events, however long it is
	}
	if n := at.Step + len(events); n > address.MaxEvents {
		return at, fmt.Errorf("the run has %d events: leave some out, at most %d are replayed", n, address.MaxEvents)
	}
	for _, e := range events {
		at = at.Then(e)
	}
	if n := len(at.Stamped("0000").String()); n > address.MaxLength { // a placeholder for the digest that the link will carry
		return at, fmt.Errorf("the link has %d characters: leave some events out, at most %d are read", n, address.MaxLength)
	}
	return at, nil
}
