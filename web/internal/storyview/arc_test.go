package storyview

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/walk"
)

// An arc names the chapters in which a ticket's lesson takes its turns.
type arc struct {
	mostChapters int    // in the main part
	works        string // shows the mechanism as it should work
	decides      string // lets the student find what decides
	moment       string // the preset and step of its strips; empty if no moment decides
	chooses      string // asks for the patch or the alternative
	alternative  string // the key of that version
}

var arcs = map[string]arc{
	"hdds-17458": {mostChapters: 12, works: "healthy", decides: "om2-asked", moment: "report 15", chooses: "which-fix", alternative: "cache-over-db"},
	"hdds-17579": {mostChapters: 12, works: "healthy", decides: "when-to-read", moment: "report 23", chooses: "patch", alternative: "callback-waits"},
	"hdds-16832": {mostChapters: 13, works: "healthy", decides: "om2-leads", chooses: "which-fix", alternative: "null-check"},
	"hdds-16804": {mostChapters: 11, works: "task", decides: "same-order", moment: "lesson 8", chooses: "which-fix", alternative: "no-term-check"},
	"hdds-16810": {mostChapters: 11, works: "healthy", decides: "first-peer", chooses: "old-peer", alternative: "cap-never"},
}

func eachArc(t *testing.T, check func(t *testing.T, s *engine.Scenario, whole *walk.Walk)) {
	for id := range arcs {
		t.Run(id, func(t *testing.T) {
			s := engine.Find(reports, id)
			whole, err := readLesson(s)
			if err != nil {
				t.Fatal(err)
			}
			check(t, s, whole)
		})
	}
}

func runsVersion(p walk.Part, version string) bool {
	return slices.ContainsFunc(p.At.Scenario.Switches, func(sw engine.Switch) bool { return p.At.Setup.Is(sw.Key, version) })
}

// sharesVersions reports whether each component of a part runs the version that it has in one of the setups.
func sharesVersions(p walk.Part, setups ...engine.Setup) bool {
	return !slices.ContainsFunc(p.At.Scenario.Switches, func(sw engine.Switch) bool {
		return sw.Version && !slices.ContainsFunc(setups, func(u engine.Setup) bool { return u.Is(sw.Key, p.At.Setup.Get(sw.Key)) })
	})
}

func isUnpatched(p walk.Part) bool { return sharesVersions(p, p.At.Scenario.Default()) }

func isPatched(p walk.Part) bool {
	patched, _ := p.At.Scenario.Named("patched")
	return !isUnpatched(p) && sharesVersions(p, p.At.Scenario.Default(), patched)
}

func TestArc(t *testing.T) {
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walk.Walk) {
		want, rest := arcs[s.ID], chaptersOf(t, s, whole)
		skipTo := func(name string) lessonChapter {
			i := slices.IndexFunc(rest, func(l lessonChapter) bool {
				return l.Name == name && !l.Maintainers && !l.isTurnPending()
			})
			if i < 0 {
				t.Fatalf("the chapter %s is missing, or out of order", name)
			}
			rest = rest[i:]
			return rest[0]
		}
		fails := func(l lessonChapter) bool { return l.newStage().Scene.HasFlag(scene.Harm) }
		if whole.Main() > want.mostChapters || !fails(rest[0]) {
			t.Errorf("the lesson has %d chapters, or does not begin with its failure", whole.Main())
		}
		opening := rest[0]
		if l := skipTo(want.works); fails(l) || !isUnpatched(l.Shown) || l.Shown.At.Step == 0 {
			t.Errorf("%s does not show the unpatched code working", l.Name)
		}

		if l := rest[0]; l.index == 1 {
			if l.timelines() != nil || opening.playbackAttrsFor(l.at.Plain()) != nil {
				t.Errorf("%s has a timeline, or plays before the reader's move", l.Name)
			}
		}
		l := skipTo(want.decides)
		strips := fmt.Sprint(l.Takeaway.Strips.Preset, " ", l.Takeaway.Strips.Step)
		if !l.Asks() || want.moment != "" && strips != want.moment {
			t.Errorf("%s asks nothing, or has the strips of %q", l.Name, strips)
		}

		if l = skipTo(want.chooses); l.Ask == nil || l.Versus == nil {
			t.Fatalf("%s needs a question and two runs", l.Name)
		}
		both := []walk.Part{l.Shown, l.Versus.Other}
		if !slices.ContainsFunc(both, isPatched) || runsVersion(both[0], want.alternative) == runsVersion(both[1], want.alternative) {
			t.Errorf("%s does not compare the patch with %s", l.Name, want.alternative)
		}
		n := l.Before.At.Step
		if w := l.playbackRange(); w.from == w.to || both[1].At.Step < n || !slices.Equal(both[1].At.Schedule[:n], l.Before.At.Schedule[:n]) {
			t.Errorf("%s does not play both runs from the same events", l.Name)
		}

		l = skipTo(whole.Chapters[whole.Main()-1].Name)
		if l.Versus == nil || !isUnpatched(l.Shown) || !fails(l) || !isPatched(l.Versus.Other) || l.newOtherStage().Scene.HasFlag(scene.Harm) {
			t.Error("the summary does not show the failure above a patched run without it")
		}
	})
}

