package export

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/sentences"
)

// writeOpenedFileTestPlan writes the run of an opened file as the plan of a test: each event, with
// the changes to observe after it.
func writeOpenedFileTestPlan(r *replayedRun) {
	line := func(format string, args ...any) { r.out.print(sentences.Escape(fmt.Sprintf(format, args...)) + "\n") }
	end := r.assertionStep()
	r.out.expectRepeats(r.Trace, end, func(n int) int { return leastPlanSize(r.Trace, n) })
	line("%s", r.title())
	line("A test of this run: %s, one after the other.", sentences.Count(end, "event", "events"))
	if end < r.Trace.Len() {
		line("The %d events behind them are left out: the assertion is due here.", r.Trace.Len()-end)
	}
	for _, text := range r.statusLines() {
		line("%s", text)
	}
	line("link: %s", r.link)
	line("made: %s", r.made)
	line("")
	width := len(fmt.Sprint(end))
	for n := range r.out.steps(1, end) {
		line("%*d  %s", width, n, recordedSentence(r.Trace, n))
		for _, change := range r.at.Scenario.Details(r.Trace, n) {
			line("%*sobserve %s", width+2, "", change)
		}
	}
	line("")
	violated := r.NewViolations(end)
	for _, v := range violated {
		line("assert: %s", v.Title)
		line("  fails: %s", v.Reason)
	}
	if len(violated) == 0 {
		line("assert: write your own assertion, since no property has checked this order")
	}
}

// leastPlanSize returns the bytes that step n has at least in a test plan.
func leastPlanSize(t engine.Trace, n int) int {
	size := len(recordedSentence(t, n))
	for _, c := range t.Details(n) {
		size += len(c.Key)
		if c.Mark() != engine.Added {
			size += len(c.Before)
		}
		if c.Mark() != engine.Removed {
			size += len(c.After)
		}
	}
	return size
}

// recordedSentence is like stepSentence, but prefers the file's name for the step, which a test needs.
func recordedSentence(t engine.Trace, n int) string {
	if original := t.Words(n).Original; original != "" {
		return sentences.Escape(original)
	}
	return stepSentence(t, n)
}
