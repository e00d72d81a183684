package replays

// Keeping has room for so many steps.
func Keeping(steps int) *Replays { return keeping(steps) }
