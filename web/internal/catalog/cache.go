package catalog

import (
	"context"
	"sync"
	"time"

	"interleave/engine"
)

// Limits of the cache, apart from that on memory.
const (
	maxCached   = 32               // scenarios
	idleTimeout = 30 * time.Minute // after which an unused scenario is evicted, if the store has it
)

// cache holds the scenarios of uploads. It counts their memory, and the memory reserved for files that are being
// read.
type cache struct {
	config Config
	forget func(*engine.Scenario)

	mu       sync.Mutex
	entries  map[string]*entry
	loading  map[string]chan struct{} // is closed when the reading of stored files ends
	reserved int64                    // bytes of the readings under way
	freed    chan struct{}            // has a value if memory may have become available
	idle     *time.Timer
	closed   bool
}

// entry is a cached scenario. The cache's mutex guards users, lastUsed and lastChecked.
type entry struct {
	id       string
	scenario *engine.Scenario
	bytes    int64
	pinned   bool

	earlierIDs []string // IDs that earlier releases may have given its files

	users       int // requests that hold it; it is not evicted while there are any
	lastUsed    time.Time
	lastChecked time.Time // when it was looked for in the store
}

func newCache(c Config) *cache {
	return &cache{
		config:  c,
		forget:  func(*engine.Scenario) {},
		entries: map[string]*entry{},
		loading: map[string]chan struct{}{},
		freed:   make(chan struct{}, 1),
	}
}

// peek returns the entry of an ID without holding it, or nil.
func (c *cache) peek(id string) *entry {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.entries[id]
}

// holdOrLoad holds and returns the entry of an ID, if it is cached. If another request is loading the entry, it
// returns loaded, which is closed when that load ends. Otherwise isLoader is true: the caller must load the entry
// and then call endLoad.
func (c *cache) holdOrLoad(id string) (e *entry, loaded <-chan struct{}, isLoader bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e = c.entries[id]
	if e != nil {
		e.users++
		return e, nil, false
	}
	if loaded, ok := c.loading[id]; ok {
		return nil, loaded, false
	}
	c.loading[id] = make(chan struct{})
	return nil, nil, true
}

func (c *cache) endLoad(id string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	close(c.loading[id])
	delete(c.loading, id)
}

// claimRemovalCheck reports whether it is time to check that the store still has an entry's files.
// If so, it records the time, so that only one caller checks.
func (c *cache) claimRemovalCheck(e *entry) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if time.Since(e.lastChecked) < removalCheckInterval {
		return false
	}
	e.lastChecked = time.Now()
	return true
}

// put adds an entry, which the caller then holds, and frees the reserved bytes. It replaces any entry with the same
// ID.
func (c *cache) put(e *entry, reserved int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if old := c.entries[e.id]; old != nil {
		c.evict(old)
	}
	e.users = 1
	e.lastUsed = time.Now()
	e.lastChecked = time.Now()
	c.entries[e.id] = e
	c.reserved -= reserved
	for len(c.entries) > maxCached && c.evictOldest(0) {
	}
	c.signalFreed()
}

// release ends one hold of an entry.
func (c *cache) release(e *entry) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e.users--
	e.lastUsed = time.Now()
	if c.entries[e.id] != e { // the entry was evicted, and this request may have put its scenario back into other caches
		c.forget(e.scenario)
	}
	if c.idle == nil {
		c.scheduleIdleEviction()
	}
	c.signalFreed()
}

// remove evicts an entry, even if a request holds it.
func (c *cache) remove(e *entry) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.entries[e.id] == e {
		c.evict(e)
		c.signalFreed()
	}
}

// reserve sets memory aside for reading files, and evicts entries to make room. If that is not enough, it waits
// until memory is freed or ctx ends. Only one goroutine may call it at a time.
func (c *cache) reserve(ctx context.Context, bytes int64) error {
	for !c.tryReserve(bytes) {
		select {
		case <-c.freed:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}

func (c *cache) tryReserve(bytes int64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if held, _ := c.cachedBytes(); c.reserved+held+bytes > c.config.MaxBytes {
		return false // evicting would not help yet
	}
	c.reserved += bytes
	for {
		if _, all := c.cachedBytes(); c.reserved+all <= c.config.MaxBytes || !c.evictOldest(0) {
			return true
		}
	}
}

func (c *cache) unreserve(bytes int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.reserved -= bytes
	c.signalFreed()
}

func (c *cache) usedBytes() int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	_, all := c.cachedBytes()
	return c.reserved + all
}

func (c *cache) close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closed = true
	if c.idle != nil {
		c.idle.Stop()
	}
}

// evictIdle evicts the entries that nobody has used for idleTimeout.
func (c *cache) evictIdle() {
	defer c.config.Memory.Busy()()
	c.mu.Lock()
	defer c.mu.Unlock()
	for c.evictOldest(idleTimeout) {
	}
	c.idle = nil
	if len(c.entries) > 0 {
		c.scheduleIdleEviction()
	}
}

// The callers of the following methods hold the lock.

func (c *cache) scheduleIdleEviction() {
	if c.config.Store != nil && !c.closed {
		c.idle = time.AfterFunc(idleTimeout/2, c.evictIdle)
	}
}

// cachedBytes returns the memory of the entries that are held, and of all.
func (c *cache) cachedBytes() (held, all int64) {
	for _, e := range c.entries {
		all += e.bytes
		if e.users > 0 {
			held += e.bytes
		}
	}
	return held, all
}

// evictOldest evicts the least recently used entry that nobody holds, if it has been unused for
// some time, and reports whether there was one.
func (c *cache) evictOldest(unused time.Duration) bool {
	var oldest *entry
	for _, e := range c.entries {
		if e.users == 0 && (oldest == nil || e.lastUsed.Before(oldest.lastUsed)) {
			oldest = e
		}
	}
	if oldest == nil || time.Since(oldest.lastUsed) < unused {
		return false
	}
	c.evict(oldest)
	return true
}

func (c *cache) evict(e *entry) {
	delete(c.entries, e.id)
	c.forget(e.scenario)
}

func (c *cache) signalFreed() {
	select {
	case c.freed <- struct{}{}:
	default:
	}
}
