package engine

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine/quote"
	"interleave/engine/story"
)

// StoryPosition is the position of a story's run after a command, with the command's output.
type StoryPosition struct {
	Setup    Setup
	Preset   string   // the preset that the run began with, or ""
	Schedule Schedule // all events of the run, including those after Step
	Step     int      // the step shown; 0 is the start
	Output   string   // what the command printed; it has no empty lines
}

// Play executes the commands of a story, from the start of the default setup on. It returns one
// scene for each block. An error names the line, and comes with the scenes before it.
//
//	setup WORDS               starts a run; prints the choices that are not the default
//	preset NAME [to K | at K] starts a preset's run and takes its steps, or those to step K
//	run [-v] [to K | at K]    takes the remaining steps; -v prints changes and log lines too
//	run [-v] EVENTS           takes these steps: codes or long names, with dots between them
//	under WORDS               changes the setup, replays the run so far, and prints what differs
//	show CELL…                prints values; * stands for anything between two slashes
//	differ [ROW…]             prints rows that differ between replicas
//	verdict [PROPERTY…]       prints properties
//	next                      prints the events that can happen
//	blocked [COMPONENT]       prints why the others cannot
//	can EVENT…                prints whether these can happen, and why not
//	log [COMPONENT]           prints the log lines of the current step
//
// "at K" goes to a step of the run, ahead or back, and prints that one only. In WORDS, "patched" and
// "shipped" also stand for the version that a component has in those setups: om2=patched.
func (s *Scenario) Play(told story.Story) ([]StoryPosition, error) {
	var r storyRunner
	r.startRun(s, s.Default(), nil)
	var scenes []StoryPosition
	for _, b := range told.Blocks {
		lines, err := storyCommands[b.Command](&r, strings.Fields(b.Args))
		if err != nil {
			return scenes, fmt.Errorf("%s.txt:%d: %s: %w", told.Name, b.Line, b.Call(), err)
		}
		scenes = append(scenes, r.currentScene(lines))
	}
	return scenes, nil
}

// moveCommands is the set of story commands that change the run. The others only inspect it.
var moveCommands = map[string]bool{"setup": true, "preset": true, "run": true, "under": true}

// Look runs the story commands in text, such as "preset report at 15; show om1/answer/4", from the
// start of the default setup. It returns where the run then stands, with the output of only those
// commands that inspect a state. [Scenario.Play] lists the commands.
func (s *Scenario) Look(text string) (StoryPosition, error) {
	var r storyRunner
	r.startRun(s, s.Default(), nil)
	var seen []string
	for call := range strings.SplitSeq(text, ";") {
		name, args, _ := strings.Cut(strings.TrimSpace(call), " ")
		command, known := storyCommands[name]
		if !known {
			return StoryPosition{}, fmt.Errorf("there is no command %s: %s", quote.Input(name), story.DescribeCommands())
		}
		lines, err := command(&r, strings.Fields(args))
		if err != nil {
			return StoryPosition{}, fmt.Errorf("%s: %w", strings.TrimSpace(call), err)
		}
		if !moveCommands[name] {
			seen = append(seen, lines...)
		}
	}
	return r.currentScene(seen), nil
}

// A storyRunner executes the commands of a story, and holds the run between them.
type storyRunner struct {
	scenario *Scenario
	preset   string
	setup    Setup
	schedule Schedule // all events of the run, including those not yet applied
	trace    Trace    // the run up to the current step
}

var storyCommands = map[string]func(r *storyRunner, args []string) ([]string, error){
	"setup":   (*storyRunner).startSetup,
	"preset":  (*storyRunner).startPreset,
	"run":     (*storyRunner).runEvents,
	"under":   (*storyRunner).replayWithSetup,
	"show":    (*storyRunner).printCells,
	"differ":  (*storyRunner).printDifferences,
	"verdict": (*storyRunner).printVerdicts,
	"next":    (*storyRunner).printEnabled,
	"blocked": (*storyRunner).printBlocked,
	"can":     (*storyRunner).printCanHappen,
	"log":     (*storyRunner).printLog,
}

func (r *storyRunner) startRun(s *Scenario, setup Setup, schedule Schedule) {
	*r = storyRunner{s, "", setup, schedule, Replay(setup.Machine(), nil)}
}

func (r *storyRunner) currentScene(lines []string) StoryPosition {
	return StoryPosition{r.setup, r.preset, r.schedule, r.trace.Len(), strings.Join(lines, "\n")}
}

func (r *storyRunner) startSetup(words []string) ([]string, error) {
	setup, err := r.scenario.Setup(r.resolveRoles(words))
	if err != nil {
		return nil, err
	}
	r.startRun(r.scenario, setup, nil)
	return r.nonDefaultChoiceLines(), nil
}

