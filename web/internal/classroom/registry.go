// Package classroom lets a class see the step that its presenter shows. The store keeps a classroom's code, its
// address, and a revision that each step increases. While somebody is in the classroom, one goroutine owns the rest of
// its state.
package classroom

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

// Limits of a classroom.
const (
	classroomTTL   = 12 * time.Hour   // after its last step
	idleTimeout    = 10 * time.Minute // for which votes are kept when everybody has left
	offerTTL       = 2 * time.Minute  // how long a token for a takeover is valid
	maxVoters      = 10_000
	maxBallots     = 32  // chapters whose votes are kept
	maxCachedPages = 256 // each takes about 10 KB
	MaxChoices     = 64  // what a page may offer to vote on
)

// These errors about a classroom's code or secret add to those of the store.
var (
	ErrMalformed = errors.New("no room has a code like this")
	ErrRefused   = errors.New("this is not the presenter, or no longer")
	errClosed    = errors.New("the server ends")
)

// Page holds the part of a step page that changes from step to step, as a classroom sends it.
type Page struct {
	Address string // path and query of the state as they are stored, "/s/…"
	URL     string // the URL of the rendered page, including the base path
	HTML    []byte // nil: there is no such page

	// Search is nil unless the page lacks the result of a search. It runs that search for a
	// visitor, and returns false if the server is too busy.
	Search func(ctx context.Context, remoteAddr string) bool
}

// Renderer renders an address for a presenter, or for students, who do not see the steps ahead.
// host is used in links; if it is empty, the server's own is.
type Renderer func(host, address string, presents bool) Page

// Registry manages the classrooms of a server.
type Registry struct {
	store    *store.Store
	log      *slog.Logger
	render   Renderer
	deflater live.Deflater
	server   string // identifies this server among those that share the store

	ctx    context.Context // until Close
	close  context.CancelFunc
	owners sync.WaitGroup
	seats  atomic.Int64

	mu    sync.Mutex
	open  map[string]*classroom // those with a goroutine
	pages map[pageKey]Page
}

// New returns the classrooms of a store. The caller must close them.
func New(s *store.Store, show Renderer, log *slog.Logger) *Registry {
	ctx, end := context.WithCancel(context.Background())
	return &Registry{
		ctx:    ctx,
		close:  end,
		store:  s,
		log:    log,
		render: show,
		server: rand.Text(),
		open:   map[string]*classroom{},
		pages:  map[pageKey]Page{},
	}
}

// Stats returns the number of classrooms in memory, and of the pages in them. Both are zero for a server
// without classrooms.
func (rs *Registry) Stats() (registry, pages int) {
	if rs == nil {
		return 0, 0
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	return len(rs.open), int(rs.seats.Load())
}

// pageKey holds the arguments of a Renderer.
type pageKey struct {
	host, address string
	presents      bool
}

// cachedPage returns a rendered page with its fragment deflated. All classrooms share the cache, because the groups of a
// course take the same steps at about the same time. A page that still lacks a search result is not cached.
func (rs *Registry) cachedPage(host, address string, presents bool) Page {
	key := pageKey{host, address, presents}
	rs.mu.Lock()
	p, ok := rs.pages[key]
	rs.mu.Unlock()
	if ok {
		return p
	}
	p = rs.render(host, address, presents)
	if p.HTML == nil {
		return p
	}
	p.HTML = rs.deflater.Deflate(p.HTML)
	if p.Search != nil {
		return p
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if len(rs.pages) >= maxCachedPages {
		clear(rs.pages) // the pages still shown are soon cached again
	}
	rs.pages[key] = p
	return p
}

// Close ends the goroutines of all classrooms. Their state stays in the store.
func (rs *Registry) Close() {
	rs.mu.Lock()
	rs.close()
	rs.mu.Unlock()
	rs.owners.Wait()
}

// Create creates a classroom that shows an address. Whoever has the secret presents.
func (rs *Registry) Create(address string) (text, secret string, err error) {
	if err := rs.store.ForgetClassrooms(); err != nil {
		return "", "", err
	}
	secret = rand.Text()
	for {
		text = newCode()
		first := store.Classroom{Revision: 1, Address: address, Secret: hashSecret(secret), Ends: time.Now().Add(classroomTTL)}
		_, err := rs.store.PutClassroom(text, first)
		if !errors.Is(err, store.ErrChanged) { // another classroom has the code, or had it
			return text, secret, err
		}
	}
}

// Lookup returns the state of a classroom without joining it. It fails with ErrMalformed or an error of
// the store.
func (rs *Registry) Lookup(text string) (store.Classroom, error) {
	if !codePattern.MatchString(text) {
		return store.Classroom{}, ErrMalformed
	}
	rs.mu.Lock()
	r, here := rs.open[text]
	rs.mu.Unlock()
	if here && !rs.store.Shared() { // the store may lag, because it is written in the background
		return *r.snapshot.Load(), nil
	}
	now, err := rs.store.Classroom(text)
	if here && errors.Is(err, store.ErrAway) {
		return *r.snapshot.Load(), nil
	}
	return now, err
}

// withClassroom runs f in the goroutine of a classroom, and starts that if need be.
func (rs *Registry) withClassroom(text string, f func(*classroom) error) error {
	for {
		now, err := rs.Lookup(text)
		if err != nil {
			return err
		}
		rs.mu.Lock()
		r := rs.open[text]
		if r == nil && rs.ctx.Err() == nil {
			r = newClassroom(rs, text, now)
			rs.open[text] = r
			rs.owners.Go(r.serveRequests)
		}
		rs.mu.Unlock()
		if r == nil {
			return errClosed
		}
		hasRun := r.runInClassroom(func() {
			r.lastUsed = time.Now()
			r.applyRemote(now)
			err = f(r)
		})
		if hasRun {
			return err
		}
	}
}
