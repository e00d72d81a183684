// Package web serves scenarios as pages. It has the configuration and the routes; the pages are
// in its internal packages. A link holds the whole state of a run, so the server stores only short
// links, classes and opened files.
package web

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/static"
	"interleave/store"
	"interleave/web/internal/catalog"
	"interleave/web/internal/httpx"
	"interleave/web/internal/idlememory"
	"interleave/web/internal/live"
	"interleave/web/internal/page"
	"interleave/web/internal/paniclog"
	"interleave/web/internal/searches"
	"interleave/web/internal/urls"
	"interleave/web/internal/warmup"
)

// UsualSockets is the default of Config.Sockets.
const UsualSockets = live.DefaultMaxSockets

// DefaultFileMemory is the default of Config.FileMemory.
const DefaultFileMemory = catalog.DefaultMaxBytes

// Uploads says who may upload the files of other tools, and who may see those that are stored.
type Uploads = httpx.Uploads

const (
	// UploadsOff lets nobody upload. Stored files are shown, but not through a proxy or at the host of Config.Base.
	UploadsOff = httpx.UploadsOff
	// UploadsLocalOnly takes and shows files only if a request names a loopback host, and was not forwarded.
	UploadsLocalOnly = httpx.UploadsLocalOnly
	// UploadsDirect takes and shows files under any host name, but not through a proxy or at the host of Config.Base.
	UploadsDirect = httpx.UploadsDirect
	// UploadsOn takes files from every visitor, and shows each to whoever has its link.
	UploadsOn = httpx.UploadsOn
)

// Config holds the settings of a site.
type Config struct {
	Scenarios []*engine.Scenario
	Base      *url.URL       // address at which visitors reach the server; nil: the one that it listens on
	Proxies   []netip.Prefix // proxies whose X-Forwarded-For counts
	Build     string         // identifies this build, so that open pages reload after an update; empty: they never do
	Log       *slog.Logger   // nil: the default logger
	Store     *store.Store   // short links and classes; nil: there are none
	StoreOff  error          // why there is no store; nil if none was configured
	Reach     string         // host and port at which others reach the server without a Base; empty or loopback: nobody does
	Sockets   int            // live pages at once; 0: UsualSockets
	Manual    Manual         // the command line, for the reference page
	Files     *static.Assets // scripts and style sheets; nil: the program's own
	Uploads   Uploads        // who may open traces of other tools
	Patience  int            // factor for the time that a page may search, for tests under load; 0: 1

	// Program begins the commands that pages offer, such as "go run .". Empty means "viz".
	Program string
	// LoopbackOnly refuses every request whose Host is neither a loopback name nor the host of Base. Set it for a
	// server that listens only on loopback, which other sites could otherwise read by DNS rebinding.
	LoopbackOnly bool
	// FileMemory is the memory for reading and caching opened files, in bytes. Zero means DefaultFileMemory.
	FileMemory int64
	// TrustVerdicts says that tests have confirmed the search results that are stored with the
	// reports. The server then does not repeat those searches.
	TrustVerdicts bool
	// WarmUp makes a server prepare likely pages while it is idle: the cards' runs after the start page, and the next
	// chapter. A static site ignores it, because there the work would block the reader's clicks.
	WarmUp bool
	// PublicSite is the address of a static site with the same reports. Share and saved files then link to it.
	PublicSite *url.URL
	// InBrowser makes the site the engine of a static site: see RenderStatic. It searches only what
	// a reader asks for, and offers neither classes nor short links.
	InBrowser bool
}

// Rate limits for one host. They are generous, because a whole class may share one address.
const (
	writeBurst    = 40 // short links, classes and uploads
	writeInterval = 2 * time.Second
	guessBurst    = 100 // unknown codes of classes and short links
	guessInterval = time.Second
)

// Site serves all pages and their sockets. It is an [http.Handler].
type Site struct {
	handlers

	config       Config
	root         http.Handler // the router, inside the middleware for the base path and the network
	urls         *urls.URLs
	prefix       string // the path of Base without its last slash
	env          *httpx.Env
	results      *searches.Results
	queue        *searches.Queue
	memory       *idlememory.Releaser
	sockets      *live.Sockets
	metrics      *metricSet
	shuttingDown atomic.Bool
	readiness    atomic.Value // the last line that /readyz has sent
}

