package export

import (
	"strings"

	"interleave/engine/sentences"
	"interleave/engine/spacetime"
)

// picture is the space-time diagram of the whole run. Of two runs it draws the first.
func picture(r *run) string {
	d := spacetime.Of(r.at.Scenario.Components, r.Trace, r.at.Step, 1, r.Trace.Len(), nil)
	svg := d.File(r.title()+", "+r.at.Setup.Words(), strings.Join(append(r.statusLines(), r.link, "made "+r.made), " · "))
	return sentences.Escape(strings.TrimSuffix(svg, "\n")) + "\n"
}
