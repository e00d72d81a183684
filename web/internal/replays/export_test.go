package replays

// NewWithLimit returns a cache with room for a number of steps.
func NewWithLimit(steps int) *Cache { return newCacheWithStepLimit(steps) }

// Extended and SearchExtendedRun let tests reach the cache behind a [Backend].
var (
	Extended          = (*Cache).knownExtendedRun
	SearchExtendedRun = (*Cache).searchExtendedRun
)
