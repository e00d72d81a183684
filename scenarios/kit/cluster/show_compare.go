package cluster

import (
	"reflect"
	"slices"

	"interleave/engine"
	"interleave/engine/scene"
)

// countsOf returns the integers that a value consists of, or nil if it has anything else.
func countsOf(v reflect.Value) (counts []int) {
	switch {
	case v.CanInt():
		return []int{int(v.Int())}
	case v.CanUint():
		return []int{int(v.Uint())}
	case v.Kind() == reflect.Array || v.Kind() == reflect.Slice:
		for i := range v.Len() {
			counts = append(counts, countsOf(v.Index(i))...)
		}
	}
	return counts
}

func (l List[T, A]) counts() []int { return countsOf(reflect.ValueOf(l.items)) }
func (s Set[T, A]) counts() []int  { return s.members.counts() }

func (p *Place) isCompared() bool { return p.place.Essential || p.place.Data != nil }

// content returns the content that [Place.Holds] has declared, or else the texts of the place's items.
func (p *Place) content() []string {
	if data := p.place.Data; data != nil && data.Content != nil {
		return data.Content
	}
	return scene.Contents(p.place.Items)
}

func (p *Place) holdsSameAs(other *Place) bool {
	if a, b := p.place.Data, other.place.Data; a != nil && b != nil && a.Counts != nil {
		return slices.Equal(a.Counts, b.Counts)
	}
	return slices.Equal(p.content(), other.content())
}

// comparePlaces implements [Spec.ComparesPlaces].
func (b *builder[N, M, G]) comparePlaces(s *State[N, M, G]) engine.Reason {
	firsts := map[string]*Place{} // by title
	for i := range s.size {
		card := b.showNode(s, i, false)
		if s.down[i] {
			card.markWiped(b.crashEffects())
		}
		for _, p := range card.places {
			data := p.place.Data
			isWiped := data != nil && data.Volatile && s.down[i]
			isUnknown := isWiped || (data != nil && data.Unknown)
			if !p.isCompared() || isUnknown {
				continue
			}
			switch first := firsts[p.place.Title]; {
			case first == nil:
				firsts[p.place.Title] = p
			case !p.holdsSameAs(first):
				return engine.Because(first.card.node.Key + " and " + card.node.Key + " hold different data")
			}
		}
	}
	return engine.Reason{}
}
