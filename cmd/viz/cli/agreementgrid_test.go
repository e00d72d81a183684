//go:build long

package cli

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/PuerkitoBio/goquery"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/engine/explore/checkplan"
	"interleave/engine/report/assess"
	"interleave/engine/verdict"
)

// This file reads the grid of Check as a reader does, and replays what it links to.

// A shownRow is a failure in the grid.
type shownRow struct {
	name      string
	run       string // the link of its name, or ""
	condition string // what follows "Only if" in the first view, or ""
	cells     []shownCell
}

// A shownCell is a sign in the grid.
type shownCell struct {
	column     string
	run        string   // the link of a ✕, or ""
	properties []string // the titles that a ✓ lists
	notes      string
}

var (
	quotedTitle     = regexp.MustCompile(`“(.*)”`)
	statedCondition = regexp.MustCompile(`[Oo]nly if (.*?)\.(?: |$)`)
)

func readGrid(t *testing.T, page *goquery.Selection) (rows []shownRow) {
	t.Helper()
	notes := page.Find(".grid-notes > li")
	for _, tr := range page.Find("#grid-table tbody > tr:has(td)").EachIter() {
		row := shownRow{name: textWithout(tr.Find("th"), "sup"), run: tr.Find("th > a").AttrOr("href", "")}
		if m := statedCondition.FindStringSubmatch(textOf(firstViewOf(page, row.name).Find("th > small"))); m != nil {
			row.condition = m[1]
		}
		for _, td := range tr.Find("td").EachIter() {
			cell := shownCell{column: td.AttrOr("data-column", ""), run: td.Find("a").AttrOr("href", "")}
			popover := page.Find(`[id="` + td.Find("button").AttrOr("popovertarget", "") + `"]`)
			for _, result := range popover.Find("li > p:not(.dim)").EachIter() {
				cell.properties = append(cell.properties, quotedTitle.FindStringSubmatch(textOf(result))[1])
			}
			for number := range strings.SplitSeq(textWithout(td.Find("sup"), ".sr"), ",") {
				if n, err := strconv.Atoi(number); err == nil {
					cell.notes += textOf(notes.Eq(n - 1))
				}
			}
			row.cells = append(row.cells, cell)
		}
		rows = append(rows, row)
	}
	if rows == nil {
		t.Fatal("Check has no grid")
	}
	return rows
}

// firstViewOf returns the row of a failure in the first view of Check.
func firstViewOf(page *goquery.Selection, name string) *goquery.Selection {
	hasName := func(_ int, tr *goquery.Selection) bool { return textWithout(tr.Find("th"), "small, .tag") == name }
	return page.Find("#failure-table tbody > tr:has(td)").FilterFunction(hasName).First()
}

// violatedTitles returns the titles of the properties that a run violates, with its tail if they are about liveness.
func violatedTitles(run address.Address) (titles []string) {
	trace := engine.Replay(run.Setup.Machine(), run.Schedule)
	for _, v := range trace.Steps[0].Properties {
		if v.Kind != engine.KindReachable && assess.Violates(trace, v.Property) == assess.Yes {
			titles = append(titles, v.Title)
		}
	}
	return titles
}

// properties returns the titles that a ✓ of the row lists. A row without one has those of its statements.
func (r shownRow) properties(s *engine.Scenario) (titles []string) {
	for _, cell := range r.cells {
		titles = append(titles, cell.properties...)
	}
	for _, failure := range checkplan.New(s).Grid.Failures {
		if titles != nil || !strings.EqualFold(failure.Name, r.name) {
			continue
		}
		machine := failure.Searches[0].Base.Machine()
		for _, v := range machine.Check(machine.Start()) {
			if failure.HasProperty(v.Property) {
				titles = append(titles, v.Title)
			}
		}
	}
	return titles
}

// playsOtherFailure reports whether a counterexample needs other settings than the run behind the row's name, although
// its fix prevents that run's failure. It then has another mechanism.
func (r shownRow) playsOtherFailure(t *testing.T, played address.Address) bool {
	if r.run == "" {
		return false
	}
	own := parseLink(t, r.run)
	failures := violatedTitles(own)
	hasOtherSettings := slices.ContainsFunc(own.Scenario.Settings, func(sw engine.Switch) bool {
		return own.Setup.Get(sw.Key) != played.Setup.Get(sw.Key)
	})
	withFix, err := own.Setup.With(compare.Versions(played.Setup, own.Setup)...)
	if failures == nil || !hasOtherSettings || err != nil {
		return false
	}
	own.Setup = withFix
	return violatedTitles(own) == nil
}

// boxTitle matches the title of a box, and captures the name of its fix. Only some nodes may have that.
var boxTitle = regexp.MustCompile(`^(?:With )?“?(.*?)”?(?: master| on \w+ only)?$`)

