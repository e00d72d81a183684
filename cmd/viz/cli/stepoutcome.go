package cli

import (
	"fmt"
	"strings"

	"interleave/engine/analysis"
)

// writeOutcome writes the outcome of the step, the tail of the run, and how it ends with and
// without the patch. It writes nothing for an opened file.
func (r stepResult) writeOutcome(out *textBuilder) {
	f := r.account.Forecast
	if f == nil {
		return
	}
	step := r.at.Step
	out.writeLine()
	out.writeEscaped(strings.TrimSpace(fmt.Sprintf("outcome at step %d: %s. %s", step, f.At(step), f.Line(step))))
	if marks := formatLandmarks(f); marks != "" {
		out.writeEscaped("landmarks: ", marks)
	}
	if tail := f.Schedule[f.Own:]; len(tail) > 0 {
		out.writeEscaped(fmt.Sprintf("left alone after step %d: %s. %s.", f.Own, r.at.Scenario.Codes(tail), f.StopLine()))
	}
	for _, e := range r.account.Endings() {
		writeEnding(out, "", e)
	}
}

// writeOutlook writes whether harm is still possible after the step, and which events lead to it.
func (r stepResult) writeOutlook(out *textBuilder) {
	o := r.account.Outlook()
	if o == nil {
		return
	}
	line := fmt.Sprintf("outlook at step %d: %s", r.at.Step, o.Harm)
	if o.Text != "" {
		line += ". " + strings.TrimSpace(string(o.Sign)+" "+o.Text)
	}
	if len(o.Way) > 0 {
		line += ": " + r.at.Scenario.Codes(o.Way)
	}
	out.writeEscaped(line)
}

// formatLandmarks returns the turning points of the run in f as one line, such as "step 3, dormant ·
// step 5, decided", or "" if there are none.
func formatLandmarks(f *analysis.Forecast) string {
	names := map[int][]string{f.Marks.Dormant: {"dormant"}}
	for _, flag := range f.Flags() {
		if flag.Kind == analysis.FlagActs {
			flag.Label = f.ActsLine()
		}
		names[flag.Step] = append(names[flag.Step], flag.Label)
	}
	var all []string
	for step := range f.Trace.Steps {
		if names[step] != nil {
			all = append(all, fmt.Sprintf("step %d, %s", step, strings.Join(names[step], ", ")))
		}
	}
	return strings.Join(all, " · ")
}

// writeEnding writes a line such as "with the patch it ends: …". Further lines name the known limit,
// the preset nearest to an unfit run, or why the report rejects this version, if e has any.
func writeEnding(out *textBuilder, indent string, e analysis.NamedEnding) {
	out.writeEscaped(indent, e.Versions, " it ends: ", e.String())
	for _, note := range [][2]string{
		{"known limit: -p ", e.Limit}, {"a run that fits: -p ", e.Fitting}, {"rejected in the report: ", e.Rejected},
	} {
		if note[1] != "" {
			out.writeEscaped(indent, "  ", note[0], note[1])
		}
	}
}
