package walkthroughview

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
)

// An arc has the experiments of a ticket's walkthrough. Each row of a grid is a string of marks, and "/" divides the
// rows.
type arc struct {
	chapters     int // in the main part
	finds, fixes string
}

var arcs = map[string]arc{
	"hdds-17458": {8, "✕✕✓", "✕✕✓/✕✓✓/✓✓✓"},
	"hdds-17579": {8, "○✕✓✓", "○✕✓✓/○○○✓"},
	"hdds-16832": {8, "✓✕✓✓", "✕/✕/✓"},
	"hdds-16804": {7, "✓✕✓", "✓✕✓/✓✓✓/✕✓✓"},
	"hdds-16810": {9, "✓✕", "✕✓/✓✕"},
}

func eachArc(t *testing.T, check func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough)) {
	for id := range arcs {
		t.Run(id, func(t *testing.T) {
			s := engine.Find(reports, id)
			whole, err := readWalkthrough(s)
			if err != nil {
				t.Fatal(err)
			}
			check(t, s, whole)
		})
	}
}

// sharesVersions reports whether each component of a part runs the version that it has in one of the setups.
func sharesVersions(p walkthrough.NarratedState, setups ...engine.Setup) bool {
	return !slices.ContainsFunc(p.Address.Scenario.Switches, func(sw engine.Switch) bool {
		return sw.Version && !slices.ContainsFunc(setups, func(u engine.Setup) bool { return u.Is(sw.Key, p.Address.Setup.Get(sw.Key)) })
	})
}

func isUnpatched(p walkthrough.NarratedState) bool {
	return sharesVersions(p, p.Address.Scenario.Default())
}

func isPatched(p walkthrough.NarratedState) bool {
	patched, _ := p.Address.Scenario.Named("patched")
	return !isUnpatched(p) && sharesVersions(p, p.Address.Scenario.Default(), patched)
}

// gridMarks returns the marks of a chapter's experiment, in the form of an [arc].
func gridMarks(l shownChapter) string {
	rows := make([]string, len(l.Experiment.Rows))
	for row := range rows {
		for column := range l.Experiment.Columns {
			rows[row] += l.trialAt(row, column).Mark
		}
	}
	return strings.Join(rows, "/")
}

// TestArc checks the order of a walkthrough: the failure, a good run, two experiments, and the failure above the patch.
func TestArc(t *testing.T) {
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough) {
		fails := func(l shownChapter) bool { return l.newDiagram().Scene.HasFlag(scene.Harm) }
		var grids []string
		showsFailureAbovePatch := func(l shownChapter) bool {
			if l.Versus == nil {
				return false
			}
			unpatchedFails := isUnpatched(l.Shown) && fails(l)
			return unpatchedFails && isPatched(l.Versus.Other) && !l.newOtherDiagram().Scene.HasFlag(scene.Harm)
		}
		for _, l := range chaptersOf(t, s, whole) {
			switch {
			case l.index == 0 && !fails(l):
				t.Error("the walkthrough does not begin with its failure")
			case l.index == 1 && (fails(l) || !isUnpatched(l.Shown) || l.Shown.Address.Step == 0):
				t.Errorf("%s does not show the unpatched code working", l.Name)
			case l.Experiment != nil && l.isTurnPending():
				grids = append(grids, gridMarks(l))
			case l.Summary && !showsFailureAbovePatch(l):
				t.Error("the summary does not show the failure above a patched run without it")
			case l.shownTrial() != nil && l.shownTrial().Mark != "✕" && fails(l):
				t.Errorf("%s does not fail, but its picture marks a failure", l.addr)
			}
		}
		if want := arcs[s.ID]; whole.Main() != want.chapters || !slices.Equal(grids, []string{want.finds, want.fixes}) {
			t.Errorf("the walkthrough has %d chapters and the grids %q, want %v", whole.Main(), grids, want)
		}
	})
}

// TestArcComparedValues holds what the answers say about the lower run, which no question looks at.
func TestArcComparedValues(t *testing.T) {
	type compared struct{ chapter, cell, upper, lower string }
	values := map[string][]compared{
		"hdds-17458": {{"summary", "om2/answer/4", "CONTAINS_SNAPSHOT", "OK"}},
		"hdds-17579": {{"in-short", "client/answer/w1", "KEY_NOT_FOUND", "OMLeaderNotReadyException"}},
		"hdds-16832": {{"summary", "client/write/6", "pending", "OK"}},
		"hdds-16804": {{"summary", "d1/processed/c1", "0", "1"}},
		"hdds-16810": {{"summary", "d3/container/bcsid", "4", "0"}},
	}
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough) {
		if values[s.ID] == nil {
			t.Error("no values are listed")
		}
		for _, want := range values[s.ID] {
			c := whole.Chapters[slices.IndexFunc(whole.Chapters, func(c walkthrough.Chapter) bool { return c.Name == want.chapter })]
			if got := (compared{c.Name, want.cell, cellValue(c.Shown, want.cell), cellValue(c.Versus.Other, want.cell)}); got != want {
				t.Errorf("got %v, want %v", got, want)
			}
		}
	})
}

