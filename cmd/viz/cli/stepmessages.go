package cli

import "interleave/engine/sentences"

// writeInFlight lists the newest messages that are still in the network.
func (r stepResult) writeInFlight(out *textBuilder) {
	const maxListed = 20
	flights := r.run.Trace.InFlight(r.at.Step)
	if len(flights) == 0 {
		return
	}
	out.writeLine("\n", sentences.Count(len(flights), "message is", "messages are"), " still in flight:")
	if older := len(flights) - maxListed; older > 0 {
		out.writeLine("  ", sentences.Count(older, "older one", "older ones"), ", and")
		flights = flights[older:]
	}
	for _, f := range flights {
		out.writeEscaped("  ", r.at.Scenario.Sent(f.Named()), " (", f.Since(), ")")
	}
}
