// Package checkcmd has the commands that search a model: check and diff-model. It may use the clock, show
// progress on the terminal, and read and write the files that the user names. It starts no server or other
// program.
package checkcmd

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/explore"
	"interleave/engine/explore/ask"
	"interleave/engine/traceinfo"
	"interleave/engine/verdict"
)

// checkOptions holds the flags of check.
type checkOptions struct {
	runarg.SetupOptions
	runarg.FileOptions
	all       string // allDeclared or allFull; empty to check one setup
	from      bool   // begin at the state of the link
	ask       string // a question to answer instead of checking the properties
	maxStates int
	maxDepth  int
	maxMemory float64 // GiB
	timeout   time.Duration
	threads   int
	simulateOptions
}

// These are the values of --all.
const (
	allDeclared = "declared" // the setups that the report declares
	allFull     = "full"     // every combination of switches and settings
)

const checkExample = `  viz check hdds-17458
  viz check hdds-17458 --set "oms=3,om*=patched"
  viz check hdds-17458 --all --json
  viz check "/s/hdds-17458?e=a1.a1.a1" --from
  viz check "/s/hdds-16804?p=report" --simulate 20000
  viz check hdds-17458 --ask "om1/answer/4=OK om2/answer/4=CONTAINS_SNAPSHOT"`

const checkLong = `Search every interleaving, and print a shortest counterexample for each violated property.
Press Ctrl-C to stop the search and see the results so far. If a node is patched, the patch's
known findings are listed too. They do not change the exit status.

Exit status 1 means that a required property is violated, and 3 that the search has no
answer: it stopped early, or a counterexample only waits for the end of a fault or reaches a
bound of the model. 4 means an error in the model itself; the message says where.

Use --simulate to try random runs if a setup is too large to search. Each run takes up to
--max-depth random events. It then continues with fair events (those that cannot be put
off forever) until it stops or loops. Counterexamples are shortened, but may not be the
shortest. Passing runs prove nothing, so the exit status is 1 or 3, never 0.

Use --ask to search for a state that meets all the given conditions at once:
  KEY=VALUE    KEY has this value, as "viz step --json" prints it
  KEY!=VALUE   KEY has any other value
  KEY differs  the replicas have different values for KEY
The exit status is 0 if such a state is reachable, 1 if it is not, and 3 if that is unknown.

Instead of a report, you can give any files that viz open accepts. For a state graph, 1 means
"not in this file", and 3 that the graph is also known to be partial.`

