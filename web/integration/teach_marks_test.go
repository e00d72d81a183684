//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"
)

func markedCells(page string) []string {
	return find(page, ".predict[data-marked]").idsAfter("mark-")
}

func TestMarksStayBesideTheirOutcomes(t *testing.T) {
	page := read(t, "/s/hdds-17458/walk/timing")
	for _, click := range []string{"mark-oldevicted", "mark-oldflushed", "mark-oldearly", "mark-oldflushed", "try-oldevicted"} {
		page = read(t, attributeOf(page, click, "href"))
	}
	if got := markedCells(page); !slices.Equal(got, []string{"oldearly", "oldevicted"}) {
		t.Errorf("the marked cells are %q, want oldearly and oldevicted", got)
	}
	if link := attributeOf(page, "mark-oldevicted", "href"); link != "" {
		t.Errorf("the mark of the cell that is shown can still be changed, at %s", link)
	}
	to := get(reading(), "/s/hdds-17458/walk/timing?marks=gone.oldearly").Header.Get("Location")
	if !strings.HasSuffix(to, "timing?marks=oldearly") {
		t.Errorf("a link with an unknown mark leads to %q, want it to end with timing?marks=oldearly", to)
	}
}

func TestMarkSkipsNoStepOfACell(t *testing.T) {
	page := read(t, "/s/hdds-17458/walk/timing?answer=oldflushed&k=18")
	first := attributeOf(page, "mark-oldearly", "data-first")
	end := attributeOf(page, "mark-oldearly", "data-end")
	if first != "18" || !strings.Contains(end, "marks=oldearly") {
		t.Errorf("after a mark, the cell plays from step %q to %q, want step 18 and a link with marks=oldearly", first, end)
	}
	page = read(t, attributeOf(page, "mark-oldearly", "href"))
	if attributeOf(page, "view", "data-step") != "18" {
		t.Errorf("a mark leads from step 18 to %s, want it to stay at 18", attributeOf(page, "view", "data-step"))
	}
}

func TestOnlyPredictionsAreJudged(t *testing.T) {
	for _, c := range []struct {
		name           string
		clicks         string
		marked, judged []string
	}{
		{name: "no guess", clicks: "turn-next turn-next"},
		{
			name: "a cell that is not played", clicks: "mark-oldearly turn-next turn-next",
			marked: []string{"oldearly"}, judged: []string{"oldearly", "oldflushed", "oldevicted"},
		},
		{
			name: "none of them", clicks: "mark-oldearly mark-none try-oldearly",
			marked: []string{"none"}, judged: []string{"oldearly"},
		},
		{name: "a cell after none", clicks: "mark-none mark-oldearly", marked: []string{"oldearly"}},
		{
			name: "a guess after the first try", clicks: "try-oldearly mark-oldflushed turn-next",
			marked: []string{"oldflushed"}, judged: []string{"oldflushed"},
		},
		{name: "a guess taken back", clicks: "mark-oldflushed try-oldearly mark-oldflushed turn-next", judged: []string{"oldearly"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			page := read(t, "/s/hdds-17458/walk/timing")
			for click := range strings.FieldsSeq(c.clicks) {
				page = read(t, attributeOf(page, click, "href"))
			}
			if got := markedCells(page); !slices.Equal(got, c.marked) {
				t.Errorf("the marked cells are %q, want %q", got, c.marked)
			}
			if got := find(page, ".predict[data-judged]").idsAfter("mark-"); !slices.Equal(got, c.judged) {
				t.Errorf("the judged cells are %q, want %q", got, c.judged)
			}
		})
	}
}

func TestWorksheetStandsAlone(t *testing.T) {
	for report, needs := range map[string][]string{
		"17458": {"evict", "terminates"},
		"17579": {"startup entry", "last applied index"},
		"16832": {"address book"},
		"16804": {"duplicate check", "term check"},
		"16810": {"<dt>BCSID"},
	} {
		sheet, key, _ := strings.Cut(read(t, "/s/hdds-"+report+"/walk"), `<details id="solutions" class="solutions fold">`)
		pictures := strings.Count(sheet, "data-stage=")
		grids := strings.Count(sheet, "<table class=\"outcomes")
		if pictures != 1 || grids != 2 || key == "" {
			t.Errorf("%s has %d pictures and %d grids, or no folded key", report, pictures, grids)
		}
		for _, words := range needs {
			if !strings.Contains(sheet, words) {
				t.Errorf("%s lacks %q", report, words)
			}
		}
	}
}

func TestWorksheetGivesNoAnswerAway(t *testing.T) {
	for _, s := range listed() {
		sheet, _, _ := strings.Cut(read(t, "/s/"+s.ID+"/walk"), `<details id="solutions"`)
		if got := find(sheet, "h1").text(); !strings.HasSuffix(got, s.Title) {
			t.Errorf("the worksheet of %s has the title %q, want the report's, which names no cause", s.ID, got)
		}
		if has(sheet, ".grid-task:matches(diagram)") {
			t.Errorf("a grid of %s refers to a diagram, which is not printed", s.ID)
		}
	}

	const failingCase = "om1 cut off, om2 leads"
	sheet, key, _ := strings.Cut(read(t, "/s/hdds-16832/walk"), `<details id="solutions"`)
	if got := strings.Count(sheet, failingCase); got != 1 {
		t.Errorf("%d grids name the failing case, want only the grid that asks for it", got)
	}
	if got := strings.Count(key, `<th scope="col">`+failingCase); got != 2 {
		t.Errorf("%d grids of the key name the failing case, want both", got)
	}
}

func TestListOfWalkthroughsHasTopicsAndMinutes(t *testing.T) {
	list := find(read(t, "/lessons"), "#lessons").text()
	minutes := firstCapture(text(read(t, "/s/hdds-17579/notes")), `about (\d+ minutes)`)
	if got := firstCapture(list, `Linearizability · HDDS-17579 · \d+ chapters, (\d+ minutes)`); got == "" || got != minutes {
		t.Errorf("the list has %q, and the speaker's notes have %q; want the same number of minutes", got, minutes)
	}
}
