//go:build long

package integration

import (
	"fmt"
	"strings"
	"testing"

	"interleave/engine/recorded"
)

// bannerOf returns the tone of the first headline in some markup, and its text with the line below.
func bannerOf(markup string) (tone, says string) {
	banner := find(markup, "section.verdict")
	tone = strings.TrimSpace(strings.TrimPrefix(banner.attr("class"), "verdict"))
	says = banner.find("div").text()
	return tone, says
}

func TestSavedFileHasTheHeadlinesOfItsPage(t *testing.T) {
	h := taking(t, nil)
	at, err := h.Open([]recorded.File{{Name: "MC.out", Content: []byte(trace(t, "commit-shipped.out"))}})
	if err != nil {
		t.Fatal(err)
	}
	const failure = 7
	steps := savedSteps(t, body(t, get(h, at+"/embed?k=2")), "other")
	if len(steps) != failure+1 {
		t.Fatalf("the embed has %d states, want %d", len(steps), failure+1)
	}
	for n, step := range steps {
		link := at
		if n < failure {
			link += fmt.Sprint("?k=", n)
		}
		tone, says := bannerOf(step.headline)
		if wantTone, want := bannerOf(body(t, get(h, link))); tone != wantTone || says != want {
			t.Errorf("step %d is saved as %q, %q, but the page has %q, %q", n, tone, says, wantTone, want)
		}
		if n < failure && (tone != "" || !strings.Contains(says, "This run violates a property at step 7")) {
			t.Errorf("step %d, before the failure, is saved as %q, %q; want no tone, and a violation announced for step 7", n, tone, says)
		}
	}
}

func TestPreviewHasTheHeadlineOfItsPage(t *testing.T) {
	public := serve(t, "https://viz.example.org/class/")
	const line, caption, outcome = "#verdict", ".happens", ".run-outcome b"
	secondLines := map[string]string{
		"k=14&p=report":           line,
		"k=15&p=report":           line,
		"k=14&w=patched&p=report": outcome,
		"k=15&w=patched&p=report": caption,
	}
	for query, below := range secondLines {
		page := body(t, get(public, "/class/s/hdds-17458?"+query))
		says := find(page, `[property="og:description"]`).attr("content")
		for _, part := range []string{"section.verdict h1", below} {
			want := strings.Replace(find(page, part).text(), "violated: ", "", 1) // that is for screen readers
			if want == "" || !strings.Contains(strings.ReplaceAll(says, " ", ""), strings.ReplaceAll(want, " ", "")) {
				t.Errorf("the preview of %s says %q, without %q", query, says, want)
			}
		}
	}
}

// TestPairHasTheCaptionsOfItsStories looks at the steps at which the patch takes effect.
func TestPairHasTheCaptionsOfItsStories(t *testing.T) {
	for _, link := range []string{"/s/hdds-17458?k=15&w=patched&p=report", "/s/hdds-16804?w=patched&p=shortest"} {
		page := read(t, link)
		above := captures(page, `(<span class="happens">.*?</span>)`)
		rows := captures(page, `<a [^>]*aria-current="true"[^>]*><b class="num[^>]*>\d+</b> ?(<span>.*?)(?:<em>|</a>)`)
		if len(rows) != 2 || len(above) != 2 {
			t.Errorf("%s has the captions %q and the current rows %q, want two of each", link, above, rows)
			continue
		}
		got := text(rows[0])
		if want := text(above[0]); !strings.HasSuffix(got, want) {
			t.Errorf("%s: the first story is at %q, want it to end with the caption %q", link, got, want)
		}
		got = text(rows[1])
		if want := text(above[1]); got != want {
			t.Errorf("%s: the second story is at %q, want the caption %q", link, got, want)
		}
	}
}
