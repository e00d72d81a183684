package reportview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/explore/checkplan"
	"interleave/engine/export/wiki"
	"interleave/engine/patchspec"
	"interleave/engine/sentences"
	"interleave/engine/verdict/patch"
	"interleave/web/internal/page"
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

// tableLine returns a row of a table whose cells are separated by bar.
func tableLine(bar string, cells []string) string {
	return bar + " " + strings.Join(cells, " "+bar+" ") + " " + bar + "\n"
}

// A comment writes an answer for a tracker.
type comment struct {
	reportAnswer
	ticketMarkup
	// url is that of the page which the comment links to. If it is empty, each new finding has a command that replays it.
	url           string
	upgradeAdvice string // only Check has it
}

// String returns the verdict, the table of failures, what is new to the ticket, and the evidence.
func (c comment) String() string {
	s := c.Scenario
	headline := c.Headline()
	parts := []string{
		c.heading + c.escape(s.Issue+", in a model: "+headline.String()) + "\n",
		c.formatParagraph("", c.Details()),
	}
	if c.HasPatch() {
		parts = append(parts,
			c.formatStanding(sentences.StandingOfPatch(s))+"\n",
			c.formatTable(),
			c.formatParagraph("", signsLegend+explainSigns(c.Grid, checkplan.PatchColumn+1)),
			c.formatParagraph("", describeTogether(c.Grid)),
			c.formatFixes(followUpsTitle, followUpLines(c.Grid)),
			c.formatFixes(alternativesTitle, alternativeLines(c.Grid)),
			c.formatParagraph(upgradeLabel, c.upgradeAdvice),
			c.formatParagraph("Bounds of the main search", c.describeBounds()),
		)
	}
	parts = append(parts, c.formatPoints(), c.formatParagraph("", c.describeMethod()))
	if c.url != "" {
		parts = append(parts, "Step through each run in "+c.link("Interleave", c.url)+".\n")
	} else {
		parts = append(parts, "These results come from Interleave, which replays bugs on models. "+
			"To see a run, start its program with “viz serve”, open Check of "+c.escape(s.Issue)+", and select a ✕.\n")
	}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return strings.TrimSpace(part) == "" }), "\n")
}

// formatParagraph returns a text after its label, which may be empty. It returns "" for an empty text.
func (m ticketMarkup) formatParagraph(label, text string) string {
	switch {
	case text == "":
		return ""
	case label == "":
		return m.escape(text) + "\n"
	}
	return m.formatLabel(label) + " " + m.escape(text) + "\n"
}

func (m ticketMarkup) formatLabel(label string) string {
	return m.strong + m.escape(label) + ":" + m.strong
}

func (m ticketMarkup) formatStanding(s sentences.Standing) string {
	if s.URL == "" {
		return m.escape(s.Sentence)
	}
	return m.escape(s.Sentence) + " " + m.link(m.escape(s.Link), s.URL) + "."
}

// formatTable returns the first view of Check.
func (c comment) formatTable() string {
	s := c.Scenario
	titles := []string{failureColumn, nameColumn(c.Grid, checkplan.UnpatchedColumn), nameColumn(c.Grid, checkplan.PatchColumn), closerColumn}
	if !hasClosers(c.Grid) {
		titles = titles[:len(titles)-1]
	}
	text := c.tableHead(titles)
	for i, row := range c.Rows {
		if row.Group.Effect == patch.Absent {
			continue
		}
		if i == 0 || row.Group != c.Rows[i-1].Group {
			heading := make([]string, len(titles))
			heading[0] = c.strong + c.escape(row.Group.Title(s)) + c.strong
			text += tableLine("|", heading)
		}
		name := nameRow(s, row)
		if byDefault := describeDefault(c.Scenario, row); byDefault != "" {
			name += " (" + byDefault + ")"
		}
		cells := []string{
			page.JoinNonEmpty(". ", name, describeCondition(s, row)),
			c.describeCell(row.Unpatched()),
			c.describeCell(row.Patched()),
			c.describeClosing(row),
		}
		for n, cell := range cells {
			cells[n] = c.escape(cell)
		}
		text += tableLine("|", cells[:len(titles)])
	}
	return text
}

func (c comment) describeCell(cell patch.Cell) string {
	return page.JoinNonEmpty(" ", cell.Sign.Mark(), cell.Word(), describeLimits(c.Scenario, cell))
}

func (c comment) describeClosing(row patch.Row) string {
	if !row.Patched().Sign.IsFailure() {
		return ""
	}
	if row.Closer == nil {
		return noCloser
	}
	remark, danger := describeCloser(c.Grid, row)
	return page.JoinNonEmpty(" ", nameColumn(c.Grid, row.Closer.Column)+".", remark, danger)
}

