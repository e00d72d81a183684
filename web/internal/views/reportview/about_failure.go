package reportview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/commentary"
	"interleave/engine/render/diagram"
	"interleave/engine/render/textwidth"
	"interleave/engine/render/timeline"
	"interleave/engine/scene"
	"interleave/engine/verdict"
	"interleave/web/internal/page"
	"interleave/web/internal/paniclog"
	"interleave/web/internal/setupwords"
	"interleave/web/internal/urls"
)

// failurePicture is the drawing of the step at which a report's run goes wrong. Its diagram is nil if
// the report has no such run, or if the model fails.
type failurePicture struct {
	diagram  templ.Component
	caption  string
	timeline templ.Component // of the run up to that step
	story    templ.Component
}

// pictureWidth is the width that the columns of the picture have.
const pictureWidth textwidth.Em = 56

func drawFailure(p *urls.URLs, log *paniclog.Log, sc *engine.Scenario) (f failurePicture) {
	at, ok := urls.PictureRun(p, sc)
	if !ok {
		return f
	}
	log.CatchPanic(sc, func() {
		run := analysis.Replay(at)
		caption := fmt.Sprintf("Step %d of the %s.", at.Step, setupwords.ReportRun(sc))
		if at.Preset != engine.ReportPresetName {
			caption = fmt.Sprintf("Step %d of a short run.", at.Step)
		}
		if v, ok := run.ViolationAt(at.Step); ok && v.Reason != "" {
			caption = strings.TrimSuffix(v.Reason, ".") + ". " + caption
		}
		drawing := diagram.New(sc, run.Trace, at.Step, at.Step).Cut(withFlaggedPlaces)
		line, story := drawStory(p, at)
		options := diagram.Options{ID: "failure", Label: "the system when it fails", Compact: true, Width: pictureWidth, OnlyPreset: at.Preset}
		f = failurePicture{
			diagram:  page.Prerender(drawing.Render(options)),
			caption:  caption,
			timeline: page.Prerender(line),
			story:    page.Prerender(story),
		}
	})
	return f
}

// drawStory returns the timeline and the story of a run up to the step of its address. Each event opens its step.
func drawStory(p *urls.URLs, at address.Address) (line, story templ.Component) {
	result := analysis.Analyze(analysis.ReplayOnly(), at)
	run := timeline.OfExtendedRun(result.Extended)
	link := func(step int, class string, attributes templ.Attributes) templ.Component {
		return page.Control(page.Link{Href: p.Href(at.AtStep(step))}, class, attributes)
	}
	told := commentary.New(verdict.OfEnding(result)).WithTimeline(run)
	return timeline.Drawing{Tracks: []timeline.Track{{Run: run}}, Step: -1, Last: at.Step, Control: link}.Render(), told.RenderEvents(link)
}

// withFlaggedPlaces makes a compact diagram also show the places that have the failure or its cause. All replicas show
// the same places, so that their rows line up.
func withFlaggedPlaces(drawing scene.Scene) scene.Scene {
	isShown := map[string]bool{}
	for _, n := range drawing.Nodes {
		for _, p := range n.Places {
			isShown[p.ID()] = isShown[p.ID()] || p.Essential || p.HasFlag(scene.Harm) || p.HasFlag(scene.Cause)
		}
	}
	drawing.Nodes = slices.Clone(drawing.Nodes)
	for i, n := range drawing.Nodes {
		drawing.Nodes[i].Places = slices.Clone(n.Places)
		for j, p := range n.Places {
			drawing.Nodes[i].Places[j].Essential = p.Essential || isShown[p.ID()] && n.Size != scene.Outside
		}
	}
	return drawing
}
