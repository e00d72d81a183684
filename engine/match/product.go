package match

import (
	"container/heap"
	"context"
	"math"

	"interleave/engine/internal/yield"
)

// MostLogs is how many components can have a log.
const MostLogs = 8

// place is a state of the model together with how far each log is read and which
// values have been mapped: what a search goes through.
type place struct {
	state, values int32
	at            [MostLogs]uint16
}

// visit is what is known of a place: the best way to it.
type visit struct {
	place
	missing, events int32 // fewest lines that the logs lack, and events of that way
	parent          int32 // -1: the first place
	done            bool
}

// edge says that an event leads from a place to another on a best way there.
type edge struct{ from, to int32 }

// product searches places, the best ways first.
type product struct {
	*Lines
	limits Limits
	hasty  bool // take any schedule that fits, the sooner the better
	states *states
	maps   *valueMaps

	all   []visit
	ids   map[place]int32
	queue queue
	edges []edge
	ends  []int32 // places at which everything is read
	least int32   // so many lines are missing in every schedule that fits, or more
	far   furthest
}

// queue orders places by missing lines, then by unread lines. So the first complete place is the
// best one. A hasty queue prefers places that seem to be near the end of a schedule.
type queue struct {
	items []waiting
	hasty bool
}

// waiting is a place in the queue. Only events that add more missing lines are tried there: most
// places never need those that add many.
type waiting struct{ missing, left, events, place, more int32 }

// far weighs how long a schedule is against what it still has to write. The weights are
// those with which most logs of TestRoundTrip were led back.
func (w waiting) far() int32 { return w.events + 2*w.missing + 8*w.left }

func (q *queue) Len() int { return len(q.items) }
func (q *queue) Less(i, j int) bool {
	a, b := q.items[i], q.items[j]
	if x, y := a.far(), b.far(); q.hasty && x != y {
		return x < y
	}
	if a.missing != b.missing {
		return a.missing < b.missing
	}
	if a.left != b.left {
		return a.left < b.left
	}
	if a.events != b.events {
		return a.events < b.events
	}
	return a.place < b.place
}
func (q *queue) Swap(i, j int) { q.items[i], q.items[j] = q.items[j], q.items[i] }
func (q *queue) Push(x any)    { q.items = append(q.items, x.(waiting)) }
func (q *queue) Pop() any {
	last := len(q.items) - 1
	x := q.items[last]
	q.items = q.items[:last]
	return x
}

// turn is how many places a search expands before others have their turn.
const turn = 500

// search finds every place on a way with the fewest missing lines, and says what
// stopped it before. A hasty one finds one way.
func (p *product) search(ctx context.Context) Bound {
	p.reach(place{}, -1, 0, 0)
	for n := 1; p.queue.Len() > 0; n++ {
		if p.Yield != nil && n%turn == 0 {
			p.Yield()
		}
		next := heap.Pop(&p.queue).(waiting)
		if len(p.ends) > 0 && (p.hasty || next.missing > p.all[p.ends[0]].missing) {
			return NoBound
		}
		p.least = next.missing
		v := &p.all[next.place]
		if next.more == 0 {
			if v.done {
				continue
			}
			v.done = true
			if p.left(v.at) == 0 {
				p.ends = append(p.ends, next.place)
				continue
			}
		}
		switch {
		case yield.Stopped(ctx):
			return BoundTime
		case len(p.all) > p.limits.Places:
			return BoundPlaces
		case len(p.states.all) > p.limits.States:
			return BoundStates
		}
		p.expand(next.place, next.more)
	}
	return NoBound
}

// left is how many lines are not read yet.
func (p *product) left(at [MostLogs]uint16) int32 {
	n := 0
	for i, t := range p.tracks {
		n += len(t.lines) - int(at[i])
	}
	return int32(n)
}

// steps are the events that a search tries at a place.
func (p *product) steps(at place) []step {
	return p.states.from(at.state, p.maps.alike(at.values, p.states.alike))
}

// expand goes on from a place with the events that leave so many lines out, and comes
// back for the others.
func (p *product) expand(n, more int32) {
	from := p.all[n]
	if more == 0 {
		p.far.see(p, n)
	}
	others := int32(math.MaxInt32)
	for _, s := range p.steps(from.place) {
		p.write(from.place, s, func(to place, missing int32, _ []taken) {
			if missing != more {
				if missing > more {
					others = min(others, missing)
				}
				return
			}
			to.state = p.states.after(from.state, s)
			id := p.reach(to, n, from.missing+missing, from.events+1)
			if p.all[id].missing == from.missing+missing {
				p.edges = append(p.edges, edge{n, id})
			}
		})
	}
	if others < math.MaxInt32 {
		heap.Push(&p.queue, waiting{from.missing + others, p.left(from.at), from.events, n, others})
	}
}

// reach notes a way to a place.
func (p *product) reach(to place, parent, missing, events int32) int32 {
	id, known := p.ids[to]
	if !known {
		id = int32(len(p.all))
		p.ids[to] = id
		p.all = append(p.all, visit{place: to, missing: missing, events: events, parent: parent})
	} else if v := &p.all[id]; v.done || v.missing < missing || v.missing == missing && v.events <= events {
		return id
	} else {
		v.missing, v.events, v.parent = missing, events, parent
	}
	heap.Push(&p.queue, waiting{missing, p.left(to.at), events, id, 0})
	return id
}

// taken is a line that an event writes and where the log has it; -1: it is
// missing.
type taken struct {
	line line
	read int
}

// write calls found with each place that an event can lead to: each of its lines
// is the next one of a log, or missing.
func (p *product) write(from place, s step, found func(to place, missing int32, lines []taken)) {
	var lines []taken
	var on func(at place, missing int32)
	on = func(at place, missing int32) {
		if len(lines) == len(s.lines) {
			found(at, missing, lines)
			return
		}
		l := s.lines[len(lines)]
		for _, next := range p.next(at, l) {
			to := at
			to.at[l.track] = uint16(next + 1)
			if to.values = p.fits(at, l, next, s.event); to.values == clash {
				continue
			}
			lines = append(lines, taken{l, next})
			on(to, missing)
			lines = lines[:len(lines)-1]
		}
		lines = append(lines, taken{l, -1})
		on(at, missing+1)
		lines = lines[:len(lines)-1]
	}
	on(from, 0)
}

// next are the positions that can come next in the log of a line and have its
// form: the one that does, and the beginning of a block that may come again.
func (p *product) next(at place, l line) []int {
	lines, position := p.tracks[l.track].lines, int(at.at[l.track])
	var all []int
	if position < len(lines) && lines[position].form == l.form {
		all = append(all, position)
	}
	if position > 0 {
		if again := lines[position-1].again; again >= 0 && lines[again].form == l.form {
			all = append(all, again)
		}
	}
	return all
}

// fits gives the values with those of a line that was read, or clash: they
// contradict, or another log has an earlier line that is not written yet.
func (p *product) fits(at place, l line, next, event int) int32 {
	read := p.tracks[l.track].lines[next]
	for i, t := range p.tracks {
		if i != l.track && t.apart&(1<<l.track) == 0 && t.waits[at.at[i]]+p.skew < read.first {
			p.far.late(at.at, l.track, event, i)
			return clash
		}
	}
	values := p.maps.join(pairing{at.values, l.id, read.id}, l.said, read.said)
	if values == clash {
		p.far.other(at.at, l.track, event, l.said)
	}
	return values
}
