package headline

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/replays"
	"interleave/web/internal/steprun"
	"interleave/web/internal/urls"
	"interleave/web/internal/views/stepview/related"
)

// tryItButton returns the button that takes a reader from watching r to acting. It leads to a task that can be won
// by repeating the events of r. If the reader has already built r as a solution, it leads to the next task. Without
// a suitable task, it starts a new run of the reader's own.
func tryItButton(r *steprun.Run) controls.Button {
	if next := nextTaskButton(r); next.Link.IsSet() {
		return next
	}
	task, ok := taskOfRun(r)
	if !ok || isSolutionOf(r, task) {
		return related.OwnRunButton(r)
	}
	return controls.Button{ID: "try-it", Label: TaskTitle, Link: taskLink(r, task)}
}

// taskLink returns the link to the start of a task. It keeps the way back to a lecture.
func taskLink(r *steprun.Run, task engine.ParsedChallenge) page.Link {
	start := address.Playing(r.Addr().Scenario, task)
	if left := r.Addr().FromChapter; left.Lecture != "" {
		start = start.From(left)
	}
	return page.Link{Href: r.URLs().Href(start)}
}

// nextTaskButton returns the button to the task after the one that the reader has won with r, or the zero button.
func nextTaskButton(r *steprun.Run) controls.Button {
	won, ok := taskOfRun(r)
	if !ok || !isSolutionOf(r, won) {
		return controls.Button{}
	}
	next, ok := urls.NextTask(r.URLs(), won)
	if !ok {
		return controls.Button{}
	}
	return controls.Button{ID: "next-task", Label: "A harder task", Link: taskLink(r, next)}
}

// taskOfRun returns the task whose goal is the failure that r's events cause unpatched.
func taskOfRun(r *steprun.Run) (engine.ParsedChallenge, bool) {
	s := r.Addr().Scenario
	first, hasFirst := urls.FirstTask(r.URLs(), s)
	ofWalkthrough, _ := urls.BugChallenge(s)
	tasks := []engine.ParsedChallenge{first, ofWalkthrough}
	if unpatched, _ := compare.WithRole(r.Setup(), engine.SetupUnpatched); unpatched != first.Setup {
		slices.Reverse(tasks) // with other settings, r may pass the first task's failure on its way to the second's
	}
	for _, task := range tasks {
		if urls.IsTask(task) && repeatingWins(r, task) {
			return task, true
		}
	}
	preset := r.PresetName()
	if own, _ := r.MatchingPreset(); own.Offer.At == engine.AtDeadEnd || own.Offer.At == engine.AtStatedLimit { // the ticket's run leads there
		return first, hasFirst
	}
	story, _ := urls.PictureRun(r.URLs(), s)
	isTicketsFailure := preset == engine.ReportPresetName || preset != "" && preset == story.Preset
	return first, hasFirst && isTicketsFailure // the task may have a smaller setup than the ticket
}

// repeatingWins reports whether a reader wins a task by repeating the events of r.
func repeatingWins(r *steprun.Run, task engine.ParsedChallenge) bool {
	if !urls.IsUnscored(task) {
		about := replays.Subject{Setup: r.Setup(), Extended: r.OwnExtendedRun(), Topic: "wins " + task.Name}
		return replays.Summary(r.Replays(), about, r.Addr().Schedule, func() bool { return urls.RepeatingWins(task, r.Addr().Schedule) })
	}
	unpatched := r.Result().WithRole(engine.SetupUnpatched)
	start := len(task.Events)
	if unpatched == nil || unpatched.Address.Setup != task.Setup {
		return false
	}
	return slices.Equal(task.Events, r.Addr().Schedule[:min(start, len(r.Addr().Schedule))]) && related.NewTicketFailure(r).HappensIn(unpatched, start)
}

// isSolutionOf reports whether the reader has built r by hand in the task's setup, in any version. The caller must
// know that r wins the task.
func isSolutionOf(r *steprun.Run, task engine.ParsedChallenge) bool {
	unpatched, _ := compare.WithRole(r.Setup(), engine.SetupUnpatched)
	hasLeftPreset := r.PresetName() != "" || len(r.Addr().Branches) > 0
	return r.IsOwn() && !hasLeftPreset && unpatched == task.Setup
}

// TaskTitle names a first task, on its page and on the button that leads there.
const TaskTitle = "Try it yourself"
