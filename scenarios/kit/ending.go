package kit

import "interleave/engine"

// Text returns words for an [engine.Ending] that are the same in every run.
func Text(words string) func(engine.Moment) string {
	return func(engine.Moment) string { return words }
}

// FirstStep returns the first step of a run whose state passes a test, or -1.
func FirstStep[S any](t engine.Trace, passes func(*S) bool) int {
	s := new(S)
	for n := range t.Steps {
		if *s = t.Steps[n].State.(S); passes(s) {
			return n
		}
	}
	return -1
}
