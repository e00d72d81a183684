package engine

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Scene is the position of a story's run after a command, with the command's output.
type Scene struct {
	Setup    Setup
	Preset   string   // the preset that the run began with, or ""
	Schedule Schedule // whole, with the events that lie ahead
	Step     int      // the step shown; 0 is the start
	Output   string   // what the command printed, lines without an empty one
}

// Play executes the commands of a story, from the start of the default setup on. It returns one
// scene for each block. An error names the line, and comes with the scenes before it.
//
//	setup WORDS               starts a run; prints the choices that are not the default
//	preset NAME [to K | at K] starts a preset's run and takes its steps, or those to step K
//	run [-v] [to K | at K]    takes the steps that lie ahead; -v prints changes and log lines too
//	run [-v] EVENTS           takes these steps: codes or long names, with dots between them
//	under WORDS               changes the setup: prints from where on and how the run so far comes out differently
//	show CELL…                prints values; * stands for anything between two slashes
//	differ [ROW…]             prints rows that differ between replicas
//	verdict [PROPERTY…]       prints properties
//	next                      prints the events that can happen
//	blocked [COMPONENT]       prints why the others cannot
//	can EVENT…                prints whether these can happen, and why not
//	log [COMPONENT]           prints what the step that is shown logs
//
// "at K" goes to a step of the run, ahead or back, and prints that one only.
func (s *Scenario) Play(story Story) ([]Scene, error) {
	var t storyRunner
	t.startRun(s, s.Default(), nil)
	var scenes []Scene
	for _, b := range story.Blocks {
		lines, err := storyCommands[b.Command](&t, strings.Fields(b.Args))
		if err != nil {
			return scenes, fmt.Errorf("%s.txt:%d: %s: %w", story.Name, b.Line, b.Call(), err)
		}
		scenes = append(scenes, t.currentScene(lines))
	}
	return scenes, nil
}

// A storyRunner executes the commands of a story, and holds the run between them.
type storyRunner struct {
	scenario *Scenario
	preset   string
	setup    Setup
	schedule Schedule // whole, with the events that lie ahead
	trace    Trace    // through the step that is shown
}

var storyCommands = map[string]func(t *storyRunner, args []string) ([]string, error){
	"setup":   (*storyRunner).startSetup,
	"preset":  (*storyRunner).startPreset,
	"run":     (*storyRunner).runEvents,
	"under":   (*storyRunner).replayUnder,
	"show":    (*storyRunner).printCells,
	"differ":  (*storyRunner).printDifferences,
	"verdict": (*storyRunner).printVerdicts,
	"next":    (*storyRunner).printEnabled,
	"blocked": (*storyRunner).printBlocked,
	"can":     (*storyRunner).printCanHappen,
	"log":     (*storyRunner).printLog,
}

func commandListText() string {
	return "the commands are " + strings.Join(slices.Sorted(maps.Keys(storyCommands)), ", ")
}

func (t *storyRunner) startRun(s *Scenario, setup Setup, schedule Schedule) {
	*t = storyRunner{s, "", setup, schedule, Replay(setup.Machine(), nil)}
}

func (t *storyRunner) currentScene(lines []string) Scene {
	return Scene{t.setup, t.preset, t.schedule, t.trace.Len(), strings.Join(lines, "\n")}
}

func (t *storyRunner) startSetup(words []string) ([]string, error) {
	setup, err := t.scenario.Setup(strings.Join(words, " "))
	if err != nil {
		return nil, err
	}
	t.startRun(t.scenario, setup, nil)
	return t.changedChoices(), nil
}

// changedChoices returns a line with the choices that differ from the default setup, or nil.
func (t *storyRunner) changedChoices() []string {
	var words []string
	for _, a := range t.setup.Against(t.scenario.Default()) {
		words = append(words, a.Key+"="+a.Choice)
	}
	if words == nil {
		return nil
	}
	return []string{strings.Join(words, " ")}
}

func (t *storyRunner) startPreset(args []string) ([]string, error) {
	if len(args) == 0 {
		return nil, fmt.Errorf("a name is missing: viz list %s prints them", t.scenario.ID)
	}
	setup, schedule, err := t.scenario.Preset(args[0])
	if err != nil {
		return nil, err
	}
	t.startRun(t.scenario, setup, schedule)
	t.preset = args[0]
	lines, err := t.moveAlongSchedule(args[1:], false)
	return append(t.changedChoices(), lines...), err
}

func (t *storyRunner) runEvents(args []string) ([]string, error) {
	verbose := len(args) > 0 && args[0] == "-v"
	if verbose {
		args = args[1:]
	}
	if len(args) == 0 || args[0] == "to" || args[0] == "at" {
		return t.moveAlongSchedule(args, verbose)
	}
	events, unknown := t.scenario.Schedule(strings.Join(args, " "))
	if unknown != nil {
		return nil, fmt.Errorf("%s has no event %s", t.scenario.ID, Quote(unknown[0]))
	}
	var lines []string
	for _, e := range events {
		lines = append(lines, t.takeStep(e, verbose)...)
	}
	return lines, nil
}

// moveAlongSchedule executes "to K" or "at K". Without arguments it takes all remaining steps.
func (t *storyRunner) moveAlongSchedule(args []string, verbose bool) ([]string, error) {
	if len(args) == 0 {
		return t.advanceTo(len(t.schedule), verbose)
	}
	k, err := strconv.Atoi(strings.Join(args[1:], " "))
	switch {
	case err == nil && args[0] == "to":
		return t.advanceTo(k, verbose)
	case err == nil && args[0] == "at":
		return t.jumpTo(k, verbose)
	}
	return nil, fmt.Errorf(`%s is not "to" or "at" and the number of a step`, Quote(strings.Join(args, " ")))
}

func (t *storyRunner) advanceTo(k int, verbose bool) ([]string, error) {
	from := t.trace.Len()
	if k <= from || k > len(t.schedule) {
		return nil, fmt.Errorf("the run stands at step %d of %d", from, len(t.schedule))
	}
	var lines []string
	for _, e := range t.schedule[from:k] {
		lines = append(lines, t.takeStep(e, verbose)...)
	}
	return lines, nil
}

func (t *storyRunner) jumpTo(k int, verbose bool) ([]string, error) {
	if k < 0 || k > len(t.schedule) {
		return nil, fmt.Errorf("the run has the steps 0 to %d", len(t.schedule))
	}
	t.trace = Replay(t.trace.Machine, t.schedule[:k])
	return t.stepOutput(k, verbose), nil
}

// takeStep applies an event. If the schedule continues with another one, its rest is dropped.
func (t *storyRunner) takeStep(e Event, verbose bool) []string {
	n := t.trace.Len()
	if n == len(t.schedule) || t.schedule[n] != e {
		t.schedule = append(t.schedule[:n:n], e)
	}
	t.trace.applyEvent(e)
	return t.stepOutput(n+1, verbose)
}

// replayUnder changes the setup, replays the steps so far, and prints how the run differs.
func (t *storyRunner) replayUnder(words []string) ([]string, error) {
	setup, err := t.setup.Read(strings.Join(words, " "))
	if err != nil {
		return nil, err
	}
	before := t.trace
	t.setup = setup
	t.trace = Replay(setup.Machine(), t.schedule[:before.Len()])
	return append(t.changedChoices(), t.trace.comparisonLines(before)...), nil
}