// ServeHTTP answers a request for a page, a file or a socket.
func (s *Site) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.root.ServeHTTP(w, r) }

// Shutdown tells live pages to reconnect later, closes their sockets, and ends all searches, tests of claims and
// idle work. http.Server.Shutdown does not close sockets.
func (s *Site) Shutdown(ctx context.Context) error {
	s.shuttingDown.Store(true)
	err := s.sockets.Shutdown(ctx)
	if s.classes.Classrooms != nil {
		s.classes.Classrooms.Close()
	}
	s.env.WarmUp.Close()
	s.results.Close()
	s.queue.Close()
	s.env.Catalog.Close()
	s.memory.Stop()
	return err
}

// Open saves the files of another tool as an upload does, and returns the path of their run.
func (s *Site) Open(files []recorded.File) (path string, err error) { return s.imports.Open(files) }

// Hold serves a scenario whose files are too large to be saved, and returns its path.
func (s *Site) Hold(run *engine.Scenario) (path string) {
	s.env.Catalog.Pin(run)
	return s.urls.Path("/s/" + run.ID)
}

// New returns a site that is ready to serve. Call Shutdown to end its searches and sockets.
func New(c Config) *Site {
	if c.InBrowser {
		return newSite(c, page.Engine)
	}
	return newSite(c, page.Server)
}

func newSite(c Config, hosting page.Hosting) *Site {
	c.Log = cmp.Or(c.Log, slog.Default())
	failureLog := paniclog.New(c.Log)
	s := &Site{config: c, results: searches.NewResults(failureLog), metrics: newMetricSet()}
	s.memory = idlememory.New()
	s.results.ReleaseWith(s.memory)
	if c.TrustVerdicts {
		s.results.TrustStored()
	}
	if hosting != page.Server {
		s.results.KeepStored()
		c.StoreOff = errors.New("this is a static site")
	}
	if hosting == page.Engine {
		s.results.FitBrowser()
	}
	var origins []string
	if c.Base != nil {
		s.prefix = strings.TrimRight(c.Base.Path, "/")
		origins = append(origins, strings.ReplaceAll(c.Base.Host, "[", "[[]")) // an origin is a glob, and IPv6 hosts have brackets
	}
	s.urls = urls.New(s.prefix, c.Scenarios, failureLog.Record)
	s.urls.Build = c.Build
	s.urls.Hosting = hosting
	s.urls.Executable = cmp.Or(c.Program, s.urls.Executable)
	if c.Files != nil {
		s.urls.Files = *c.Files
	}
	uploads := catalog.Config{Store: c.Store, Log: c.Log, MaxBytes: c.FileMemory, Memory: s.memory, InBrowser: c.InBrowser}
	s.env = &httpx.Env{
		URLs:           s.urls,
		Catalog:        catalog.New(c.Scenarios, uploads),
		PanicLog:       failureLog,
		Log:            c.Log,
		Writes:         httpx.NewRateLimiter(writeBurst, writeInterval),
		OwnGuesses:     httpx.NewRateLimiter(guessBurst, guessInterval),
		ForeignGuesses: httpx.NewRateLimiter(guessBurst, guessInterval),
		Base:           c.Base,
		PublicSite:     c.PublicSite,
		Reach:          c.Reach,
		Store:          c.Store,
		StoreOff:       c.StoreOff,
		Uploads:        c.Uploads,
		Patience:       c.Patience,
	}
	if c.WarmUp && hosting == page.Server {
		s.env.WarmUp = warmup.New()
	}
	s.env.Origins = s.env.NewOriginGuard()
	s.env.Builds = s.env.NewBuildQueue()
	s.sockets = live.New(s.env.AnswerSocket, c.Build, origins, cmp.Or(c.Sockets, UsualSockets), c.Log)
	s.handlers = s.newHandlers()
	s.env.Router = s.newRouter()
	s.root = s.wrapForNetwork(s.stripBasePath(s.env.Router))
	return s
}
