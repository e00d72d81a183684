package stateset

import (
	"encoding/binary"
	"hash/maphash"
	"math/bits"
	"reflect"
	"sync"
	"unsafe"
)

// A Hasher hashes states. It hashes a state of integers and booleans as raw memory, without the
// padding. For any other state it falls back to the slower package maphash.
type Hasher[S comparable] struct {
	ranges []byteRange // the bytes that == compares; nil means to use maphash with seed
	seed   maphash.Seed
	packed bool // the state has no padding
}

// A byteRange is a part of a state's memory.
type byteRange struct{ from, to uintptr }

// NewHasher returns the hasher for states of type S.
func NewHasher[S comparable]() Hasher[S] {
	t := reflect.TypeFor[S]()
	ranges := byteRangesOf(t)
	if ranges == nil {
		return Hasher[S]{seed: maphash.MakeSeed()}
	}
	return Hasher[S]{ranges: ranges, packed: len(ranges) == 1 && ranges[0] == byteRange{0, t.Size()}}
}

// knownRanges caches the results of byteRangesOf, which every search would otherwise repeat.
var knownRanges sync.Map

// byteRangesOf returns the bytes that == compares in a value of type t. It returns nil unless t consists of integers
// and booleans only. The caller must not modify the result.
func byteRangesOf(t reflect.Type) []byteRange {
	if known, ok := knownRanges.Load(t); ok {
		return known.([]byteRange)
	}
	ranges, _ := appendByteRanges(t, 0, nil)
	knownRanges.Store(t, ranges)
	return ranges
}

// appendByteRanges appends to ranges the bytes that == compares in a value of type t, which begins
// at the given byte offset. It returns nil and false unless t consists of integers and booleans
// only.
func appendByteRanges(t reflect.Type, at uintptr, ranges []byteRange) (_ []byteRange, ok bool) {
	switch k := t.Kind(); {
	case k >= reflect.Bool && k <= reflect.Uintptr:
		if last := len(ranges) - 1; last >= 0 && ranges[last].to == at {
			ranges[last].to += t.Size()
			return ranges, true
		}
		return append(ranges, byteRange{at, at + t.Size()}), true
	case k == reflect.Array:
		for i := range t.Len() {
			if ranges, ok = appendByteRanges(t.Elem(), at+uintptr(i)*t.Elem().Size(), ranges); !ok {
				return nil, false
			}
		}
		return ranges, true
	case k == reflect.Struct:
		for f := range t.Fields() {
			if f.Name == "_" {
				continue // == does not look at it
			}
			if ranges, ok = appendByteRanges(f.Type, at+f.Offset, ranges); !ok {
				return nil, false
			}
		}
		return ranges, true
	}
	return nil, false
}

// Hash returns the hash of a state. Equal states have equal hashes.
func (h *Hasher[S]) Hash(s *S) uint64 {
	if h.ranges == nil {
		return maphash.Comparable(h.seed, *s)
	}
	memory := unsafe.Slice((*byte)(unsafe.Pointer(s)), unsafe.Sizeof(*s))
	if h.packed {
		return hashBytes(memory, 0)
	}
	var sum uint64
	for _, r := range h.ranges {
		sum = hashBytes(memory[r.from:r.to], sum)
	}
	return sum
}

// Odd constants without a pattern, from wyhash.
const (
	hash0 = 0xa0761d6478bd642f
	hash1 = 0xe7037ed1a0b428db
	hash2 = 0x8ebc6af09c88c6e3
)

// hashBytes returns a hash of b and sum, which is the hash of the bytes before b, or 0. It works
// like wyhash, with one multiplication for every 16 bytes.
func hashBytes(b []byte, sum uint64) uint64 {
	n := len(b)
	sum = mixBits(sum^hash0, uint64(n)^hash1)
	var low, high uint64
	switch {
	case n >= 16:
		low, high = binary.LittleEndian.Uint64(b[n-16:]), binary.LittleEndian.Uint64(b[n-8:])
		if n > 48 { // keep two sums, so that a multiplication need not wait for the previous one
			other := sum
			for ; len(b) > 32; b = b[32:] {
				sum = mixBits(binary.LittleEndian.Uint64(b)^hash1, binary.LittleEndian.Uint64(b[8:])^sum)
				other = mixBits(binary.LittleEndian.Uint64(b[16:])^hash2, binary.LittleEndian.Uint64(b[24:])^other)
			}
			sum ^= other
		}
		for ; len(b) > 16; b = b[16:] {
			sum = mixBits(binary.LittleEndian.Uint64(b)^hash1, binary.LittleEndian.Uint64(b[8:])^sum)
		}
	case n >= 8:
		low, high = binary.LittleEndian.Uint64(b), binary.LittleEndian.Uint64(b[n-8:])
	default:
		for i, c := range b {
			low |= uint64(c) << (8 * i)
		}
	}
	return mixBits(low^hash2, high^sum)
}

func mixBits(a, b uint64) uint64 {
	high, low := bits.Mul64(a, b)
	return high ^ low
}
