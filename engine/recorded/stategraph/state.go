package stategraph

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// errValuesTooLarge is the error about values that take more than the 4 GiB which a column can
// address.
var errValuesTooLarge = errors.New("the values of this state graph take more than 4 GiB: make the constants of the model smaller, and run TLC again")

// assignment is a variable as a line has it.
type assignment struct{ name, value []byte }

// separator stands in front of each variable but the first one.
var separator = []byte(`\n/\\ `)

// maxVariables bounds the memory that a graph takes for each state that an edge names.
const maxVariables = 1000

// readState reads a state. line begins with its values, and attributes stand before them.
func (r *reader) readState(print int64, attributes, line []byte) error {
	if bytes.HasPrefix(line, []byte(`/\ `)) { // the oldest versions of TLC do not escape it
		line = bytes.ReplaceAll(line, []byte(`/\ `), []byte(`/\\ `))
	}
	end := indexOfClosingQuote(line)
	if end == len(line) {
		r.skipLine(r.lineNumber)
		return nil
	}
	if r.g.Vars == nil {
		if err := r.learnVariables(line[:end]); err != nil {
			return err
		}
	}
	n := r.ensureState(print)
	if *r.g.whole.at(n) {
		return nil
	}
	ok, err := r.storeValues(n, line[:end])
	if err != nil {
		return err
	}
	const tooltip = `",tooltip="`
	if rest := line[end:]; !ok && bytes.HasPrefix(rest, []byte(tooltip)) { // with -difftrace only it has all
		rest = rest[len(tooltip):]
		ok, err = r.storeValues(n, rest[:indexOfClosingQuote(rest)])
	}
	if err != nil {
		return err
	}
	if !ok {
		if ok, err = r.storeValues(n, r.reorderVariables(line[:end])); err != nil {
			return err
		}
	}
	if !ok {
		return fmt.Errorf("the state in line %d has other variables than the first one, which has %.200s: run TLC again, without -difftrace", r.lineNumber, strings.Join(r.g.Vars, ", "))
	}
	*r.g.whole.at(n) = true
	r.g.states++
	if isInitial(attributes) || isInitial(line[end:]) {
		r.g.First = append(r.g.First, n)
	}
	return nil
}

// isInitial reports whether the attributes before or after a label mark an initial state. TLC
// also fills states outside a constraint, but gives them a tooltip or a colour.
func isInitial(attributes []byte) bool {
	const longest = 60
	return len(attributes) < longest && bytes.Contains(attributes, []byte("filled")) &&
		!bytes.Contains(attributes, []byte("tooltip")) && !bytes.Contains(attributes, []byte("fillcolor"))
}

// reorderVariables returns a label with its variables in the order of the first state, or nil if it
// has others.
func (r *reader) reorderVariables(text []byte) []byte {
	values := map[string][]byte{}
	for _, p := range splitAssignments(text) {
		values[string(p.name)] = p.value
	}
	var ordered [][]byte
	for v, name := range r.g.Vars {
		if values[name] == nil || len(values) != len(r.g.Vars) {
			return nil
		}
		ordered = append(ordered, slices.Concat(r.prefixes[v], values[name]))
	}
	return bytes.Join(ordered, separator)
}

// learnVariables takes the names of the variables from the first state.
func (r *reader) learnVariables(text []byte) error {
	all := splitAssignments(text)
	switch {
	case len(all) == 0 || all[0].value == nil:
		return fmt.Errorf("the node in line %d of this graph has no variables: open what TLC writes with -dump dot,actionlabels FILE", r.lineNumber)
	case len(all) > maxVariables:
		return fmt.Errorf("this state graph has %d variables, and the limit is %d", len(all), maxVariables)
	}
	if needs := 4 * int64(r.g.whole.n) * int64(len(all)); r.limits.Bytes > 0 && needs > r.limits.Bytes {
		return &LargeError{needs, r.limits.Bytes}
	}
	for _, p := range all {
		r.g.Vars = append(r.g.Vars, string(p.name))
		r.prefixes = append(r.prefixes, append(slices.Clone(p.name), " = "...))
	}
	r.g.values = make([]valueColumn, len(r.g.Vars))
	for range r.g.whole.n * len(r.g.Vars) { // states that edges have named already
		r.g.cells.add(0)
	}
	return nil
}

// storeValues stores the values of state n. It returns false if its variables are not those of the
// first state, in their order.
func (r *reader) storeValues(n int, text []byte) (bool, error) {
	text = bytes.TrimPrefix(text, []byte(`/\\ `))
	for v, prefix := range r.prefixes {
		if !bytes.HasPrefix(text, prefix) {
			return false, nil
		}
		text = text[len(prefix):]
		end := valueEnd(text)
		id, ok := r.g.values[v].intern(text[:end])
		if !ok {
			return false, errValuesTooLarge
		}
		*r.g.cells.at(n*len(r.prefixes) + v) = id
		text = text[min(len(text), end+len(separator)):]
	}
	return len(text) == 0, nil
}

// valueEnd returns where a value ends: in front of the next variable, or with the text.
func valueEnd(text []byte) int {
	for i := 0; ; i += 2 {
		next := bytes.IndexByte(text[i:], '\\')
		if next < 0 {
			return len(text)
		}
		i += next
		if i+1 < len(text) && text[i+1] == 'n' && bytes.HasPrefix(text[i:], separator) {
			return i
		}
		if i+2 > len(text) {
			return len(text)
		}
	}
}

// splitAssignments splits the label of a state into its variables and their values.
func splitAssignments(text []byte) []assignment {
	var all []assignment
	text = bytes.TrimPrefix(text, []byte(`/\\ `))
	for len(text) > 0 {
		end := valueEnd(text)
		name, value, _ := bytes.Cut(text[:end], []byte(" = "))
		all = append(all, assignment{name, value})
		text = text[min(len(text), end+len(separator)):]
	}
	return all
}

// unescapeLabel removes the escapes that TLC adds to a text between quotes.
func unescapeLabel(text []byte) string {
	if bytes.IndexByte(text, '\\') < 0 {
		return string(text)
	}
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		if c := text[i]; c != '\\' || i+1 == len(text) {
			b.WriteByte(c)
			continue
		}
		i++
		if text[i] == 'n' {
			b.WriteByte('\n')
		} else {
			b.WriteByte(text[i])
		}
	}
	return b.String()
}
