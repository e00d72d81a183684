package export_test

import (
	"errors"
	"strconv"
	"strings"
	"testing"

	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/teach/notes"
)

func TestNotesReopenWithAnotherHeading(t *testing.T) {
	s := notedReport()
	draft := notes.Draft{Notes: []notes.Note{{Title: "Evicted", Text: "The end.", At: noteSteps[0]}}}
	for _, format := range []string{"html", "markdown", "jira"} {
		for _, base := range []string{"", "https://viz.example.org"} {
			_, file, err := export.WriteNotes(t.Context(), format, draft, export.Source{At: address.Of(s, s.Default(), nil), Base: base})
			if err != nil {
				t.Fatal(err)
			}
			want, err := export.ReadNotes([]byte(file.Content))
			if err != nil {
				t.Fatal(err)
			}
			renamed := strings.ReplaceAll(file.Content, "Notes on ", "Week 3: ")
			if got, err := export.ReadNotes([]byte(renamed)); got != want {
				t.Errorf("%s with the base %q reopens as %+v, %v, want %+v", format, base, got, err, want)
			}
			edited := strings.Replace(renamed, "The end.", "The start.", 1)
			if got, _ := export.ReadNotes([]byte(edited)); !got.IsEdited || got.Link != want.Link {
				t.Errorf("%s with the base %q and another text reopens as %+v, want the same notes as edited", format, base, got)
			}
			log := `{"event": "save", "text": ` + strconv.Quote(renamed) + "}"
			if _, err := export.ReadNotes([]byte(log)); !errors.Is(err, export.ErrNoNotes) {
				t.Errorf("a log that quotes %s gets %v, want ErrNoNotes", format, err)
			}
		}
	}
}
