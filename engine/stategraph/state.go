package stategraph

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// errFull is the error about values that take more than any machine has for them.
var errFull = errors.New("the values of this state graph take more than 4 GiB: make the constants of the model smaller, and run TLC again")

// part is a variable as a line has it.
type part struct{ name, value []byte }

// separator stands in front of each variable but the first one.
var separator = []byte(`\n/\\ `)

// maxVariables bounds the memory that a graph takes for each state that an edge names.
const maxVariables = 1000

// state reads a state. line begins with its values, and attributes stand before them.
func (r *reader) state(print int64, attributes, line []byte) error {
	if bytes.HasPrefix(line, []byte(`/\ `)) { // the oldest versions of TLC do not escape it
		line = bytes.ReplaceAll(line, []byte(`/\ `), []byte(`/\\ `))
	}
	end := closing(line)
	if end == len(line) {
		r.skip(r.number)
		return nil
	}
	if r.g.Vars == nil {
		if err := r.begin(line[:end]); err != nil {
			return err
		}
	}
	n := r.add(print)
	if *r.g.whole.at(n) {
		return nil
	}
	ok, err := r.values(n, line[:end])
	if err != nil {
		return err
	}
	const tooltip = `",tooltip="`
	if rest := line[end:]; !ok && bytes.HasPrefix(rest, []byte(tooltip)) { // with -difftrace only it has all
		rest = rest[len(tooltip):]
		ok, err = r.values(n, rest[:closing(rest)])
	}
	if err != nil {
		return err
	}
	if !ok {
		if ok, err = r.values(n, r.reorder(line[:end])); err != nil {
			return err
		}
	}
	if !ok {
		return fmt.Errorf("the state in line %d has other variables than the first one, which has %.200s: run TLC again, without -difftrace", r.number, strings.Join(r.g.Vars, ", "))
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

// reorder returns a label with its variables in the order of the first state, or nil if it has others.
func (r *reader) reorder(text []byte) []byte {
	values := map[string][]byte{}
	for _, p := range parts(text) {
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

// begin takes the names of the variables from the first state.
func (r *reader) begin(text []byte) error {
	all := parts(text)
	switch {
	case len(all) == 0 || all[0].value == nil:
		return fmt.Errorf("the node in line %d of this graph has no variables: open what TLC writes with -dump dot,actionlabels FILE", r.number)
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
	r.g.values = make([]column, len(r.g.Vars))
	for range r.g.whole.n * len(r.g.Vars) { // states that edges have named already
		r.g.cells.add(0)
	}
	return nil
}

// values reads a state whose variables have the order of the first one. It reports false if
// they do not.
func (r *reader) values(n int, text []byte) (bool, error) {
	text = bytes.TrimPrefix(text, []byte(`/\\ `))
	for v, prefix := range r.prefixes {
		if !bytes.HasPrefix(text, prefix) {
			return false, nil
		}
		text = text[len(prefix):]
		end := valueEnd(text)
		id, ok := r.g.values[v].intern(text[:end])
		if !ok {
			return false, errFull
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

// parts reads the variables of a state.
func parts(text []byte) []part {
	var all []part
	text = bytes.TrimPrefix(text, []byte(`/\\ `))
	for len(text) > 0 {
		end := valueEnd(text)
		name, value, _ := bytes.Cut(text[:end], []byte(" = "))
		all = append(all, part{name, value})
		text = text[min(len(text), end+len(separator)):]
	}
	return all
}

// unescaped is a text as TLC had it before it wrote it between quotes.
func unescaped(text []byte) string {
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
