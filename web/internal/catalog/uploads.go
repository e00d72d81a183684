package catalog

import (
	"errors"
	"sync"
	"time"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/store"
)

// Limits of the cache.
const (
	maxCached   = 32               // scenarios
	idleTimeout = 30 * time.Minute // after which an unused scenario is evicted
)

// errNoUpload means that this server does not have the files of an ID.
var errNoUpload = errors.New("this server does not have the file")

// uploadCache holds the scenarios of uploaded files. It parses stored files on demand.
type uploadCache struct {
	store *store.Store // nil: files stay in memory, and their links end with this server

	mu   sync.Mutex
	runs map[string]*upload
}

type upload struct {
	read     func() (*engine.Scenario, error) // reads the files once
	pinned   bool                             // it stays as long as the server runs
	lastUsed time.Time
}

// put adds a scenario that is parsed already.
func (c *uploadCache) put(s *engine.Scenario, pinned bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.runs[s.ID] = &upload{read: func() (*engine.Scenario, error) { return s, nil }, pinned: pinned, lastUsed: time.Now()}
	c.evict()
}

// add parses files, saves them and caches their scenario.
func (c *uploadCache) add(files []recorded.File) (*engine.Scenario, error) {
	s, err := recorded.Open(files)
	if err == nil && c.store != nil {
		err = c.store.SaveFiles(recorded.Hash(files), toStoreFiles(files))
	}
	if err != nil {
		return nil, err
	}
	c.put(s, false)
	return s, nil
}

func toStoreFiles(files []recorded.File) []store.File {
	all := make([]store.File, len(files))
	for i, f := range files {
		all[i] = store.File(f)
	}
	return all
}

// find returns the scenario of an id, or errNoUpload if there is no such file here.
func (c *uploadCache) find(id string) (*engine.Scenario, error) {
	c.mu.Lock()
	run := c.runs[id]
	if run == nil && c.store == nil {
		c.mu.Unlock()
		return nil, errNoUpload
	}
	if run == nil {
		run = &upload{read: sync.OnceValues(func() (*engine.Scenario, error) { return c.load(id) })}
		c.runs[id] = run
	}
	run.lastUsed = time.Now()
	c.evict()
	c.mu.Unlock()
	s, err := run.read()
	if err != nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.runs[id] == run {
			delete(c.runs, id) // another try may find it
		}
	}
	return s, err
}

func (c *uploadCache) load(id string) (*engine.Scenario, error) {
	files, err := c.store.Files(id[len(recorded.Prefix):])
	if errors.Is(err, store.ErrNotFound) {
		return nil, errNoUpload
	}
	if err != nil {
		return nil, err
	}
	all := make([]recorded.File, len(files))
	for i, f := range files {
		all[i] = recorded.File(f)
	}
	return recorded.Open(all)
}

// evict drops the least recently used scenarios. Without a store it drops them only when there are
// too many, since they cannot be loaded again. The caller holds the lock.
func (c *uploadCache) evict() {
	for {
		oldest := ""
		for id, run := range c.runs {
			if !run.pinned && (oldest == "" || run.lastUsed.Before(c.runs[oldest].lastUsed)) {
				oldest = id
			}
		}
		if oldest == "" || len(c.runs) <= maxCached && (c.store == nil || time.Since(c.runs[oldest].lastUsed) <= idleTimeout) {
			return
		}
		delete(c.runs, oldest)
	}
}
