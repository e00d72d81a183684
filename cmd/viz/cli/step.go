package cli

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/export"
	"interleave/engine/runjson"
)

// stepOptions holds the flags that choose a run.
type stepOptions struct {
	setupOptions
	fileOptions
	preset string
	file   string // path of a saved run or a list of events; "-" is standard input
}

const stepLong = `Replay events, and print what each of them changes. The last lines say how the run ends if
the system is left alone, both unpatched ("as shipped") and patched, and whether it can still fail.

Exit status 1 means that a required property is violated at one of the printed steps, or can
no longer be satisfied.

Instead of a report, you can give any files that viz open accepts, to replay their run.`

const stepExample = `  viz step hdds-17458 -p report --brief
  viz step hdds-17458 -p report
  viz step hdds-17458 --set om2=wait a2.a2.a2 a2
  viz step "/s/hdds-17458?v=om1.wait&e=a1.a2&k=1" s1
  viz step -f run.json
  viz step MC.out MC.dot --trace 2`

func (p *program) stepCommand() *cobra.Command {
	var o stepOptions
	var isBrief bool
	cmd := &cobra.Command{
		Use:     "step [REPORT|LINK|FILE…] [EVENT…]",
		Short:   "Replay events, and print what each of them changes",
		Long:    stepLong,
		Example: stepExample,
		RunE: func(cmd *cobra.Command, args []string) error {
			at, err := p.parseRunArgs(cmd, o, args)
			if err == nil && isBrief && at.Scenario.FromFile() {
				err = errors.New("--brief tells the story of a report's run, and an opened file has none: leave it out")
			}
			if err != nil {
				return err
			}
			if isBrief && !p.json && at.Look.Run == "b" {
				at = at.Alone(true) // the exit status belongs to the run that is told
			}
			search := newStepSearch(cmd.Context())
			source := p.searches
			if source == nil {
				source = analysis.Rechecking(cmd.Context(), search)
			}
			r := newStepResult(source, at, p.base.String())
			if !p.json && !isBrief {
				r.liveness = findLivenessResult(at.Setup, search)
			}
			if isBrief && !p.json {
				p.printText(r.story(source))
			} else {
				p.printResult(r)
			}
			if failure := r.account.Failure(); failure != nil {
				cmd.PrintErrln("viz: " + describeModelFailure(failure)) // the properties alone decide the exit status
			}
			_, violated := r.printedViolation()
			return exitErrorFor(violated, false)
		},
	}
	p.addRunFlags(cmd, &o)
	cmd.Flags().BoolVar(&isBrief, "brief", false, "print only the story: the key events, the cause, the patch and both outcomes.\nIt does not change --json")
	return cmd
}

// addRunFlags adds the flags and the arguments that choose a run.
func (p *program) addRunFlags(cmd *cobra.Command, o *stepOptions) {
	p.addSetupFlags(cmd, &o.setupOptions)
	addFileFlags(cmd, &o.fileOptions)
	cmd.Flags().StringVarP(&o.preset, "preset", "p", "", "start with one of the report's named runs, such as report or patched")
	cmd.Flags().StringVarP(&o.file, "file", "f", "", "read a saved run or a list of events from a file. - means standard input")
	cmd.ValidArgsFunction = p.completeEvents(o)
	mustRegisterCompletion(cmd, "file", completeFiles)
	p.registerFlagCompletion(cmd, "preset", func(s *engine.Scenario, _ string) (all []cobra.Completion) {
		for _, preset := range s.Presets {
			all = append(all, cobra.CompletionWithDesc(preset.Name, preset.Title))
		}
		return all
	})
}

// stepResult is a replayed and analyzed run. It is printed up to the step that its address shows.
type stepResult struct {
	at      address.Address
	account *analysis.Account      // for JSON
	told    *export.PrintedAccount // for the text
	run     *analysis.Run
	view    engine.View
	base    string // prefix of links
	link    string

	liveness livenessResult // only the text shows it
}

// newStepResult replays a run. It gets search results from source, as [analysis.NewAccount] does.
func newStepResult(source analysis.Source, at address.Address, base string) stepResult {
	r := stepResult{at: at, base: base, told: export.NewPrintedAccount(source, at.InTail(0).At(at.Step)), run: analysis.Replay(at)}
	r.account, r.view = r.told.Released, r.run.Trace.View(at.Step)
	r.link = base + at.Stamped(at.DigestOf(r.view)).String()
	return r
}

