// Package room has a class see what its presenter steps to. A room is a code, an address
// and a number that each step counts up. The store has these; one goroutine owns whatever
// else there is of a room while somebody is in it.
package room

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"interleave/store"
	"interleave/web/internal/live"
)

// Limits of a room.
const (
	life       = 12 * time.Hour   // after its last step
	linger     = 10 * time.Minute // for which votes are kept when everybody has left
	handover   = 2 * time.Minute  // for which it can be taken over
	mostVoters = 10_000
	mostPages  = 256 // that are kept, of some 10 KB each
	MostVotes  = 64  // what a page may offer to vote on
)

// What can be wrong with a code, beside what the store says.
var (
	ErrMalformed = errors.New("no room has a code like this")
	ErrRefused   = errors.New("this is not the presenter, or no longer")
	errClosed    = errors.New("the server ends")
)

// Page is what a room shows: the part of a page that changes from step to step.
type Page struct {
	Address string // path and query of the state as they are stored, "/s/…"
	URL     string // where pages find what is shown of it, under the server's prefix
	HTML    []byte // nil: there is no such page
}

// Show gives the page of an address to a presenter, or to followers, who see nothing of
// what lies ahead. Its links have a host at which others reach the server; empty: as far
// as the server knows.
type Show func(host, address string, presents bool) Page

// Rooms are those of a server.
type Rooms struct {
	store  *store.Store
	log    *slog.Logger
	show   Show
	packer live.Packer
	server string // names this one among those that share the store

	ctx    context.Context // until Close
	close  context.CancelFunc
	owners sync.WaitGroup
	seats  atomic.Int64

	mu    sync.Mutex
	open  map[string]*room // those with a goroutine
	pages map[shown]Page
}

// New has rooms in a store.
func New(s *store.Store, show Show, log *slog.Logger) *Rooms {
	ctx, end := context.WithCancel(context.Background())
	return &Rooms{ctx: ctx, close: end, store: s, log: log, show: show, server: rand.Text(), open: map[string]*room{}, pages: map[shown]Page{}}
}

// Load returns how many rooms somebody is in, or was minutes ago, and how many pages are in
// them. It is zero where there are no rooms.
func (rs *Rooms) Load() (rooms, pages int) {
	if rs == nil {
		return 0, 0
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	return len(rs.open), int(rs.seats.Load())
}

// shown is what Show is asked for.
type shown struct {
	host, address string
	presents      bool
}

// page returns the page of Show with its fragment deflated. The groups of a course go through
// the same run at about the same time, so each of its steps is rendered once for all of them.
func (rs *Rooms) page(host, address string, presents bool) Page {
	key := shown{host, address, presents}
	rs.mu.Lock()
	p, ok := rs.pages[key]
	rs.mu.Unlock()
	if ok {
		return p
	}
	if p = rs.show(host, address, presents); p.HTML == nil {
		return p
	}
	p.HTML = rs.packer.Deflate(p.HTML)
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if len(rs.pages) >= mostPages {
		clear(rs.pages) // what is still shown will soon be there again
	}
	rs.pages[key] = p
	return p
}

// Close ends the goroutines of all rooms; the rooms are in the store.
func (rs *Rooms) Close() {
	rs.mu.Lock()
	rs.close()
	rs.mu.Unlock()
	rs.owners.Wait()
}

// Make makes a room that shows an address. Whoever has the secret presents.
func (rs *Rooms) Make(address string) (text, secret string, err error) {
	if err := rs.store.ForgetRooms(); err != nil {
		return "", "", err
	}
	secret = rand.Text()
	for {
		text = newCode()
		_, err := rs.store.PutRoom(text, store.Room{Revision: 1, Address: address, Secret: hashed(secret), Ends: time.Now().Add(life)})
		if !errors.Is(err, store.ErrChanged) { // another room has the code, or had it
			return text, secret, err
		}
	}
}

// Look gives what a room shows, and has nothing kept of the visit. The errors are
// ErrMalformed and those of the store.
func (rs *Rooms) Look(text string) (store.Room, error) {
	if !code.MatchString(text) {
		return store.Room{}, ErrMalformed
	}
	rs.mu.Lock()
	r, here := rs.open[text]
	rs.mu.Unlock()
	if here && !rs.store.Shared() { // it is stored soon
		return *r.newest.Load(), nil
	}
	now, err := rs.store.Room(text)
	if here && errors.Is(err, store.ErrAway) {
		return *r.newest.Load(), nil
	}
	return now, err
}

// in runs f in the goroutine of a room, and starts that if need be.
func (rs *Rooms) in(text string, f func(*room) error) error {
	for {
		now, err := rs.Look(text)
		if err != nil {
			return err
		}
		rs.mu.Lock()
		r := rs.open[text]
		if r == nil && rs.ctx.Err() == nil {
			r = newRoom(rs, text, now)
			rs.open[text] = r
			rs.owners.Go(r.own)
		}
		rs.mu.Unlock()
		if r == nil {
			return errClosed
		}
		if r.do(func() {
			r.used = time.Now()
			r.follow(now)
			err = f(r)
		}) {
			return err
		}
	}
}
