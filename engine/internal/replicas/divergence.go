package replicas

import (
	"maps"
	"slices"

	"interleave/engine/scene"
)

// A divergence is a slot of a place in which two nodes have diverged.
type divergence struct {
	place, a, b string
	slot        int
	isPast      bool // only the nodes' answers differed, and the system has recovered since
}

// A history tracks divergence along a run. Once a slot has diverged, it stays diverged even if the replicas move
// to different positions. That ends when its contents are equal again, or one of them is gone.
type history struct {
	hasRecovered bool // the system recovers in the state that advance gets next
	diverged     []divergence
	stores       map[storeKey]map[int][]string // the content at each position that a store has had
}

type storeKey struct{ place, node string }

// advance moves the history on to the next state.
func (h *history) advance(shot snapshot) {
	var diverged []divergence
	for _, members := range shot.columns {
		place := members[0].ID()
		members = slices.DeleteFunc(slices.Clone(members), func(m member) bool { return m.Data == nil || m.isLeftOut() })
		for i, b := range members {
			h.recordStore(storeKey{place, b.node}, b.Data)
			for _, a := range members[:i] {
				for slot := range max(len(a.Data.Content), len(b.Data.Content)) {
					d := divergence{place: place, a: a.node, b: b.node, slot: slot, isPast: true}
					d.isPast = h.hasRecovered && a.holdsAnswers() || slices.Contains(h.diverged, d)
					if h.hasDiverged(d, a.Data, b.Data) {
						diverged = append(diverged, d)
					}
				}
			}
		}
	}
	h.diverged = diverged
}

// recordStore remembers the content of a store, and forgets the positions that a crash has undone.
func (h *history) recordStore(key storeKey, data *scene.Data) {
	if data.Kind != scene.Store {
		return
	}
	if h.stores == nil {
		h.stores = map[storeKey]map[int][]string{}
	}
	if h.stores[key] == nil {
		h.stores[key] = map[int][]string{}
	}
	maps.DeleteFunc(h.stores[key], func(position int, _ []string) bool { return position > data.Position })
	h.stores[key][data.Position] = data.Content
}

func (h *history) hasDiverged(d divergence, a, b *scene.Data) bool {
	x, y := valueAt(a.Content, d.slot), valueAt(b.Content, d.slot)
	reached := min(a.Position, b.Position)
	switch {
	case a.Kind == scene.Entries && (x == "" || y == ""):
		return hasHole(a, d.slot) != hasHole(b, d.slot)
	case x == y:
		return false
	case slices.Contains(h.diverged, d):
		return true
	case a.Kind == scene.Entries:
		return d.slot < reached
	}
	thenA, isKnownOfA := h.stores[storeKey{d.place, d.a}][reached]
	thenB, isKnownOfB := h.stores[storeKey{d.place, d.b}][reached]
	return isKnownOfA && isKnownOfB && valueAt(thenA, d.slot) != valueAt(thenB, d.slot)
}

// hasHole reports whether a replica lacks an entry that its own position covers.
func hasHole(entries *scene.Data, slot int) bool {
	return valueAt(entries.Content, slot) == "" && slot < entries.Position
}
