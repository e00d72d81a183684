// Package conformance reads compared.txt, in which a scenario says how its model was compared
// with running code. The file has one paragraph on a line: a summary, and then notes such as
//
//	Mocked: SCM.
//	Reproduced on Ozone 2.2.0, unpatched: report, control.
//	Replayed on Ozone 2.2.0, patched: patched, limit (the read arrives earlier).
//	Not reproduced on Ozone master 78d5650c, patched: stuck.
//	Fixed on Ozone master 376c0bac, with the real fix: report.
//
// Notes of the last four forms list presets. A preset that is in none of them was not run.
// "Replayed" means the same as "Reproduced", but does not suggest that the bug has survived the patch.
// "patched" means the author's implementation of a fix, and "with the real fix" means the project's own code.
//
// A line "Build: …" may declare a [Build], in the form of [ParseBuild], above the lines that name it.
package conformance

import (
	"regexp"
	"slices"
	"strings"
)

// Comparison is the content of a file. The zero value stands for a model that was not compared.
type Comparison struct {
	Summary string
	Notes   []Note // all further paragraphs, including those that list presets
	Runs    []Run  // what those list

	// These are not among the notes.
	Builds     []Build
	Recordings []Recording
}

// Note is a paragraph such as "Mocked: SCM."
type Note struct{ Label, Text string }

// Run says that a build of the real system went through a preset.
type Run struct {
	Preset string
	Build  string  // "Ozone 2.2.0", or "Ozone master 376c0bac and Ozone 2.2.0" if both gave the same recording
	Builds []Build // what Build names
	// Patched reports whether a component ran a fix.
	Patched bool
	// IsRealFix reports whether that fix was the project's own code, and not the author's implementation.
	IsRealFix bool
	// Reproduced reports whether the build did what the preset shows: its failure, or the absence of one.
	Reproduced bool
	// Fixed reports that a preset which shows the bug was run with the patch instead, and did not fail.
	// Then Patched is true, and Reproduced is false.
	Fixed bool
	// Change says how the run differed from the preset, as a clause without parentheses. It is empty
	// if the build took the preset's own events.
	Change string
}

var (
	runsLabel = regexp.MustCompile(`^(Reproduced|Replayed|Not reproduced|Fixed) on (.+), (patched|unpatched|with the real fix)$`)
	listedRun = regexp.MustCompile(`([\w-]+)(?: \(([^)]*)\))?`)
)

// Parse reads the text of a file. Any text is valid, because authors write such files by hand.
func Parse(text string) Comparison {
	summary, rest, _ := strings.Cut(text, "\n")
	c := Comparison{Summary: summary}
	for line := range strings.Lines(rest) {
		label, text, _ := strings.Cut(strings.TrimSpace(line), ": ")
		if b, ok := ParseBuild(text); ok && label == buildLabel {
			c.Builds = append(c.Builds, b)
			continue
		}
		if r, ok := parseRecording(label, text); ok {
			r.Builds = c.findBuilds(r.Build)
			c.Recordings = append(c.Recordings, r)
			continue
		}
		c.Notes = append(c.Notes, Note{label, text})
		head := runsLabel.FindStringSubmatch(label)
		if head == nil {
			continue
		}
		for _, listed := range listedRun.FindAllStringSubmatch(text, -1) {
			c.Runs = append(c.Runs, Run{
				Preset:     listed[1],
				Change:     listed[2],
				Build:      head[2],
				Builds:     c.findBuilds(head[2]),
				Patched:    head[3] != "unpatched",
				IsRealFix:  head[3] == "with the real fix",
				Reproduced: head[1] == "Reproduced" || head[1] == "Replayed",
				Fixed:      head[1] == "Fixed",
			})
		}
	}
	return c
}

// NoteText returns the text of the note with a label, or "".
func (c Comparison) NoteText(label string) string {
	if i := slices.IndexFunc(c.Notes, func(n Note) bool { return n.Label == label }); i >= 0 {
		return c.Notes[i].Text
	}
	return ""
}

// Of returns the runs of a preset.
func (c Comparison) Of(preset string) []Run {
	return slices.DeleteFunc(slices.Clone(c.Runs), func(r Run) bool { return r.Preset != preset })
}