// Check returns the command viz check.
func Check(p *app.Program) *cobra.Command {
	var o checkOptions
	cmd := &cobra.Command{
		Use:               "check REPORT|LINK|FILE…",
		Short:             "Search every interleaving for violated properties",
		Long:              checkLong,
		Example:           checkExample,
		ValidArgsFunction: p.CompleteReport,
		RunE:              app.CancelOnInterrupt(func(cmd *cobra.Command, args []string) error { return runCheck(p, cmd, o, args) }),
	}
	runarg.AddSetupFlags(p, cmd, &o.SetupOptions)
	runarg.AddFileFlags(cmd, &o.FileOptions)
	flags := cmd.Flags()
	flags.StringVar(&o.all, "all", "", "check all declared setups. --all=full checks every combination")
	flags.Lookup("all").NoOptDefVal = allDeclared
	flags.BoolVar(&o.from, "from", false, "start from the link's state instead of the initial state")
	flags.IntVar(&o.maxStates, "max-states", 0, "stop after `N` states. With 0, only memory limits the search")
	depthUsage := fmt.Sprintf("try runs of at most `N` events. 0 means no limit, or %d with --simulate", explore.DefaultRunDepth)
	flags.IntVar(&o.maxDepth, "max-depth", 0, depthUsage)
	flags.Float64Var(&o.maxMemory, "max-memory", explore.DefaultMaxMemory>>30, "stop when the search uses `N` GiB of memory")
	flags.DurationVar(&o.timeout, "timeout", 0, "stop the search of each setup after a `DURATION`, such as 30s. 0 means never")
	flags.IntVar(&o.threads, "threads", 0, "use `N` threads, or one per processor if 0. Does not affect the results")
	flags.StringVar(&o.ask, "ask", "", "search for a state that meets `CONDITIONS`, such as \"om1/answer/4=OK om2/answer/4=CONTAINS_SNAPSHOT\"")
	addSimulateFlags(cmd, &o.simulateOptions)
	app.MustRegisterCompletion(cmd, "all", cobra.FixedCompletions([]cobra.Completion{
		allDeclared + "\tthe setups that the report declares", allFull + "\tevery combination",
	}, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

// validate rejects flags that are out of range or conflict. hasQuestion says whether --ask is given.
func (o checkOptions) validate(hasQuestion bool) error {
	const maxMemoryGiB = 1 << 14
	choosesStart := o.Setup != "" || o.Set != nil || o.from
	switch {
	case o.maxStates < 0 || o.maxDepth < 0 || o.timeout < 0:
		return errors.New("--max-states, --max-depth and --timeout must not be negative")
	case !(o.maxMemory > 0 && o.maxMemory <= maxMemoryGiB): // also rejects NaN
		return fmt.Errorf("--max-memory is a number of GiB above 0, at most %d", maxMemoryGiB)
	case o.all != "" && o.all != allDeclared && o.all != allFull:
		return fmt.Errorf("--all is one of %s (what it is without a value), %s, not %.40q", allDeclared, allFull, o.all)
	case o.all != "" && hasQuestion:
		return errors.New("--ask asks one setup: leave out --all")
	case o.all != "" && choosesStart:
		return errors.New("--all checks every setup from its start: leave out --setup, --set and --from, or leave out --all")
	}
	return app.ValidateThreads(o.threads)
}

func runCheck(p *app.Program, cmd *cobra.Command, o checkOptions, args []string) error {
	if len(args) == 0 {
		return errors.New("check needs a report or a link: viz list prints the reports")
	}
	hasQuestion := cmd.Flags().Changed("ask")
	if err := cmp.Or(o.validate(hasQuestion), o.validateSimulation(cmd)); err != nil {
		return err
	}
	start, rest, err := runarg.ParseStartArgs(cmd.Context(), p, args, "", o.FileOptions)
	if err != nil {
		return err
	}
	if len(rest) > 0 {
		return extraArgumentError(start.At.Scenario, rest[0])
	}
	setup, err := o.ApplyTo(start.At)
	if err != nil {
		return err
	}
	start.PrintWarnings(cmd)
	if o.all == allDeclared && start.At.Scenario.FromFile() {
		return errors.New("a file declares no setups: leave out --all")
	}
	if o.all != "" {
		return checkAll(p, cmd, o, start.At.Scenario)
	}
	at := start.At.WithSetup(setup)
	var c checkResult
	switch {
	case o.runs > 0 && at.Scenario.FromFile():
		return errors.New("--simulate needs a model with properties, and a file has none: leave it out")
	case hasQuestion:
		if c, err = answerQuestion(p, cmd, o, at); err != nil {
			return err
		}
	case traceinfo.Of(at.Scenario).Origin == traceinfo.OriginLog: // one run without properties, so there is nothing to search
		steps := len(at.Scenario.Run)
		result := explore.Result{
			States:      steps + 1,
			Transitions: steps,
			Depth:       steps,
			Ended:       explore.Exhausted,
			Complete:    true,
		}
		c = checkResult{at: at.AtStep(0).Truncated(), result: result}
	default:
		c = searchSetup(p, cmd, o, at, nil)
	}
	panicked := c.result.Panic
	if panicked == nil || p.JSON {
		p.PrintResult(c)
	}
	if panicked != nil {
		return panicked
	}
	return c.exitError()
}

// extraArgumentError returns the error for an argument after the report, link or files. If arg looks
// like the value of a flag, the error suggests that flag.
func extraArgumentError(s *engine.Scenario, arg string) error {
	if flag := runarg.FlagForStrayArgument(s, arg); flag != "" {
		return fmt.Errorf("check takes one report or link: did you mean %s?", flag)
	}
	if s.FromFile() {
		return fmt.Errorf("there is no file %s: give the path of one", arg)
	}
	return fmt.Errorf("check takes one report or link: leave out %.40q", arg)
}

// exitError returns the error that sets the exit code. The code is 1 if a required property fails, or if the
// violation that was opened with a state graph occurs. Otherwise it is 3 if an answer is unknown or only
// random runs were tried. In all other cases the error is nil.
func (c checkResult) exitError() error {
	if c.partialGraphLacksAnswer() {
		return app.ExitError(app.ExitUnknown)
	}
	_, hasFinding := c.graphViolationStatus()
	isUnknown := c.isOpen() || c.result.Simulation != nil || traceinfo.Of(c.at.Scenario).MayBeCounterexample
	return app.ExitErrorFor(hasFinding || c.isViolated(), isUnknown)
}

// partialGraphLacksAnswer reports whether --ask found no matching state in a state graph that is
// known to be incomplete. The missing part may have one, so the answer is unknown.
func (c checkResult) partialGraphLacksAnswer() bool {
	if c.question == nil || traceinfo.CoverageOf(c.at.Setup) != traceinfo.CoveragePartial {
		return false
	}
	return !slices.ContainsFunc(c.result.Answers, explore.PropertyResult.HasSchedule)
}

// graphViolationStatus reports in ok whether the counterexample that was opened with a state graph
// also occurs in this setup. If so, status is the line to print. ok is false with --ask.
func (c checkResult) graphViolationStatus() (status string, ok bool) {
	s := c.at.Scenario
	if traceinfo.Of(s).Finding == nil || c.question != nil {
		return "", false
	}
	run := analysis.Replay(address.Of(s, c.at.Setup, s.Run))
	if run.Status() == analysis.Violated {
		return run.Summary(), true
	}
	a, _ := c.result.Answer(traceinfo.Of(s).Finding.Property)
	return fmt.Sprintf("%s: %s", analysis.Violated, traceinfo.Of(s).Finding.Title), a.Verdict == engine.Reached
}

// judge returns the verdict on an answer, as the Check page has it.
func (c checkResult) judge(a explore.PropertyResult) verdict.Property {
	a.Schedule = slices.Concat(c.at.Schedule, a.Schedule)
	return verdict.OfProperty(c.at.Setup, a)
}

// isViolated reports whether the search has found a required property violated.
func (c checkResult) isViolated() bool {
	return slices.ContainsFunc(c.result.Answers, func(a explore.PropertyResult) bool { return c.judge(a).IsViolation() })
}

// isOpen reports whether the search has left a property undecided.
func (c checkResult) isOpen() bool {
	return c.result.Unknown() || slices.ContainsFunc(c.result.Answers, func(a explore.PropertyResult) bool { return c.judge(a).IsOpen() })
}

// checkResult is the result of a finished search.
type checkResult struct {
	at       address.Address // the state at which the search began
	base     string          // prefix of links
	result   explore.Result
	question *ask.Bound // nil if all rules were checked
}

// searchSetup checks all properties of a setup, or answers the question if one is given. It begins at the
// initial state, or with --from at the step that the address shows. With --simulate it tries random
// runs instead of searching. It prints its progress to standard error.
func searchSetup(p *app.Program, cmd *cobra.Command, o checkOptions, at address.Address, question *ask.Bound) checkResult {
	if !o.from {
		at = at.AtStep(0)
	}
	at = at.Truncated()
	search := explore.Search
	if question != nil {
		search = question.Search
	}
	if o.runs > 0 {
		search = o.simulateFunc(at.Setup)
	}
	m := at.Setup.Machine()
	trace := engine.Replay(m, at.Schedule)
	progress := newProgressPrinter(cmd.ErrOrStderr(), cmp.Or(at.Setup.Name(), at.Scenario.ID))
	defer progress.erase()
	r := search(cmd.Context(), m, explore.Options{
		From: trace.Steps[trace.Len()].State, Step: trace.Len(),
		MaxStates: o.maxStates, MaxDepth: o.maxDepth, MaxMemory: max(1, int64(o.maxMemory*(1<<30))), Timeout: o.timeout, Threads: o.threads,
		Progress: progress.print, Survey: !at.Scenario.FromFile(),
	})
	if r.Panic != nil {
		r.Panic.In(at.Scenario.ID).Behind(strings.FieldsFunc(at.Scenario.Codes(at.Schedule), func(c rune) bool { return c == '.' }))
	}
	return checkResult{at, p.Base.String(), r, question}
}

// answerQuestion looks for a state in which the conditions of --ask are true. In a trace or a log it
// looks only at the recorded run.
func answerQuestion(p *app.Program, cmd *cobra.Command, o checkOptions, at address.Address) (c checkResult, err error) {
	q, err := ask.Parse(o.ask)
	if err != nil {
		return c, err
	}
	m := at.Setup.Machine()
	question, err := ask.Bind(q, m.View(m.Start(), nil))
	if err != nil {
		return c, err
	}
	if traceinfo.Of(at.Scenario).Origin.CanBranch() {
		return searchSetup(p, cmd, o, at, question), nil
	}
	// The file has a single recorded run, so other orders of its events cannot be tried.
	run := at.Scenario.Run
	r := explore.Result{
		States:  len(run) + 1,
		Depth:   len(run),
		Within:  -1,
		Ended:   explore.Bounded,
		Answers: []explore.PropertyResult{{Name: "ask", Kind: engine.KindReachable, Verdict: engine.Unknown, Loop: -1}},
	}
	if n := question.Step(engine.Replay(m, run), 0); n >= 0 {
		r.Answers[0].Verdict = engine.Reached
		r.Answers[0].Schedule = run[:n]
		r.Ended = explore.Exhausted
	}
	return checkResult{at.AtStep(0).Truncated(), p.Base.String(), r, question}, nil
}
