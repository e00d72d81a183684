package classroom

// Dismiss ends the class for its students, or resumes it. Only the presenter can do that. The classroom keeps its step,
// its seats and its votes, so that nothing is lost if the presenter clicks by mistake.
func (s *Seat) Dismiss(isDismissed bool) {
	r := s.classroom
	r.runInClassroom(func() {
		if !r.seats[s] || r.current.Dismissed == isDismissed {
			return
		}
		now := r.current
		now.Dismissed = isDismissed
		if err := r.commitState(now); err != nil {
			if !r.catchUpOnConflict(err) {
				r.registry.log.Error("a class is not ended or resumed", "err", err)
			}
			s.Dismissals.Put(r.dismissalMessage(r.current.Dismissed != isDismissed))
			return
		}
		r.broadcastDismissal()
	})
}

// broadcastDismissal tells every page at this server whether the class is dismissed.
func (room *classroom) broadcastDismissal() {
	message := room.dismissalMessage(false)
	for s := range room.seats {
		s.Dismissals.Put(message)
	}
}

// dismissalMessage says whether the class is dismissed. hasFailed means that the presenter could not change that.
func (room *classroom) dismissalMessage(hasFailed bool) []byte {
	return encodeClassroomMessage(classroomHeader{Dismissed: &room.current.Dismissed, Away: hasFailed}, Page{})
}
