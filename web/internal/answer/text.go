package answer

import (
	"strconv"
	"strings"

	"interleave/engine/address"
	"interleave/engine/sentences"
	"interleave/internal/wiki"
)

// Markup is the language of a tracker's comments.
type Markup struct {
	heading, bullet, strong string
	escape                  func(text string) string
	link                    func(escaped, url string) string
	code                    func(text string) string
}

// Jira returns the markup of Jira.
func Jira() Markup {
	return Markup{
		heading: "h3. ", bullet: "* ", strong: "*", escape: wiki.EscapeJira,
		link: func(text, url string) string { return "[" + text + "|" + url + "]" },
		code: func(text string) string { return "{{" + wiki.EscapeJira(text) + "}}" },
	}
}

// Markdown returns the markup of GitHub.
func Markdown() Markup {
	return Markup{
		heading: "### ", bullet: "- ", strong: "**", escape: wiki.EscapeMarkdown,
		link: func(text, url string) string { return "[" + text + "](" + url + ")" },
		code: func(text string) string { return "`" + text + "`" },
	}
}

// Ways says how the reader of a text gets to a run.
type Ways struct {
	// URL returns the link of a path. If it is nil, the text has commands in place of links.
	URL        func(path string) string
	Executable string // the program name with which a command begins
}

// Text returns the answer as a comment for a tracker.
func (a Answer) Text(m Markup, w Ways) string {
	var b strings.Builder
	b.WriteString(m.heading + m.escape(a.Scenario.Issue+": "+a.Verdict.Says) + "\n\n")
	for _, line := range a.Lines {
		b.WriteString(m.bullet + m.strong + line.Topic.Label() + ":" + m.strong)
		for _, g := range line.Groups {
			b.WriteString(" " + m.formatGroup(g, w))
		}
		b.WriteString("\n")
	}
	b.WriteString("\n" + m.escape(a.Caveat))
	if a.OwnSetup != "" {
		check := address.Of(a.Scenario, a.Searched, nil).Check()
		b.WriteString(" " + OwnSetupLead + " " + m.withLinkOrCommand(a.OwnSetup, check, a.checkCommandArguments(), w) + ".")
	}
	if w.URL == nil {
		b.WriteString(" The commands are those of Interleave.\n")
	} else {
		b.WriteString(" From " + m.link("Interleave", w.URL("/s/"+a.Scenario.ID+"/about")) + ".\n")
	}
	return b.String()
}

// OwnSetupLead begins the sentence that [Answer.OwnSetup] ends.
const OwnSetupLead = "In the report's own setup,"

// Clause returns the words of a point of the group, with a capital letter for the first.
func (g Group) Clause(i int) string {
	if i == 0 {
		return sentences.Capitalize(g.Points[0].Says)
	}
	return g.Points[i].Says
}

func (m Markup) formatGroup(g Group, w Ways) string {
	var clauses []string
	for i, p := range g.Points {
		clause := m.escape(g.Clause(i))
		if p.HasRun() {
			clause = m.withLinkOrCommand(g.Clause(i), p.Run.String(), stepCommandArguments(p.Run), w)
		}
		clauses = append(clauses, clause)
	}
	text := strings.Join(clauses, "; ") + "."
	if g.Evidence != "" {
		text += " _" + m.escape(sentences.Capitalize(g.Evidence)) + "._"
	}
	return text
}

// withLinkOrCommand returns words with a link to a path, or with the command that prints the same.
func (m Markup) withLinkOrCommand(words, path, arguments string, w Ways) string {
	if w.URL != nil {
		return m.link(m.escape(words), w.URL(path))
	}
	return m.escape(words) + " (" + m.code(w.Executable+" "+arguments) + ")"
}

// stepCommandArguments returns the arguments of the command that prints a run.
func stepCommandArguments(a address.Address) string {
	if setup, _, err := a.Scenario.Preset(a.Preset); err == nil && setup == a.Setup {
		return "step " + a.Scenario.ID + " -p " + a.Preset
	}
	return "step '" + a.String() + "'"
}

// checkCommandArguments returns the arguments of the command that repeats what [Answer.OwnSetup]
// says.
func (a Answer) checkCommandArguments() string {
	arguments := "check '" + address.Of(a.Scenario, a.Searched, nil).String() + "'"
	if a.ownRuns > 0 {
		arguments += " --simulate " + strconv.Itoa(a.ownRuns)
	}
	return arguments
}
