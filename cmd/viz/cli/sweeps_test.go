//go:build long

package cli

// A portion is the part of a sweep's cases that a test takes. One test takes the first case, and its
// counterpart in sweeps_long_test.go the others.
type portion int

const (
	firstCase portion = iota
	otherCases
)

func casesOf[T any](p portion, all []T) []T { return [][]T{all[:1], all[1:]}[p] }
