package aboutview

import (
	"fmt"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/stage"
	"interleave/web/internal/failures"
	"interleave/web/internal/places"
)

// failure is the step at which the run of a report goes wrong. Its stage is nil if the report
// has no such run, or if the model fails.
type failure struct {
	stage   templ.Component
	caption string
}

func drawFailure(p *places.Places, log *failures.Log, sc *engine.Scenario) (f failure) {
	at, ok := p.ReportRun(sc)
	if !ok {
		return f
	}
	log.Contain(sc, func() {
		run := analysis.Replay(at)
		caption := fmt.Sprintf("Step %d of the report's run.", at.Step)
		if v, ok := run.ViolationAt(at.Step); ok && v.Reason != "" {
			caption = strings.TrimSuffix(v.Reason, ".") + ". " + caption
		}
		drawing := stage.New(sc, run.Trace, at.Step, at.Step)
		f = failure{drawing.Render(stage.Options{ID: "failure", Label: "the system when it fails", Compact: true}), caption}
	})
	return f
}
