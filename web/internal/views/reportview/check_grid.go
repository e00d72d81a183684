package reportview

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/explore"
	"interleave/engine/explore/rollout"
	"interleave/engine/sentences"
	"interleave/engine/verdict/grid"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/setupwords"
)

// gridView is the grid in the words of the page. Without rows, the page has no grid.
type gridView struct {
	columns []gridColumn
	rows    []gridRow
	notes   []gridNote
	advice  string // a sentence on the best follow-up, or ""
}

const (
	gridQuestion   = "Which fix closes which failure in the model?"
	followUpsTitle = "Follow-ups, which include the patch"
	othersTitle    = "Instead of the patch"
	rejectedRemark = "rejected in the ticket"
)

type gridColumn struct {
	title     string
	remark    string // stands under the title
	meaning   string // what the version changes
	href      string // plays the report's run with these versions; may be empty
	family    string // the heading above several columns; "" for the first two
	rejection string // why the ticket rejects the fix, or ""
	isViable  bool
	notes     []int
}

type gridRow struct {
	name    string
	href    string // plays the run with which the Report shows the failure; may be empty
	heading string // of the group that begins with this row, or ""
	isNew   bool
	cells   []gridCell
	notes   []int
}

type gridCell struct {
	grid.Cell
	id       string // of the list of its searches
	row      string
	column   gridColumn
	href     string // of the counterexample; "" unless the cell fails
	searches []listedSearch
	reliesOn []string // sentences on guarantees of the real system without which the cell would fail
}

// A listedSearch is a line in the list behind a cell that does not fail.
type listedSearch struct {
	settings, href, bounds string
	results                []string // one for each property
}

type gridNote struct {
	number     int
	says, href string
}

// newGridView words the grid of the page.
func (v checkView) newGridView() (view gridView) {
	if !v.Grid.IsWorthShowing() {
		return view
	}
	for i := range v.Grid.Columns {
		view.columns = append(view.columns, v.newGridColumn(i))
	}
	for i, row := range v.Grid.Rows {
		r := gridRow{name: v.capitalize(row.Name), isNew: row.IsNew && v.hasTicket(), notes: row.Notes}
		r.href = v.pointURL(row)
		if i == 0 || row.Group != v.Grid.Rows[i-1].Group {
			r.heading = v.groupTitle(row.Group)
		}
		for n, cell := range row.Cells {
			c := gridCell{Cell: cell, id: fmt.Sprintf("cell-%d-%d", i+1, n+1), row: r.name, column: view.columns[n]}
			c.href = v.counterexampleURL(cell)
			if c.href == "" {
				c.searches = v.listSearches(cell)
				c.reliesOn = v.describeAssumptions(row, v.Grid.Columns[n])
			}
			r.cells = append(r.cells, c)
		}
		view.rows = append(view.rows, r)
	}
	for i, note := range v.Grid.Notes {
		n := gridNote{number: i + 1, says: sentences.Sentence(note.Says)}
		if at, ok := v.Places.Preset(v.Setup.Scenario(), note.Preset); ok {
			n.href = v.Places.Href(at) + places.WatchFragment
		}
		view.notes = append(view.notes, n)
	}
	if best, closed := v.Grid.BestFollowUp(); closed > 0 {
		left := v.Grid.Count(rollout.PatchColumn, func(c grid.Cell) bool { return c.Sign.IsFailure() })
		view.advice = fmt.Sprintf("The patch has %d of these failures. The follow-up “%s” closes %d, and adds none.",
			left, view.columns[best].title, closed)
	}
	return view
}

// pointURL returns the URL that plays the run of a row's first point, or "" if it has none.
func (v checkView) pointURL(row grid.Row) string {
	for _, p := range v.Answer.points() {
		if row.Points != nil && p.Says == row.Points[0] && p.hasRun() && p.Doubt == "" {
			return v.Places.Href(p.Run) + places.WatchFragment
		}
	}
	return ""
}

func (v checkView) hasTicket() bool { return v.Setup.Scenario().URL != "" }

