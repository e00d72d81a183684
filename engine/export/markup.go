package export

import (
	"fmt"
	"sort"
	"strings"
	"unicode/utf8"

	"interleave/engine/export/wiki"
	"interleave/engine/sentences"
)

// markup holds the syntax of one wiki language.
type markup struct {
	heading          func(text string) string
	escape           func(text string) string
	code             func(text string) string // of letters, digits and hyphens
	link             func(url string) string
	namedLink        func(escaped, url string) string
	bullet           string // begins an item of a list
	strong           func(escaped string) string
	head             func(cells []string) string // first row of a table
	row              func(cells []string) string
	comment          string // where people paste the text, such as "a comment in Jira"
	maxCommentLength int    // characters that fit there
}

// formatRun writes the story, then the facts as a paragraph, and the steps as a table. Each remark has a row of
// its own, since no line break inside a cell works everywhere. A comment ends after its story.
func (m markup) formatRun(r *replayedRun) string {
	s := r.buildSheet()
	var b strings.Builder
	story, hasEvents := m.formatStory(r)
	b.WriteString(m.heading(m.escape(s.title)) + "\n\n" + story)
	if r.isComment && hasEvents {
		comment := b.String() + m.formatCommentEnd(r)
		if n := utf8.RuneCountInString(comment); n > m.maxCommentLength {
			return m.describeExcess(n) + " Attach it as a file.\n\n" + comment
		}
		return comment
	}
	var facts []string
	for _, f := range s.facts {
		if f.key != keySetup || f.value != "" { // an opened file may have no setup
			facts = append(facts, m.formatFact(f))
		}
	}
	b.WriteString(strings.Join(facts, " · ") + "\n\n")
	before := b.Len()
	b.WriteString(m.head([]string{"step", "event", "what happens"}))
	ends := make([]int, len(s.steps)) // of steps, in bytes
	for i, t := range s.steps {
		b.WriteString(m.row([]string{fmt.Sprint(t.n), m.code(t.code), m.escape(t.says)}))
		for _, remark := range t.remarks {
			b.WriteString(m.row([]string{"", "", m.strong(m.escape(remark))}))
		}
		ends[i] = b.Len()
	}
	if r.at.Step > 0 { // at step 0 the replicas differ only in their roles, which is not worth a table
		if !r.at.Scenario.FromFile() { // whoever opened a file already knows its variables by name
			m.writeLabels(&b, s.labels)
		}
		m.writeDifferences(&b, s)
	}
	return b.String()[:before] + m.lengthWarning(b.String(), ends) + b.String()[before:]
}

func (m markup) formatFact(f fact) string {
	value := m.escape(f.value)
	switch {
	case f.isFollowableLink():
		value = m.link(f.value)
	case f.key == keyLink:
		value = m.code(f.value)
	}
	return m.escape(f.key) + " " + value
}

// writeLabels explains the keys in the table of differences. That table keeps them, because scripts match its rows.
func (m markup) writeLabels(b *strings.Builder, labels []keyLabel) {
	if len(labels) == 0 {
		return
	}
	clauses := make([]string, len(labels))
	for i, l := range labels {
		clauses[i] = m.code(l.key) + " is “" + m.escape(l.label) + "”"
	}
	b.WriteString("\nIn the table below, " + sentences.JoinWithAnd(clauses) + ".\n")
}

// writeDifferences writes the table of the values in which the replicas differ, if there are any.
func (m markup) writeDifferences(b *strings.Builder, s sheet) {
	if s.differ == nil {
		return
	}
	b.WriteString("\n" + m.escape(s.state) + ":\n\n")
	for i, cells := range s.differ {
		escaped := make([]string, len(cells))
		for j, c := range cells {
			escaped[j] = m.escape(c)
		}
		if i == 0 {
			b.WriteString(m.head(escaped))
		} else {
			b.WriteString(m.row(escaped))
		}
	}
}

// lengthWarning returns a paragraph that says how many steps fit into a comment, or "" if the whole
// text does. ends are the offsets at which the steps end.
func (m markup) lengthWarning(text string, ends []int) string {
	const own = 300 // characters of the paragraph, at most
	n := utf8.RuneCountInString(text)
	if n <= m.maxCommentLength {
		return ""
	}
	fit := sort.Search(len(ends), func(i int) bool { return utf8.RuneCountInString(text[:ends[i]]) > m.maxCommentLength-own })
	return fmt.Sprintf("%s Attach it as a file, or leave out the steps after step %d.\n\n", m.describeExcess(n), fit)
}

// describeExcess says that a text with so many characters does not fit into a comment.
func (m markup) describeExcess(length int) string {
	return fmt.Sprintf("This is too long for %s: it has %d characters, and the limit is %d.", m.comment, length, m.maxCommentLength)
}

// formatTableRow returns a line with the cells between bars.
func formatTableRow(bar string, all []string) string {
	return bar + " " + strings.Join(all, " "+bar+" ") + " " + bar + "\n"
}

func formatMarkdown(r *replayedRun) string { return markdownMarkup().formatRun(r) }

func formatJira(r *replayedRun) string { return jiraMarkup().formatRun(r) }

func markdownMarkup() markup {
	return markup{
		heading: func(text string) string { return "### " + text },
		escape:  wiki.EscapeMarkdown,
		code:    func(text string) string { return "`" + text + "`" },
		link:    func(url string) string { return "<" + url + ">" },
		strong:  func(text string) string { return "**" + text + "**" },
		head: func(all []string) string {
			return formatTableRow("|", all) + "|" + strings.Repeat(" --- |", len(all)) + "\n"
		},
		row:       func(all []string) string { return formatTableRow("|", all) },
		namedLink: func(text, url string) string { return "[" + text + "](" + url + ")" },
		bullet:    "- ",
		comment:   "a comment on GitHub", maxCommentLength: 65_536,
	}
}

func jiraMarkup() markup {
	return markup{
		heading:   func(text string) string { return "h3. " + text },
		escape:    wiki.EscapeJira,
		code:      func(text string) string { return "{{" + text + "}}" },
		link:      func(url string) string { return "[" + url + "]" },
		strong:    func(text string) string { return "*" + text + "*" },
		head:      func(all []string) string { return formatTableRow("||", all) },
		namedLink: func(text, url string) string { return "[" + text + "|" + url + "]" },
		bullet:    "* ",
		comment:   "a comment in Jira", maxCommentLength: 32_767, // where nobody has set another limit
		row: func(all []string) string { return formatTableRow("|", all) },
	}
}
