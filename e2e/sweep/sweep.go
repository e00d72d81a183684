// Package sweep divides the cases of a test that repeats one check many times. Each change is tested with a sample of
// them, and the part sweeps of ./check takes the rest. Only tests import it.
package sweep

import "iter"

// A Portion is the part of a sweep's cases that a test takes.
type Portion int

// The portions. A test with Sample needs one with Rest, in a file sweeps_large_test.go of its package.
const (
	Sample Portion = iota
	Rest
	All
)

// Takes reports whether a case is in the portion, given whether it belongs to the sample.
func (p Portion) Takes(isInSample bool) bool { return p == All || isInSample == (p == Sample) }

// Cases yields the cases of a portion, each with its index in all. The sample has every fifth case, beginning with
// the first.
func Cases[T any](p Portion, all []T) iter.Seq2[int, T] {
	const stride = 5
	return func(yield func(int, T) bool) {
		for i, c := range all {
			if p.Takes(i%stride == 0) && !yield(i, c) {
				return
			}
		}
	}
}
