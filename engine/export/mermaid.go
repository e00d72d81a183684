package export

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
)

// maxMermaidBytes is the size of the largest diagram that Mermaid draws, less room for the note
// that it was cut.
const maxMermaidBytes = 50_000 - 1000

// formatMermaid writes a run as a sequence diagram, with a note for each event, an arrow for each
// message, and a red box for what a step breaks.
func formatMermaid(r *replayedRun) string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("sequenceDiagram")
	line("  %%%% %s", replaceBraces(r.link))
	line("  %%%% made %s, digest %s", r.made, r.digest)
	line("  title %s", escapeMermaid(r.titleWithSetup(r.at.Scenario.Issue)))
	lanes := r.involvedComponents()
	for _, l := range lanes {
		line("  participant %s as %s", mermaidParticipant(l), escapeMermaid(r.at.Scenario.TitleOf(l)))
	}
	for n := 1; n <= r.Trace.Len(); n++ {
		if b.Len() > maxMermaidBytes {
			line("  Note over %s: wrap: the %d steps from here on are left out, for Mermaid draws no longer diagram", mermaidParticipant(lanes[0]), r.Trace.Len()-n+1)
			break
		}
		at := mermaidParticipant(r.Trace.Event(n).Component)
		line("  Note over %s: %d %s", at, n, escapeMermaid(r.Trace.Words(n).InDiagram()))
		for _, p := range r.Trace.Passages(n) {
			if b.Len() <= maxMermaidBytes {
				line("  %s", r.mermaidPassage(p))
			}
		}
		if all := keepProblemRemarks(stepRemarks(r.Trace, n)); len(all) > 0 {
			line("  rect rgb(255, 225, 225)")
			for _, w := range all {
				line("    Note over %s,%s: wrap: %s", mermaidParticipant(lanes[0]), mermaidParticipant(lanes[len(lanes)-1]), escapeMermaid(w))
			}
			line("  end")
		}
	}
	for _, f := range r.Trace.InFlight(r.Trace.Len()) {
		if b.Len() <= maxMermaidBytes && f.From != "" && f.To != "" {
			line("  %s--)%s: %s (still in flight, %s)", mermaidParticipant(f.From), mermaidParticipant(f.To), escapeMermaid(f.Label), f.Since())
		}
	}
	if len(lanes) > 0 {
		for _, text := range append(r.orderWarningLines(), r.statusLines()...) { // scripts expect the status last
			line("  Note over %s,%s: wrap: %s", mermaidParticipant(lanes[0]), mermaidParticipant(lanes[len(lanes)-1]), escapeMermaid(text))
		}
	}
	return b.String()
}

// mermaidPassage returns the line for a message. Mermaid's arrows take no time, so an arrow stands at
// the step in which the message arrives or vanishes, and a note at the one that sends it.
func (r *replayedRun) mermaidPassage(p engine.Passage) string {
	label := escapeMermaid(p.Label)
	ends := p.Named()
	title := func(component string) string { return escapeMermaid(r.at.Scenario.TitleOf(component)) }
	from, to := mermaidParticipant(p.From), mermaidParticipant(p.To)
	switch {
	case p.Phase == engine.Sent && p.From != "":
		return fmt.Sprintf("Note over %s: sends %s to %s", from, label, title(ends.To))
	case p.From == "" || p.To == "" || p.Phase == engine.Duplicated:
		at := mermaidParticipant(r.Trace.Event(p.Step).Component)
		return fmt.Sprintf("Note over %s: %s to %s: %s (%s)", at, title(ends.From), title(ends.To), label, p.Fate())
	case p.Phase == engine.Delivered:
		return fmt.Sprintf("%s->>%s: %s", from, to, label)
	case p.Phase == engine.Received:
		return fmt.Sprintf("%s->>%s: %s (%s)", from, to, label, p.Fate())
	default:
		return fmt.Sprintf("%s--x%s: %s (%s)", from, to, label, p.Fate())
	}
}

// keepProblemRemarks keeps only the remarks about problems. It deletes the remarks on properties that hold again,
// were reached or are not promised.
func keepProblemRemarks(all []string) []string {
	return slices.DeleteFunc(all, func(r string) bool { return strings.HasPrefix(r, "✓") || strings.HasPrefix(r, "○") })
}

// involvedComponents returns the components at which events happen or between which messages go,
// those of the scenario first.
func (r *replayedRun) involvedComponents() []string {
	var used []string
	for n := 1; n <= r.Trace.Len(); n++ {
		used = append(used, r.Trace.Event(n).Component)
		for _, p := range r.Trace.Passages(n) {
			used = append(used, p.From, p.To)
		}
	}
	for _, f := range r.Trace.InFlight(0) {
		used = append(used, f.From, f.To)
	}
	const maxIdle = 24 // processes of a file, beyond which only those that take part have a lane
	if panels := r.Trace.View(0).Panels; r.at.Scenario.FromFile() && len(panels) <= maxIdle {
		for _, p := range panels {
			if p.Kind != p.Key || len(used) == 0 { // the shared variables are no process
				used = append(used, p.Key)
			}
		}
	}
	used = slices.DeleteFunc(used, func(component string) bool { return component == "" })
	var lanes []string
	for _, c := range r.at.Scenario.Components {
		if len(used) == 0 || slices.Contains(used, c.Key) {
			lanes = append(lanes, c.Key)
		}
	}
	for _, u := range used {
		if !slices.Contains(lanes, u) {
			lanes = append(lanes, u)
		}
	}
	return lanes
}

var nonNameCharacters = regexp.MustCompile(`[^A-Za-z0-9]+`)

// mermaidParticipant returns an identifier for a component that cannot be a keyword of Mermaid,
// such as end.
func mermaidParticipant(lane string) string {
	return "p_" + nonNameCharacters.ReplaceAllString(lane, "_")
}

// escapeMermaid replaces the characters that mean something to Mermaid by their numeric codes.
func escapeMermaid(text string) string {
	return strings.NewReplacer("#", "#35;", ";", "#59;", "%", "#37;", "<", "#60;", ">", "#62;").Replace(sentences.Escape(text))
}

// replaceBraces replaces braces by parentheses, because they begin a directive in a comment of
// Mermaid.
func replaceBraces(text string) string { return strings.NewReplacer("{", "(", "}", ")").Replace(text) }
