package printed

import "interleave/engine/internal/narrative"

// Outline returns the run's story as pages tell it. The run must be a model's.
func (a *Account) Outline() narrative.Outline { return narrative.NewOutline(a.page()) }
