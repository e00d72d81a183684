package replicas

import (
	"cmp"
	"slices"

	"interleave/engine/scene"
)

// Keys returns the keys of the replicas of a scene: the nodes that share a place with another one, apart
// from outside and wide nodes.
func Keys(drawing scene.Scene) (keys []string) {
	isOutsideOrWide := func(n scene.Node) bool { return n.Size == scene.Outside || n.Size == scene.Wide }
	inside := slices.DeleteFunc(slices.Clone(drawing.Nodes), isOutsideOrWide)
	for _, n := range inside {
		sharesPlace := func(other scene.Node) bool {
			return other.Key != n.Key && slices.ContainsFunc(n.Places, func(p scene.Place) bool { return Counterpart(other, p) != nil })
		}
		if slices.ContainsFunc(inside, sharesPlace) {
			keys = append(keys, n.Key)
		}
	}
	return keys
}

// LineUp reports whether two places belong into one column.
func LineUp(a, b scene.Place) bool {
	return (a.Shape == scene.Queue) == (b.Shape == scene.Queue) && a.ID() == b.ID()
}

// Counterpart returns the place of n that lines up with p, or nil.
func Counterpart(n scene.Node, p scene.Place) *scene.Place {
	p.Key = p.ID() // derived once
	for i := range n.Places {
		if LineUp(n.Places[i], p) {
			return &n.Places[i]
		}
	}
	return nil
}

// AreCompared reports whether the places of one column get a sign.
func AreCompared(places []scene.Place) bool {
	if len(places) < 2 || places[0].Shape == scene.Queue || places[0].Compare == scene.CompareNever {
		return false
	}
	return slices.ContainsFunc(places, func(p scene.Place) bool {
		return p.Essential || p.Ticked || p.Compare == scene.CompareAlways || p.Data != nil
	})
}

// IsLikeMost reports whether p agrees with most places of its column, itself included.
func IsLikeMost(drawing scene.Scene, p scene.Place) bool {
	lead := 0
	for _, n := range drawing.Nodes {
		other := Counterpart(n, p)
		if other == nil || n.Condition == scene.NotStarted {
			continue
		}
		pair := []member{{Place: &p}, {node: n.Key, Place: other}}
		if compareAlone(snapshot{columns: [][]member{pair}}).Relation().Agrees() {
			lead++
		} else {
			lead--
		}
	}
	return lead > 0
}

// A member is the place of a column on one replica.
type member struct {
	node, name string // its key and its title
	isDown     bool
	isExempt   bool // see [scene.Node.Uncompared]
	*scene.Place
}

// isLeftOut reports whether the member has nothing that could be compared.
func (m member) isLeftOut() bool {
	if m.isExempt {
		return true
	}
	if m.Data == nil {
		return false
	}
	isLost := m.Data.Volatile && m.isDown
	return m.Data.Unknown || isLost
}

// holdsAnswers reports whether the member's entries are drawn as one value, as answers are. No repair changes those.
func (m member) holdsAnswers() bool {
	return m.Data.Kind == scene.Entries && len(m.Items) == 1 && len(m.Data.Progress) == 0
}

// A snapshot has what a comparison needs of one state.
type snapshot struct {
	columns [][]member // none is empty
	down    []string   // the titles of the replicas that are down
}

// A schema has what all states of a setup share: the replicas, and a place of each compared column.
type schema struct {
	replicas []string
	columns  []scene.Place
	hasData  bool
	titleOf  func(node string) string
}

func newSchema(drawing scene.Scene, titleOf func(string) string) schema {
	s := schema{replicas: Keys(drawing), titleOf: titleOf}
	var columns [][]scene.Place
	for _, key := range s.replicas {
		for _, p := range drawing.Node(key).Places {
			i := slices.IndexFunc(columns, func(c []scene.Place) bool { return LineUp(c[0], p) })
			if i < 0 {
				i = len(columns)
				columns = append(columns, nil)
			}
			columns[i] = append(columns[i], p)
		}
	}
	for _, places := range columns {
		if AreCompared(places) {
			s.columns = append(s.columns, places[0])
			s.hasData = s.hasData || places[0].Data != nil
		}
	}
	return s
}

func (s schema) snapshot(drawing scene.Scene) *snapshot {
	shot := &snapshot{columns: make([][]member, len(s.columns))}
	for _, key := range s.replicas {
		n := drawing.Node(key)
		hasLeft := n.Uncompared && n.Condition == scene.Stopped
		if hasLeft || n.Condition == scene.NotStarted {
			continue
		}
		name := cmp.Or(n.Title, s.titleOf(key))
		isDown := n.Condition != scene.Running && n.Condition != scene.Partitioned
		if isDown {
			shot.down = append(shot.down, name)
		}
		for i, column := range s.columns {
			if p := Counterpart(n, column); p != nil {
				shot.columns[i] = append(shot.columns[i], member{key, name, isDown, n.Uncompared, new(*p)})
			}
		}
	}
	shot.columns = slices.DeleteFunc(shot.columns, func(members []member) bool { return members == nil })
	return shot
}
