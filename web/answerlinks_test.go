package web_test

import (
	"os"
	"strings"
	"testing"
)

// TestAnswerLinks opens the link of each answer of release 0.7. It is judged as it was then, or the
// page says that the question has changed. A line of the file has a link, whether its
// answer was right, and the answer's text.
func TestAnswerLinks(t *testing.T) {
	recorded, err := os.ReadFile("testdata/answers-0.7.txt")
	if err != nil {
		t.Fatal(err)
	}
	changed := map[string]bool{
		"/s/hdds-17458/walk/same-list": true,

		"/s/hdds-17579/walk/client-asks": true, "/s/hdds-17579/walk/patch": true,
		"/s/hdds-16804/walk/old-order": true,

		"/s/hdds-16810/walk/copies": true, "/s/hdds-16810/walk/who-first": true,
		"/s/hdds-16810/walk/d2-repairs": true, "/s/hdds-16810/walk/scm-believes": true,
		"/s/hdds-16832/walk/om3-stops": true, "/s/hdds-16810/walk/d3-claims": true,
	}
	for line := range strings.Lines(string(recorded)) {
		fields := strings.Fields(line)
		link, want := fields[0], fields[1]
		if chapter, _, _ := strings.Cut(link, "?"); changed[chapter] {
			want = "changed"
		}
		got := "ignored"
		switch page := read(t, link); {
		case strings.Contains(page, `class="panel sunk outcome o"`):
			got = "right"
		case strings.Contains(page, `class="panel sunk outcome wrong"`):
			got = "wrong"
		case strings.Contains(page, "The question has changed"):
			got = "changed"
		}
		if got != want {
			t.Errorf("%s is %s, want %s", link, got, want)
		}
	}
}