func compareCrosses(t *testing.T, server pageServer, s *engine.Scenario) {
	for _, row := range readGrid(t, server.page(t, "/s/"+s.ID+"/check")) {
		properties := row.properties(s)
		for _, cell := range row.cells {
			if cell.run == "" {
				continue
			}
			name := row.name + ", " + cell.column
			played := parseLink(t, cell.run)
			violated := violatedTitles(played)
			if !slices.ContainsFunc(violated, func(title string) bool { return slices.Contains(properties, title) }) {
				t.Errorf("%s: %s violates %q, want one of %q", name, cell.run, violated, properties)
			}
			if row.playsOtherFailure(t, played) {
				t.Errorf("%s: the row's own run passes with that fix, and %s has other settings", name, cell.run)
			}
			markup := server.settledPage(t, played.String())
			title := ownBox(t, cell.run, readBoxes(markup)).title
			isTooLong := title == "With the chosen versions" && verdict.IsPartialUpgrade(played.Setup)
			if !isTooLong && !strings.EqualFold(boxTitle.FindStringSubmatch(title)[1], cell.column) {
				t.Errorf("%s: %s has the box %q", name, cell.run, title)
			}
			namesCell := func(_ int, e *goquery.Selection) bool {
				return strings.HasPrefix(textOf(e), cell.column+": "+row.name)
			}
			if !parsePage(t, markup).Find(".cited").IsFunction(namesCell) {
				t.Errorf("%s: %s does not name that fix and that failure", name, cell.run)
			}
		}
	}
}

func compareTicks(t *testing.T, server pageServer, s *engine.Scenario) {
	page := server.page(t, "/s/"+s.ID+"/check")
	rows := readGrid(t, page)
	for _, failing := range rows {
		for i, cross := range failing.cells {
			if cross.run == "" {
				continue
			}
			violated := violatedTitles(parseLink(t, cross.run))
			for _, row := range rows {
				if slices.ContainsFunc(row.cells[i].properties, func(title string) bool { return slices.Contains(violated, title) }) {
					wantCondition(t, page, row, i, failing)
				}
			}
		}
	}
}

// wantCondition checks that a ✓ excludes the failure of another row. That of the patch does so in the first view and
// in the comments too.
func wantCondition(t *testing.T, page *goquery.Selection, row shownRow, column int, excluded shownRow) {
	t.Helper()
	tick := row.cells[column]
	texts := map[string]string{"the grid": tick.notes}
	if tick.column == "Patched" {
		texts["the first view"] = textOf(firstViewOf(page, row.name).Find("td:last-child"))
		jira, markdown := commentsOf(t, page)
		texts["Jira"] = lineWith(jira, "| "+row.name)
		texts["Markdown"] = lineWith(markdown, "| "+row.name)
	}
	for place, text := range texts {
		if _, conditions, ok := strings.Cut(text, "unless "); !ok || !strings.Contains(conditions, excluded.condition) {
			t.Errorf("%s, %s: in %s, its ✓ has the words %q, although the ✕ of %q violates its property", row.name, tick.column, place, text, excluded.name)
		}
	}
}

func lineWith(text, part string) string {
	for line := range strings.Lines(text) {
		if strings.Contains(line, part) {
			return line
		}
	}
	return ""
}

func TestEachCrossReplaysToItsFailureWithItsFix(t *testing.T) {
	compareCrosses(t, newPageServer(t), engine.Find(testScenarios(), "hdds-17458"))
}

func TestEachTickExcludesTheFailuresOfItsColumn(t *testing.T) {
	compareTicks(t, newPageServer(t), engine.Find(testScenarios(), "kafka-kip-101"))
}

func crossOf(t *testing.T, server pageServer, id, row, column string) address.Address {
	t.Helper()
	for _, r := range readGrid(t, server.page(t, "/s/"+id+"/check")) {
		for _, cell := range r.cells {
			if strings.Contains(r.name, row) && cell.column == column && cell.run != "" {
				return parseLink(t, cell.run)
			}
		}
	}
	t.Fatalf("%s has no ✕ for %q and %q", id, row, column)
	return address.Address{}
}

// With this fix the OMs diverge, and one terminates later. The box names only that worse failure.
func TestCrossOpensWithItsRowsFailureNamed(t *testing.T) {
	server := newPageServer(t)
	link := crossOf(t, server, "hdds-17458", "OMs that diverge", "Let RocksDB decide").String()
	page := parsePage(t, server.settledPage(t, link))
	for _, selector := range []string{".verdict h1", ".cited"} {
		if got := textOf(page.Find(selector)); !strings.Contains(got, "diverge") {
			t.Errorf("%s has %q in %s, want a divergence", link, got, selector)
		}
	}
}

// These fixes consist of a version and another switch. The tests of package pictureview cover their pictures.
func TestFixOfTwoSwitchesHasOneName(t *testing.T) {
	server := newPageServer(t)
	for _, column := range []string{"Patch + write the tree first", "Patch + HDDS-16011 + write the tree first"} {
		link := crossOf(t, server, "hdds-16810", "has lost a chunk", column).String()
		for output, text := range map[string]string{
			"the box":          ownBox(t, link, readBoxes(server.settledPage(t, link))).title,
			"viz step":         runViz("step", link).stdout,
			"viz step --brief": runViz("step", link, "--brief").stdout,
			"Jira":             mustRun(t, exitOK, "export", link, "--format", "jira"),
			"Markdown":         mustRun(t, exitOK, "export", link, "--format", "markdown"),
			"the saved page":   ownBox(t, link, readBoxes(mustRun(t, exitOK, "export", link, "--format", "html"))).title,
		} {
			if !strings.Contains(strings.ToLower(strings.ReplaceAll(text, `\`, "")), strings.ToLower(column)) {
				t.Errorf("%s does not call the fix %q:\n%.600s", output, column, text)
			}
		}
	}
}
