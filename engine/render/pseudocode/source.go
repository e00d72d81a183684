package pseudocode

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/report/anchor"
)

// sourceOf returns the place in the real source that the function of a hunk names. ok is false if the scenario has
// no anchor of that name, if it has several, or if nobody has looked the anchor up.
func sourceOf(s *engine.Scenario, function string) (source anchor.Anchor, ok bool) {
	all := anchorsNamed(s, function)
	if len(all) == 0 {
		return source, false
	}
	source = all[0]
	isAmbiguous := slices.ContainsFunc(all, func(a anchor.Anchor) bool { return a.Name != source.Name })
	return source, !isAmbiguous && source.File != "" && source.Link() != ""
}

// anchorsNamed returns the anchors of a scenario that have the name of a function. Each step's page needs them, so it
// parses only the paragraphs that begin with that name.
func anchorsNamed(s *engine.Scenario, function string) (all []anchor.Anchor) {
	for _, text := range s.Anchors {
		for paragraph := range strings.SplitSeq(text, "\n\n") {
			firstLine, _, _ := strings.Cut(paragraph, "\n")
			if strings.Contains(firstLine, function) {
				parsed, _ := anchor.Parse(paragraph) // Report shows a mistake in the anchors
				all = append(all, parsed...)
			}
		}
	}
	return slices.DeleteFunc(all, func(a anchor.Anchor) bool { return !a.Names(function) })
}
