// Package spelling compares names, so that an error can suggest the one that was meant.
package spelling

// Distance returns how many bytes must be added, removed or replaced to make one text of another.
func Distance(a, b string) int {
	before := make([]int, len(b)+1)
	for j := range before {
		before[j] = j
	}
	for i := range len(a) {
		now := make([]int, len(b)+1)
		now[0] = i + 1
		for j := range len(b) {
			other := before[j]
			if a[i] != b[j] {
				other++
			}
			now[j+1] = min(other, before[j+1]+1, now[j]+1)
		}
		before = now
	}
	return before[len(b)]
}
