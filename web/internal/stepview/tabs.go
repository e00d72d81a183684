package stepview

import (
	"interleave/engine/sentences"
)

// firstTab returns the ID of the tab that the address is about.
func (p Page) firstTab() string {
	switch {
	case p.a.Look.Diagram:
		return "steps"
	case p.Query != nil && p.Query.Text != "":
		return "asks"
	case p.a.Look.Key != "" || p.a.Look.Run == "diff":
		return "still"
	case p.a.Scenario.FromFile():
		return "steps"
	}
	return "log"
}

// hasWhy reports whether there is something to explain, or another version to try.
func (p Page) hasWhy() bool {
	return p.Challenge == nil && (p.Verdict.Patch != nil || p.explains() || len(p.Versions) > 0)
}

// whyLabel is the same at every step of a run, so that the tabs behind it stay in place.
func (p Page) whyLabel() string {
	if p.firstViolationStep() >= 0 && p.a.Scenario.Origin.HasRules() {
		return "Why?"
	}
	return "Other versions"
}

// rulesHeading says how many rules are broken in one of the page's runs.
func (p Page) rulesHeading(u *Run) string {
	count := sentences.Rules(len(u.analysis.Violations(u.a.Step)), len(u.trace.Steps[u.a.Step].Verdicts))
	if p.other == nil {
		return count
	}
	return sentences.Capitalize(u.versionWords()) + ": " + sentences.Uncapitalize(count)
}
