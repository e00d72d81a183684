package memory

import (
	"runtime"
	"slices"
	"strconv"
	"testing"
)

//check:race All searches share the freed slices.

// Make reuses the memory of a freed slice of the same type and size, and zeroes it first.
func TestFreedMemory(t *testing.T) {
	const n = 3000
	again := false
	for range 100 { // a pool may drop what it is given, and with the race detector does
		old := Make[uint64](n)
		for i := range old {
			old[i] = 1
		}
		first := &old[0]
		Free(old)
		s := Make[uint64](n)
		if len(s) != n || slices.ContainsFunc(s, func(x uint64) bool { return x != 0 }) {
			t.Fatalf("after Free, Make returned %d elements or some that are not zero, want %d zeros", len(s), n)
		}
		again = again || &s[0] == first
	}
	if !again {
		t.Error("freed memory never comes back")
	}
}

// The garbage collector sees the pointers in a slice from Make, even if a slice of the same size without
// pointers was freed just before.
func TestPointers(t *testing.T) {
	const n = 3000
	for range 10 {
		Free(Make[[2]uint64](n))
		s := Make[string](n)
		for i := range s {
			s[i] = "one " + strconv.Itoa(i)
		}
		runtime.GC()
		others := make([]string, 4*n) // take the place of what was collected
		for i := range others {
			others[i] = "two " + strconv.Itoa(i)
		}
		for i := range s {
			if want := "one " + strconv.Itoa(i); s[i] != want {
				t.Fatalf("after a garbage collection, element %d is %q, want %q", i, s[i], want)
			}
		}
		runtime.KeepAlive(others)
	}
}
