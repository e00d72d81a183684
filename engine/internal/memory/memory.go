// Package memory makes the large slices of a search. The first write to a page is slow, because
// the system must clear it. With pages of 4 KiB this takes a third of a search, so the package
// asks for larger ones. It also reuses freed memory before the garbage collector would.
package memory

import (
	"reflect"
	"sync"
	"unsafe"
)

// minLargeBytes is the size in bytes from which a slice gets large pages and is reused.
const minLargeBytes = 16 << 10

// freed has a *sync.Pool for each kind of slice. The garbage collector drops the slices that are not reused.
var freed sync.Map

// kind is the type and the length of slices that can replace each other.
type kind struct {
	element reflect.Type
	n       int
}

// Make returns a zeroed slice of length n, and reuses a freed one if it can.
func Make[T any](n int) []T {
	size := uintptr(n) * unsafe.Sizeof(*new(T))
	if size < minLargeBytes {
		return make([]T, n)
	}
	if pool, some := freed.Load(kind{reflect.TypeFor[T](), n}); some {
		if first, some := pool.(*sync.Pool).Get().(*T); some {
			return unsafe.Slice(first, n)
		}
	}
	s := make([]T, n)
	adviseHugePages(uintptr(unsafe.Pointer(unsafe.SliceData(s))), size)
	return s
}

// Free clears a slice that came from [Make], and keeps it for reuse. The caller must not use it any more.
func Free[T any](s []T) {
	if uintptr(len(s))*unsafe.Sizeof(*new(T)) < minLargeBytes {
		return
	}
	clear(s)
	pool, _ := freed.LoadOrStore(kind{reflect.TypeFor[T](), len(s)}, new(sync.Pool))
	pool.(*sync.Pool).Put(unsafe.SliceData(s))
}
