package match

import "slices"

// partialMatch is one way to match the first few lines that an event writes with lines of the logs.
type partialMatch struct {
	place
	cost int32 // of the whole path, from the start of the search
	read []int // for each line matched so far, its position in its track, or missingLine
}

// missingLine is the position of a line that the log does not have.
const missingLine = -1

// matchEventLines calls found with each way to match the lines of an event with the logs, as long as the cost
// does not exceed s.ceiling. Each line either explains a line of a log or counts as missing. found must not keep
// the slice read of its argument, because it is reused.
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
		// Of several equal lines only the first is tried. Choosing a later one instead would cost no less.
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
