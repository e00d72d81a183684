// Package catalog finds a report or an uploaded file by its ID. It reads and caches uploads within
// one memory limit.
package catalog

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/store"
	"interleave/web/internal/idlememory"
)

// DefaultMaxBytes is the memory for reading and caching uploads, in bytes, if Config names none.
const DefaultMaxBytes = 1 << 30

// Limits of the time that an upload may take.
const (
	// MaxWait is how long it waits for its turn and for memory.
	MaxWait = 20 * time.Second
	// MaxWork is how long it may then be read and saved.
	MaxWork = 2 * time.Minute
)

// removalCheckInterval is how often a cached upload is looked for in the store, from which another
// process may have removed it.
const removalCheckInterval = time.Second

// Errors of reading an upload.
var (
	ErrBusy    = errors.New("this server is busy with other files: try again in a moment")
	ErrTooSlow = errors.New("this server cannot read the file in two minutes: open it with viz open on your own machine")
)

// fileID matches the ID of a scenario that was opened from files.
var fileID = regexp.MustCompile(recorded.Prefix + `[0-9a-f]{20}`)

// Config holds the settings of a catalog.
type Config struct {
	Store    *store.Store // nil: uploads stay in memory, and their links end with their eviction
	Log      *slog.Logger
	MaxBytes int64 // bytes; 0: DefaultMaxBytes
	Memory   *idlememory.Releaser

	InBrowser bool // the catalog is that of a static site, whose reader can start no server
}

// Catalog holds the scenarios of a server. It is safe for concurrent use.
type Catalog struct {
	Reports []*engine.Scenario

	config  Config
	uploads *cache
	aliases aliases
	// These channels are semaphores.
	fetchTurn   chan struct{} // admits one upload whose bytes are in memory before memory is reserved for them
	pageTurn    chan struct{} // admits one page of a large upload to be built
	mediumTurns chan struct{} // admits maxMediumPages pages of medium uploads or long runs
}

// New returns a catalog. The caller must close it.
func New(reports []*engine.Scenario, c Config) *Catalog {
	c.MaxBytes = cmp.Or(c.MaxBytes, DefaultMaxBytes)
	return &Catalog{
		Reports:     reports,
		config:      c,
		uploads:     newCache(c),
		fetchTurn:   make(chan struct{}, 1),
		pageTurn:    make(chan struct{}, 1),
		mediumTurns: make(chan struct{}, maxMediumPages),
	}
}

// OnEvict sets the function that makes other caches forget an upload, so that its memory is really
// free. It must not call the catalog. Call OnEvict before the first request.
func (c *Catalog) OnEvict(forget func(*engine.Scenario)) { c.uploads.forget = forget }

// Close stops the eviction of idle uploads.
func (c *Catalog) Close() { c.uploads.close() }

// MemoryInUse returns how many bytes count against the memory limit.
func (c *Catalog) MemoryInUse() int64 { return c.uploads.usedBytes() }

// NamesUpload reports whether a link contains the ID of an uploaded file.
func NamesUpload(link string) bool { return fileID.MatchString(link) }

// Candidates returns the scenarios that a link can name: the reports, and the upload whose ID the
// link contains, if it is in memory. Hold brings it there.
func (c *Catalog) Candidates(link string) []*engine.Scenario {
	if e := c.uploads.peek(fileID.FindString(link)); e != nil {
		return append(slices.Clip(c.Reports), linkedTrace(e.scenario, link))
	}
	return c.Reports
}

