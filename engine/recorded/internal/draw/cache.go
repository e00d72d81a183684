package draw

import (
	"slices"
	"sync"
)

// EdgeCache remembers what steps between two states of a graph change. All machines of a file share one, so that
// its memory can be estimated. A graph may have millions of edges, so the cache is emptied when it is full.
type EdgeCache struct {
	lock    sync.Mutex
	results map[edgeQuestion]any
	bytes   int
	limit   int
}

// edgeQuestion is the key of a result.
type edgeQuestion struct {
	asker    *byte // identifies the function that has computed the result, without keeping its machine alive
	from, to int
}

// cachedEdgeBytes is what an entry of an EdgeCache takes without its items.
const cachedEdgeBytes = 128

// NewEdgeCache returns a cache that takes at most about limit bytes.
func NewEdgeCache(limit int) *EdgeCache {
	return &EdgeCache{results: map[edgeQuestion]any{}, limit: limit}
}

func (c *EdgeCache) get(q edgeQuestion) (result any, ok bool) {
	c.lock.Lock()
	defer c.lock.Unlock()
	result, ok = c.results[q]
	return result, ok
}

func (c *EdgeCache) put(q edgeQuestion, result any, bytes int) {
	if bytes > c.limit {
		return
	}
	c.lock.Lock()
	defer c.lock.Unlock()
	if c.bytes+bytes > c.limit {
		clear(c.results)
		c.bytes = 0
	}
	c.results[q] = result
	c.bytes += bytes
}

// cacheByEdge returns compute with its results in a cache. Callers must not change a result.
func cacheByEdge[T interface{ size() int }](cache *EdgeCache, compute func(from, to int) []T) func(from, to int) []T {
	asker := new(byte)
	return func(from, to int) []T {
		q := edgeQuestion{asker, from, to}
		if known, ok := cache.get(q); ok {
			return known.([]T)
		}
		result := slices.Clone(compute(from, to)) // without spare capacity
		bytes := cachedEdgeBytes
		for _, item := range result {
			bytes += item.size()
		}
		cache.put(q, result, bytes)
		return result
	}
}
