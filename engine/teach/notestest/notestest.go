// Package notestest makes notes for tests.
package notestest

import (
	"strings"

	"interleave/engine/teach/notes"
)

// pieces are words of several scripts, and what HTML, Markdown, Jira and stories take for markup.
var pieces = []string{
	"om2", "flush", " ", " ", " ", "\n", "\n\n", "42", "Größe", "缓存", "кэш", "ذاكرة", "מטמון", "कैश", "👩‍💻", "é",
	"`", "`code`", "`<i>`", "`{{x}}`", "\n```\n", "{noformat}", "#12", "*", "**bold**", "_it_", "~~", "~ ", "\\", "|", "&amp;", `"`, "'",
	"<script>alert(1)</script>", "<img src=x>", "[text](page)", "![alt](x.png)", "[text|page]", "!x.png!", "{code}", "{quote}",
	"https://example.com/a", "www.example.com", "who@example.com", "<https://example.com>", "mailto:x",
	"# ", "## ", "> run a1", "? ", "! ", "- ", "1. ", "---", "===", "h1. ", "    ", "{{om1}}", "{{chapter x}}", "[[Flush]]",
}

// Random returns a draft with a note at each of the addresses. random is a *rand.Rand.
func Random(random interface{ IntN(int) int }, at ...string) notes.Draft {
	text := func(most int) string {
		var b strings.Builder
		for range random.IntN(most) {
			b.WriteString(pieces[random.IntN(len(pieces))])
		}
		return b.String()
	}
	var d notes.Draft
	for _, query := range at {
		n := notes.Note{Title: text(6), Text: text(40), At: query}
		if random.IntN(2) == 0 {
			n.Places = []notes.Place{{Node: "om2", Title: "Table cache"}}
		}
		d.Notes = append(d.Notes, n)
	}
	return d
}
