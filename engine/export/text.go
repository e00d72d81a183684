package export

import (
	"fmt"
	"strings"
	"text/tabwriter"
)

// formatText writes a run as numbered lines, which Read reads again:
//
//	HDDS-17458: One log, two answers to DeleteBucket
//
//	scenario: hdds-17458
//	setup: shipped
//
//	 1  a1  om1 applies entry 1, CreateSnapshot s1
//	15  a2  om2 applies entry 4, DeleteBucket b
//	        ✕ agreement: entry 4: om1 answered OK, om2 answered CONTAINS_SNAPSHOT
func formatText(r *replayedRun) string {
	s := r.buildSheet()
	var b strings.Builder
	b.WriteString(s.title + "\n\n")
	for _, f := range s.facts {
		if f.key == keyLink { // the endings have been written
			b.WriteString(joinLines(r.orderWarningLines()))
		}
		b.WriteString(f.key + ": " + f.value + "\n")
	}
	b.WriteString("\n")
	number := len(fmt.Sprint(len(s.steps)))
	code := 0
	for _, t := range s.steps {
		code = max(code, len(t.code))
	}
	for _, t := range s.steps {
		fmt.Fprintf(&b, "%*d  %-*s  %s\n", number, t.n, code, t.code, t.says)
		for _, remark := range t.remarks {
			fmt.Fprintf(&b, "%*s%s\n", number+code+4, "", remark)
		}
	}
	if s.differ != nil {
		b.WriteString("\n" + s.state + ":\n")
		writeColumns(&b, s.differ)
	}
	return b.String()
}

// joinLines ends each line with a line break.
func joinLines(lines []string) (text string) {
	for _, line := range lines {
		text += line + "\n"
	}
	return text
}

// writeColumns writes rows with their cells aligned in columns. No cell may have a tab or a line break.
func writeColumns(b *strings.Builder, rows [][]string) {
	var aligned strings.Builder
	w := tabwriter.NewWriter(&aligned, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		fmt.Fprintln(w, "  "+strings.Join(row, "\t"))
	}
	_ = w.Flush() // into memory
	for line := range strings.Lines(aligned.String()) {
		b.WriteString(strings.TrimRight(line, " \n") + "\n")
	}
}
