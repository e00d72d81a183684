// Package answer makes the lines with which the page of a report begins: the gaps of the patch,
// where the bug was reproduced, what the patch fixes, and what else remains with it.
//
// A scenario gives the words in answer.txt. The evidence comes from replays, from results of
// searches and from compared.txt, and a point that they do not support says so.
package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/fix"
	"interleave/engine/sentences"
)

// Topic names the subject of a line, as answer.txt spells it.
type Topic string

// The topics.
const (
	Reproduced Topic = "reproduced"
	Fixes      Topic = "fixes"
	Leaves     Topic = "leaves"
	Worsens    Topic = "worsens"
	Finds      Topic = "finds"
)

// The lines of the points that have a kind. A point without one stands in the line of its topic.
const (
	Gaps      Topic = "gaps"
	Stated    Topic = "stated"
	OtherBugs Topic = "other-bugs"
	Notes     Topic = "notes"
)

// lineOrder lists the lines in the order of a page.
var lineOrder = []Topic{Gaps, Reproduced, Fixes, Leaves, Worsens, Stated, OtherBugs, Finds, Notes}

// Label returns the words with which the line begins.
func (t Topic) Label() string {
	return map[Topic]string{
		Gaps: "Gaps", Reproduced: "Reproduced", Fixes: "Fixed", Leaves: "Not fixed", Worsens: "Regressions",
		Stated: "Stated limits", OtherBugs: "Other bugs", Finds: "New findings", Notes: "Notes",
	}[t]
}

// Answer holds the findings about a report at one moment. The zero value has no lines.
type Answer struct {
	Scenario *engine.Scenario
	Verdict  fix.Sign // on the patch, or on the bug if there is no patch
	Lines    []Line
	// OwnSetup says what becomes of the bug with the patch in the setup of the report's run, which is
	// Searched. It is empty if that is not known.
	OwnSetup  string
	Searched  engine.Setup
	SetupName string // of Searched, such as "the ticket's setup"
	IsPending bool   // a search that it needs has not ended
	Caveat    string // sentences on what the evidence is not

	ran string // the parts of the real system that were run, or ""
}

// Line has the points of one topic.
type Line struct {
	Topic  Topic
	Points []Point
}

// Point is one statement.
type Point struct {
	Topic  Topic
	Kind   fix.Kind
	Says   string          // a clause
	Run    address.Address // the run that shows it; it has no scenario if there is none
	Method Method          // how the model shows it
	Short  string          // fewer words for a ticket, or ""
	IsNew  bool            // the ticket lacks it
	Real   RealRun
	Missed string   // a real build on which it did not show, or ""
	Doubt  string   // why the evidence does not support it, or ""
	Claims []string // the IDs of the report's claims that it restricts
}

// Method is a way in which a model shows something.
type Method string

// The methods, in the words of a page.
const (
	Replay      Method = "one run"
	RandomRuns  Method = "random runs"
	Search      Method = "search"
	Abstraction Method = "search of an abstraction"
)

// line returns the topic of the line in which the point stands.
func (p Point) line() Topic {
	lines := map[fix.Kind]Topic{fix.Gap: Gaps, fix.StatedLimit: Stated, fix.StatedCost: Stated, fix.OtherBug: OtherBugs, fix.Note: Notes}
	return cmp.Or(lines[p.Kind], p.Topic)
}

// HasRun reports whether the point leads to a run.
func (p Point) HasRun() bool { return p.Run.Scenario != nil }

// IsReal reports whether a real build has made the point's run.
func (p Point) IsReal() bool { return p.Real.Build != "" }

// Sentence returns the words of the point as they stand on a page.
func (p Point) Sentence() string {
	says := p.Says
	if p.Topic == Worsens && p.Kind == fix.StatedCost {
		says = "cost: " + says
	} else if p.Topic == Worsens && p.Kind != "" && p.Kind != fix.Note {
		says = "regression: " + says
	}
	if line := p.line(); p.IsNew && line != Finds && line != Gaps && line != OtherBugs {
		says += " (not in the ticket)"
	}
	return sentences.Sentence(says)
}

// Evidence names the evidence for the point. A failure on a real build is enough by itself, but
// one real run cannot show that a failure is gone.
func (p Point) Evidence() string {
	if p.Doubt != "" {
		return "Not confirmed: " + p.Doubt
	}
	var all []string
	if p.IsReal() {
		all = append(all, "real "+p.Real.Build)
		if p.Run.Step+p.Run.Tail > p.Real.Steps {
			all[0] += fmt.Sprintf(" (steps 1–%d)", p.Real.Steps)
		}
	}
	if p.Method != "" && (!p.IsReal() || p.Method != Replay && p.Topic == Fixes) {
		all = append(all, "model: "+string(p.Method))
	}
	if p.Missed != "" {
		all = append(all, "did not show on "+p.Missed)
	}
	return sentences.Capitalize(strings.Join(all, " · "))
}

// Points returns the points of all lines.
func (a Answer) Points() []Point {
	var all []Point
	for _, line := range a.Lines {
		all = append(all, line.Points...)
	}
	return all
}

// Against returns the points that restrict a claim of the report.
func (a Answer) Against(c engine.Claim) []Point {
	return slices.DeleteFunc(a.Points(), func(p Point) bool { return p.Doubt != "" || !slices.Contains(p.Claims, c.ID) })
}
