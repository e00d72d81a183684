// Package web serves the scenarios as pages: a route and a file per page, an
// address in and a page out. It keeps nothing for a visitor but what a room shows.
package web

import (
	"cmp"
	"context"
	"log/slog"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/VictoriaMetrics/metrics"
	"github.com/go-chi/chi/v5"
	"github.com/go-chi/chi/v5/middleware"
	"github.com/klauspost/compress/gzhttp"
	"golang.org/x/sync/semaphore"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/walk"
	"interleave/static"
	"interleave/store"
	"interleave/web/live"
	"interleave/web/places"
	"interleave/web/replays"
	"interleave/web/room"
	"interleave/web/searches"
)

// UsualSockets is how many live pages a server has at once when nobody says otherwise.
const UsualSockets = live.Usual

// Config is what the pages need to know.
type Config struct {
	Scenarios  []*engine.Scenario
	Base       *url.URL       // address at which visitors reach the server; nil: the one that it listens on
	Proxies    []netip.Prefix // proxies whose X-Forwarded-For counts
	Version    string
	Build      string // name of this program: an open page loads itself again after an update; empty: never
	Log        *slog.Logger
	Store      *store.Store   // short links and classes; nil: there are none
	StoreOff   error          // reason why there is no store; nil: nobody wanted one
	Reach      string         // host and port at which others reach the server without a Base; empty or loopback: nobody does
	Sockets    int            // live pages at once; 0: UsualSockets
	Manual     Manual         // the command line, for the help page
	Files      *static.Assets // scripts and style sheets; nil: the program's own
	TakesFiles bool           // whether visitors may open traces of other tools
	Patience   int            // factor for the time that a page may search, for tests under load; 0: 1
}

// patient is a time that a reader waits, on this server.
func (c Config) patient(usual time.Duration) time.Duration {
	return usual * time.Duration(max(1, c.Patience))
}

// site is the configuration, ready to serve.
type site struct {
	Config
	prefix string // path of Base without its last slash
	*places.Places
	walks map[string]func() (*walk.Walk, error) // of the scenarios that have one; computed when first asked for
	pages http.Handler                          // below the prefix

	stored  perReport[map[engine.Setup]explore.Result] // of earlier searches
	columns perReport[[]string]                        // of the check page
	cases   perReport[*fix.Case]

	opened    opened // runs of files
	failures  failures
	searches  *searches.Pool
	replays   *replays.Replays
	storing   hosts // what they have stored
	guesses   hosts // codes that they have asked for and that there are not
	matches   matchQueue
	sockets   *live.Sockets
	rooms     *room.Rooms // nil without a store
	metrics   *metrics.Set
	ending    atomic.Bool  // Shutdown was called
	readiness atomic.Value // to store, as /readyz has said it last
}

// Site serves all pages and their sockets.
type Site struct {
	*site
	http.Handler
}

// Shutdown tells live pages to come back later and closes their sockets, which
// http.Server.Shutdown does not know of, and ends the searches and the claims.
func (s *Site) Shutdown(ctx context.Context) error {
	s.ending.Store(true)
	err := s.sockets.Shutdown(ctx)
	if s.rooms != nil {
		s.rooms.Close()
	}
	s.searches.Close()
	return err
}

// New makes the site.
func New(c Config) *Site {
	s := &site{Config: c, walks: map[string]func() (*walk.Walk, error){}, matches: matchQueue{places: semaphore.NewWeighted(mostMatching)}, failures: failures{log: c.Log}, metrics: metrics.NewSet()}
	s.storing.burst, s.storing.each = storeBurst, storeEach
	s.guesses.burst, s.guesses.each = guessBurst, guessEach
	s.replays = replays.New()
	s.opened = opened{store: c.Store, now: time.Now, runs: map[string]*openedRun{}}
	var origins []string
	if c.Base != nil {
		s.prefix = strings.TrimRight(c.Base.Path, "/")
		origins = append(origins, strings.ReplaceAll(c.Base.Host, "[", "[[]")) // of an IPv6 address; it is taken for a pattern
	}
	s.Places = places.New(s.prefix, c.Scenarios, s.failures.note)
	s.Places.Build = c.Build
	if c.Files != nil {
		s.Places.Static = *c.Files
	}
	s.searches = searches.New(s.failures.note)
	s.sockets = live.New(s.answer, c.Build, origins, cmp.Or(c.Sockets, UsualSockets), c.Log)
	if c.Store != nil {
		s.rooms = room.New(c.Store, s.shown, c.Log)
	}
	for _, sc := range c.Scenarios {
		if walk.Has(sc) {
			s.walks[sc.ID] = sync.OnceValues(func() (*walk.Walk, error) { return walk.Read(sc) })
		}
	}
	s.pages = s.routes()
	return &Site{s, gzhttp.GzipHandler(s.forwarded(s.under(s.pages)))}
}

