package match

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// Value is a value of the model and what the cluster has in its place.
type Value struct {
	Kind  string `json:"kind" says:"of the value: om, index, bucket …"`
	Model string `json:"model" says:"in the model"`
	Log   string `json:"log" says:"in the log"`
}

// valueMaps stores each mapping from the model's values to the cluster's values that a search reaches, once and
// with a number. Map 0 is empty.
type valueMaps struct {
	forms  knownForms
	maps   [][]Value
	ids    map[string]int32
	joined map[pairing]int32
}

// pairing is the key under which extendedMapID caches a result. It has the numbers of a map, of a line of the
// model, and of the log line that is paired with it.
type pairing struct{ values, line, read int32 }

// clash is returned instead of a map's number if the values of two lines contradict the map.
const clash = -1

func newValueMaps(forms knownForms) *valueMaps {
	return &valueMaps{forms: forms, maps: [][]Value{nil}, ids: map[string]int32{"": 0}, joined: map[pairing]int32{}}
}

// extendedMapID returns the number of the map that also pairs the values of two lines of one form,
// or clash if they contradict the map.
func (m *valueMaps) extendedMapID(at pairing, line, read parsedLine) int32 {
	if id, known := m.joined[at]; known {
		return id
	}
	id := m.intern(m.extendMap(m.maps[at.values], line, read))
	m.joined[at] = id
	return id
}

// extendMap returns a copy of a map that also pairs the values of two lines, or false if they
// contradict it.
func (m *valueMaps) extendMap(values []Value, line, read parsedLine) ([]Value, bool) {
	values = slices.Clone(values)
	for i, k := range m.forms[line.form].kinds {
		v := Value{k.name, line.values[i], read.values[i]}
		if v.Model == "" || v.Log == "" || slices.Contains(values, v) {
			continue
		}
		for _, other := range values {
			if other.Kind == v.Kind && !pairsAreCompatible(k, other, v) {
				return nil, false
			}
		}
		values = append(values, v)
	}
	slices.SortFunc(values, func(a, b Value) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), compareAsNumbers(a.Model, b.Model), cmp.Compare(a.Model, b.Model))
	})
	return values, true
}

// pairsAreCompatible reports whether two different pairs of a kind fit into one map, which is
// one-to-one and keeps the order of ordered values.
func pairsAreCompatible(k valueKind, a, b Value) bool {
	if k.ordered {
		return compareAsNumbers(a.Model, b.Model) == compareAsNumbers(a.Log, b.Log)
	}
	return a.Model != b.Model && a.Log != b.Log
}

// compareAsNumbers compares two texts as integers. It returns 0 if either is none.
func compareAsNumbers(a, b string) int {
	x, err := strconv.ParseInt(a, 10, 64)
	y, other := strconv.ParseInt(b, 10, 64)
	if err != nil || other != nil {
		return 0
	}
	return cmp.Compare(x, y)
}

func (m *valueMaps) intern(values []Value, fits bool) int32 {
	if !fits {
		return clash
	}
	var b strings.Builder
	for _, v := range values {
		b.WriteString(v.Kind + "\x00" + v.Model + "\x00" + v.Log + "\x00")
	}
	id, known := m.ids[b.String()]
	if !known {
		id = int32(len(m.maps))
		m.maps = append(m.maps, values)
		m.ids[b.String()] = id
	}
	return id
}
