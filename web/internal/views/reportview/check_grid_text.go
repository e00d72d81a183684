package reportview

import (
	"fmt"
	"strings"

	"interleave/web/internal/page"
)

// text returns the grid as a table for a tracker, with its notes, or "" if the page has no grid.
func (g gridView) text(m ticketMarkup) string {
	if len(g.rows) == 0 {
		return ""
	}
	titles := []string{"Failure"}
	for _, c := range g.columns {
		title := c.title
		if remark := c.listedRemark(); remark != "" {
			title += " (" + remark + ")"
		}
		titles = append(titles, m.escape(withNotes(title, c.notes)))
	}
	var b strings.Builder
	b.WriteString(m.strong + m.escape(gridQuestion) + m.strong + "\n\n")
	b.WriteString(m.tableHead(titles))
	heading := ""
	for _, row := range g.rows {
		if row.heading != "" {
			heading = row.heading
		}
		cells := []string{m.escape(heading + ": " + withNotes(row.name, row.notes))}
		for _, c := range row.cells {
			cells = append(cells, m.escape(withNotes(c.Sign.Mark()+" "+c.Sign.String(), c.Notes)))
		}
		b.WriteString(tableLine("|", cells))
	}
	legend := []string{g.advice, "✓ No order searched has this failure. ✕ Some order has it.", g.explainWorse()}
	for _, note := range g.notes {
		legend = append(legend, fmt.Sprintf("(%d) %s", note.number, note.says))
	}
	b.WriteString("\n" + m.escape(page.JoinNonEmpty(" ", legend...)) + "\n")
	return b.String()
}

func withNotes(text string, numbers []int) string {
	if numbers == nil {
		return text
	}
	return text + " (" + joinNumbers(numbers) + ")"
}

// tableLine returns a row of a table whose cells are separated by bar.
func tableLine(bar string, cells []string) string {
	return bar + " " + strings.Join(cells, " "+bar+" ") + " " + bar + "\n"
}
