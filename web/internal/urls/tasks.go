package urls

import (
	"slices"

	"interleave/engine"
	"interleave/engine/teach/challenge"
)

// A report has up to three tasks, which all open on the page "Try it yourself". The first task repeats the
// run that the start page plays. The second task ends the walkthrough. The third task is the second task with
// the patch.

// IsTask reports whether a challenge is one of a report's tasks, as described above.
func IsTask(c engine.ParsedChallenge) bool { return c.IsTask() || isFirstTask(c) }

// IsUnscored reports whether a task has only the scenario's goal: no hints, and no solution to compare with.
func IsUnscored(c engine.ParsedChallenge) bool { return isFirstTask(c) && c.Solution == "" }

// IsPatchTask reports whether c is the task with the patch, which nobody can win.
func IsPatchTask(c engine.ParsedChallenge) bool {
	return c.IsTask() && c.Solution == "" && !isFirstTask(c)
}

func isFirstTask(c engine.ParsedChallenge) bool {
	return c.Name == engine.FirstTaskName && c.Number == 0
}

// FirstTask returns the task that is offered after the run that the start page plays. ok is false if there is none.
func FirstTask(p *URLs, s *engine.Scenario) (c engine.ParsedChallenge, ok bool) {
	c, ok = s.Challenge(engine.FirstTaskName)
	if ok && !IsUnscored(c) {
		return c, true
	}
	if task, isSameStory := walkthroughTask(p, s); isSameStory {
		return task, true
	}
	return c, ok
}

// NextTask returns the harder task to offer after the task won. After the first task, that is the
// walkthrough's task, if it asks for something new. In all other cases it is the task with the patch.
func NextTask(p *URLs, won engine.ParsedChallenge) (next engine.ParsedChallenge, ok bool) {
	s := won.Setup.Scenario()
	if !isFirstTask(won) {
		return PatchChallenge(s)
	}
	task, isSameStory := walkthroughTask(p, s)
	if !task.IsTask() || isSameStory || hasSameGoal(task, won) {
		return PatchChallenge(s)
	}
	return task, true
}

// hasSameGoal reports whether two tasks ask for the same failure, even if they start in different states.
func hasSameGoal(a, b engine.ParsedChallenge) bool {
	return a.Property == b.Property && a.While == b.While
}

// walkthroughTask returns the task that ends the walkthrough, or the zero value. isSameStory reports whether the
// run that the start page plays wins it.
func walkthroughTask(p *URLs, s *engine.Scenario) (task engine.ParsedChallenge, isSameStory bool) {
	task, _ = BugChallenge(s)
	if !task.IsTask() {
		return engine.ParsedChallenge{}, false
	}
	story, _ := PictureRun(p, s)
	return task, RepeatingWins(task, story.Schedule)
}

// RepeatingWins reports whether a reader can win a task by repeating a run. The run must begin with the
// task's starting events. The reader then clicks the run's remaining events, skipping each event that has no
// button in the task.
func RepeatingWins(task engine.ParsedChallenge, run engine.Schedule) (wins bool) {
	s := task.Setup.Scenario()
	start := len(task.Events)
	if len(run) < start || !slices.Equal(run[:start], task.Events) {
		return false
	}
	clicks := slices.DeleteFunc(slices.Clone(run[start:]), func(e engine.Event) bool {
		return task.IsTask() && task.Button(s.Codes(engine.Schedule{e})) < 0
	})
	_ = engine.CatchPanic(func() { // the task's own page reports a panic
		played := engine.Replay(task.Setup.Machine(), slices.Concat(task.Events, clicks))
		wins = challenge.Judge(task, task.Setup, played, challenge.Taken{}).Solved
	})
	return wins
}
