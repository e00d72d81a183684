package export

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/sentences"
)

// mostMermaid is how long a diagram may be that Mermaid draws, in bytes, with room for what
// says that it was cut.
const mostMermaid = 50_000 - 1000

// mermaid is a run as a sequence diagram: a note where an event happens, an arrow for each
// message, and a red box with what it breaks.
func mermaid(r *run) string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("sequenceDiagram")
	line("  %%%% %s", plain(r.link))
	line("  %%%% made %s, digest %s", r.made, r.digest)
	line("  title %s", mermaidText(r.withSetup(r.at.Scenario.Issue)))
	lanes := r.lanes()
	for _, l := range lanes {
		line("  participant %s as %s", participant(l), mermaidText(r.at.Scenario.TitleOf(l)))
	}
	for n := 1; n <= r.Trace.Len(); n++ {
		if b.Len() > mostMermaid {
			line("  Note over %s: wrap: the %d steps from here on are left out, for Mermaid draws no longer diagram", participant(lanes[0]), r.Trace.Len()-n+1)
			break
		}
		at := participant(r.Trace.Event(n).Component)
		line("  Note over %s: %d %s", at, n, mermaidText(r.Trace.Words(n).Brief))
		for _, p := range r.Trace.Passages(n) {
			if b.Len() <= mostMermaid {
				line("  %s", r.mermaidPassage(p))
			}
		}
		if all := wrong(remarks(r.Trace, n)); len(all) > 0 {
			line("  rect rgb(255, 225, 225)")
			for _, w := range all {
				line("    Note over %s,%s: wrap: %s", participant(lanes[0]), participant(lanes[len(lanes)-1]), mermaidText(w))
			}
			line("  end")
		}
	}
	for _, f := range r.Trace.InFlight(r.Trace.Len()) {
		if b.Len() <= mostMermaid && f.From != "" && f.To != "" {
			line("  %s--)%s: %s (still in flight, %s)", participant(f.From), participant(f.To), mermaidText(f.Label), f.Since())
		}
	}
	if len(lanes) > 0 {
		for _, text := range r.statusLines() {
			line("  Note over %s,%s: wrap: %s", participant(lanes[0]), participant(lanes[len(lanes)-1]), mermaidText(text))
		}
	}
	return b.String()
}

// mermaidPassage returns the line for a message. Mermaid's arrows take no time, so an arrow stands at
// the step in which the message arrives or vanishes, and a note at the one that sends it.
func (r *run) mermaidPassage(p engine.Passage) string {
	label, ends := mermaidText(p.Label), p.Named()
	title := func(component string) string { return mermaidText(r.at.Scenario.TitleOf(component)) }
	switch from, to := participant(p.From), participant(p.To); {
	case p.Phase == engine.Sent && p.From != "":
		return fmt.Sprintf("Note over %s: sends %s to %s", from, label, title(ends.To))
	case p.From == "" || p.To == "" || p.Phase == engine.Duplicated:
		at := participant(r.Trace.Event(p.Step).Component)
		return fmt.Sprintf("Note over %s: %s to %s: %s (%s)", at, title(ends.From), title(ends.To), label, p.Fate())
	case p.Phase == engine.Delivered:
		return fmt.Sprintf("%s->>%s: %s", from, to, label)
	case p.Phase == engine.Received:
		return fmt.Sprintf("%s->>%s: %s (%s)", from, to, label, p.Fate())
	default:
		return fmt.Sprintf("%s--x%s: %s (%s)", from, to, label, p.Fate())
	}
}

// wrong are the remarks of a step but those on what holds again, was reached or is not promised.
func wrong(all []string) []string {
	return slices.DeleteFunc(all, func(r string) bool { return strings.HasPrefix(r, "✓") || strings.HasPrefix(r, "○") })
}

// lanes are what events happen at and messages go between, the scenario's components
// first.
func (r *run) lanes() []string {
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

var noName = regexp.MustCompile(`[^A-Za-z0-9]+`)

// participant is a name that is none of the language's own words, such as end.
func participant(lane string) string { return "p_" + noName.ReplaceAllString(lane, "_") }

// mermaidText has the signs that mean something in the language as their numbers.
func mermaidText(text string) string {
	return strings.NewReplacer("#", "#35;", ";", "#59;", "%", "#37;", "<", "#60;", ">", "#62;").Replace(sentences.Escape(text))
}

// plain is a text without the braces that begin a directive in a comment.
func plain(text string) string { return strings.NewReplacer("{", "(", "}", ")").Replace(text) }
