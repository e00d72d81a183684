package match

import "slices"

// partialMatch is one way to match the lines of an event with the logs, as far as it has got.
type partialMatch struct {
	place
	cost int32 // of the whole way
	read []int // of each line so far, its position in its track, or missingLine
}

// missingLine is the position of a line that the log does not have.
const missingLine = -1

// matchEventLines calls found with each way to match the lines of an event that stays below the
// ceiling. Each line is missing, or it explains a line of a log. found must not keep the positions
// of a match.
func (s *search) matchEventLines(m partialMatch, event step, found func(partialMatch)) {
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
		if o.form != l.form || slices.ContainsFunc(ahead[:i], func(p observedLine) bool { return p.id == o.id && p.cost >= o.cost }) {
			continue
		}
		next := s.explainLine(m, l.track, int(m.at[l.track])+i)
		if next.cost > s.ceiling {
			continue
		}
		next.values = s.maps.extendedMapID(pairing{m.values, l.id, o.id}, l.parsedLine, o.parsedLine)
		if next.values != clash {
			s.matchEventLines(next, event, found)
		}
	}
	s.matchEventLines(partialMatch{m.place, m.cost + s.missingLineCost, append(m.read, missingLine)}, event, found)
}

// explainLine returns a match that also explains a line. It sets aside the lines before that one in
// its log, and those of other logs that the clocks put before it.
func (s *search) explainLine(m partialMatch, track, position int) partialMatch {
	own := &s.tracks[track]
	for i := range s.tracks {
		t := &s.tracks[i]
		to := int(m.at[i])
		if i == track {
			to = position
		} else if own.apart&(1<<i) == 0 {
			for t.earliestTime[to]+s.skew < own.lines[position].first {
				to++
			}
		}
		m.cost += t.remainingCost[m.at[i]] - t.remainingCost[to]
		m.at[i] = uint8(to)
	}
	m.at[track]++
	m.read = append(m.read, position)
	return m
}
