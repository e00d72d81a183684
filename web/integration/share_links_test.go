//go:build long

package integration

import (
	"flag"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
)

// keptLinks has links that earlier builds made, a line each: the link, then the
// revision of the model and the digest of the state that it showed when it was
// made. A line is never changed and never removed: whoever was given the link
// still has it. What a later model or walkthrough shows instead of an unstamped link's
// state is written behind it, with the reason. Behind a stamped link it says why the state is
// the same, though its digest is not.
//
//	LINK REVISION 4a07
//	LINK REVISION 4a07 now REVISION 4a07: REASON
const keptLinks = "testdata/links.txt"

var remake = flag.Bool("remake", false, "give the links of -remake's lines without a digest theirs")

// A link that was shared earlier still shows its state, or the change is explained. If the link has a
// revision and a digest, its page reports the change. Otherwise the page cannot know, so the file of
// links must say what changed.
func TestKeptLinks(t *testing.T) {
	all, err := os.ReadFile(keptLinks)
	if err != nil {
		t.Fatal(err)
	}
	h := reading()
	var made strings.Builder
	count := map[string]int{}
	for line := range strings.Lines(string(all)) {
		line = strings.TrimSuffix(line, "\n")
		was, now, changed := strings.Cut(line, " now ")
		f := strings.Fields(was)
		link := f[0]
		page := follow(t, h, link)
		found := stamps.FindStringSubmatch(page) // what the page gives to those who share it
		if found == nil {
			t.Fatalf("the page of %s has no link to share", link)
		}
		revision := found[1]
		digest := found[2]
		if *remake && len(f) == 1 {
			line = link + " " + revision + " " + digest
			f = strings.Fields(line)
		}
		made.WriteString(line + "\n")
		if len(f) != 3 {
			t.Errorf("%s: the line has no revision and digest", link)
			continue
		}
		count[strings.FieldsFunc(link, func(r rune) bool { return r == '/' || r == '?' })[1]]++
		stated, why, _ := strings.Cut(now, ": ")
		switch {
		case digest == f[2]:
			if changed {
				t.Errorf("%s shows its state again, and the line says that it does not", link)
			}
		case strings.Contains(link, "d="+f[2]):
			if strings.Contains(page, "was made for another state") == changed {
				t.Errorf("%s shows %s: its page must say that this is another state, or its line why it is the same", link, digest)
			}
			if !changed && revision != f[1] && !strings.Contains(page, "made with revision "+f[1]+" of the model") {
				t.Errorf("%s was made with another revision, and its page does not say so", link)
			}
		case revision == f[1] && !strings.Contains(link, "/walk/"): // a walkthrough may be written again
			t.Errorf("%s shows %s, it was made for %s, and the revision is the same", link, digest, f[2])
		case stated != revision+" "+digest || why == "":
			t.Errorf("%s shows %s, it was made for %s: write behind it what changed, as \"now %s %s: REASON\"", link, digest, f[2], revision, digest)
		}
	}
	for id, n := range count {
		if n < 5 {
			t.Errorf("%s has %d links, want 5 at least", id, n)
		}
	}
	if len(count) < 5 {
		t.Errorf("links of %d scenarios, want 5 at least", len(count))
	}
	if *remake {
		if err := os.WriteFile(keptLinks, []byte(made.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// States of revision 2 have since gained a row, the leader that each OM knows, but kept their values.
// A link to such a state is not stale. A link with another digest or revision is.
func TestNewRow(t *testing.T) {
	for link, stale := range map[string]bool{
		"/s/hdds-17579?m=2&d=4a07&p=linearizable": false,
		"/s/hdds-17579?m=2&d=0000&p=linearizable": true,
		"/s/hdds-17579?m=4&d=4a07&p=linearizable": true,
	} {
		page := text(follow(t, reading(), link))
		if strings.Contains(page, "was made for another state") != stale {
			t.Errorf("%s is stale: %v, want %v", link, !stale, stale)
		}
	}
}

// follow is the page that a link comes to.
func follow(t *testing.T, h http.Handler, link string) string {
	t.Helper()
	for range 3 {
		r := get(h, link)
		if r.StatusCode == http.StatusOK {
			return body(t, r)
		}
		if r.StatusCode != http.StatusFound {
			t.Fatalf("%s answers %d, want a page or a redirect", link, r.StatusCode)
		}
		link = r.Header.Get("Location")
	}
	t.Fatalf("%s redirects too often", link)
	return ""
}

var stamps = regexp.MustCompile(`[?]m=(\d+)\.\d+&d=([0-9a-f]{4})[&"]`)
