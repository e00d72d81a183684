//go:build browser

package e2e_test

import (
	"strings"
	"testing"
)

// A link that a mail program has mangled still opens when it is pasted. A notice says what was removed, and
// the next step clears the notice. A truncated link gets a notice too.
func TestPastedLink(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/")
		tb.click(".given summary")
		tb.fill(`input[name=link]`, "<"+base+"/s/hdds-17458?k=14&amp;p=report>.")
		tb.click(".given button")
		tb.wait(`#view[data-step="14"]`)
		says(t, tb, ".notices", "Removed from the link: quotes, brackets or punctuation around it; the encoding of & and ?.")
		if s == scriptOn {
			tb.wait("html[data-live]")
		}
		tb.click("#go-forward")
		tb.wait(`#view[data-step="15"]`)
		want(t, "the address of the next step", tb.location(), base+"/s/hdds-17458?k=15&p=report")
		want(t, "whether there is a notice", tb.exists(".notices"), false)
		shared := tb.attr("#share .copy[value]", "value")
		cut, _, _ := strings.Cut(shared, "&k=")
		tb.open(cut)
		says(t, tb, ".notices", "Part of this link is missing: its end had 13 characters, and now has 0")
	})
}
