package wiki

import "testing"

func TestTextMeansNothingToATracker(t *testing.T) {
	for _, c := range []struct{ text, jira, markdown string }{
		{"om1: CONTAINS_SNAPSHOT", "om1: CONTAINS_SNAPSHOT", "om1: CONTAINS_SNAPSHOT"},
		{"@here marker@3", "&#64;here marker&#64;3", "` @here ` marker@3"},
		{"http://example.org|b", `http&#58;//example.org\|b`, "`http://example.org`\\|b"},
		{";) :D :) (flag)", `;&#41; &#58;D &#58;&#41; \(flag)`, ";) :D :) (flag)"},
		{"&copy; #12", "&#38;copy; &#35;12", "\\&copy; `#12`"},
	} {
		if jira, markdown := EscapeJira(c.text), EscapeMarkdown(c.text); jira != c.jira || markdown != c.markdown {
			t.Errorf("%q becomes %q and %q, want %q and %q", c.text, jira, markdown, c.jira, c.markdown)
		}
	}
}
