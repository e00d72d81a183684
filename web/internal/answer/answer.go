// Package answer makes the five lines with which the page of a report begins: where the bug was
// reproduced, what the patch fixes, leaves and makes worse, and what the report lacks.
//
// A scenario gives the words in answer.txt. The evidence comes from replays, from results of
// searches and from compared.txt, and a point that they do not support says so.
package answer

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/fix"
	"interleave/internal/compared"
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

// topicOrder lists the topics in the order of the answer's lines.
var topicOrder = []Topic{Reproduced, Fixes, Leaves, Worsens, Finds}

// Label returns the words with which the line begins.
func (t Topic) Label() string {
	return map[Topic]string{
		Reproduced: "Reproduced", Fixes: "The patch fixes", Leaves: "It leaves", Worsens: "It makes worse", Finds: "Not in the report",
	}[t]
}

// Answer holds the findings about a report at one moment. The zero value has no lines.
type Answer struct {
	Scenario *engine.Scenario
	Verdict  fix.Sign // on the patch, or on the bug if there is no patch
	Lines    []Line
	// OwnSetup says what becomes of the bug with the patch in the setup of the report's run, which is
	// Searched. It is empty if that is not known.
	OwnSetup string
	Searched engine.Setup
	Caveat   string // sentences on what the evidence is not

	ownRuns int // how many random runs OwnSetup rests on
}

// Line has the points of one topic.
type Line struct {
	Topic  Topic
	Groups []Group
}

// Group has the points of a line that have the same evidence.
type Group struct {
	Evidence string // in words; empty if there is none
	Points   []Point
}

// EvidenceSeparator stands between the kinds of evidence of a group.
const EvidenceSeparator = " · "

// Point is one statement.
type Point struct {
	Topic  Topic
	Says   string          // a clause
	Run    address.Address // the run that shows it; it has no scenario if there is none
	Method Method          // how the model shows it
	Real   []compared.Run  // runs in which a real build has shown it
	Missed []compared.Run  // runs in which a real build has not
	Doubt  string          // why the evidence does not support it, or ""
	Claims []string        // the IDs of the report's claims that it restricts
}

// Method is a way in which a model shows something.
type Method string

// The methods, in the words of a page.
const (
	Replay     Method = "one run"
	RandomRuns Method = "random runs"
	Search     Method = "search"
)

// HasRun reports whether the point leads to a run.
func (p Point) HasRun() bool { return p.Run.Scenario != nil }

// evidenceLabel names the evidence for the point. Harm on a real build is enough by itself, but one
// real run cannot show that harm is gone, or that it is new.
func (p Point) evidenceLabel() string {
	if p.Doubt != "" {
		return "not confirmed: " + p.Doubt
	}
	var all []string
	for _, r := range p.Real {
		all = append(all, "real "+r.Build)
	}
	if p.Method != "" && (all == nil || p.Method != Replay && (p.Topic == Fixes || p.Topic == Worsens)) {
		all = append(all, string(p.Method)+" of the model")
	}
	for _, r := range p.Missed {
		all = append(all, "did not show on "+r.Build)
	}
	return strings.Join(all, EvidenceSeparator)
}

// newLine groups the points of a topic, in the order of the first point of each group.
func newLine(topic Topic, points []Point) Line {
	line := Line{Topic: topic}
	for _, p := range points {
		if p.Topic != topic {
			continue
		}
		i := slices.IndexFunc(line.Groups, func(g Group) bool { return g.Evidence == p.evidenceLabel() })
		if i < 0 {
			i, line.Groups = len(line.Groups), append(line.Groups, Group{Evidence: p.evidenceLabel()})
		}
		line.Groups[i].Points = append(line.Groups[i].Points, p)
	}
	return line
}

// Points returns the points of all lines.
func (a Answer) Points() []Point {
	var all []Point
	for _, line := range a.Lines {
		for _, g := range line.Groups {
			all = append(all, g.Points...)
		}
	}
	return all
}

// Against returns the points that restrict a claim of the report.
func (a Answer) Against(c engine.Claim) []Point {
	return slices.DeleteFunc(a.Points(), func(p Point) bool { return p.Doubt != "" || !slices.Contains(p.Claims, c.ID) })
}
