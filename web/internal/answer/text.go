package answer

import (
	"cmp"
	"strings"

	"interleave/engine/sentences"
	"interleave/engine/wiki"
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
	// URL returns the link of a path. If it is nil, the text has a command in place of a link.
	URL        func(path string) string
	Executable string // the program name with which a command begins
}

// Text returns the answer as a short comment for a tracker: what was run, the result, what is new
// to the ticket, and one way to see it.
func (a Answer) Text(m Markup, w Ways) string {
	build, scope := a.mainBuild(), a.Caveat
	if build != "" {
		scope = strings.TrimSuffix("Run on "+build+" unless marked: "+a.ran, ": ") + ". " + scope
	}
	var known, news strings.Builder
	for _, line := range a.Lines {
		var clauses []string
		for _, p := range line.Points {
			switch {
			case p.Short == "-": // too slight for a ticket
			case p.IsNew:
				news.WriteString(m.bullet + m.escape(sentences.Sentence(p.ticketClause(build))) + "\n")
			case p.HasRun() || p.Doubt != "":
				clauses = append(clauses, p.ticketClause(build))
			}
		}
		if clauses != nil {
			known.WriteString(m.bullet + m.formatLabel(line.Topic.Label()) + " " + m.escape(strings.Join(clauses, "; ")) + ".\n")
		}
	}
	parts := []string{m.heading + m.escape(a.Scenario.Issue+": "+a.Verdict.Says) + "\n", m.escape(scope) + "\n", known.String()}
	if news.Len() > 0 {
		parts = append(parts, m.formatLabel("Not in the ticket")+"\n"+news.String())
	}
	return strings.Join(append(parts, a.formatWayToRuns(m, w)), "\n")
}

func (m Markup) formatLabel(label string) string { return m.strong + label + ":" + m.strong }

// mainBuild returns the build of the first point that a real one has shown, or "".
func (a Answer) mainBuild() string {
	for _, p := range a.Points() {
		if p.IsReal() {
			return p.Real.Build
		}
	}
	return ""
}

// ticketClause returns the words of a point, and its evidence unless that is a run on the main build.
func (p Point) ticketClause(mainBuild string) string {
	says := cmp.Or(p.Short, p.Says)
	switch {
	case p.Doubt != "":
		return says + " (not confirmed)"
	case p.Real.Build == mainBuild:
		return says
	case p.IsReal():
		return says + " (on " + p.Real.Build + ")"
	}
	return says + " (model only)"
}

// formatWayToRuns returns the sentence that leads to the Report, which links each run.
func (a Answer) formatWayToRuns(m Markup, w Ways) string {
	path := "/s/" + a.Scenario.ID + "/about"
	if w.URL != nil {
		return "Step through each run in " + m.link("Interleave", w.URL(path)) + ".\n"
	}
	return "To step through each run, start " + m.code(w.Executable+" serve") + " from Interleave's source and open " + m.code(path) + ".\n"
}
