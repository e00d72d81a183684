package recorded_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
)

func TestChangeBetweenLookalikesIsListed(t *testing.T) {
	type changes = []engine.Change
	for _, c := range []struct {
		name, input string
		want        changes
	}{
		{name: "variables", input: "misread/quoted-owner.out", want: changes{
			{Key: "shared/owner", Before: "Nobody", After: `"Nobody"`},
			{Key: "shared/code", Before: "7", After: `"7"`},
			{Key: "shared/label", Before: "bay 1", After: `"bay  1 "`},
		}},
		{
			name:  "a field",
			input: tlcTrace(`: r = [ok |-> "TRUE"]`, "A: r = [ok |-> TRUE]"),
			want:  changes{{Key: "shared/r.ok", Before: `"TRUE"`, After: "TRUE"}},
		},
		{
			name:  "a member",
			input: tlcTrace(": s = {7}", `A: s = {"7"}`),
			want:  changes{{Key: "shared/s", Before: "7"}, {Key: "shared/s", After: `"7"`}},
		},
		{
			name:  "a text that looks like no value",
			input: tlcTrace(`: s = "full"`, `A: s = "empty"`),
			want:  changes{{Key: "shared/s", Before: "full", After: `"empty"`}},
		},
		{name: "empty values", input: tlcTrace(": s = {}", "A: s = <<>>"), want: changes{{Key: "shared/s", Before: "{}", After: "<<>>"}}},
		{
			name:  "a log",
			input: `{"node": "a", "event": "up", "term": 4}` + "\n" + `{"node": "a", "event": "vote", "term": "4"}`,
			want:  changes{{Key: "a/term", Before: "4", After: `"4"`}},
		},
	} {
		run := replayed(openInput(t, c.input))
		if diff := cmp.Diff(c.want, run.Details(run.Len())); diff != "" {
			t.Errorf("%s: the details differ (-want +got):\n%s", c.name, diff)
		}
		if len(run.Changes(run.Len())) == 0 {
			t.Errorf("%s: no cell changes", c.name)
		}
	}
}

func TestProcessesWithLookalikesDiffer(t *testing.T) {
	run := replayed(openText(t, `{"node": "a", "event": "up", "term": 1}`+"\n"+`{"node": "b", "event": "up", "term": "1"}`))
	_, rows := run.View(2).Aligned("process")
	if !rows[0].Differs {
		t.Error(`the row with 1 and "1" does not differ`)
	}
	if a, b := rows[0].Cells[0].DisplayText(), rows[0].Cells[1].DisplayText(); a != "1" || b != `"1"` {
		t.Errorf(`the row shows %s and %s, want 1 and "1"`, a, b)
	}
}

func TestDiagramQuotesOddSpaces(t *testing.T) {
	run := replayed(openText(t, tlcTrace(`: user = "ann"`, `A: user = "ann "`)))
	if edit := sceneAt(t, run, 1).Edits[0]; edit.Before != "ann" || edit.After != `"ann "` {
		t.Errorf(`the change is %s → %s, want ann → "ann "`, edit.Before, edit.After)
	}
}
