package searches

import (
	"container/list"
	"context"
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/explore"
)

// QueueCache holds the most recently used results of one kind of search. It is safe for concurrent use.
// Results are shared, so callers must not modify them.
type QueueCache[K comparable, V any] struct {
	queue *Queue
	size  int

	mu      sync.Mutex
	entries map[K]*list.Element
	order   list.List // of cacheEntry[K, V]; the most recently used is first
}

type cacheEntry[K comparable, V any] struct {
	key   K
	value V
}

// cacheKey keeps the keys of two caches apart in their queue.
type cacheKey[K comparable, V any] struct {
	cache *QueueCache[K, V]
	key   K
}

// NewQueueCache returns a cache with room for size results, whose searches run in q.
func NewQueueCache[K comparable, V any](q *Queue, size int) *QueueCache[K, V] {
	return &QueueCache[K, V]{queue: q, size: size, entries: map[K]*list.Element{}}
}

// Peek returns the cached result for a key. It never searches or waits.
func (c *QueueCache[K, V]) Peek(key K) (value V, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e, ok := c.entries[key]
	if !ok {
		return value, false
	}
	c.order.MoveToFront(e)
	return e.Value.(cacheEntry[K, V]).value, true
}

// Get returns the cached result for a key, or runs search as [Do] does. It does not cache the result
// of a search that has failed or was stopped.
func (c *QueueCache[K, V]) Get(ctx context.Context, mode Mode, key K, search func(context.Context) (V, error)) (V, error) {
	if value, ok := c.Peek(key); ok {
		return value, nil
	}
	return Do(ctx, c.queue, mode, cacheKey[K, V]{c, key}, func(ctx context.Context) (V, error) {
		if value, ok := c.Peek(key); ok { // an equal search has ended meanwhile
			return value, nil
		}
		value, err := search(explore.WithIdleCore(ctx, c.queue.canLendCore))
		if err == nil {
			err = ctx.Err()
		}
		if err == nil {
			c.add(key, value)
		}
		return value, err
	})
}

// FillTwo searches side by side for the first two keys that have no cached result, as one job. The second search runs
// only while a core is idle. So a caller must still [QueueCache.Get] each result.
func (c *QueueCache[K, V]) FillTwo(ctx context.Context, mode Mode, keys []K, search func(K, context.Context) (V, error)) error {
	missing := slices.DeleteFunc(slices.Clone(keys), func(key K) bool {
		_, ok := c.Peek(key)
		return ok
	})
	if len(missing) < 2 {
		return nil
	}
	get := func(ctx context.Context, key K) (V, error) {
		return c.Get(ctx, mode, key, func(ctx context.Context) (V, error) { return search(key, ctx) })
	}
	job := [2]cacheKey[K, V]{{c, missing[0]}, {c, missing[1]}}
	_, err := Do(ctx, c.queue, mode, job, func(ctx context.Context) (V, error) {
		var second sync.WaitGroup
		defer second.Wait()
		second.Go(func() {
			c.queue.borrowSlot(ctx, func(ctx context.Context) {
				_ = engine.CatchPanic(func() { _, _ = get(ctx, missing[1]) }) // the caller's Get meets an error or a panic again
			})
		})
		return get(ctx, missing[0])
	})
	return err
}

func (c *QueueCache[K, V]) add(key K, value V) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, ok := c.entries[key]; ok {
		return
	}
	c.entries[key] = c.order.PushFront(cacheEntry[K, V]{key, value})
	if c.order.Len() > c.size {
		delete(c.entries, c.order.Remove(c.order.Back()).(cacheEntry[K, V]).key)
	}
}
