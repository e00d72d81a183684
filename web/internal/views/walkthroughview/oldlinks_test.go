package walkthroughview

import (
	"strings"
	"testing"

	"interleave/engine/address"
)

// TestChangedQuestionKeepsState opens released links to chapters and questions that have changed since.
func TestChangedQuestionKeepsState(t *testing.T) {
	for link, wantDigest := range map[string]string{
		"/s/hdds-16832/walk/om3-stops":                "b8b3",
		"/s/hdds-16832/walk/om3-stops?guess=768b":     "b8b3",
		"/s/hdds-16832/walk/om3-stops?answer=768b":    "e35a",
		"/s/hdds-16832/walk/om3-stops?answer=4335":    "e35a",
		"/s/hdds-16810/walk/hole-copied":              "f963",
		"/s/hdds-16810/walk/hole-copied?answer=shown": "8958",
		"/s/hdds-16810/walk/hole-copied?answer=c2ef":  "8958",
		"/s/hdds-16804/walk/task":                     "f939",
		"/s/hdds-17458/walk/tidies-up":                "88e8", // on the way of its successor
	} {
		path, query, _ := strings.Cut(link, "?")
		at, err := address.ParseChapter(reports, path, query)
		if err != nil {
			t.Fatal(err)
		}
		whole, err := readWalkthrough(at.Scenario)
		if err != nil {
			t.Fatal(err)
		}
		to, note, _ := resolve(at, whole)
		if got := (View{}).newShownChapter(whole, to).digest(); got != wantDigest {
			t.Errorf("%s leads to %s with the state %s, want %s", link, to, got, wantDigest)
		}
		if wantsNote := query != ""; wantsNote != (note != "") {
			t.Errorf("%s has the notice %q, want a notice: %v", link, note, wantsNote)
		}
	}
}

// TestFormerChapters opens links to chapters that an experiment or a longer chapter has replaced.
func TestFormerChapters(t *testing.T) {
	for _, c := range []struct {
		link, want string
		hasNote    bool
	}{
		{"hdds-16810/walk/first-peer?answer=shown", "hdds-16810/walk/asks-first?answer=oldgap", false},
		{"hdds-17458/walk/note?answer=67e1", "hdds-17458/walk/purge?answer=67e1", false},
		{"hdds-17458/walk/note?guess=67e1", "hdds-17458/walk/purge?guess=67e1", false},
		{"hdds-17458/walk/om2-asked", "hdds-17458/walk/timing", true},
	} {
		path, query, _ := strings.Cut("/s/"+c.link, "?")
		at, err := address.ParseChapter(reports, path, query)
		if err != nil {
			t.Fatal(err)
		}
		whole, err := readWalkthrough(at.Scenario)
		if err != nil {
			t.Fatal(err)
		}
		if to, note, _ := resolve(at, whole); to.String() != "/s/"+c.want || (note != "") != c.hasNote {
			t.Errorf("%s leads to %s with the notice %q, want /s/%s and a notice: %v", c.link, to, note, c.want, c.hasNote)
		}
	}
}
