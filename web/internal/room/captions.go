package room

// Narrate tells the followers whether the presenter's page shows the captions of Play. Their own pages
// have the words. Like [Seat.OpenTab], it is no step and is not stored.
func (s *Seat) Narrate(narrates bool) {
	r := s.room
	r.runInRoom(func() {
		if r.seats[s] {
			r.showCaptions(narrates)
			r.ownNarrates = narrates
			r.scheduleCount() // other servers learn it with the count
		}
	})
}

// showCaptions turns the captions of the followers at this server on or off.
func (r *room) showCaptions(narrates bool) {
	if narrates == r.narrates {
		return
	}
	r.narrates = narrates
	for s := range r.seats {
		r.sendTab(s)
	}
}

// followPeerCaptions follows a presenter at another server who has turned the captions on or off.
func (r *room) followPeerCaptions(c serverCount) {
	if c.Narrates != r.peers[c.Server].Narrates {
		r.showCaptions(c.Narrates)
	}
}
