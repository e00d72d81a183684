package stategraph

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"regexp"

	"interleave/engine/internal/input"
)

// Errors about files that are no graph of all states with the names of its events.
var (
	ErrLiveness   = errors.New("this is TLC's graph of a liveness check: open the file without _liveness in its name")
	ErrEmpty      = errors.New("this state graph has no state: TLC stopped before it wrote one, so run it again")
	errTraceGraph = errors.New("this graph of -dumpTrace dot does not name its variables: open what TLC prints, or run it again with -dumpTrace json FILE")
)

// ErrUnlabelled was the error about a graph whose edges have no names.
//
// Deprecated: Read accepts such a graph, and sets [Graph.Unlabelled].
var ErrUnlabelled = errors.New("this state graph does not say which events lead on: run TLC again with -dump dot,actionlabels FILE")

// LargeError is the error about a graph that needs more memory than there is.
type LargeError struct{ Needs, Most int64 }

func (e *LargeError) Error() string {
	return fmt.Sprintf("this state graph needs about %s of memory, and %s are free: make the constants of the model smaller, and run TLC again", size(e.Needs), size(e.Most))
}

func size(bytes int64) string {
	if bytes < 10<<30 {
		return fmt.Sprintf("%d MiB", max(1, bytes>>20))
	}
	return fmt.Sprintf("%d GiB", bytes>>30)
}

// Limits say what a graph may take. The zero value has no limit.
type Limits struct {
	Size  int64 // of the file in bytes; 0: unknown
	Bytes int64 // of memory while the file is read; 0: no limit
}

// Is reports whether a text begins as a state graph does.
func Is(text string) bool {
	for _, head := range []string{"strict digraph", "digraph"} {
		if len(text) >= len(head) && text[:len(head)] == head {
			return true
		}
	}
	return false
}

const (
	firstBuffer = 1 << 16
	mostLine    = 256 << 20 // bytes: a longer line is no state
)

// Read reads a graph to its end, or to where the file was cut.
func Read(from io.Reader, limits Limits) (*Graph, error) {
	return ReadContext(context.Background(), from, limits)
}

// ReadContext is like [Read], but stops with the error of ctx when ctx is done.
func ReadContext(ctx context.Context, from io.Reader, limits Limits) (*Graph, error) {
	r := &reader{g: &Graph{Cut: true}, limits: limits, labels: map[string]uint32{}, source: -1}
	sum := sha256.New()
	lines := bufio.NewScanner(input.WithContext(ctx, from))
	lines.Buffer(make([]byte, firstBuffer), mostLine)
	lines.Split(splitWholeLines)
	for !r.over && lines.Scan() {
		chunk := lines.Bytes()
		n, err := r.lines(chunk)
		if err != nil {
			return nil, err
		}
		sum.Write(chunk[:n])
		r.read += int64(n)
		if err := r.fits(); err != nil {
			return nil, err
		}
	}
	if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		return nil, fmt.Errorf("a line of this state graph has more than %d MiB: this is no file of TLC", mostLine>>20)
	} else if err != nil {
		return nil, err
	}
	r.g.sum = sum.Sum(nil)
	return r.close()
}

// splitWholeLines returns all whole lines of the buffer as one token, which is faster than a token
// for each.
func splitWholeLines(data []byte, atEOF bool) (advance int, token []byte, err error) {
	n := bytes.LastIndexByte(data, '\n') + 1
	if atEOF {
		n = len(data)
	}
	if n == 0 {
		return 0, nil, nil
	}
	return n, data[:n], nil
}

// reader reads a graph line by line.
type reader struct {
	g      *Graph
	limits Limits
	read   int64 // bytes
	number int   // of the line
	over   bool  // the rest of the file has no state

	ids      numbers
	prefixes [][]byte // what stands in front of each variable's value
	labels   map[string]uint32
	named    bool      // an edge has had a label
	source   int       // state of the last edge; -1: there was none
	print    int64     // its fingerprint
	runs     list[run] // edges as they stand in the file

	// Older versions of TLC write a state over several lines, and mail programs wrap lines.
	pending     []byte
	pendingLine int
	inQuotes    bool
}

// run is where edges of one state begin that stand together.
type run struct{ state, first uint32 }

