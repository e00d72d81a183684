package storyview

import (
	"strings"
	"testing"

	"interleave/engine/address"
)

// TestChangedQuestionKeepsState opens links of release 0.9 to questions that have changed since.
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
	} {
		path, query, _ := strings.Cut(link, "?")
		at, err := address.ParseChapter(reports, path, query)
		if err != nil {
			t.Fatal(err)
		}
		whole, err := readLesson(at.Scenario)
		if err != nil {
			t.Fatal(err)
		}
		to, note, _ := Resolve(at, whole)
		if got := (View{}).newLessonChapter(whole, to).digest(); got != wantDigest {
			t.Errorf("%s leads to %s with the state %s, want %s", link, to, got, wantDigest)
		}
		if wantsNote := query != ""; wantsNote != (note != "") {
			t.Errorf("%s has the notice %q", link, note)
		}
	}
}
