package reportview

import (
	"cmp"
	"strings"

	"interleave/engine/export/wiki"
	"interleave/engine/report/fix"
	"interleave/engine/sentences"
)

// ticketMarkup is the language of a tracker's comments.
type ticketMarkup struct {
	heading, bullet, strong string
	code                    string // encloses a command
	escape                  func(text string) string
	link                    func(escaped, url string) string
	tableHead               func(escaped []string) string
}

// jiraMarkup returns the markup of Jira.
func jiraMarkup() ticketMarkup {
	return ticketMarkup{
		heading: "h3. ", bullet: "* ", strong: "*", code: "{noformat}", escape: wiki.EscapeJira,
		link:      func(text, url string) string { return "[" + text + "|" + url + "]" },
		tableHead: func(titles []string) string { return tableLine("||", titles) },
	}
}

// markdownMarkup returns the markup of GitHub.
func markdownMarkup() ticketMarkup {
	return ticketMarkup{
		heading: "### ", bullet: "- ", strong: "**", code: "`", escape: wiki.EscapeMarkdown,
		link: func(text, url string) string { return "[" + text + "](" + url + ")" },
		tableHead: func(titles []string) string {
			return tableLine("|", titles) + strings.Repeat("|---", len(titles)) + "|\n"
		},
	}
}

// Text returns the answer as a short comment for a tracker: the verdict, what is new to the ticket,
// what was confirmed, and how. If url is not empty, it links to the page there. Otherwise each
// new finding has a command that replays it. The text of Check also has its grid.
func (a reportAnswer) Text(m ticketMarkup, url string) string {
	build := a.mainBuild()
	var news, known strings.Builder
	clauses := map[answerTopic][]string{}
	commands := map[answerTopic]string{}
	for _, p := range a.points() {
		if p.Short == "-" || p.Kind == fix.Note && p.Short == "" {
			continue // a ticket omits this point
		}
		line := p.ticketLine()
		command := ""
		isNewOrUnlisted := p.IsNew || p.isUnlisted
		if url == "" && isNewOrUnlisted && p.hasRun() {
			command = "  " + m.code + `viz step "` + p.Run.String() + `"` + m.code + "\n"
		}
		switch {
		case p.IsNew && p.Kind != fix.OtherBug:
			news.WriteString(m.bullet + m.escape(sentences.Sentence(p.ticketClause(build))) + "\n" + command)
		case p.hasRun() || p.Doubt != "" || p.outside != "":
			clauses[line] = append(clauses[line], p.ticketClause(build))
			commands[line] += command
		}
	}
	for _, line := range lineOrder {
		if clauses[line] != nil {
			label := cmp.Or(ticketLabels[line], line.label())
			known.WriteString(m.bullet + m.formatLabel(label) + " " + m.escape(strings.Join(clauses[line], "; ")) + ".\n" + commands[line])
		}
	}
	title := a.Scenario.Issue + ": " + withoutOur(a.Verdict.Says)
	var onCheck checkFindings
	if a.onCheck != nil {
		onCheck = *a.onCheck
		title = a.Scenario.Issue + ", in a model: " + onCheck.headline
	}
	parts := []string{m.heading + m.escape(title) + "\n"}
	if table := onCheck.grid.text(m); table != "" {
		parts = append(parts, table)
	}
	if a.Verdict.Tone == fix.Good && a.bounds != "" {
		parts = append(parts, m.formatLabel("Bounds of the main search")+" "+m.escape(a.bounds+"."+a.describeExclusions())+"\n")
	} else if a.OwnSetup != "" {
		parts = append(parts, m.escape("In "+a.SetupName+", "+a.OwnSetup+".")+"\n")
	}
	if onCheck.upgradeAdvice != "" {
		parts = append(parts, m.formatLabel(upgradeLabel)+" "+m.escape(onCheck.upgradeAdvice)+"\n")
	}
	if news.Len() > 0 {
		parts = append(parts, m.formatLabel("Not in the ticket")+"\n"+news.String())
	}
	parts = append(parts, m.formatLabel("Checked")+"\n"+known.String(), m.escape(a.describeMethod(build))+"\n")
	if url != "" {
		parts = append(parts, "Step through each run in "+m.link("Interleave", url)+".\n")
	} else if a.onCheck != nil {
		parts = append(parts, "These results come from Interleave, which replays bugs on models. "+
			"To see a run, start its program with “viz serve”, open Check of "+m.escape(a.Scenario.Issue)+", and select a ✕.\n")
	}
	return strings.Join(parts, "\n")
}

// withoutOur rewords a verdict for a comment, because whoever posts it has not written the model.
func withoutOur(verdict string) string {
	if rest, ok := strings.CutPrefix(verdict, "Our model "); ok {
		return "A model " + rest
	}
	if rest, ok := strings.CutPrefix(verdict, "Our "); ok {
		return "The model authors' " + rest
	}
	return verdict
}

// ticketLabels has the labels that differ from a page's, for a reader who has the ticket at hand.
var ticketLabels = map[answerTopic]string{topicStated: "Limits and costs that the ticket states", topicOtherBugs: "Separate from this bug"}

// describeMethod returns the sentences on what was run.
func (a reportAnswer) describeMethod(build string) string {
	if build == "" {
		return "All of this comes from an executable model. " + a.Caveat
	}
	ran := strings.TrimSuffix(". Real: "+a.ran, ". Real: ")
	return "Unless marked, each result is from an executable model and a run on " + build + ran + ". " + a.Caveat
}

func (m ticketMarkup) formatLabel(label string) string { return m.strong + label + ":" + m.strong }

// mainBuild returns the build of the first point that was shown on a real build, or "".
func (a reportAnswer) mainBuild() string {
	for _, p := range a.points() {
		if p.isReal() {
			return p.Real.Build
		}
	}
	return ""
}

// ticketLine returns the topic of the point's line in a ticket, where a note on a fix counts as fixed.
func (p answerPoint) ticketLine() answerTopic {
	if p.isAboutFix() {
		return p.Topic
	}
	return p.line()
}

// ticketClause returns the words of a point, and its evidence unless that is a run on the main build.
func (p answerPoint) ticketClause(mainBuild string) string {
	says := cmp.Or(p.Short, p.Says)
	switch {
	case p.Doubt != "":
		return says + " (not confirmed)"
	case p.Real.Build == mainBuild:
		return says
	case p.isReal():
		return says + " (on " + p.Real.Build + ")"
	}
	return says + " (model only)"
}
