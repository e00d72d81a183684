package replays

// NewWithLimit returns a cache with room for a number of steps.
func NewWithLimit(steps int) *Cache { return newWithLimit(steps) }