func (v checkView) capitalize(text string) string {
	return sentences.Capitalize(sentences.Spell(v.Setup.Scenario(), text))
}

func (v checkView) groupTitle(group rollout.Group) string {
	switch group {
	case rollout.OutsideScope:
		return "Outside the patch’s scope"
	case rollout.SideEffects:
		return "Side effects"
	}
	return nameBug(v.Setup.Scenario())
}

func (v checkView) newGridColumn(index int) gridColumn {
	column := v.Grid.Columns[index]
	setup, _ := column.In(v.Table.Sets[0].Setups[0])
	version := firstVersion(setup)
	c := gridColumn{title: sentences.Capitalize(column.Title), meaning: sentences.Capitalize(version.Note), notes: v.Grid.ColumnNotes[index]}
	if run, ok := v.TicketRuns.of(column.Row); ok {
		c.href = v.Places.Href(run.at) + places.WatchFragment
	}
	switch {
	case index == rollout.UnpatchedColumn:
		c.title = "Unpatched"
		c.remark = versionRemark(column.Title)
	case index == rollout.PatchColumn:
		c.title = "The patch"
		c.remark = versionRemark(column.Title)
	case column.IsFollowUp:
		c.family = followUpsTitle
		c.remark = column.Subtitle
		if column.Title != version.Title { // it changes more than the version
			c.meaning = ""
		}
	default:
		c.family = othersTitle
	}
	c.rejection = setup.Rejected()
	c.isViable = c.rejection == "" && v.Grid.IsViable(index)
	if c.rejection != "" {
		c.remark = rejectedRemark
	}
	return c
}

// versionRemark returns the title of the unpatched or the patched version, unless it only repeats that of its column.
func versionRemark(title string) string {
	if slices.Contains([]string{setupwords.Unpatched, setupwords.Patched, "patch", "the patch"}, strings.ToLower(title)) {
		return ""
	}
	return title
}

// counterexampleURL returns the URL that shows why a cell fails, or "" if it does not.
func (v checkView) counterexampleURL(cell grid.Cell) string {
	if !cell.Sign.IsFailure() {
		return ""
	}
	if len(cell.Run.Schedule) == 0 { // there is nothing to play
		return v.checkURL(cell.Run.Setup) + "#answer"
	}
	return v.watchURL(cell.Run.Setup, cell.Run.Schedule)
}

// listSearches returns a line for each setup of a cell.
func (v checkView) listSearches(cell grid.Cell) (all []listedSearch) {
	for _, s := range cell.Searches {
		href := v.checkURL(s.Setup) + "#answer"
		i := slices.IndexFunc(all, func(known listedSearch) bool { return known.href == href })
		if i < 0 {
			i = len(all)
			all = append(all, listedSearch{settings: caseName(s.Setup), href: href, bounds: describeSize(s)})
		}
		if s.Answer.Title != "" {
			all[i].results = append(all[i].results, s.Verdict.Sign+" “"+s.Answer.Title+"”: "+s.Verdict.Label)
		}
	}
	return all
}

// describeAssumptions returns a sentence for each guarantee of the real system that keeps a column from the failure of a row.
func (v checkView) describeAssumptions(row grid.Row, column rollout.Column) (all []string) {
	for i, assumption := range v.Table.Assumptions {
		setup, isAllowed := column.In(v.Table.Sets[0].Setups[i])
		isRowsFailure := func(a explore.Answer) bool { return a.Failed() && row.HasProperty(a.Name) }
		if assumption != "" && isAllowed && slices.ContainsFunc(v.Search(setup).Result.Answers, isRowsFailure) {
			all = append(all, "This holds only as long as "+assumption+".")
		}
	}
	return all
}

// describeSize returns a sentence on what a search covers.
func describeSize(s grid.Search) string {
	if !s.HasResult {
		return "There is no result yet."
	}
	bounds := ""
	if describe := s.Setup.Scenario().Bounds; describe != nil {
		bounds = describe(s.Setup)
	}
	return sentences.Sentence(page.JoinNonEmpty(": ", explore.States(s.States), bounds))
}

// A columnFamily is a heading above neighbouring columns.
type columnFamily struct {
	title string
	span  int
}

