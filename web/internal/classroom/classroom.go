package classroom

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"interleave/store"
	"interleave/web/internal/live"
)

// classroom is the in-memory state of a classroom. One goroutine owns it, and runs requests in turn.
type classroom struct {
	registry *Registry
	code     string
	requests chan func()
	done     chan struct{} // closed when the goroutine has ended

	snapshot atomic.Pointer[store.Classroom] // a copy of current for other goroutines
	saving   atomic.Bool                     // a goroutine is about to store the newest state
	writing  sync.Mutex                      // serializes writes, so that the newest one wins
	stored   store.Classroom                 // what the store has; guarded by writing

	// The classroom's goroutine alone uses these.
	current       store.Classroom
	lastUsed      time.Time        // when somebody came in or left
	host          string           // the server's public host, from the last presenter who stepped
	steps         map[bool][]byte  // the message for the current step, rendered once; the key says whether it is for presenters
	seats         map[*Seat]bool   // the value is true for a presenter
	votes         ballot           // votes on the step shown
	previousVotes ballot           // votes on the question whose answer is shown
	revealsVote   bool             // the step shown has ended a vote on its next event
	result        voteResult       // the result that was last sent to the students
	ballots       []chapterBallot  // votes by chapter, the most recently shown first
	localCount    serverCount      // the last count of the students at this server
	countTimer    <-chan time.Time // says when to count again; nil: the count is up to date
	peers         peerCounts
	tab           string // the ID of the presenter's open tab; empty: unknown
	ownTab        string // the same, if it was opened at this server

	remoteAddr string             // of the last presenter who stepped; searches for students count against that host
	stopSearch context.CancelFunc // nil if the current step has needed no search
}

func newClassroom(rs *Registry, code string, now store.Classroom) *classroom {
	r := &classroom{
		registry: rs,
		code:     code,
		requests: make(chan func()),
		done:     make(chan struct{}),
		stored:   now,
		lastUsed: time.Now(),
		steps:    map[bool][]byte{},
		seats:    map[*Seat]bool{},
		peers:    peerCounts{},
	}
	r.setCurrent(now)
	r.selectBallots("")
	return r
}

// serveRequests runs the functions that runInClassroom passes to it, until the classroom ends or has been
// empty for a while.
func (room *classroom) serveRequests() {
	defer room.subscribe()()
	defer room.cancelSearch()
	defer close(room.done) // do not wait for further messages of other servers
	defer func() {
		room.registry.mu.Lock()
		defer room.registry.mu.Unlock()
		delete(room.registry.open, room.code)
	}()
	again := time.NewTicker(publishInterval)
	defer again.Stop()
	for {
		select {
		case f := <-room.requests:
			f()
		case <-room.countTimer:
			room.countTimer = nil
			room.recount()
		case <-again.C:
			if len(room.seats) == 0 && time.Since(room.lastUsed) > idleTimeout {
				return
			}
			room.publishCount(room.localCount)
			if room.peers.dropExpired() {
				room.sendTally()
			}
		case <-time.After(time.Until(room.current.Ends)):
			for s := range room.seats {
				s.Steps.Put(EndedMessage())
			}
			if err := room.registry.store.ForgetClassrooms(); err != nil {
				room.registry.log.Error("a room that has ended is not forgotten", "err", err)
			}
			return
		case <-room.registry.ctx.Done():
			return
		}
	}
}

// runInClassroom runs f in the goroutine of the classroom, and waits for it. It returns false if the classroom has
// ended.
func (room *classroom) runInClassroom(f func()) bool {
	done := make(chan struct{})
	select {
	case room.requests <- func() { defer close(done); f() }:
		<-done
		return true
	case <-room.done:
		return false
	}
}

// classroomHeader is the part of a message that is about the classroom. A step or a tally names its
// revision.
type classroomHeader struct {
	Revision int   `json:"revision,omitzero"`
	Own      bool  `json:"own,omitzero"`  // the page has taken this step itself, and shows it already
	Away     bool  `json:"away,omitzero"` // the step was not shared, because the store cannot be reached
	Ended    bool  `json:"ended,omitzero"`
	Taken    bool  `json:"taken,omitzero"` // somebody else presents now
	Students *int  `json:"followers,omitempty"`
	Absent   int   `json:"absent,omitzero"`  // the number of students who have voted and left
	Votes    []int `json:"votes,omitempty"`  // the number of votes for each choice, up to the last choice that has any
	Before   []int `json:"before,omitempty"` // the same for the question whose answer is shown
	Mine     int   `json:"mine,omitzero"`    // the student's own choice, counted from 1
	Was      int   `json:"was,omitzero"`     // the student's choice for the question whose answer is shown

	Lost     bool `json:"lost,omitzero"`     // the student has sent a vote on an earlier revision, and has none on this one
	Revealed bool `json:"revealed,omitzero"` // Before is the result of a vote, even if it is empty

	Tab string `json:"tab,omitzero"` // the ID of the presenter's open tab

	Dismissed *bool `json:"dismissed,omitempty"` // whether the presenter has ended the class
}

