//go:build long

package integration

import (
	"os"
	"strings"
	"testing"
)

// TestAnswerLinks opens the link of each answer of release 0.7. It is judged as it was then, or the
// page says that the question or the walkthrough has changed. A line of the file has a link, whether its
// answer was right, and the answer's text.
func TestAnswerLinks(t *testing.T) {
	recorded, err := os.ReadFile("testdata/answers-0.7.txt")
	if err != nil {
		t.Fatal(err)
	}
	changed := map[string]bool{}
	for id, chapters := range map[string]string{
		"hdds-17458": "same-list om2-asked",
		"hdds-17579": "client-asks patch om2-ready",
		"hdds-16804": "old-order same-order",
		"hdds-16810": "copies who-first d2-repairs scm-believes d3-claims",
		"hdds-16832": "om3-stops om2-leads om1-misses-writes download-fails primer-majority primer-commit",
	} {
		for name := range strings.FieldsSeq(chapters) {
			changed["/s/"+id+"/walk/"+name] = true
		}
	}
	for line := range strings.Lines(string(recorded)) {
		fields := strings.Fields(line)
		link := fields[0]
		want := fields[1]
		if chapter, _, _ := strings.Cut(link, "?"); changed[chapter] {
			want = "changed"
		}
		got := "ignored"
		switch page := follow(t, reading(), link); {
		case strings.Contains(page, `class="panel sunk outcome o"`):
			got = "right"
		case strings.Contains(page, `class="panel sunk outcome wrong"`):
			got = "wrong"
		case strings.Contains(page, "has changed since this link"):
			got = "changed"
		}
		if got != want {
			t.Errorf("%s is %s, want %s", link, got, want)
		}
	}
}
