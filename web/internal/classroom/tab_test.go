package classroom_test

import (
	"testing"

	"interleave/web/internal/classroom"
)

func TestStudentsHearTheTab(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		wantTab := func(s *classroom.Seat, id string) {
			t.Helper()
			if got := hear(t, s.Tabs).Room.Tab; got != id {
				t.Errorf("the seat hears of the tab %q, want %q", got, id)
			}
		}
		early := c.join(classroom.Visitor{Voter: "a", Seen: 1})
		early.Vote(1, 1)
		early.OpenTab("why")
		c.presenter.OpenTab("no such id")
		wantTab(early, "")

		c.presenter.OpenTab("log")
		wantTab(early, "log")
		wantTab(c.join(classroom.Visitor{Voter: "b", Seen: 1}), "log")
		wantTab(c.presenter, "")
		if got := c.tally().Room; got.Revision != 1 || len(got.Votes) != 1 {
			t.Errorf("after a change of the tab the presenter hears %+v, want revision 1 with its vote", got)
		}
	})
}
