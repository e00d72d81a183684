package reportview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/patchspec"
	"interleave/engine/sentences"
	"interleave/engine/verdict/patch"
	"interleave/web/internal/urls"
)

// A pointList renders points with their evidence.
type pointList struct {
	scenario *engine.Scenario
	links    *urls.URLs // nil if the points do not link to their runs
	idPrefix string     // begins the ID of each group, since a page may have several lists
}

// An answerLine has the points of one group.
type answerLine struct {
	group  patch.Group
	points []patch.Point
}

// linesOf divides points, which are sorted by their groups.
func linesOf(points []patch.Point) (lines []answerLine) {
	for _, p := range points {
		if len(lines) == 0 || lines[len(lines)-1].group != p.Group {
			lines = append(lines, answerLine{group: p.Group})
		}
		last := &lines[len(lines)-1]
		last.points = append(last.points, p)
	}
	return lines
}

// sharedBuild returns the real build that has shown all points of the line, or "".
func (l answerLine) sharedBuild() string {
	build := l.points[0].Real.Build
	if slices.ContainsFunc(l.points, func(p patch.Point) bool { return p.Real.Build != build }) {
		return ""
	}
	return build
}

// sentenceOf returns the words of a point as they stand on a page.
func sentenceOf(s *engine.Scenario, p patch.Point) string {
	says := cmp.Or(p.Says, string(p.Topic)) // a line without a colon has only a topic, which its doubt explains
	headingTells := p.Group.Mention == patch.NotInTicket || p.Topic == patchspec.Finds
	if p.IsNew() && !headingTells {
		says += " (not in the " + patch.Ticket(s) + ")"
	}
	return sentences.Sentence(says)
}

// evidenceOf names the evidence for a point. A failure on a real build is enough by itself, but
// one real run cannot show that a failure is gone.
func evidenceOf(p patch.Point) string {
	if !p.IsReal() {
		return describeEvidence(p, nil)
	}
	build := "real " + p.Real.Build
	if p.Run.Step+p.Run.Tail > p.Real.Steps {
		build += fmt.Sprintf(" (steps 1–%d)", p.Real.Steps)
	}
	return describeEvidence(p, []string{build})
}

// describeEvidence returns the words for a real run, if the caller gives any, followed by the other evidence.
func describeEvidence(p patch.Point, all []string) string {
	if p.Doubt != "" {
		return "Not confirmed: " + p.Doubt
	}
	if stated := p.Value("evidence"); stated != "" {
		return sentences.Capitalize(stated)
	}
	addsToRealRun := p.Method != patch.ByReplay && p.Topic == patchspec.Fixes
	if p.Method != "" && (!p.IsReal() || addsToRealRun) {
		all = append(all, "model: "+string(p.Method))
	}
	if p.Missed != "" {
		all = append(all, "did not show on "+p.Missed)
	}
	return sentences.Capitalize(strings.Join(all, " · "))
}

// evidenceClass returns the CSS class of a point's evidence: a warning for a doubt, highlighted for a run on a
// real build, and dimmed for a result of the model.
func evidenceClass(p patch.Point) string {
	switch {
	case p.Doubt != "":
		return "w"
	case p.IsReal():
		return "real"
	}
	return "dim"
}
