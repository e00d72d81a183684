package cluster_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/scenarios/kit/cluster"
)

// TestListAndSetAgainstSlices applies random operations to them and to a slice. Whatever has
// happened, they must be equal to new ones with the same contents.
func TestListAndSetAgainstSlices(t *testing.T) {
	type padded struct {
		small int8
		large int32
	}
	random := rand.New(rand.NewPCG(1, 1))
	var list cluster.List[padded, [4]padded]
	var set cluster.Set[padded, [4]padded]
	var want []padded
	for range 2000 {
		item := padded{int8(random.IntN(3)) - 1, int32(random.IntN(2))}
		i := random.IntN(len(want) + 1)
		switch op := random.IntN(4); {
		case op < 2 && len(want) < 4:
			list.Insert(int8(i), item)
			set.Add(item)
			want = slices.Insert(want, i, item)
		case op == 2 && i < len(want):
			list.Take(int8(i))
			want = slices.Delete(want, i, i+1)
		case op == 3:
			list.Truncate(int8(i))
			want = want[:i]
		}
		var newList cluster.List[padded, [4]padded]
		var newSet cluster.Set[padded, [4]padded]
		for _, item := range want {
			newList.Add(item)
			newSet.Add(item)
		}
		for _, member := range slices.Clone(set.Members()) {
			if !list.Has(member) {
				set.Remove(member)
			}
		}
		if list != newList || set != newSet || !slices.Equal(list.Items(), want) {
			t.Fatalf("the list is %v and the set %v, want %v", list, set, want)
		}
	}
}

func TestUnsignedMembersAscend(t *testing.T) {
	wantAscending[uint16](t)
	wantAscending[uint32](t)
	wantAscending[uint64](t)
	wantAscending[uint](t)
}

func wantAscending[T uint16 | uint32 | uint64 | uint](t *testing.T) {
	var set cluster.Set[T, [2]T]
	set.Add(^T(0))
	set.Add(1)
	if !slices.IsSorted(set.Members()) {
		t.Errorf("the members of a set of %T are %v, want them sorted", T(0), set.Members())
	}
}
