package replays

// NewWithLimit returns a cache with room for a number of steps.
func NewWithLimit(steps int) *Cache { return newCacheWithStepLimit(steps) }

// Forecast and SearchForecast let tests reach the cache behind a [Source].
var (
	Forecast       = (*Cache).knownForecast
	SearchForecast = (*Cache).searchForecast
)
