package walkthrough_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine/teach/walkthrough"
)

const introductions = `## The harm
{{introduces RocksDB}}
{{omits To evict}}

> preset report at 15

## The log
{{introduces Raft log}}

> run at 14

! Go on.

> run to 15

{{introduces Table cache, flushed}}

> show om2/flushed

## The disk
{{introduces RocksDB}}

> run to 16
`

// missing returns what the diagram of a part does not draw of om1.
func missing(p walkthrough.NarratedState) string {
	drawing, _ := p.Trace().Scene(p.Address.Step)
	var names []string
	for _, place := range drawing.Node("om1").Places {
		if p.IsBlank(drawing.Node("om1"), place) || p.Omits(place) {
			names = append(names, place.Title)
		}
		if slices.ContainsFunc(place.Marks, p.IsBlankMark) {
			names = append(names, "a mark")
		}
	}
	return strings.Join(names, ", ")
}

func TestPlacesWaitForTheirChapter(t *testing.T) {
	w, err := read(introductions)
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range []struct {
		narrated walkthrough.NarratedState
		want     string
	}{
		{w.Chapters[0].Shown, "Raft log, a mark, Table cache, To evict"},
		{w.Chapters[1].Before, "a mark, Table cache, RocksDB, To evict"},
		{w.Chapters[1].Shown, "RocksDB, To evict"},
		{w.Chapters[2].Shown, "To evict"},
	} {
		if got := missing(c.narrated); got != c.want || strings.Contains(c.narrated.Text, "{{") {
			t.Errorf("part %d lacks %q, want %q; its text is %q", i+1, got, c.want, c.narrated.Text)
		}
	}
}

func TestUnseenCells(t *testing.T) {
	w, err := read(strings.Replace(introductions, "> show om2/flushed", "> show om2/flushed om2/bucket/b", 1))
	if err != nil {
		t.Fatal(err)
	}
	if got := w.Chapters[1].Shown.Unseen(); !slices.Equal(got, []string{"om2/bucket/b"}) {
		t.Errorf("the chapter speaks of %v, which are blank; want only om2/bucket/b", got)
	}
}

func TestIntroducingAnUnknownPlace(t *testing.T) {
	_, err := read(strings.Replace(introductions, "Raft log", "Journal", 1))
	if want := `walk.txt:10: the stage has no "Journal": write one of`; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("want an error with %q, got %v", want, err)
	}
}
