//go:build browser

package e2e_test

import "iter"

// A portion is the part of a sweep's cases that a test takes. A sweep repeats one check over many pages.
// Its quick test takes a few of them, and its test in sweeps_large_test.go takes all others.
type portion int

const (
	quickCases portion = iota
	otherCases
)

// takes reports whether a case is in the portion, given whether it is one for the quick test.
func (p portion) takes(isQuick bool) bool { return isQuick == (p == quickCases) }

// casesOf yields the cases of a portion, each with its index in all. The quick test takes every fifth case,
// beginning with the first.
func casesOf[T any](p portion, all []T) iter.Seq2[int, T] {
	const stride = 5
	return func(yield func(int, T) bool) {
		for i, c := range all {
			if !p.takes(i%stride == 0) {
				continue
			}
			if !yield(i, c) {
				return
			}
		}
	}
}

// tickets are the IDs of the reports that readers meet first.
var tickets = []string{"hdds-17458", "hdds-17579", "hdds-16832", "hdds-16804", "hdds-16810"}
