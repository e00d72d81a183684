package wiki

import "testing"

func TestTextMeansNothingToATracker(t *testing.T) {
	for _, c := range []struct{ text, jira, markdown string }{
		{"om1: CONTAINS_SNAPSHOT", "om1: CONTAINS_SNAPSHOT", "om1: CONTAINS_SNAPSHOT"},
		{"@here marker@3", "&#64;here marker&#64;3", "` @here ` marker@3"},
		{"http://example.org|b", `http&#58;//example.org\|b`, "`http://example.org`\\|b"},
		{";) :D :) (flag)", `;&#41; &#58;D &#58;&#41; \(flag)`, ";) :D :) (flag)"},
		{":smile: GH-1", "&#58;smile: GH-1", "`:smile:` `GH-1`"},
		{"ok:+1: (gh-7) :100:", "ok&#58;\\+1: (gh-7) &#58;100&#58;", "`ok:+1:` `(gh-7)` `:100:`"},
		{"10:00:30 HIGH-2 GH-x", "10:00:30 HIGH-2 GH-x", "10:00:30 HIGH-2 GH-x"},
		{"file:1 2:D 3:", "file&#58;1 2&#58;D 3&#58;", "file:1 2:D 3:"},
		{"&copy; #12", "&#38;copy; &#35;12", "\\&copy; `#12`"},
	} {
		jira := EscapeJira(c.text)
		markdown := EscapeMarkdown(c.text)
		if jira != c.jira || markdown != c.markdown {
			t.Errorf("%q becomes %q and %q, want %q and %q", c.text, jira, markdown, c.jira, c.markdown)
		}
	}
}
