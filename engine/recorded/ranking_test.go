package recorded_test

import (
	"slices"
	"testing"
)

func TestNameAndBoxBeginWithWhatMatters(t *testing.T) {
	for _, c := range []struct {
		name      string
		files     []string
		step      int
		want      string
		wantFirst string // the path of the first line in the box of changes
	}{
		{
			name:      "at the failure, the field that the property reads",
			files:     []string{"misread/kitchen-field.out", "misread/Kitchen.tla"},
			step:      2,
			want:      "k2: k1 and k2 removed from rota.cooking",
			wantFirst: "rota[k2].cooking",
		},
		{
			name:      "several kinds of message",
			files:     []string{"misread/kitchen-mail.out"},
			step:      1,
			want:      "k1 sends Order and Ack",
			wantFirst: "messages",
		},
		{
			name:      "a duplicated message before a record of counters",
			files:     []string{"misread/kitchen-mail.out"},
			step:      2,
			want:      "Ack from k1 to k2 duplicated",
			wantFirst: "messages",
		},
		{
			name:      "a queued message before a record of counters",
			files:     []string{"misread/kitchen-outbox.out"},
			step:      1,
			want:      "Ack from k1 to k2 added to pendingMessages",
			wantFirst: "pendingMessages",
		},
		{
			name:      "a change of role before what the property reads",
			files:     []string{"misread/election.out", "misread/Election.tla"},
			step:      1,
			want:      "s1: state → Leader",
			wantFirst: "state[s1]",
		},
		{
			name:      "but not at the failure",
			files:     []string{"misread/election.out", "misread/Election.tla"},
			step:      2,
			want:      "s2: matchIndex → 3",
			wantFirst: "matchIndex[s2]",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			run := replayed(opened(t, c.files...))
			if got := run.PageWords(c.step).Sentence; got != c.want {
				t.Errorf("step %d is called %q, want %q", c.step, got, c.want)
			}
			drawn, _ := run.Scene(c.step)
			if got := drawn.Edits[0].Path; got != c.wantFirst {
				t.Errorf("the changes of step %d begin with %q, want %q", c.step, got, c.wantFirst)
			}
		})
	}
}

func TestShortenedKeysStayApart(t *testing.T) {
	drawn, _ := replayed(opened(t, "misread/kitchen-keys.itf.json")).Scene(2)
	var got []string
	for _, e := range drawn.Edits {
		got = append(got, e.Path)
	}
	want := []string{"stock[…, dish: ⟨rice, beans⟩]", "stock[…, dish: ⟨rice, eggs⟩]", "day"}
	if !slices.Equal(got, want) {
		t.Errorf("the changes have the paths %q, want %q", got, want)
	}
}
