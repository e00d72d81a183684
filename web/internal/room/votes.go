package room

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/store"
)

// countAfter is how long a change waits to be counted with others. A class comes in at once.
const countAfter = 100 * time.Millisecond

// ballot is the place that each follower has chosen, from 1.
type ballot map[string]int

// count is who is in a room at one server, and what they have chosen. Followers have short
// names, so that one who is at two servers counts once.
type count struct {
	Server   string `json:"server"`
	Revision int    `json:"revision"`         // for which the votes count
	Here     ballot `json:"here,omitempty"`   // 0: the follower has chosen nothing
	Left     ballot `json:"left,omitempty"`   // votes of followers who are gone
	Before   ballot `json:"before,omitempty"` // votes on the question whose answer is shown
	New      bool   `json:"new,omitzero"`     // the server has begun to hear, and knows of no others yet

	// The same as numbers. Servers of an older version say and read nothing else.
	Followers int   `json:"followers"`
	Votes     []int `json:"votes"`

	heard time.Time
}

// nameOf shortens what tells a follower from others. Who has no cookie gets a new name.
func nameOf(voter string) string {
	if voter == "" {
		voter = rand.Text()
	}
	sum := sha256.Sum256([]byte(voter))
	return base64.RawURLEncoding.EncodeToString(sum[:6])
}

// places counts the votes for each place, up to the last one that has any.
func (b ballot) places() []int {
	votes := []int{}
	for _, place := range b {
		if place < 1 || place > MostVotes {
			continue
		}
		for len(votes) < place {
			votes = append(votes, 0)
		}
		votes[place-1]++
	}
	return votes
}

// answered reports whether an address shows the answer to a question.
func answered(address string) bool {
	_, query, _ := strings.Cut(address, "?")
	return strings.HasPrefix(query, "answer=")
}

// newVotes begins the votes on a new address. Those on a question stay while its answer is shown.
func (r *room) newVotes(before string) {
	was, _, _ := strings.Cut(before, "?")
	path, _, _ := strings.Cut(r.now.Address, "?")
	switch {
	case path != was || !answered(r.now.Address):
		r.before = ballot{}
	case !answered(before):
		r.before = r.votes
	}
	r.votes = ballot{}
}

// chosen returns the votes of a follower, also those at another server.
func (r *room) chosen(s *Seat) (now, before int) {
	for _, other := range r.others {
		if other.Revision != r.now.Revision || s.who.Voter == "" {
			continue
		}
		for _, b := range []struct{ own, there ballot }{{r.votes, other.Here}, {r.votes, other.Left}, {r.before, other.Before}} {
			if place := b.there[s.name]; b.own[s.name] == 0 && place > 0 {
				b.own[s.name] = place
			}
		}
	}
	return r.votes[s.name], r.before[s.name]
}

// tally counts everybody after countAfter.
func (r *room) tally() {
	if r.late == nil {
		r.late = time.After(countAfter)
	}
}

// count counts who is here and what they have chosen, and tells whom it concerns.
func (r *room) count() {
	c := count{Server: r.rooms.server, Revision: r.now.Revision, Here: ballot{}, Left: maps.Clone(r.votes), Before: maps.Clone(r.before)}
	for s, presents := range r.seats {
		if !presents {
			c.Here[s.name] = r.votes[s.name]
			delete(c.Left, s.name)
		}
	}
	c.Followers, c.Votes = len(c.Here), r.votes.places()
	r.here = c
	r.tell(c)
	r.show()
}

// show tells the presenter what all servers have counted.
func (r *room) show() {
	b := encode(r.others.together(r.here), Page{})
	for s, presents := range r.seats {
		if presents {
			s.Tallies.Put(b)
		}
	}
}

// others are the counts of other servers, by the server.
type others map[string]count

// forget drops servers that have said nothing for long, and reports whether there are such.
func (o others) forget() bool {
	before := len(o)
	maps.DeleteFunc(o, func(_ string, c count) bool { return time.Since(c.heard) > believeFor })
	return len(o) < before
}

// together counts each follower of all servers once.
func (o others) together(own count) said {
	here, votes, before := ballot{}, ballot{}, ballot{}
	for _, c := range append(slices.Collect(maps.Values(o)), own) {
		same := c.Revision == own.Revision
		if same {
			maps.Copy(votes, c.Left)
			maps.Copy(before, c.Before)
		}
		for name, place := range c.Here {
			if !same {
				place = 0
			}
			here[name] = max(here[name], place)
		}
	}
	maps.Copy(votes, here) // also of those who have left another server
	followers := len(here)
	return said{Revision: own.Revision, Followers: &followers, Votes: votes.places(), Before: before.places()}
}

// named names the followers of a server of an older version, which says numbers alone.
func (c count) named() count {
	if c.Here != nil || c.Left != nil || c.Before != nil {
		return c
	}
	c.Here = ballot{}
	for place, n := range c.Votes {
		for range min(n, mostVoters) {
			c.Here[fmt.Sprint(c.Server, len(c.Here))] = place + 1
		}
	}
	for len(c.Here) < min(c.Followers, mostVoters) {
		c.Here[fmt.Sprint(c.Server, len(c.Here))] = 0
	}
	return c
}

// Each server that shares a store tells the others who is in a room, so often. The others
// believe it for a while longer.
const (
	tellEvery  = 5 * time.Second
	believeFor = 12 * time.Second
)

// join has the room follow what other servers store and say of it, until stop is called. It
// asks them who is there.
func (r *room) join() (stop func()) {
	if !r.rooms.store.Shared() {
		return func() {}
	}
	unwatch := r.rooms.store.WatchRoom(r.code, func(now store.Room) { r.do(func() { r.follow(now) }) })
	unhear := r.rooms.store.HearRoom(r.code, func(text []byte) { r.do(func() { r.hear(text) }) })
	r.tell(count{Server: r.rooms.server, Revision: r.now.Revision, New: true})
	return func() { unwatch(); unhear() }
}

// follow shows everybody what another server has stored, if one has.
func (r *room) follow(now store.Room) {
	if !r.rooms.store.Shared() || !now.Newer(r.now) {
		return
	}
	before := r.now
	r.is(now)
	if now.Secret != before.Secret {
		r.taken()
	}
	if now.Revision != before.Revision {
		r.changed(before.Address, nil)
	}
}

// hear stores the count of another server.
func (r *room) hear(text []byte) {
	var c count
	if json.Unmarshal(text, &c) != nil || c.Server == r.rooms.server || c.Server == "" {
		return
	}
	c.heard = time.Now()
	r.others[c.Server] = c.named()
	if c.New {
		r.tell(r.here)
	}
	r.show()
}

// tell sends the count of this server to the others.
func (r *room) tell(c count) {
	if !r.rooms.store.Shared() {
		return
	}
	text, err := json.Marshal(c)
	if err != nil {
		panic(err) // it holds numbers and strings
	}
	if err := r.rooms.store.TellRoom(r.code, text); err != nil {
		r.rooms.log.Debug("other servers do not know who is in a room here", "err", err)
	}
}
