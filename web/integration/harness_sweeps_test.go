package integration

// A portion is the part of a sweep's cases that a test takes. The quick tests take the first case, and
// page_sweeps_long_test.go the others.
type portion int

const (
	firstCase portion = iota
	otherCases
)

func casesOf[T any](p portion, all []T) []T { return [][]T{all[:1], all[1:]}[p] }
