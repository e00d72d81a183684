package read

import (
	"cmp"
	"slices"
)

// A column has the value of one field in each line of a log, or "" where a line lacks the field.
type column []string

func readColumn(lines []logLine, path string) column {
	c := make(column, len(lines))
	for i, l := range lines {
		if v, ok := lookupPath(l.object, path); ok {
			c[i] = cmp.Or(v.Name(), `""`)
		}
	}
	return c
}

// count returns the number of lines that have a value.
func (c column) count() (n int) {
	for _, v := range c {
		if v != "" {
			n++
		}
	}
	return n
}

// countValues returns the number of different values. It stops counting beyond maxLogProcesses.
func (c column) countValues() int {
	seen := map[string]bool{}
	for _, v := range c {
		if v != "" && len(seen) <= maxLogProcesses {
			seen[v] = true
		}
	}
	return len(seen)
}

func (c column) hasSeveralValues() bool {
	first := cmp.Or(c...)
	return slices.ContainsFunc(c, func(v string) bool { return v != "" && v != first })
}

// countEachValue returns the number of lines that have each value.
func (c column) countEachValue() map[string]int {
	counts := map[string]int{}
	for _, v := range c {
		if v != "" {
			counts[v]++
		}
	}
	return counts
}

// hasOnly reports whether all values pass a test.
func (c column) hasOnly(test func(string) bool) bool {
	for v := range c.countEachValue() {
		if !test(v) {
			return false
		}
	}
	return true
}

// comesBackWithin reports whether a value comes back after another one, among lines that agree in groups.
func (c column) comesBackWithin(groups column) bool {
	latest := map[string]string{}
	seen := map[[2]string]bool{}
	for i, v := range c {
		if v == "" || v == latest[groups[i]] {
			continue
		}
		if seen[[2]string{groups[i], v}] {
			return true
		}
		seen[[2]string{groups[i], v}] = true
		latest[groups[i]] = v
	}
	return false
}

// isShortLived reports whether there are many values with a few lines each, as transactions have.
func (c column) isShortLived() bool {
	const manyValues, fewLines = 10, 5
	values := c.countValues()
	return values > manyValues && c.count() < fewLines*values
}

// determines reports whether the lines that agree in c also agree in other, as far as they have a value there.
func (c column) determines(other column) bool {
	seen := map[string]string{}
	for i, v := range c {
		seen[v] = cmp.Or(seen[v], other[i])
		if other[i] != "" && other[i] != seen[v] {
			return false
		}
	}
	return true
}

// looksLikeRequestID reports whether the field at path has too many values for processes, like the ID of a request.
func (c column) looksLikeRequestID(path string) bool {
	// In a short log, each node may well have one line.
	enough := 50
	if isNamedLike(path, "id") {
		enough = 5
	}
	values := c.countValues()
	return values > maxLogProcesses || values == c.count() && values >= enough
}