func (m ticketMarkup) formatFixes(title string, lines []fixLine) string {
	if lines == nil {
		return ""
	}
	text := m.formatLabel(title) + "\n"
	for _, line := range lines {
		text += m.bullet + page.JoinNonEmpty(" ", m.escape(line.name+". "+line.says), m.formatStanding(line.standing)) + "\n"
	}
	return text
}

func (c comment) describeBounds() string {
	patched, _ := c.Scenario.Patched()
	says := sentences.Sentence(cmp.Or(describeScope(patched), "the default settings")) + c.describeExclusions()
	if _, brief := c.describeReportSetup(); brief != "" && c.reportSetup != patched {
		says += " In " + c.setupName() + ", " + brief + "."
	}
	return says
}

// formatPoints returns what the table lacks: the words and the command for each finding that is new to the ticket, and
// where each other point was shown.
func (c comment) formatPoints() (text string) {
	build := c.mainBuild()
	var news, known string
	for _, line := range linesOf(c.commentedPoints()) {
		var clauses []string
		var commands string
		title := line.group.Title(c.Scenario)
		shared := build
		if other := line.sharedBuild(); other != "" && other != build {
			title += " on " + other
			shared = other
		}
		for _, p := range line.points {
			if p.IsNew() && p.Group.Effect != patch.OtherBug {
				news += c.bullet + c.escape(sentences.Sentence(describePoint(p, build))) + "\n" + c.formatCommand(p)
			} else {
				clauses = append(clauses, describePoint(p, shared))
				commands += c.formatCommand(p)
			}
		}
		if clauses != nil {
			known += c.bullet + c.formatParagraph(title, strings.Join(clauses, "; ")+".") + commands
		}
	}
	if news != "" {
		text = c.formatLabel("Not in the "+patch.Ticket(c.Scenario)) + "\n" + news + "\n"
	}
	if known != "" {
		text += c.formatLabel("Evidence") + "\n" + known
	}
	return text
}

// commentedPoints returns the points of a comment, sorted by their groups. A note on what the patch fixes joins those.
func (a reportAnswer) commentedPoints() (all []patch.Point) {
	for _, p := range a.Points {
		if p.IsFurtherCase() || p.Topic == patchspec.FollowUp || p.Kind() == patchspec.Note && p.Value("short") == "" {
			continue
		}
		if p.Group.Effect == patch.Note && p.Topic == patchspec.Fixes && p.Doubt == "" {
			p.Group.Effect = patch.Fixed
		}
		all = append(all, p)
	}
	slices.SortStableFunc(all, func(a, b patch.Point) int { return cmp.Compare(a.Group.Effect, b.Group.Effect) })
	return all
}

// formatCommand returns the command that replays a point which the ticket lacks, unless the comment has a link.
func (c comment) formatCommand(p patch.Point) string {
	isUnknown := p.IsNew() || p.IsImplied && p.IsAboutFailure()
	if c.url != "" || !isUnknown || !p.HasRun() {
		return ""
	}
	return "  " + c.code + `viz step "` + p.Run.String() + `"` + c.code + "\n"
}

// describeMethod returns the sentences on what was run.
func (a reportAnswer) describeMethod() string {
	build := a.mainBuild()
	if build == "" {
		return "All of this comes from an executable model. " + a.caveat()
	}
	says := "The table comes from an executable model. Unless marked, each other result is also from a run on " + build + ". "
	if parts, _, _ := strings.Cut(a.comparison.NoteText("Real")+" ", ". "); parts != " " {
		says += "Real: " + strings.TrimSpace(parts) + ". "
	}
	return says + a.caveat()
}

// mainBuild returns the build that has shown the most points, or "".
func (a reportAnswer) mainBuild() (build string) {
	count := map[string]int{}
	for _, p := range a.Points {
		if !p.IsReal() {
			continue
		}
		count[p.Real.Build]++
		if count[p.Real.Build] > count[build] {
			build = p.Real.Build
		}
	}
	return build
}

// describePoint returns the words of a point, and its evidence unless that is a run on the main build.
func describePoint(p patch.Point, mainBuild string) string {
	switch {
	case p.Doubt != "":
		return p.Short() + " (not confirmed)"
	case p.Real.Build == mainBuild:
		return p.Short()
	case p.IsReal():
		return p.Short() + " (on " + p.Real.Build + ")"
	}
	return p.Short() + " (model only)"
}