func (r *reader) line(line []byte) error {
	print, rest := number(line)
	if rest == nil {
		return r.other(line)
	}
	rest = bytes.TrimLeft(rest, " ")
	if target, ok := bytes.CutPrefix(rest, []byte("->")); ok {
		r.edge(print, bytes.TrimLeft(target, " "))
		return nil
	}
	attributes, label, ok := bytes.Cut(rest, []byte(`label="`))
	if !ok || len(attributes) == 0 || attributes[0] != '[' {
		r.skip(r.number)
		return nil
	}
	return r.state(print, attributes, label)
}

// layoutLine matches the lines of a graph that say only how it is drawn.
var layoutLine = regexp.MustCompile(`^(?:(?:strict )?digraph\b|subgraph\b|node\b|edge\b|graph\b|\w+ ?=|//|#)`)

// other reads a line that begins with no state.
func (r *reader) other(line []byte) error {
	switch {
	case line[0] == '}' || bytes.HasPrefix(line, []byte("{rank")):
		r.over, r.g.Cut = true, false
	case r.ids.prints.n == 0 && (line[0] == '"' || bytes.Contains(line, []byte("shape=record"))):
		return ErrLiveness
	case r.ids.prints.n == 0 && bytes.HasPrefix(line, []byte("digraph")) && bytes.Contains(line, []byte(`[label="`)):
		return errTraceGraph
	case !layoutLine.Match(line[:min(len(line), 100)]):
		r.skip(r.number)
	}
	return nil
}

// skip counts a line that is neither a state nor an edge.
func (r *reader) skip(number int) {
	const maxRemembered = 10
	if r.g.Skipped++; r.g.Skipped <= maxRemembered {
		r.g.SkippedLines = append(r.g.SkippedLines, number)
	}
}

// number reads the fingerprint of a state. rest is nil if the line begins with something else.
func number(line []byte) (n int64, rest []byte) {
	i := 0
	if len(line) > 0 && line[0] == '-' {
		i++
	}
	from := i
	for ; i < len(line) && line[i] >= '0' && line[i] <= '9'; i++ {
		n = n*10 + int64(line[i]-'0')
	}
	if i == from {
		return 0, nil
	}
	if from > 0 {
		n = -n
	}
	return n, line[i:]
}

// add returns the number of a state.
func (r *reader) add(print int64) int {
	n := r.ids.of(print)
	if n == r.g.whole.n {
		r.g.whole.add(false)
		r.g.starts.add(0)
		for range r.g.Vars {
			r.g.cells.add(0)
		}
	}
	return n
}

func (r *reader) edge(print int64, rest []byte) {
	target, rest := number(rest)
	if rest == nil {
		r.skip(r.number)
		return
	}
	if bytes.HasPrefix(rest, []byte(` [style="dashed"`)) { // a stuttering step
		return
	}
	if r.source < 0 || print != r.print {
		r.source, r.print = r.add(print), print
		r.runs.add(run{uint32(r.source), uint32(r.g.edges.n)})
	}
	_, name, _ := bytes.Cut(rest, []byte(`label="`))
	name = name[:closing(name)]
	label, known := r.labels[string(name)]
	if !known {
		label = uint32(len(r.g.Labels))
		r.labels[string(name)] = label
		r.g.Labels = append(r.g.Labels, unescaped(name))
		r.named = r.named || len(name) > 0
	}
	r.g.edges.add(Edge{To: uint32(r.add(target)), Label: label})
}

// closing returns where a text in quotes ends, or the end of the line.
func closing(text []byte) int {
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case '\\':
			i++
		case '"':
			return i
		}
	}
	return len(text)
}

// fits is an error if the rest of the file needs more memory than there is.
func (r *reader) fits() error {
	const soon = 32 << 20 // bytes, after which the rest can be estimated
	if r.limits.Bytes <= 0 {
		return nil
	}
	used := r.g.Bytes() + r.ids.bytes() + r.runs.bytes(8)
	needs := used
	if r.read > soon && r.limits.Size > r.read {
		needs = int64(float64(used) * float64(r.limits.Size) / float64(r.read))
	}
	if needs > r.limits.Bytes {
		return &LargeError{needs, r.limits.Bytes}
	}
	return nil
}

// close lets go of what only reading needs.
func (r *reader) close() (*Graph, error) {
	g := r.g
	switch {
	case g.states == 0:
		return nil, ErrEmpty
	case len(g.First) == 0:
		return nil, errors.New("this graph marks no state as initial with style = filled: open it as TLC writes it with -dump dot,actionlabels FILE")
	}
	for i := range g.values {
		g.values[i].index = nil
	}
	r.ids = numbers{}
	r.settle()
	if g.edges.n > 0 && !r.named {
		g.nameByChanges()
	}
	return g, nil
}