// routes are those of all pages, below the prefix.
func (s *site) routes() *chi.Mux {
	r := chi.NewRouter()
	r.Use(s.observed, s.recovers, middleware.SetHeader("Content-Security-Policy", policy), middleware.SetHeader("X-Content-Type-Options", "nosniff"),
		// With no-referrer browsers send "Origin: null" with our own forms, and over plain http
		// that origin is all there is to tell them by.
		middleware.SetHeader("Referrer-Policy", "same-origin"),
		s.respelled, middleware.GetHead)
	r.NotFound(s.notFound)
	r.MethodNotAllowed(s.notAllowed)
	r.Get("/", s.home)
	r.Get("/open", s.orFault(s.open))
	r.Get("/import", s.importing)
	r.With(s.ownForms).Post("/import", s.imported)
	r.Get("/files", s.describeServer)
	r.With(s.ownForms).Post("/files", s.receiveFiles)
	r.Get("/teach", s.teach)
	r.Get("/help", s.help)
	r.Get("/healthz", s.healthy)
	r.Get("/readyz", s.ready)
	r.Get("/s/{id}", serve(s, s.steps()))
	r.Get("/s/{id}/", serve(s, s.steps()))
	r.Get("/s/{id}/go", s.orFault(s.follow))
	r.Get("/s/{id}/challenge", serve(s, s.challenges()))
	r.Get("/s/{id}/challenge/{challenge}", serve(s, s.steps()))
	r.Get("/s/{id}/challenge/{challenge}/go", s.orFault(s.follow))
	r.Get("/s/{id}/export", s.orFault(s.export))
	r.Get("/s/{id}/embed", s.orFault(s.embed))
	r.Get("/s/{id}/picture.png", s.picture)
	r.Get("/s/{id}/danger", s.orFault(s.danger))
	r.Get("/s/{id}/shorten", s.shorten)
	r.Get("/s/{id}/why", s.why)
	r.Get("/s/{id}/about", serve(s, s.abouts()))
	r.Get("/s/{id}/walk", serve(s, s.worksheets()))
	r.Get("/s/{id}/walk/", serve(s, s.worksheets()))
	r.Get("/s/{id}/walk/*", serve(s, s.chapterPages()))
	r.Get("/s/{id}/notes", serve(s, s.speakerNotes()))
	r.Get("/s/{id}/check", serve(s, s.checks()))
	r.With(s.ownForms).Post("/s/{id}/check", s.change)
	r.Get("/s/{id}/match", s.matching)
	r.With(s.ownForms).Post("/s/{id}/match", s.matching)
	r.With(s.ownForms).Post("/l", s.orFault(s.makeLink)) // only POST stores anything
	for _, path := range []string{"/l", "/l/", "/l/{code}", "/l/{code}/", "/l/{code}/made"} {
		r.Get(path, s.orFault(s.shortLink))
	}
	r.With(s.ownForms).Post("/room", s.orFault(s.makeRoom))
	for _, path := range []string{"/room", "/room/", "/room/{code}", "/room/{code}/"} {
		r.Get(path, s.inClass(s.classroom))
	}
	r.Get("/room/{code}/ws", s.orFault(s.inRoom))
	r.With(s.ownForms).Post("/room/{code}/offer", s.inClass(s.offerRoom))
	r.Get("/room/{code}/take", s.inClass(s.takingRoom))
	r.With(s.ownForms).Post("/room/{code}/take", s.inClass(s.takeRoom))
	r.Handle("/ws", s.sockets)
	r.Handle("/static/*", http.StripPrefix("/static/", s.Assets()))
	return r
}

// under serves everything with the prefix and without it: a proxy passes the path on
// as it came, or takes the prefix off.
func (s *site) under(h http.Handler) http.Handler {
	if s.prefix == "" {
		return h
	}
	kept := http.StripPrefix(s.prefix, h)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == s.prefix:
			http.Redirect(w, r, s.prefix+"/", http.StatusFound)
		case strings.HasPrefix(r.URL.Path, s.prefix+"/"):
			kept.ServeHTTP(w, r)
		default:
			h.ServeHTTP(w, r)
		}
	})
}

// policy has a page load nothing from elsewhere and run no script but its own modules. No other
// site may frame a page.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; " +
	"connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types viz"
