package room

import (
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"interleave/store"
	"interleave/web/internal/live"
)

// room is what there is of a room beside the store. Its goroutine runs what others ask of it,
// one after the other.
type room struct {
	rooms *Rooms
	code  string
	asked chan func()
	gone  chan struct{} // closed when the goroutine has ended

	newest  atomic.Pointer[store.Room] // the same as now, for all goroutines
	saving  atomic.Bool                // a goroutine is about to store the newest
	writing sync.Mutex                 // one after the other, so that the newest stays
	stored  store.Room                 // what the store has; guarded by writing

	// The room's goroutine alone uses these.
	now    store.Room
	used   time.Time        // when somebody came in or left
	host   string           // at which others reach the server, as who has stepped knows
	steps  map[bool][]byte  // the message that shows the address to presenters, and to followers, made once for all of them
	seats  map[*Seat]bool   // whether it presents
	votes  ballot           // on what is shown
	before ballot           // on the question whose answer is shown
	here   count            // as it was last counted
	late   <-chan time.Time // says when to count again; nil: the count is up to date
	others others
}

func newRoom(rs *Rooms, code string, now store.Room) *room {
	r := &room{rooms: rs, code: code, asked: make(chan func()), gone: make(chan struct{}), stored: now, used: time.Now(),
		steps: map[bool][]byte{}, seats: map[*Seat]bool{}, votes: ballot{}, before: ballot{}, others: others{}}
	r.is(now)
	return r
}

// own runs the functions of do until the room ends, or until it was empty for a while.
func (r *room) own() {
	defer r.join()()
	defer close(r.gone) // what the other servers say meanwhile is not waited for
	defer func() {
		r.rooms.mu.Lock()
		defer r.rooms.mu.Unlock()
		delete(r.rooms.open, r.code)
	}()
	again := time.NewTicker(tellEvery)
	defer again.Stop()
	for {
		select {
		case f := <-r.asked:
			f()
		case <-r.late:
			r.late = nil
			r.count()
		case <-again.C:
			if len(r.seats) == 0 && time.Since(r.used) > linger {
				return
			}
			r.tell(r.here)
			if r.others.forget() {
				r.show()
			}
		case <-time.After(time.Until(r.now.Ends)):
			for s := range r.seats {
				s.Steps.Put(Ended())
			}
			if err := r.rooms.store.ForgetRooms(); err != nil {
				r.rooms.log.Error("a room that has ended is not forgotten", "err", err)
			}
			return
		case <-r.rooms.ctx.Done():
			return
		}
	}
}

// do runs f in the goroutine of the room, and waits for it. It returns false if the room has ended.
func (r *room) do(f func()) bool {
	done := make(chan struct{})
	select {
	case r.asked <- func() { defer close(done); f() }:
		<-done
		return true
	case <-r.gone:
		return false
	}
}

// said is what a message says of the room. A step has a revision and what it shows, a
// tally the revision that it counts for.
type said struct {
	Revision  int   `json:"revision,omitzero"`
	Own       bool  `json:"own,omitzero"`  // the page is there already: it has gone there
	Away      bool  `json:"away,omitzero"` // where the page has gone nobody else sees: the shared store is away
	Ended     bool  `json:"ended,omitzero"`
	Taken     bool  `json:"taken,omitzero"` // somebody else presents now
	Followers *int  `json:"followers,omitempty"`
	Votes     []int `json:"votes,omitempty"`  // for each place that somebody has chosen, and those before it
	Before    []int `json:"before,omitempty"` // the same for the question whose answer is shown
	Mine      int   `json:"mine,omitzero"`    // the place that the follower has chosen
	Was       int   `json:"was,omitzero"`     // the place that the follower chose for the question whose answer is shown
}

// encode is a message as the page's module reads it.
func encode(room said, p Page) []byte {
	return live.Message(struct {
		URL  string `json:"url,omitzero"`
		Room said   `json:"room"`
	}{p.URL, room}, p.HTML)
}

// Ended is the message to a page whose room there is no longer.
func Ended() []byte { return encode(said{Ended: true}, Page{}) }

// message returns the step that the room shows. It is rendered once for all presenters, and once for
// all followers, whose hosts do not change its links.
func (r *room) message(presents bool) []byte {
	if r.steps[presents] == nil {
		r.steps[presents] = encode(said{Revision: r.now.Revision}, r.rooms.page(r.host, r.now.Address, presents))
	}
	return r.steps[presents]
}

// goes shows the address of a presenter to everybody in the room.
func (r *room) goes(by *Seat, address string) {
	now, before := r.now, r.now.Address
	now.Revision++
	now.Address, now.Ends = address, time.Now().Add(life)
	if err := r.become(now); err != nil {
		if !r.behind(err) {
			r.rooms.log.Error("a step is not shared", "err", err)
			by.Steps.Put(encode(said{Revision: r.now.Revision, Away: true}, Page{}))
		}
		return
	}
	r.host = by.who.Host
	r.changed(before, by)
	by.Steps.Put(encode(said{Revision: r.now.Revision, Own: true}, Page{}))
}

// changed shows the new address to all pages but one, which has it already.
func (r *room) changed(before string, by *Seat) {
	clear(r.steps)
	r.newVotes(before)
	for s, presents := range r.seats {
		if s != by {
			s.Steps.Put(r.message(presents))
		}
	}
	r.tally()
}

// become changes the state of the room. A store that servers share is asked first, since it knows
// which server was faster. Without other servers everybody is told before a disk has the step,
// and nobody waits for a slow disk. A crash can then take back the last step.
func (r *room) become(now store.Room) (err error) {
	if r.rooms.store.Shared() {
		if now, err = r.rooms.store.PutRoom(r.code, now); err == nil {
			r.is(now)
		}
		return err
	}
	r.is(now)
	if !r.saving.Swap(true) {
		r.rooms.owners.Go(func() {
			if err := r.save(); err != nil {
				r.rooms.log.Error("a room is not stored; it lasts as long as somebody is in it", "err", err)
			}
		})
	}
	return nil
}

func (r *room) is(now store.Room) {
	r.now = now
	r.newest.Store(&now)
}

// save stores the newest state of the room.
func (r *room) save() error {
	r.writing.Lock()
	defer r.writing.Unlock()
	r.saving.Store(false) // what changes from now on has to be stored again
	stored, err := r.rooms.store.PutRoom(r.code, r.newest.Load().Onto(r.stored))
	if err == nil {
		r.stored = stored
	}
	return err
}

// behind brings a room forward to what another server has stored, and reports whether
// that is why a change was refused.
func (r *room) behind(refused error) bool {
	if !errors.Is(refused, store.ErrChanged) {
		return false
	}
	if now, err := r.rooms.store.Room(r.code); err == nil {
		r.follow(now)
	}
	return true
}
