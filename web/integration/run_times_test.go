//go:build long

package integration

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"interleave/store"
)

// Times on pages and in exports include their zone, since server and browser may be in different
// zones.
func TestTimes(t *testing.T) {
	h, s, _ := keeping(t, "")
	until := time.Now().Add(time.Hour).Truncate(time.Second)
	code, err := s.PutLink(t.Context(), store.Link{Address: "/s/hdds-17458", Title: "t", Expires: until})
	if err != nil {
		t.Fatal(err)
	}
	want := "until " + until.UTC().Format("2 January 2006, 15:04") + " UTC."
	if page := text(body(t, get(h, "/l/"+code))); !strings.Contains(page, want) {
		t.Errorf("the page of a short link does not say %q: %.400s", want, page)
	}
	made := regexp.MustCompile(`\nmade: (\S+)\n`).FindStringSubmatch(body(t, get(h, "/s/hdds-17458/export?e=a1&format=text")))
	if made == nil {
		t.Fatal("a saved run does not say when it was made")
	}
	if at, err := time.Parse(time.RFC3339, made[1]); err != nil || time.Since(at).Abs() > time.Hour {
		t.Errorf("a saved run was made at %s, %v; want a time in RFC 3339 within an hour of now", made[1], err)
	}
}
