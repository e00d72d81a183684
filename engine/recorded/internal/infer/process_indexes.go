package infer

import (
	"slices"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// isNumericIndex reports whether the keys of a candidate are numbers that count slots or rounds,
// and not processes. TLC prints a function on 1..n as a sequence, so many variables may share such
// keys. Named processes win over them, unless the numbers act or send messages and the names do
// not.
func (c *processCandidate) isNumericIndex(all []*processCandidate, e nameEvidence) bool {
	if !trace.IsNumber(c.names[0]) || c.variables[0].Name == "pc" || c.hasNameIn(e.ends) {
		return false
	}
	acts := c.hasNameIn(e.firstArguments)
	return !acts && len(c.names) == 1 || slices.ContainsFunc(all, func(named *processCandidate) bool {
		switch {
		case trace.IsNumber(named.names[0]):
			return false
		case named.hasNameIn(e.ends):
			return true
		case acts:
			return named.hasNameIn(e.arguments) && named.isIndexedBy(c)
		}
		return len(named.variables) > 1 || named.hasNameIn(e.arguments) || named.isIndexedBy(c)
	})
}

func (c *processCandidate) hasNameIn(set map[string]bool) bool {
	return slices.ContainsFunc(c.names, func(name string) bool { return set[name] })
}

// isIndexedBy reports whether a variable has, for each of its keys, a value for each key of another candidate.
func (c *processCandidate) isIndexedBy(index *processCandidate) bool {
	return slices.ContainsFunc(c.variables, func(v trace.Var) bool {
		return !slices.ContainsFunc(v.Value.Items, func(part value.Value) bool { return !part.HasKeysOf(index.variables[0].Value) })
	})
}
