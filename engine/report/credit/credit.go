// Package credit tells the reader of a picture or a file where its run comes from.
package credit

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/engine/patchspec"
	"interleave/engine/report/conformance"
	"interleave/engine/sentences"
	"interleave/engine/systems"
	"interleave/engine/traceinfo"
)

// A Credit tells a reader who has only a picture or a file what it shows: a model or a recording, of what, and with
// whose patch. Its text is Before, Subject and After, so that a format with links can link the subject.
type Credit struct {
	Before, Subject, After string
	URL                    string // of the subject's ticket, or ""
}

// String returns the whole text.
func (c Credit) String() string { return c.Before + c.Subject + c.After }

// Of returns the credit of an output that may show several runs of a scenario.
func Of(s *engine.Scenario) Credit {
	if s.FromFile() {
		return fileCredit(s)
	}
	if conformance.Parse(s.Compared).Summary == "" {
		return modelCredit(s, "This is a model of ", describeUncompared(s))
	}
	return modelCredit(s, "This is a model of ", ", which was compared with real "+systems.Of(s).Name+".")
}

// OfRun returns the credit of an output that shows one run. It says whether a real build has made that run too.
func OfRun(at address.Address) Credit {
	const before = "This is a run of a model of "
	s := at.Scenario
	if s.FromFile() {
		return fileCredit(s)
	}
	comparison := conformance.Parse(s.Compared)
	if comparison.Summary == "" {
		return modelCredit(s, before, describeUncompared(s))
	}
	if build, steps := findRealRun(at, comparison); build != "" {
		ran := fmt.Sprintf(". The model's authors also ran steps 1 to %d on real %s.", steps, build)
		return modelCredit(s, before, ran+describeMocks(comparison))
	}
	otherRuns := ". In other runs, the model's authors compared it with real " + systems.Of(s).Name + "."
	return modelCredit(s, before, otherRuns+describeMocks(comparison))
}

// describeMocks returns the first sentence of the note on what the real runs have mocked, after a space, or "".
func describeMocks(comparison conformance.Comparison) string {
	mocks, _, _ := strings.Cut(comparison.NoteText("Mocked"), ". ")
	if mocks == "" {
		return ""
	}
	return " They mocked " + strings.TrimSuffix(mocks, ".") + "."
}

// describeUncompared ends the sentence on a model that was never compared with its system.
func describeUncompared(s *engine.Scenario) string {
	return ". Nothing here was run on real " + systems.Of(s).Name + "."
}

// modelCredit names the ticket between two texts, and adds the report's caveat, which says where the patch comes from.
func modelCredit(s *engine.Scenario, before, after string) Credit {
	c := Credit{Before: before, Subject: s.Issue, After: after}
	if strings.HasPrefix(s.URL, "https://") || strings.HasPrefix(s.URL, "http://") {
		c.URL = s.URL
	}
	if caveat := patchspec.Words(s.AnswerText, patchspec.Caveat); caveat != "" {
		c.After += " " + caveat
	}
	return c
}

// findRealRun returns the build that compared.txt lists for the preset of an address, and the preset's length. build
// is "" unless the address has all of the preset's events, and the build took those too.
func findRealRun(at address.Address, comparison conformance.Comparison) (build string, steps int) {
	setup, events, err := at.Scenario.Preset(at.Preset)
	steps = len(events)
	if err != nil || steps == 0 || !slices.Equal(events, at.Schedule[:min(steps, len(at.Schedule))]) {
		return "", 0
	}
	patched, _ := compare.WithRole(setup, engine.SetupPatched)
	for _, run := range comparison.Of(at.Preset) {
		ranAsPreset := run.Reproduced && at.Setup == setup
		ranPatched := run.Fixed && at.Setup == patched
		if (ranAsPreset || ranPatched) && run.Change == "" {
			return run.Build, steps
		}
	}
	return "", 0
}

// fileCredit names the source of an opened file. Its subject is the specification, or else the file's name.
func fileCredit(s *engine.Scenario) Credit {
	c := Credit{Subject: sentences.Escape(s.Issue), After: "). Interleave only draws it."}
	switch traceinfo.Of(s).Origin {
	case traceinfo.OriginLog:
		c.Before = "This run comes from a program's log ("
	case traceinfo.OriginGraph:
		c.Before = "This run is a path in a state graph that " + traceinfo.Of(s).Graph + " wrote ("
	default:
		c.Before = "This run comes from a trace that " + traceinfo.Of(s).Recorded + " recorded ("
	}
	return c
}

// OfPatch says where the patch of a model comes from, and names the newest code on which it was run. It may return "".
func OfPatch(s *engine.Scenario) string {
	caveat := patchspec.Words(s.AnswerText, patchspec.Caveat)
	for _, run := range conformance.Parse(s.Compared).Runs {
		switch {
		case run.IsRealFix:
			return strings.TrimSpace(caveat + " The real patch was run on " + run.Builds[0].Name + ".")
		case run.Patched:
			return strings.TrimSpace(caveat + " The model’s patch was run on " + run.Builds[0].Name + ".")
		}
	}
	return caveat
}
