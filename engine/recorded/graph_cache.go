package recorded

import "sync"

// cacheByEdge remembers what compute returns for a step between two states of a graph. Callers must not change a
// result. A graph may have millions of edges, so the cache is emptied when it has maxCachedItems.
func cacheByEdge[T any](compute func(from, to int) []T) func(from, to int) []T {
	type edge struct{ from, to int }
	var lock sync.Mutex
	known := map[edge][]T{}
	items := 0
	return func(from, to int) []T {
		lock.Lock()
		defer lock.Unlock()
		result, isKnown := known[edge{from, to}]
		if isKnown {
			return result
		}
		if items >= maxCachedItems {
			clear(known)
			items = 0
		}
		result = compute(from, to)
		known[edge{from, to}] = result
		items += 1 + len(result)
		return result
	}
}