// TestArcComparedValues holds what the answers say about the lower run, which no question looks at.
func TestArcComparedValues(t *testing.T) {
	type compared struct{ chapter, cell, upper, lower string }
	values := map[string][]compared{
		"hdds-17458": {{"which-fix", "om2/state", "UP", "TERMINATED"}, {"summary", "om2/answer/4", "CONTAINS_SNAPSHOT", "OK"}},
		"hdds-17579": {{"patch", "client/answer/w2", "OMLeaderNotReadyException", "KEY_NOT_FOUND"}},
		"hdds-16832": {{"which-fix", "a/applied", "9", "4"}, {"summary", "client/write/6", "pending", "OK"}},
		"hdds-16804": {{"which-fix", "d1/running", "c1 reconcile t2", "c1 reconcile t1"}, {"summary", "d1/processed/c1", "0", "1"}},
		"hdds-16810": {{"old-peer", "d3/container/bcsid", "4", "0"}, {"complete-peer", "d3/container/bcsid", "4", "0"}},
	}
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walk.Walk) {
		if values[s.ID] == nil {
			t.Error("no values are listed")
		}
		for _, want := range values[s.ID] {
			c := whole.Chapters[slices.IndexFunc(whole.Chapters, func(c walk.Chapter) bool { return c.Name == want.chapter })]
			if got := (compared{c.Name, want.cell, cellValue(c.Shown, want.cell), cellValue(c.Versus.Other, want.cell)}); got != want {
				t.Errorf("got %v, want %v", got, want)
			}
		}
	})
}

// eachPointingLesson checks the lessons with an arc, the primer, and the lessons after the five tickets.
func eachPointingLesson(t *testing.T, check func(t *testing.T, s *engine.Scenario, whole *walk.Walk)) {
	eachArc(t, check)
	for _, l := range walk.Course(reports) {
		read := readLesson
		if l.IsPrimer {
			read = walk.ReadPrimer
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

func stageHTML(t *testing.T, l lessonChapter) string {
	t.Helper()
	var html strings.Builder
	if err := l.renderStage(l.newStage(), "").Render(t.Context(), &html); err != nil {
		t.Fatal(err)
	}
	return html.String()
}

func TestArcOutlinesAtMostTwo(t *testing.T) {
	outline := regexp.MustCompile(`class="place [^"]*\bfront\b`)
	eachPointingLesson(t, func(t *testing.T, s *engine.Scenario, whole *walk.Walk) {
		total := 0
		for _, l := range chaptersOf(t, s, whole) {
			n := len(outline.FindAllString(stageHTML(t, l), -1))
			if total += n; n > 2 {
				t.Errorf("%s outlines %d places", l.at, n)
			}
		}
		if total == 0 {
			t.Error("nothing is outlined")
		}
	})
}

// TestArcWordsHaveTargets checks that the stage draws all that the text beside it points at.
func TestArcWordsHaveTargets(t *testing.T) {
	pointer := regexp.MustCompile(`data-names-(\w+)="([^"]*)"`)
	eachPointingLesson(t, func(t *testing.T, s *engine.Scenario, whole *walk.Walk) {
		total := 0
		for _, l := range chaptersOf(t, s, whole) {
			html := stageHTML(t, l)
			for _, m := range pointer.FindAllStringSubmatch(l.premiseHTML()+l.narrationHTML(), -1) {
				attribute := strings.Replace(m[1], "cells", "(shows|value)", 1)
				for key := range strings.FieldsSeq(m[2]) {
					total++
					if !regexp.MustCompile(`data-` + attribute + `="([^"]* )?` + regexp.QuoteMeta(key) + `[ "]`).MatchString(html) {
						t.Errorf("%s points at %s, which is not drawn", l.at, key)
					}
				}
			}
		}
		if total == 0 {
			t.Error("no word points")
		}
	})
}
