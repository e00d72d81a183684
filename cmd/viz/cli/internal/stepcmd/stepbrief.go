package stepcmd

import (
	"fmt"

	"interleave/engine/analysis"
	"interleave/engine/export"
	"interleave/engine/sentences"
	"interleave/engine/timeline"
)

// story returns the run as its page tells it, and the link to that page.
func (r stepResult) story(source analysis.Source) string {
	account := analysis.Analyze(source, r.at.Alone(false))
	f := account.Extended
	s := r.at.Scenario
	told := export.Narrative{Account: account, Timeline: timeline.OfForecast(f)}.Judged(false)
	if !told.IsOwn && told.Step == f.Own && f.Marks.Failure < 0 {
		// Go to the end of the run. A terminal has no Next button, and a patch shows its effect only in the
		// events that follow the run's own steps.
		told.Step = f.Trace.Len()
	}
	text := told.Text()
	if first, violated := r.run.FirstViolation(); violated && first.Step <= r.at.Step && told.FailureStep() < 0 {
		text += fmt.Sprintf("The exit status is 1 because step %d violates the property %q.\n", first.Step, first.Title)
	}
	return fmt.Sprintf("%s: %s (%s)\n%s\n%s\n", s.Issue, s.Title, sentences.PageVersions(f.Setup), text, r.link)
}
