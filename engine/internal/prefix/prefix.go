// Package prefix compares the beginnings of two slices.
package prefix

// CommonLength returns the number of elements with which both slices begin.
func CommonLength[T comparable](a, b []T) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}