// encodeClassroomMessage returns a message in the form that the page's script reads.
func encodeClassroomMessage(classroom classroomHeader, p Page) []byte {
	return live.EncodeMessage(struct {
		URL       string          `json:"url,omitzero"`
		Classroom classroomHeader `json:"room"`
	}{p.URL, classroom}, p.HTML)
}

// EndedMessage returns the message for a page whose classroom has ended.
func EndedMessage() []byte { return encodeClassroomMessage(classroomHeader{Ended: true}, Page{}) }

// stepMessage returns the message with the classroom's current step. It is rendered once for all presenters, and once
// for all students. Its links use the presenter's host, whichever host a student has used.
func (room *classroom) stepMessage(presents bool) []byte {
	if room.steps[presents] == nil {
		p := room.registry.cachedPage(room.host, room.current.Address, presents)
		room.steps[presents] = encodeClassroomMessage(classroomHeader{Revision: room.current.Revision}, p)
		if !presents {
			room.resendAfterSearch(p)
		}
	}
	return room.steps[presents]
}

// sendStep sends the classroom's current step to a page. A page that may not see the step gets only its revision.
func (room *classroom) sendStep(s *Seat) {
	if !s.maySee(room.current.Address) {
		s.Steps.Put(encodeClassroomMessage(classroomHeader{Revision: room.current.Revision}, Page{}))
		return
	}
	s.Steps.Put(room.stepMessage(room.seats[s]))
}

// advanceToAddress shows the address of a presenter to everybody in the classroom.
func (room *classroom) advanceToAddress(by *Seat, address string) {
	now := room.current
	before := room.current.Address
	now.Revision++
	now.Address = address
	now.Ends = time.Now().Add(classroomTTL)
	if err := room.commitState(now); err != nil {
		if !room.catchUpOnConflict(err) {
			room.registry.log.Error("a step is not shared", "err", err)
			by.Steps.Put(encodeClassroomMessage(classroomHeader{Revision: room.current.Revision, Away: true}, Page{}))
		}
		return
	}
	room.host = by.visitor.Host
	room.remoteAddr = by.visitor.RemoteAddr
	room.broadcastStep(before, by)
	by.Steps.Put(encodeClassroomMessage(classroomHeader{Revision: room.current.Revision, Own: true}, Page{}))
}

// broadcastStep sends the new step to every page except by, which shows it already.
func (room *classroom) broadcastStep(before string, by *Seat) {
	clear(room.steps)
	room.cancelSearch()
	room.selectBallots(before)
	for s := range room.seats {
		if s != by {
			room.sendVotes(s, false) // first, so that the page can judge the vote as soon as it shows the answer
			room.sendStep(s)
		}
	}
	room.scheduleCount()
}

// commitState changes the state of the classroom. A shared store is written first, because it decides
// between servers. A local store is written in the background, so nobody waits for the disk; a
// crash can then lose the last step.
func (room *classroom) commitState(now store.Classroom) (err error) {
	if room.registry.store.Shared() {
		if now, err = room.registry.store.PutClassroom(room.code, now); err == nil {
			room.setCurrent(now)
		}
		return err
	}
	room.setCurrent(now)
	if !room.saving.Swap(true) {
		room.registry.owners.Go(func() {
			if err := room.save(); err != nil {
				room.registry.log.Error("a room is not stored; it lasts as long as somebody is in it", "err", err)
			}
		})
	}
	return nil
}

func (room *classroom) setCurrent(now store.Classroom) {
	room.current = now
	room.snapshot.Store(&now)
}

// save stores the newest state of the classroom.
func (room *classroom) save() error {
	room.writing.Lock()
	defer room.writing.Unlock()
	room.saving.Store(false) // what changes from now on has to be stored again
	stored, err := room.registry.store.PutClassroom(room.code, room.snapshot.Load().Onto(room.stored))
	if err == nil {
		room.stored = stored
	}
	return err
}

// catchUpOnConflict reports whether a write failed because another server was faster, and then
// loads that server's state.
func (room *classroom) catchUpOnConflict(refused error) bool {
	if !errors.Is(refused, store.ErrChanged) {
		return false
	}
	if now, err := room.registry.store.Classroom(room.code); err == nil {
		room.applyRemote(now)
	}
	return true
}
