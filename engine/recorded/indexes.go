package recorded

import (
	"slices"

	"interleave/engine/value"
)

// isIndex reports whether the keys of a candidate are numbers that count slots or rounds, and not
// processes. TLC prints a function on 1..n as a sequence, so many variables may share such keys.
// Named processes win over them, unless the numbers act or send messages and the names do not.
func (c *candidate) isIndex(all []*candidate, e evidence) bool {
	if !isNumber(c.names[0]) || c.variables[0].Name == "pc" || c.isAmong(e.ends) {
		return false
	}
	acts := c.isAmong(e.firstArguments)
	return !acts && len(c.names) == 1 || slices.ContainsFunc(all, func(named *candidate) bool {
		switch {
		case isNumber(named.names[0]):
			return false
		case named.isAmong(e.ends):
			return true
		case acts:
			return named.isAmong(e.arguments) && named.isIndexedBy(c)
		}
		return len(named.variables) > 1 || named.isAmong(e.arguments) || named.isIndexedBy(c)
	})
}

func (c *candidate) isAmong(set map[string]bool) bool {
	return slices.ContainsFunc(c.names, func(name string) bool { return set[name] })
}

// isIndexedBy reports whether a variable has, for each of its keys, a value for each key of another candidate.
func (c *candidate) isIndexedBy(index *candidate) bool {
	return slices.ContainsFunc(c.variables, func(v Var) bool {
		return !slices.ContainsFunc(v.Value.Items, func(part value.Value) bool { return !part.HasKeysOf(index.variables[0].Value) })
	})
}
