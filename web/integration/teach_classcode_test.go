//go:build long

package integration

import (
	"net/url"
	"slices"
	"testing"
)

// Whoever mistypes a class code or a link can correct it on the page that says so.
func TestMistypedCodeCanBeCorrected(t *testing.T) {
	h, _, _ := keeping(t, "")
	const noCode = "This is not a class code"
	for _, c := range []struct{ name, typed, says string }{
		{name: "a missing letter", typed: "abcdefg", says: noCode},
		{name: "a letter too many", typed: "ABCD EFGHH", says: noCode},
		{name: "an l", typed: "abcdefgl", says: noCode},
		{name: "a digit", typed: "abcd-efg5", says: noCode},
		{name: "another letter", typed: "abcdefgh", says: "No class has this code"},
		{name: "a link", typed: "example.org/x", says: "This is not an Interleave link"},
	} {
		r := get(h, "/open?link="+url.QueryEscape(c.typed))
		if to := r.Header.Get("Location"); to != "" {
			r = get(h, to)
		}
		page := body(t, r)
		wantText(t, c.name, page, c.says)
		if got := find(page, `[action="/open"] [name=link]`).attrs("value"); !slices.Equal(got, []string{c.typed}) {
			t.Errorf("%s: the page has fields with %q, want one with %q", c.name, got, c.typed)
		}
	}
}
