package export

import "interleave/engine/spacetime"

// picture is the space-time diagram of the whole run. Of two runs it draws the first.
func picture(r *run) string {
	d := spacetime.Of(r.at.Scenario.Components, r.Trace, r.at.Step, 1, r.Trace.Len(), nil)
	return d.File(r.title()+", "+r.at.Setup.Words(), statusLine(r.Run)+" · "+r.link+" · made "+r.made)
}