// printedViolation returns the first violation, or false if the printed steps have none. It decides the exit status.
func (r stepResult) printedViolation() (analysis.Violation, bool) {
	first, violated := r.run.FirstViolation()
	return first, violated && first.Step <= r.at.Step
}

func (r stepResult) json() any { return runjson.FromAccount(r.at, r.account, r.link) }

// startState is the state at which a command begins, with warnings about the link that named it.
type startState struct {
	at       address.Address
	warnings []string
	notes    *sharedNotes // nil unless the link has some
	query    string       // as the link has it, if the link is that of a step page
}

// printWarnings prints the warnings to standard error.
func (start startState) printWarnings(cmd *cobra.Command) {
	for _, n := range start.warnings {
		cmd.PrintErrln("viz: " + n)
	}
}

// parseRunArgs returns the address of the run that the flags and arguments of step or export
// describe. It prints any warnings to standard error.
func (p *program) parseRunArgs(cmd *cobra.Command, o stepOptions, args []string) (address.Address, error) {
	start, at, err := p.parseRun(cmd, o, args)
	if err == nil {
		start.printWarnings(cmd)
	}
	return at, err
}

// parseRun is like parseRunArgs, but prints nothing. start is the state before the flags and the further events apply.
func (p *program) parseRun(cmd *cobra.Command, o stepOptions, args []string) (start startState, at address.Address, err error) {
	if len(args) == 0 && o.file == "" {
		return start, at, fmt.Errorf("%s needs a report or a link: viz list prints the reports", cmd.Name())
	}
	if len(args) > 0 {
		if start, args, err = p.parseStartArgs(cmd.Context(), args, o.preset, o.fileOptions); err != nil {
			return start, at, err
		}
	}
	words := strings.Join(args, " ")
	if o.file != "" {
		found, err := o.readRun(cmd.InOrStdin(), p.scenarios, start.at.Scenario)
		switch {
		case err != nil:
			return start, at, err
		case !found.Whole:
			words = found.At.Scenario.Codes(found.At.Schedule) + " " + words
		case start.at.Scenario != nil && (start.at.Scenario != found.At.Scenario || len(start.at.Schedule) > 0):
			return start, at, fmt.Errorf("the file of -f has a whole run of %s: leave out what the command begins with", found.At.Scenario.ID)
		default:
			start = startState{at: found.At}
			if differs := found.Otherwise.String(); differs != "" {
				start.warnings = []string{differs}
			}
		}
	}
	setup, err := o.applyTo(cmd, start.at)
	if err != nil {
		return start, at, err
	}
	at, err = appendEvents(start.at.Under(setup), words)
	return start, at, err
}

// readRun reads a run from the file of -f, or from stdin if that is "-". It looks up the run's scenario in
// all. A plain list of events names no scenario, so it is read as a run of fallback.
func (o stepOptions) readRun(stdin io.Reader, all []*engine.Scenario, fallback *engine.Scenario) (found export.Found, err error) {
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

// parseReportOrLink returns the state that arg names. For a link that is the state it shows. For a
// report it is the end of the preset, or the initial state if none is given.
func (p *program) parseReportOrLink(arg, preset string) (startState, error) {
	if p.isMistypedPath(arg) {
		file, err := openFile(arg)
		if err != nil {
			return startState{}, err
		}
		_ = file.Close() // nothing was written
	}
	if strings.ContainsAny(arg, "/? %") {
		if preset != "" {
			return startState{}, errors.New("-p does not go with a link, which has its own events: leave one of them out")
		}
		return p.parseLink(arg)
	}
	s, err := p.findScenario(arg)
	switch {
	case err != nil:
		return startState{}, err
	case preset == "":
		return startState{at: address.Of(s, s.Default(), nil)}, nil
	}
	at, err := presetAddress(s, preset)
	return startState{at: at}, err
}

// presetAddress returns the address of a preset's last step.
func presetAddress(s *engine.Scenario, name string) (address.Address, error) {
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