// eachPointingWalkthrough checks the walkthroughs with an arc, the primer, and the walkthroughs after the five tickets.
func eachPointingWalkthrough(t *testing.T, check func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough)) {
	eachArc(t, check)
	for _, l := range walkthrough.Course(reports) {
		read := readWalkthrough
		if l.IsPrimer {
			read = walkthrough.ReadPrimer
		} else if l.Number <= 5 {
			continue
		}
		t.Run(l.First.Name, func(t *testing.T) {
			whole, err := read(l.First.Scenario)
			if err != nil {
				t.Fatal(err)
			}
			check(t, l.First.Scenario, whole)
		})
	}
}

func diagramHTML(t *testing.T, l shownChapter) string {
	t.Helper()
	var html strings.Builder
	if err := l.renderDiagram(l.newDiagram(), "").Render(t.Context(), &html); err != nil {
		t.Fatal(err)
	}
	return html.String()
}

func TestArcOutlinesAtMostTwo(t *testing.T) {
	outline := regexp.MustCompile(`class="place [^"]*\bfront\b`)
	eachPointingWalkthrough(t, func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough) {
		total := 0
		for _, l := range chaptersOf(t, s, whole) {
			n := len(outline.FindAllString(diagramHTML(t, l), -1))
			total += n
			if n > 2 {
				t.Errorf("%s outlines %d places, want at most 2", l.addr, n)
			}
		}
		if total == 0 {
			t.Error("nothing is outlined")
		}
	})
}

// TestArcWordsHaveTargets checks that the diagram draws all that the text beside it points at.
func TestArcWordsHaveTargets(t *testing.T) {
	pointer := regexp.MustCompile(`data-names-(\w+)="([^"]*)"`)
	eachPointingWalkthrough(t, func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough) {
		total := 0
		for _, l := range chaptersOf(t, s, whole) {
			html := diagramHTML(t, l)
			for _, m := range pointer.FindAllStringSubmatch(l.premiseHTML()+l.narrationHTML(), -1) {
				attribute := strings.Replace(m[1], "cells", "(shows|value)", 1)
				for key := range strings.FieldsSeq(m[2]) {
					total++
					if !regexp.MustCompile(`data-` + attribute + `="([^"]* )?` + regexp.QuoteMeta(key) + `[ "]`).MatchString(html) {
						t.Errorf("%s points at %s, which is not drawn", l.addr, key)
					}
				}
			}
		}
		if total == 0 {
			t.Error("no word points")
		}
	})
}

// TestArcOutlinesHaveWords checks that some words of a main chapter point at each place that it outlines.
func TestArcOutlinesHaveWords(t *testing.T) {
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough) {
		for _, l := range chaptersOf(t, s, whole) {
			if l.Maintainers {
				continue
			}
			text := l.premiseHTML() + l.narrationHTML()
			for _, n := range l.newDiagram().Scene.Nodes {
				for _, p := range n.Places {
					if l.shownPart().Outlines(n, p) && !pointsAt(text, n, p) {
						t.Errorf("%s outlines %s of %s, at which no words point", l.addr, p.Title, n.Key)
					}
				}
			}
		}
	})
}

var pointerTargets = regexp.MustCompile(`<span(?: data-names-node="([^"]*)")?(?: data-names-place="([^"]*)")?(?: data-names-cells="([^"]*)")?`)

// pointsAt reports whether the HTML of a text has words that point at a place of n, or at one of its cells.
func pointsAt(text string, n scene.Node, p scene.Place) bool {
	return slices.ContainsFunc(pointerTargets.FindAllStringSubmatch(text, -1), func(m []string) bool {
		node := m[1]
		place := m[2]
		cells := strings.Fields(m[3])
		if place == p.ID() && (node == "" || node == n.Key) {
			return true
		}
		return slices.ContainsFunc(p.AllCells(), func(key string) bool { return slices.Contains(cells, key) })
	})
}
