package stepcmd

import (
	"fmt"

	"interleave/engine/render/commentary"
	"interleave/engine/render/timeline"
	"interleave/engine/sentences"
)

// story returns the run as its page tells it, and the link to that page.
func (r stepResult) story() string {
	f := r.result.Extended
	s := r.at.Scenario
	told := commentary.New(r.first).WithTimeline(timeline.OfExtendedRun(f))
	if !told.IsOwn && told.Step == f.StepsBeforeTail && f.Landmarks.Failure < 0 {
		// Go to the end of the run. A terminal has no Next button, and a patch shows its effect only in the
		// events that follow the run's own steps.
		told.Step = f.Trace.Len()
	}
	text := told.Text()
	if reason := r.describeExitStatus(); reason != "" {
		text += reason + "\n"
	}
	return fmt.Sprintf("%s: %s (%s)\n%s\n%s\n", s.Issue, s.Title, sentences.VersionsTitle(f.Setup), text, r.link)
}