// Hold keeps the upload that a link names in memory until release is called, and reads it from the store if
// necessary. It is not an error if the link names no upload, or if the server lacks the upload: Candidates then
// leaves it out. If the stored upload cannot be read, Hold returns an UnreadableError.
func (c *Catalog) Hold(ctx context.Context, link string) (release func(), err error) {
	id := fileID.FindString(link)
	for id != "" {
		e, loaded, isLoader := c.uploads.holdOrLoad(id)
		switch {
		case e != nil && c.wasRemoved(ctx, e):
			c.uploads.release(e)
			c.uploads.remove(e)
			return func() {}, nil
		case e != nil:
			return func() { c.uploads.release(e) }, nil
		case isLoader:
			defer c.uploads.endLoad(id)
			return c.loadStored(ctx, id)
		}
		select {
		case <-loaded: // if the other request was cancelled, the next round loads the files
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return func() {}, nil
}

// The size of an upload in memory decides how many of its pages are built at a time.
const (
	largeUploadBytes  = 16 << 20 // from this size on, one page at a time
	mediumUploadBytes = 1 << 20  // from this size on, maxMediumPages at a time
	maxMediumPages    = 4
)

// AwaitPageTurn waits until a page may be built for the upload that a link names. Building a page of a large upload
// can take as much memory as reading the upload, and cannot be stopped. So such pages are built one at a time, or a
// few for medium uploads, and a visitor who leaves while waiting costs nothing.
// leave may be called more than once.
func (c *Catalog) AwaitPageTurn(ctx context.Context, link string) (leave func(), err error) {
	e := c.uploads.peek(fileID.FindString(link))
	if e == nil || e.bytes < mediumUploadBytes {
		return func() {}, nil
	}
	if e.bytes < largeUploadBytes {
		return c.AwaitMediumTurn(ctx)
	}
	return awaitTurn(ctx, c.pageTurn)
}

// BuildsOnePageAtATime reports whether a link names an upload so large that each of its pages waits for the one before.
func (c *Catalog) BuildsOnePageAtATime(link string) bool {
	e := c.uploads.peek(fileID.FindString(link))
	return e != nil && e.bytes >= largeUploadBytes
}

// AwaitMediumTurn is like [Catalog.AwaitPageTurn], for a page that takes a few megabytes to build.
func (c *Catalog) AwaitMediumTurn(ctx context.Context) (leave func(), err error) {
	return awaitTurn(ctx, c.mediumTurns)
}

func awaitTurn(ctx context.Context, turns chan struct{}) (leave func(), err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, MaxWait, ErrBusy)
	defer cancel()
	select {
	case turns <- struct{}{}:
		return sync.OnceFunc(func() { <-turns }), nil
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// wasRemoved reports whether the store no longer has the files of a cached upload. It returns false while the store
// cannot be reached.
func (c *Catalog) wasRemoved(ctx context.Context, e *entry) bool {
	if c.config.Store == nil || e.pinned || !c.uploads.claimRemovalCheck(e) {
		return false
	}
	has, err := c.config.Store.HasFiles(ctx, strings.TrimPrefix(e.id, recorded.Prefix))
	return err == nil && !has
}

// loadStored reads stored files and holds their scenario. Stored files are never refused for their
// size: they may take all memory up to the limit.
func (c *Catalog) loadStored(ctx context.Context, id string) (release func(), err error) {
	hash := strings.TrimPrefix(id, recorded.Prefix)
	has := false
	if c.config.Store != nil {
		has, err = c.config.Store.HasFiles(ctx, hash)
	}
	if has {
		var e *entry
		e, err = c.readAndCache(ctx, readRequest{id: id, isStored: true, mayExceed: true, fetch: c.fetchStored(ctx, id)})
		if err == nil {
			return func() { c.uploads.release(e) }, nil
		}
	} else if err == nil {
		return c.loadAlias(ctx, id)
	}
	switch {
	case ctx.Err() != nil, errors.Is(err, ErrBusy), errors.Is(err, store.ErrAway):
		return nil, cmp.Or(ctx.Err(), err)
	case err != nil && !errors.Is(err, store.ErrNotFound):
		c.config.Log.Error("a kept file cannot be opened", "id", id, "err", err)
		return nil, &UnreadableError{err}
	}
	return func() {}, nil
}

// fetchStored returns a function that gets the files of an ID from the store.
func (c *Catalog) fetchStored(ctx context.Context, id string) func() ([]recorded.File, error) {
	return func() ([]recorded.File, error) {
		files, err := c.config.Store.Files(ctx, strings.TrimPrefix(id, recorded.Prefix))
		return convertFiles[recorded.File](files), err
	}
}

// Upload reads a visitor's files, saves them and returns their scenario. It calls fetch when it is
// their turn, so that waiting uploads take no memory. Its own errors are ErrBusy, ErrTooSlow and
// TooLargeError.
func (c *Catalog) Upload(ctx context.Context, fetch func() ([]recorded.File, error)) (*engine.Scenario, error) {
	return c.addUpload(ctx, readRequest{fetch: fetch})
}

// Open is like Upload for files of the server's own user, which may need more than the memory limit.
func (c *Catalog) Open(ctx context.Context, files []recorded.File) (*engine.Scenario, error) {
	return c.addUpload(ctx, readRequest{mayExceed: true, fetch: func() ([]recorded.File, error) { return files, nil }})
}

// Reopen is like Open, for files that were kept under an ID somewhere other than the store. It fails if the files do
// not match the ID. The limits for new files do not apply, so a visitor's request must never reach it.
func (c *Catalog) Reopen(ctx context.Context, id string, fetch func() ([]recorded.File, error)) (*engine.Scenario, error) {
	return c.addUpload(ctx, readRequest{id: id, mayExceed: true, fetch: fetch})
}

func (c *Catalog) addUpload(ctx context.Context, r readRequest) (*engine.Scenario, error) {
	e, err := c.readAndCache(ctx, r)
	if err != nil {
		return nil, err
	}
	defer c.uploads.release(e)
	if r.id == "" {
		c.restoreEarlierIDs(ctx, e, r)
	}
	return e.scenario, nil
}

// Pin keeps a scenario in memory for as long as the server runs, without saving its files. It is
// outside the memory limit.
func (c *Catalog) Pin(sc *engine.Scenario) {
	c.uploads.put(&entry{id: sc.ID, scenario: sc, pinned: true}, 0)
}