func (g gridView) families() (all []columnFamily) {
	for _, c := range g.columns {
		if len(all) == 0 || all[len(all)-1].title != c.family {
			all = append(all, columnFamily{title: c.family})
		}
		all[len(all)-1].span++
	}
	return all
}

// isWide reports whether a tablet is too narrow for the table.
func (g gridView) isWide() bool { return len(g.columns) > 7 }

func (g gridView) hasSign(sign grid.Sign) bool {
	return slices.ContainsFunc(g.rows, func(r gridRow) bool {
		return slices.ContainsFunc(r.cells, func(c gridCell) bool { return c.Sign == sign })
	})
}

// explainWorse returns a sentence on the sign "worse", or "" if no cell has it.
func (g gridView) explainWorse() string {
	if !g.hasSign(grid.Worse) {
		return ""
	}
	says := "“Worse”: it fails in settings in which the unpatched code passes"
	if slices.ContainsFunc(g.columns, func(c gridColumn) bool { return c.family == followUpsTitle }) {
		says += " (for a follow-up: the patch alone)"
	}
	return says + "."
}

// explainRejections returns a sentence on each fix that the ticket rejects.
func (g gridView) explainRejections() (all []string) {
	for _, c := range g.columns {
		if c.rejection != "" {
			all = append(all, sentences.Sentence("“"+c.title+"” is rejected: "+c.rejection))
		}
	}
	return all
}

// notesOf returns the notes on a row and on its cells.
func (g gridView) notesOf(row gridRow) []gridNote {
	return slices.DeleteFunc(slices.Clone(g.notes), func(n gridNote) bool {
		isOnCell := slices.ContainsFunc(row.cells, func(c gridCell) bool { return slices.Contains(c.Notes, n.number) })
		return !isOnCell && !slices.Contains(row.notes, n.number)
	})
}

func (g gridView) isAboutColumn(note gridNote) bool {
	return slices.ContainsFunc(g.columns, func(c gridColumn) bool { return slices.Contains(c.notes, note.number) })
}

// isFilled reports whether a cell stands out. A fix that is rejected or falls short must not look like a recommendation.
func (c gridCell) isFilled() bool { return c.Sign == grid.Worse || c.Closes && c.column.isViable }

func signClass(sign grid.Sign) string {
	return cmp.Or(map[grid.Sign]string{grid.Worse: "x", grid.Fails: "x", grid.Passes: "o"}[sign], "q")
}

func joinNumbers(numbers []int) string {
	var all []string
	for _, n := range numbers {
		all = append(all, strconv.Itoa(n))
	}
	return strings.Join(all, ",")
}

// A signList has the cells of one row with one sign, as a narrow window lists them.
type signList struct {
	sign          grid.Sign
	shown, folded []gridCell
}

// bySign sorts the cells of a row. It folds the other fixes that just fail, unless they have a note or are rejected.
func (r gridRow) bySign() (all []signList) {
	for _, sign := range []grid.Sign{grid.Passes, grid.Worse, grid.Fails, grid.Unfinished} {
		list := signList{sign: sign}
		for _, c := range r.cells {
			if c.Sign != sign {
				continue
			}
			isPlain := c.column.family != "" && c.column.rejection == "" && len(c.Notes)+len(c.column.notes) == 0
			if sign == grid.Fails && isPlain {
				list.folded = append(list.folded, c)
			} else {
				list.shown = append(list.shown, c)
			}
		}
		if len(list.folded) == 1 || list.shown == nil { // the fold would save nothing, or hide everything
			list.shown = append(list.shown, list.folded...)
			list.folded = nil
		}
		if list.shown != nil {
			all = append(all, list)
		}
	}
	return all
}

// listedRemark returns the words after a column's title where no heading says which columns include the patch.
func (c gridColumn) listedRemark() string {
	if c.family == followUpsTitle {
		return page.JoinNonEmpty(": ", "follow-up", c.remark)
	}
	if c.family == "" {
		return ""
	}
	return cmp.Or(c.remark, sentences.Uncapitalize(othersTitle))
}
