package export

import (
	"fmt"
	"regexp"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
)

// maxMermaidBytes is the size of the largest diagram that Mermaid draws, less room for the note
// that it was cut.
const maxMermaidBytes = 50_000 - 1000

// formatMermaid writes a run as a sequence diagram, with a note for each event, an arrow for each
// message, and a red box for the properties that a step violates.
func formatMermaid(r *replayedRun) string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("sequenceDiagram")
	line("  %%%% %s", replaceBraces(r.link))
	line("  %%%% made %s, digest %s", r.made, r.digest)
	line("  title %s", escapeMermaid(r.titleWithSetup(r.at.Scenario.Issue)))
	lanes := involvedComponents(r.at.Scenario, r.Trace)
	ids := mermaidParticipants(lanes)
	for _, l := range lanes {
		line("  participant %s as %s", ids[l], escapeMermaid(r.at.Scenario.TitleOf(l)))
	}
	for n := range r.out.steps(1, r.Trace.Len()) {
		if b.Len() > maxMermaidBytes {
			line("  Note over %s: wrap: the %d steps from here on are left out, for Mermaid draws no longer diagram", ids[lanes[0]], r.Trace.Len()-n+1)
			break
		}
		at := ids[r.Trace.Event(n).Component]
		line("  Note over %s: %d %s", at, n, escapeMermaid(r.Trace.Words(n).InDiagram()))
		for _, p := range r.Trace.MessageEvents(n) {
			if b.Len() <= maxMermaidBytes {
				line("  %s", r.mermaidPassage(p, ids))
			}
		}
		if all := problemRemarks(r.Trace, n); len(all) > 0 {
			line("  rect rgb(255, 225, 225)")
			for _, w := range all {
				line("    Note over %s,%s: wrap: %s", ids[lanes[0]], ids[lanes[len(lanes)-1]], escapeMermaid(w))
			}
			line("  end")
		}
	}
	for _, f := range r.Trace.InFlight(r.Trace.Len()) {
		if b.Len() <= maxMermaidBytes && f.From != "" && f.To != "" {
			line("  %s--)%s: %s (still in flight, %s)", ids[f.From], ids[f.To], escapeMermaid(f.Label), f.Since())
		}
	}
	if len(lanes) > 0 {
		for _, text := range append(r.orderWarningLines(), r.statusLines()...) { // scripts expect the status last
			line("  Note over %s,%s: wrap: %s", ids[lanes[0]], ids[lanes[len(lanes)-1]], escapeMermaid(text))
		}
	}
	return b.String()
}

// mermaidPassage returns the line for a message. Mermaid's arrows take no time, so an arrow stands at
// the step in which the message arrives or vanishes, and a note at the one that sends it.
func (r *replayedRun) mermaidPassage(p engine.Passage, ids map[string]string) string {
	label := escapeMermaid(p.Label)
	ends := p.Named()
	title := func(component string) string { return escapeMermaid(r.at.Scenario.TitleOf(component)) }
	from, to := ids[p.From], ids[p.To]
	switch {
	case p.Phase == engine.Sent && p.From != "":
		return fmt.Sprintf("Note over %s: sends %s to %s", from, label, title(ends.To))
	case p.From == "" || p.To == "" || p.Phase == engine.Duplicated:
		at := ids[r.Trace.Event(p.Step).Component]
		return fmt.Sprintf("Note over %s: %s to %s: %s (%s)", at, title(ends.From), title(ends.To), label, p.Fate())
	case p.Phase == engine.Delivered:
		return fmt.Sprintf("%s->>%s: %s", from, to, label)
	case p.Phase == engine.Received:
		return fmt.Sprintf("%s->>%s: %s (%s)", from, to, label, p.Fate())
	default:
		return fmt.Sprintf("%s--x%s: %s (%s)", from, to, label, p.Fate())
	}
}

var nonNameCharacters = regexp.MustCompile(`[^A-Za-z0-9]+`)

// mermaidParticipants returns an identifier for each lane. None can be a keyword of Mermaid, such as end.
func mermaidParticipants(lanes []string) map[string]string {
	ids := map[string]string{}
	names := distinctNames(lanes, func(lane string) string { return nonNameCharacters.ReplaceAllString(lane, "_") })
	for i, lane := range lanes {
		ids[lane] = "p_" + names[i]
	}
	return ids
}

// mermaidEscapes has the numeric codes of what means something to Mermaid. Two dollar signs begin a formula, "wrap:"
// is an option, and a colon without a space may be taken for part of a style.
var mermaidEscapes = strings.NewReplacer(
	"#", "#35;",
	"$", "#36;",
	"%", "#37;",
	";", "#59;",
	"<", "#60;",
	">", "#62;",
	"wrap:", "wrap#58;",
	": ", ": ",
	":", "#58;",
)

func escapeMermaid(text string) string { return mermaidEscapes.Replace(sentences.Escape(text)) }

// replaceBraces replaces braces by parentheses, because they begin a directive in a comment of
// Mermaid.
func replaceBraces(text string) string { return strings.NewReplacer("{", "(", "}", ")").Replace(text) }
