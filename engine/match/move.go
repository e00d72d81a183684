package match

import "slices"

// move is one way to read the lines of an event.
type move struct {
	place
	cost int32 // of the whole way
	read []int // of each line so far, its position in its track, or lacking
}

// lacking is the position of a line that the log does not have.
const lacking = -1

// write calls found with each move of an event that stays below the ceiling. Each of its lines is
// missing, or it explains a line of a log. found must not keep the positions of a move.
func (s *search) write(m move, event step, found func(move)) {
	if m.cost > s.ceiling {
		return
	}
	if len(m.read) == len(event.lines) {
		m.state = event.next
		found(m)
		return
	}
	l := event.lines[len(m.read)]
	ahead := s.tracks[l.track].lines[m.at[l.track]:]
	for i := range ahead {
		o := &ahead[i]
		// Of equal lines the first will do: the later one can be set aside in its place.
		if o.form != l.form || slices.ContainsFunc(ahead[:i], func(p observed) bool { return p.id == o.id && p.cost >= o.cost }) {
			continue
		}
		next := s.explain(m, l.track, int(m.at[l.track])+i)
		if next.cost > s.ceiling {
			continue
		}
		if next.values = s.maps.join(pairing{m.values, l.id, o.id}, l.said, o.said); next.values != clash {
			s.write(next, event, found)
		}
	}
	s.write(move{m.place, m.cost + s.missing, append(m.read, lacking)}, event, found)
}

// explain returns a move that also explains a line. It sets aside the lines before that one in its
// log, and those of other logs that the clocks put before it.
func (s *search) explain(m move, track, position int) move {
	own := &s.tracks[track]
	for i := range s.tracks {
		t, to := &s.tracks[i], int(m.at[i])
		if i == track {
			to = position
		} else if own.apart&(1<<i) == 0 {
			for t.waits[to]+s.skew < own.lines[position].first {
				to++
			}
		}
		m.cost += t.rest[m.at[i]] - t.rest[to]
		m.at[i] = uint8(to)
	}
	m.at[track]++
	m.read = append(m.read, position)
	return m
}
