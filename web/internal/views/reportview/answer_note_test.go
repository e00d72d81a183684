package reportview

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine/report/fix"
	"interleave/scenarios/hdds17579"
)

// The stale leader-only read of HDDS-17579 needs a stalled thread, so only the grid shows it, as not reproduced. The read
// without a hint is the control: it is a gap, and every summary has it.
func TestStalledReadIsOnlyANote(t *testing.T) {
	const stalledRun = "p=limit-terms"
	s := hdds17579.Scenario()
	answer := answerOf(t, s)
	points := answer.points()
	i := slices.IndexFunc(points, func(p answerPoint) bool { return p.hasRun() && strings.Contains(p.Run.String(), stalledRun) })
	if i < 0 {
		t.Fatalf("no point of the Report links to %s", stalledRun)
	}
	note := points[i]
	if note.Kind != fix.Note {
		t.Errorf("the point has the kind %q, want %q", note.Kind, fix.Note)
	}
	if note.Doubt != "" {
		t.Errorf("the point is doubted: %s", note.Doubt)
	}
	if !strings.Contains(note.Says, "thread stalls") {
		t.Errorf("the point says %q, want it to name the stalled thread", note.Says)
	}
	if label := note.reservationLabel(); label != "" {
		t.Errorf("the top of Report and Check lists the point as %q, want it not listed", label)
	}
	if strings.Contains(answer.Verdict.Says, "leader-only") {
		t.Errorf("the verdict is %q, want no leader-only read in it", answer.Verdict.Says)
	}
	for _, f := range findings.Of(s) {
		if strings.Contains(f.Sentence, "stall") {
			t.Errorf("exports list the finding %q, want it omitted", f.Sentence)
		}
	}
	rows := checkOf(t, s.ID).gridView.rows
	if !slices.ContainsFunc(rows, func(r gridRow) bool {
		return strings.Contains(r.href, stalledRun) && strings.Contains(r.name, "not reproduced")
	}) {
		t.Errorf("the grid has no row that links to %s and says \"not reproduced\"", stalledRun)
	}
	summaries := map[string]string{
		"Jira":     answer.Text(jiraMarkup(), ""),
		"Markdown": answer.Text(markdownMarkup(), ""),
	}
	for name, summary := range summaries {
		if strings.Contains(summary, stalledRun) {
			t.Errorf("%s links to %s, want no such link", name, stalledRun)
		}
		if !strings.Contains(summary, "reads.no-hint") {
			t.Errorf("%s does not link to the read without a hint", name)
		}
	}
}
