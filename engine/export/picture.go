package export

import (
	"strings"

	"interleave/engine/render/spacetime"
	"interleave/engine/sentences"
)

// formatSVG writes the space-time diagram of the whole run. Of two runs it draws the first.
func formatSVG(r *replayedRun) string {
	d := spacetime.OfWholeRun(r.at.Scenario.Components, r.Trace, r.at.Step, r.out.hasStopped)
	if r.out.hasStopped() {
		return ""
	}
	lines := append(r.statusLines(), r.orderWarningLines()...)
	if late := r.describeLateFailure(); late != "" {
		lines = append(lines, late)
	}
	svg := d.File(r.titleWithSetup(r.title()), strings.Join(append(lines, r.link, "made "+r.made), " · "))
	return sentences.Escape(strings.TrimSuffix(svg, "\n")) + "\n"
}

// titleWithSetup appends the setup to a title. An opened file may have none to name.
func (r *replayedRun) titleWithSetup(title string) string {
	if words := r.at.Setup.Label(); words != "" {
		return title + ", " + words
	}
	return title
}
