package room_test

import (
	"testing"

	"interleave/web/internal/room"
)

func TestFollowersHearOfCaptions(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		early := c.join(room.Visitor{Voter: "a", Seen: 1})
		c.presenter.Narrate(true)
		early.Narrate(false) // only a presenter decides
		late := c.join(room.Visitor{Voter: "b", Seen: 1})
		for name, s := range map[string]*room.Seat{"early": early, "late": late} {
			if !hear(t, s.Tabs).Room.Narrates {
				t.Errorf("the %s follower has no captions", name)
			}
		}
	})
}
