// Package pseudocode draws a patch as a diff of pseudocode, with the lines that ran and their values.
// listing.go joins the diffs of a scenario with the calls that a run has recorded.
// A page that shows a diff needs the style sheet code.css.
package pseudocode

import (
	"slices"
	"unicode/utf8"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
)

// Code is a diff that is ready to render. A nil Code renders nothing.
type Code struct {
	listing    codeListing
	scenario   *engine.Scenario
	stepLink   func(int) templ.Component
	hasFault   bool // the run violates a property, so no value is green
	isLabelled bool
	isBrief    bool // it leaves out which lines ran, and their values
}

// at returns the code at a step of a run, or nil if the scenario has none.
func at(setup engine.Setup, trace engine.Trace, step int) *Code {
	return newCode(setup, trace, step, runFailure{step: -1}, nil)
}

// Explaining is like [at], but once a failure is inevitable, it keeps showing the call that causes it. failure is
// the step of that failure, or -1 for the run's first failure. stepLink returns the control that leads to a step,
// and may be nil.
func Explaining(f *analysis.ExtendedRun, step, failure int, stepLink func(int) templ.Component) *Code {
	isInevitable := f.OutcomeAt(min(step, f.Trace.Len())) == analysis.Inevitable
	return newCode(f.Setup, f.Trace, step, runFailure{max(failure, f.Landmarks.Failure), isInevitable}, stepLink)
}

func newCode(setup engine.Setup, trace engine.Trace, step int, failure runFailure, stepLink func(int) templ.Component) *Code {
	listing, ok := listingAt(setup, trace, min(step, trace.Len()), failure)
	if !ok {
		return nil
	}
	return &Code{
		listing:  listing,
		scenario: setup.Scenario(),
		stepLink: stepLink,
		hasFault: slices.ContainsFunc(trace.Steps, engine.Step.HasViolation),
	}
}

// plain returns the diff of the scenario's patch without a run, or nil if it has none.
func plain(s *engine.Scenario) *Code {
	patch, ok := patchListing(s)
	if !ok {
		return nil
	}
	return &Code{listing: plainListing(s, patch), scenario: s}
}

// otherFixes returns the diffs of the versions besides the patch.
func otherFixes(s *engine.Scenario) (all []*Code) {
	patch, _ := patchListing(s)
	seen := map[string]bool{patch.Key: true}
	for _, sw := range s.Switches {
		for _, version := range sw.Choices {
			if s.Diffs[version.Key] != nil && !seen[version.Key] {
				all = append(all, &Code{listing: plainListing(s, version), scenario: s})
				seen[version.Key] = true
			}
		}
	}
	return all
}

// Brief returns the same diff with short headings, and without marking the lines that ran or showing their values.
// isLabelled says that the caller already labels it "pseudocode". Brief returns nil for a version without a diff.
func (c *Code) Brief(isLabelled bool) *Code {
	if c == nil || c.listing.Hunks == nil {
		return nil
	}
	brief := *c
	brief.isBrief = true
	brief.isLabelled = isLabelled
	return &brief
}

// note returns the text at the right of the heading of hunk i, such as "patch (+) is on". A later hunk has a
// note only if it ran another version than the first hunk.
func (c *Code) note(i int) string {
	first := c.listing.Hunks[0]
	hunk := c.listing.Hunks[i]
	note := c.versionName()
	if !c.isBrief {
		note += " (+)"
	}
	switch {
	case hunk.IsOn:
		note += " is on"
	case hunk.PrecedesUpgrade:
		note += " was off"
	case hunk.Call != nil:
		note += " is off"
	}
	switch {
	case i == 0 && c.isLabelled:
		return note
	case i == 0:
		return "pseudocode · " + note
	case hunk.Call == nil || first.Call != nil && first.IsOn == hunk.IsOn:
		return ""
	}
	return note
}

// maxTitleInHeading is the number of characters of a version's title that fit into a heading in the side panel.
const maxTitleInHeading = 24

// versionName returns what a heading calls the version of the diff. The caption below has a longer title in full.
func (c *Code) versionName() string {
	title := c.listing.Version.Title
	switch {
	case c.listing.IsPatch:
		return "patch"
	case utf8.RuneCountInString(title) > maxTitleInHeading:
		return "this version"
	}
	return "“" + title + "”"
}

func callName(h codeHunk) string {
	if h.Call == nil || h.Call.Argument == "" {
		return h.Function
	}
	return h.Function + "(" + h.Call.Argument + ")"
}

// valueClass returns the colour of a line's value: red where the bug takes effect, and green where the
// patch does.
func (c *Code) valueClass(h codeHunk, line codeLine) string {
	switch {
	case line.IsDecisive && c.hasFault && !h.IsOn:
		return "by-bug"
	case line.IsDecisive && !c.hasFault && h.IsOn && c.listing.IsPatch:
		return "by-patch"
	}
	return ""
}

var changeNames = map[lineChange]string{lineAdded: "added", lineRemoved: "removed", lineKept: "unchanged"}