// resolveRoles joins the words of a setup, and turns one such as "om2=patched" into "om2=wait".
func (r *storyRunner) resolveRoles(words []string) string {
	s := r.scenario
	words = strings.Fields(strings.ReplaceAll(strings.Join(words, " "), ",", " "))
	for i, word := range words {
		key, role, _ := strings.Cut(word, "=")
		named, ok := s.Named(role)
		if !ok || role != string(SetupPatched) && role != string(SetupUnpatched) {
			continue
		}
		if found, err := s.matchingSwitches(key, named); err == nil {
			sw := s.Choosable()[found[0]]
			_, isChoice := sw.choiceIndex(role)
			if !sw.Version || isChoice {
				continue // the word is no alias for a version
			}
			if sw.Absent == nil || sw.Absent(named) == "" {
				words[i] = key + "=" + named.Get(sw.Key)
			}
		}
	}
	return strings.Join(words, " ")
}

// nonDefaultChoiceLines returns a line with the choices that differ from the default setup, or nil.
func (r *storyRunner) nonDefaultChoiceLines() []string {
	var words []string
	for _, a := range r.setup.Against(r.scenario.Default()) {
		words = append(words, a.Key+"="+a.Choice)
	}
	if words == nil {
		return nil
	}
	return []string{strings.Join(words, " ")}
}

func (r *storyRunner) startPreset(args []string) ([]string, error) {
	if len(args) == 0 {
		return nil, fmt.Errorf("a name is missing: viz list %s prints them", r.scenario.ID)
	}
	setup, schedule, err := r.scenario.Preset(args[0])
	if err != nil {
		return nil, err
	}
	r.startRun(r.scenario, setup, schedule)
	r.preset = args[0]
	lines, err := r.runToStep(args[1:], false)
	return append(r.nonDefaultChoiceLines(), lines...), err
}

func (r *storyRunner) runEvents(args []string) ([]string, error) {
	verbose := len(args) > 0 && args[0] == "-v"
	if verbose {
		args = args[1:]
	}
	if len(args) == 0 || args[0] == "to" || args[0] == "at" {
		return r.runToStep(args, verbose)
	}
	events, unknown := r.scenario.Schedule(strings.Join(args, " "))
	if unknown != nil {
		return nil, fmt.Errorf("%s has no event %s", r.scenario.ID, quote.Input(unknown[0]))
	}
	var lines []string
	for _, e := range events {
		lines = append(lines, r.takeStep(e, verbose)...)
	}
	return lines, nil
}

// runToStep moves the run to step K, and returns the lines to print: those of each step on the way
// if args is "to K", and only those of step K if it is "at K". Without args it takes all remaining
// steps. verbose adds what each step changed, sent and logged.
func (r *storyRunner) runToStep(args []string, verbose bool) ([]string, error) {
	if len(args) == 0 {
		return r.advanceTo(len(r.schedule), verbose)
	}
	k, err := strconv.Atoi(strings.Join(args[1:], " "))
	switch {
	case err == nil && args[0] == "to" && k == r.trace.Len():
		return nil, nil
	case err == nil && args[0] == "to":
		return r.advanceTo(k, verbose)
	case err == nil && args[0] == "at":
		return r.jumpTo(k, verbose)
	}
	return nil, fmt.Errorf(`%s is not "to" or "at" and the number of a step`, quote.Input(strings.Join(args, " ")))
}

func (r *storyRunner) advanceTo(k int, verbose bool) ([]string, error) {
	from := r.trace.Len()
	if k <= from || k > len(r.schedule) {
		return nil, fmt.Errorf("the run stands at step %d of %d", from, len(r.schedule))
	}
	var lines []string
	for _, e := range r.schedule[from:k] {
		lines = append(lines, r.takeStep(e, verbose)...)
	}
	return lines, nil
}

func (r *storyRunner) jumpTo(k int, verbose bool) ([]string, error) {
	if k < 0 || k > len(r.schedule) {
		return nil, fmt.Errorf("the run has the steps 0 to %d", len(r.schedule))
	}
	r.trace = Replay(r.trace.Machine, r.schedule[:k])
	return r.stepOutput(k, verbose), nil
}

// takeStep applies e and returns the lines that a story prints for that step, with details if
// verbose. If e is not the next event of r.schedule, it replaces all remaining events there.
func (r *storyRunner) takeStep(e Event, verbose bool) []string {
	n := r.trace.Len()
	if n == len(r.schedule) || r.schedule[n] != e {
		r.schedule = append(r.schedule[:n:n], e)
	}
	r.trace.applyEvent(e)
	r.trace.linkTransitsToSends(n + 1)
	return r.stepOutput(n+1, verbose)
}

// replayWithSetup runs the story command "under". It changes the setup by the given words, such as
// "om2=wait", replays the steps so far, and returns lines on how the run now differs.
func (r *storyRunner) replayWithSetup(words []string) ([]string, error) {
	setup, err := r.setup.Read(r.resolveRoles(words))
	if err != nil {
		return nil, err
	}
	before := r.trace
	r.setup = setup
	r.trace = Replay(setup.Machine(), r.schedule[:before.Len()])
	return append(r.nonDefaultChoiceLines(), r.trace.linesComparingRuns(before)...), nil
}
