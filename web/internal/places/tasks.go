package places

import (
	"slices"

	"interleave/engine"
	"interleave/engine/challenge"
)

// A report has up to three tasks, which all open on the page "Try it yourself": the first one, which repeats the
// run that the start page plays, the one that ends the walkthrough, and that one with the patch.

// IsTask reports whether a challenge is one of those.
func IsTask(c engine.Posed) bool { return c.IsTask() || isFirstTask(c) }

// IsUnscored reports whether a task has only the scenario's goal: no hints, and no solution to compare with.
func IsUnscored(c engine.Posed) bool { return isFirstTask(c) && c.Solution == "" }

// IsPatchTask reports whether a task is the one with the patch, which nobody can win.
func IsPatchTask(c engine.Posed) bool { return c.IsTask() && c.Solution == "" && !isFirstTask(c) }

func isFirstTask(c engine.Posed) bool { return c.Name == engine.FirstTaskName && c.Number == 0 }

// FirstTask returns the task that follows the run which the start page plays. ok is false if there is none.
func FirstTask(p *Places, s *engine.Scenario) (c engine.Posed, ok bool) {
	c, ok = s.Challenge(engine.FirstTaskName)
	if ok && !IsUnscored(c) {
		return c, true
	}
	if task, isSameStory := walkthroughTask(p, s); isSameStory {
		return task, true
	}
	return c, ok
}

// NextTask returns the harder task after one that is won: that of the walkthrough, unless it tells the same story
// again, and then the one with the patch.
func NextTask(p *Places, won engine.Posed) (next engine.Posed, ok bool) {
	s := won.Setup.Scenario()
	if task, isSameStory := walkthroughTask(p, s); isFirstTask(won) && task.IsTask() && !isSameStory {
		return task, true
	}
	return PatchChallenge(s)
}

// walkthroughTask returns the task that ends the walkthrough, or the zero value. isSameStory reports whether the
// run that the start page plays wins it.
func walkthroughTask(p *Places, s *engine.Scenario) (task engine.Posed, isSameStory bool) {
	if task, _ = BugChallenge(s); !task.IsTask() {
		return engine.Posed{}, false
	}
	story, _ := PictureRun(p, s)
	return task, RepeatingWins(task, story.Schedule)
}

// RepeatingWins reports whether a run passes through the start of a task, and a reader then wins by clicking those
// of its events that have a button.
func RepeatingWins(task engine.Posed, run engine.Schedule) (wins bool) {
	s, start := task.Setup.Scenario(), len(task.Events)
	if len(run) < start || !slices.Equal(run[:start], task.Events) {
		return false
	}
	clicks := slices.DeleteFunc(slices.Clone(run[start:]), func(e engine.Event) bool {
		return task.IsTask() && task.Button(s.Codes(engine.Schedule{e})) < 0
	})
	_ = engine.Contain(func() { // the task's own page reports a panic
		played := engine.Replay(task.Setup.Machine(), slices.Concat(task.Events, clicks))
		wins = challenge.Judge(task, task.Setup, played, challenge.Taken{}).Solved
	})
	return wins
}
