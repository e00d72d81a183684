package address_test

import (
	"strings"
	"testing"

	"interleave/engine/address"
)

// A chapter's address has the chapter's name. Older links have a number instead, which is kept because
// only the walkthrough knows which chapter it means.
func TestChapter(t *testing.T) {
	for _, c := range []struct{ link, want string }{
		{"/s/hdds-17458/walk/is-back", "/s/hdds-17458/walk/is-back"},
		{"/s/HDDS-17458/walk/Is-Back/?answer=4b5a", "/s/hdds-17458/walk/is-back?answer=4b5a"},
		{"/s/hdds-17458/walk/is-back?k=0", "/s/hdds-17458/walk/is-back?k=0"},
		{"/s/hdds-17458/walk/short/is-back?utm_source=mail", "/s/hdds-17458/walk/short/is-back"},
		{"/s/hdds-17458/walk/is-back?k=1&answer=shown", "/s/hdds-17458/walk/is-back?answer=shown&k=1"},
		{"/s/hdds-17458/walk/is-back?guess=4b5a", "/s/hdds-17458/walk/is-back?guess=4b5a"},
		{"/s/hdds-17458/walk/Diverge/is-back?k=0", "/s/hdds-17458/walk/diverge/is-back?k=0"},
		{"/s/hdds-17458/walk/short", "/s/hdds-17458/walk/short"},
		{"/s/hdds-17458/walk/07", "/s/hdds-17458/walk/7"},
		{"/s/hdds-17458/walk", "/s/hdds-17458/walk"},
	} {
		path, query, _ := strings.Cut(c.link, "?")
		got, err := address.ParseChapter(all, path, query)
		if err != nil {
			t.Errorf("ParseChapter(%s) failed: %v", c.link, err)
			continue
		}
		if got.String() != c.want {
			t.Errorf("ParseChapter(%s) = %s, want %s", c.link, got, c.want)
		}
		if want := strings.Contains(c.want, "/walk/"); got.IsSet() != want {
			t.Errorf("ParseChapter(%s).IsSet() = %v, want %v", c.link, got.IsSet(), want)
		}
	}
	for link, says := range map[string]string{
		"/s/hdds-17458/walk/0":                        `not "0"`,
		"/s/hdds-17458/walk/100":                      `not "100"`,
		"/s/hdds-17458/walk/a_b/c":                    `not "a_b/c"`,
		"/s/hdds-17458/walk/a_b":                      `not "a_b"`,
		"/s/hdds-17458/walk/short/0":                  `not "0"`,
		"/s/hdds-17458/walk/is-back?p=report":         `not with "p=report"`,
		"/s/hdds-17458/walk/is-back?k=x&answer=shown": "the number of a step",
	} {
		path, query, _ := strings.Cut(link, "?")
		if got, err := address.ParseChapter(all, path, query); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%s is read as %s, %v, want a fault with %s", link, got, err, says)
		}
	}
}
