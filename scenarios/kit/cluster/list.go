package cluster

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"interleave/engine"
)

// Array is the storage of a [List] or a [Set]. Its length is their capacity.
type Array[T comparable] interface {
	comparable
	[1]T | [2]T | [3]T | [4]T | [5]T | [6]T | [7]T | [8]T | [10]T | [12]T | [16]T | [24]T | [32]T
}

// List is a sequence that can be part of a state: lists with equal items are ==, and assignment
// copies them. A List[entry, [4]entry] has room for four entries. The zero value is empty.
//
// Lengths and positions are int8, like the other numbers of a compact state.
type List[T comparable, A Array[T]] struct {
	items A `mutate:"whole"` // the unused elements are zero, so that equal lists are ==
	n     int8
}

func (l *List[T, A]) slots() []T {
	return unsafe.Slice((*T)(unsafe.Pointer(&l.items)), len(l.items))
}

// Len returns the number of items.
func (l *List[T, A]) Len() int8 { return l.n }

// Cap returns the number of items that the list has room for.
func (l *List[T, A]) Cap() int8 { return int8(len(l.items)) }

// Items returns the items without copying them. Assigning to an element changes the list.
func (l *List[T, A]) Items() []T { return l.slots()[:l.n:l.n] }

// At returns the item at position i, counted from 0. Past the end of the list it returns the zero value.
func (l *List[T, A]) At(i int8) (item T) {
	if i < l.n {
		item = l.slots()[i]
	}
	return item
}

// Last returns the last item, or the zero value if the list is empty.
func (l *List[T, A]) Last() T { return l.slots()[max(0, l.n-1)] }

// Has reports whether the list contains an item.
func (l *List[T, A]) Has(item T) bool { return slices.Contains(l.Items(), item) }

// Add appends an item. The model fails if the list is full.
func (l *List[T, A]) Add(item T) { l.Insert(l.n, item) }

// Insert puts an item before position i. The model fails if the list is full.
func (l *List[T, A]) Insert(i int8, item T) {
	if int(l.n) == len(l.items) {
		panic(overflow{name: "a " + reflect.TypeFor[A]().String(), address: uintptr(unsafe.Pointer(l)), storage: reflect.TypeFor[A]()})
	}
	l.n++
	items := l.Items()
	for k := l.n - 1; k > i; k-- {
		items[k] = items[k-1]
	}
	items[i] = item
}

// Take removes and returns the item at position i. Take(0) makes the list a queue.
func (l *List[T, A]) Take(i int8) T {
	items := l.Items()
	item := items[i]
	copy(items[i:], items[i+1:])
	l.Truncate(l.n - 1)
	return item
}

// Truncate keeps at most the first n items.
func (l *List[T, A]) Truncate(n int8) {
	if n < l.n {
		clear(l.Items()[n:])
		l.n = n
	}
}

// String returns the items with commas between them, or "empty".
func (l List[T, A]) String() string { return cmp.Or(strings.Join(l.texts(), ", "), engine.Empty) }

func (l List[T, A]) texts() []string {
	texts := make([]string, l.n)
	for i, item := range l.Items() {
		texts[i] = fmt.Sprint(item)
	}
	return texts
}

func (l List[T, A]) capacity() int { return len(l.items) }

// Set is a [List] without order and repetitions: sets with equal members are ==, however they came
// about. The zero value is empty.
type Set[T comparable, A Array[T]] struct {
	members List[T, A] `mutate:"whole"` // ascending
}

// Len returns the number of members.
func (s *Set[T, A]) Len() int8 { return s.members.n }

// Has reports whether the set contains a member.
func (s *Set[T, A]) Has(member T) bool { return s.members.Has(member) }

// Members returns the members in ascending order. Structs are ordered field by field. Do not change the result.
func (s *Set[T, A]) Members() []T { return s.members.Items() }

// Add adds a member, unless the set has it. The model fails if the set is full.
func (s *Set[T, A]) Add(member T) {
	if s.Has(member) {
		return
	}
	i := int8(0)
	members := s.Members()
	for i < s.Len() && compareValues(reflect.TypeFor[T](), unsafe.Pointer(&members[i]), unsafe.Pointer(&member)) < 0 {
		i++
	}
	s.members.Insert(i, member)
}

// Remove removes a member, if the set has it.
func (s *Set[T, A]) Remove(member T) {
	if i := slices.Index(s.Members(), member); i >= 0 {
		s.members.Take(int8(i))
	}
}

// String returns the members with commas between them, or "empty".
func (s Set[T, A]) String() string { return s.members.String() }

func (s Set[T, A]) texts() []string { return s.members.texts() }
func (s Set[T, A]) capacity() int   { return s.members.capacity() }

// compareValues orders the two values of type t that a and b point to. It avoids reflect.Value, which would move
// the values to the heap.
func compareValues(t reflect.Type, a, b unsafe.Pointer) (order int) {
	switch t.Kind() {
	case reflect.Int8:
		return compareAs[int8](a, b)
	case reflect.Bool, reflect.Uint8:
		return compareAs[uint8](a, b)
	case reflect.Int16:
		return compareAs[int16](a, b)
	case reflect.Uint16:
		return compareAs[uint16](a, b)
	case reflect.Int32:
		return compareAs[int32](a, b)
	case reflect.Uint32:
		return compareAs[uint32](a, b)
	case reflect.Int:
		return compareAs[int](a, b)
	case reflect.Uint:
		return compareAs[uint](a, b)
	case reflect.Int64:
		return compareAs[int64](a, b)
	case reflect.Uint64:
		return compareAs[uint64](a, b)
	case reflect.Array:
		for i := 0; order == 0 && i < t.Len(); i++ {
			at := uintptr(i) * t.Elem().Size()
			order = compareValues(t.Elem(), unsafe.Add(a, at), unsafe.Add(b, at))
		}
	case reflect.Struct:
		for i := 0; order == 0 && i < t.NumField(); i++ {
			f := t.Field(i)
			order = compareValues(f.Type, unsafe.Add(a, f.Offset), unsafe.Add(b, f.Offset))
		}
	default:
		panic(fmt.Sprintf("a member of a Set has a %s: use integers, booleans, and arrays and structs of them", t))
	}
	return order
}

func compareAs[T cmp.Ordered](a, b unsafe.Pointer) int { return cmp.Compare(*(*T)(a), *(*T)(b)) }

// An overflow is the panic value of a full list. A list does not know its name, but the owner of
// the state can find it by the address.
type overflow struct {
	name    string
	address uintptr
	storage reflect.Type
}

func (o overflow) Error() string {
	return fmt.Sprintf("%s is full with %d of %[2]d items: give it a longer array, or guard the event", o.name, o.storage.Len())
}

// pathIn returns the path of the list within a value, such as ".log", and whether it is there.
func (o overflow) pathIn(v reflect.Value) (string, bool) {
	if o.address < v.UnsafeAddr() || o.address >= v.UnsafeAddr()+v.Type().Size() {
		return "", false
	}
	switch t := v.Type(); {
	case t.PkgPath() == reflect.TypeFor[overflow]().PkgPath() && o.address == v.UnsafeAddr():
		return "", true
	case t.Kind() == reflect.Struct:
		for i := range t.NumField() {
			if path, ok := o.pathIn(v.Field(i)); ok {
				return "." + t.Field(i).Name + path, true
			}
		}
	case t.Kind() == reflect.Array:
		for i := range t.Len() {
			if path, ok := o.pathIn(v.Index(i)); ok {
				return fmt.Sprintf("[%d]%s", i, path), true
			}
		}
	}
	return "", false
}
