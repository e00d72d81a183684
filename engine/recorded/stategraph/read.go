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
	ErrDrawing    = errors.New("this graph has no states of a model: open what TLC writes with -dump dot,actionlabels FILE")
	ErrTraceGraph = errors.New("this graph of -dumpTrace dot does not name its variables: open what TLC prints, or run it again with -dumpTrace json FILE")
)

// LargeError is the error about a graph that needs more memory than there is.
type LargeError struct{ Needs, Most int64 }

func (e *LargeError) Error() string {
	return fmt.Sprintf("this state graph needs about %s of memory, and %s are free: make the constants of the model smaller, and run TLC again", formatBytes(e.Needs), formatBytes(e.Most))
}

func formatBytes(bytes int64) string {
	if bytes < 10<<30 {
		return fmt.Sprintf("%d MiB", max(1, bytes>>20))
	}
	return fmt.Sprintf("%d GiB", bytes>>30)
}

// Limits say what a graph may take. The zero value has no limit.
type Limits struct {
	Size  int64 // of the file in bytes; 0: unknown
	Bytes int64 // of memory while the file is read; 0: no limit

	// KeepsRefused takes the edges that TLC has marked as refused for steps. A stored trace may need them.
	KeepsRefused bool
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
	firstBuffer  = 1 << 16
	maxLineBytes = 256 << 20 // bytes: a longer line is no state
)

// Read reads a graph to its end, or to where the file was cut. It stops with the error of ctx when ctx is done.
func Read(ctx context.Context, from io.Reader, limits Limits) (*Graph, error) {
	r := &reader{g: &Graph{Cut: true}, limits: limits, labels: map[string]uint32{}, source: -1}
	sum := sha256.New()
	lines := bufio.NewScanner(input.WithContext(ctx, from))
	lines.Buffer(make([]byte, firstBuffer), maxLineBytes)
	lines.Split(splitWholeLines)
	for r.g.NextLine == 0 && lines.Scan() {
		chunk := lines.Bytes()
		if r.isPastStates {
			r.skipLayout(chunk)
			continue
		}
		n, err := r.readLines(chunk)
		if err != nil {
			return nil, r.explain(err)
		}
		sum.Write(chunk[:n])
		r.skipLayout(chunk[n:])
		r.bytesRead += int64(n)
		if err := r.checkMemory(); err != nil {
			return nil, err
		}
	}
	if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		return nil, fmt.Errorf("a line of this state graph has more than %d MiB: this is no file of TLC", maxLineBytes>>20)
	} else if err != nil {
		return nil, err
	}
	r.g.sum = sum.Sum(nil)
	g, err := r.finishGraph()
	if err != nil {
		return nil, r.explain(err)
	}
	return g, nil
}

// explain returns [ErrDrawing] in place of an error that would blame TLC for another graph, such as a sketch or a graph
// of action coverage.
func (r *reader) explain(err error) error {
	if r.isOfTLC || len(r.g.First) > 0 {
		return err
	}
	return ErrDrawing
}

// splitWholeLines returns all whole lines of the buffer as one token, which is faster than a token
// for each.
func splitWholeLines(data []byte, atEOF bool) (advance int, token []byte, err error) {
	if atEOF && len(data) > 0 {
		return len(data), data, nil
	}
	if bytes.IndexByte(data, '\n') < 0 { // in a long line, this is many times faster than to look from the end
		return 0, nil, nil
	}
	n := bytes.LastIndexByte(data, '\n') + 1
	return n, data[:n], nil
}

// reader reads a graph line by line.
type reader struct {
	g            *Graph
	limits       Limits
	bytesRead    int64 // bytes
	lineNumber   int   // of the line
	isOfTLC      bool  // the graph begins as those that TLC writes with states
	isPastStates bool  // the rest of the file has no state

	ids               stateNumbers
	prefixes          [][]byte // what stands in front of each variable's value
	labels            map[string]uint32
	hasEdgeLabels     bool               // an edge has had a label
	source            int                // state of the last edge; -1: there was none
	sourceFingerprint int64              // its fingerprint
	runs              blockList[edgeRun] // edges as they stand in the file
	held              heldEdge

	// Older versions of TLC write a state over several lines, and mail programs wrap lines.
	pending     []byte
	pendingLine int
	inQuotes    bool
}

// edgeRun marks where consecutive edges of one state begin.
type edgeRun struct{ state, first uint32 }

func (r *reader) readStatement(line []byte) error {
	print, rest := cutFingerprint(line)
	if rest == nil {
		return r.readOtherLine(line)
	}
	rest = bytes.TrimLeft(rest, " ")
	if target, ok := bytes.CutPrefix(rest, []byte("->")); ok {
		r.readEdge(print, bytes.TrimLeft(target, " "))
		return nil
	}
	attributes, label, ok := bytes.Cut(rest, []byte(`label="`))
	if !ok || len(attributes) == 0 || attributes[0] != '[' {
		r.skipLine(r.lineNumber)
		return nil
	}
	if r.dropRefusedStep(print, rest) {
		return nil
	}
	r.addHeldEdge()
	return r.readState(print, attributes, label)
}

// layoutLine matches the lines of a graph that say only how it is drawn.
var layoutLine = regexp.MustCompile(`^(?:(?:strict )?digraph\b|subgraph\b|node\b|edge\b|graph\b|(?:nodesep|ranksep|rankdir|color|label|style) ?=)`)

// closingLine matches the lines that TLC writes after the states and edges: their ranks, and a legend.
var closingLine = regexp.MustCompile(`^(?:\{rank|\}+$|subgraph cluster_legend|node \[|.* \[label=".*",\s*fillcolor=\d+\]$)`)

// skipLayout reads the lines after the states and edges, up to one that is no part of the graph.
func (r *reader) skipLayout(text []byte) {
	for line := range bytes.Lines(text) {
		r.lineNumber++
		line = bytes.TrimSpace(line)
		if len(line) > 0 && !closingLine.Match(line[:min(len(line), 1000)]) {
			r.g.NextLine = r.lineNumber
			return
		}
	}
}

// traceGraphHead matches the beginning of what TLC writes with -dumpTrace dot, up to the first fingerprint.
var traceGraphHead = regexp.MustCompile(`^digraph MyGraph \{\s*-?\d+\[label="`)

// readOtherLine reads a line that begins with no state.
func (r *reader) readOtherLine(line []byte) error {
	switch {
	case line[0] == '}' || bytes.HasPrefix(line, []byte("{rank")):
		r.isPastStates = true
		r.g.Cut = false
		if line[0] == '}' && !closingLine.Match(line) { // the next file begins in this line
			r.g.NextLine = r.lineNumber
		}
	case r.ids.fingerprints.n == 0 && (line[0] == '"' || bytes.Contains(line, []byte("shape=record"))):
		return ErrLiveness
	case r.ids.fingerprints.n == 0 && traceGraphHead.Match(line):
		r.isOfTLC = true
		return ErrTraceGraph
	case bytes.HasPrefix(bytes.TrimPrefix(line, []byte("strict ")), []byte("digraph DiskGraph")):
		r.isOfTLC = true
	case !layoutLine.Match(line[:min(len(line), 100)]):
		r.skipLine(r.lineNumber)
	}
	return nil
}

// skipLine counts a line that is neither a state nor an edge.
func (r *reader) skipLine(number int) {
	const maxRemembered = 10
	r.g.Skipped++
	if r.g.Skipped <= maxRemembered {
		r.g.SkippedLines = append(r.g.SkippedLines, number)
	}
}

// cutFingerprint reads the fingerprint of a state. rest is nil if the line begins with something
// else.
func cutFingerprint(line []byte) (n int64, rest []byte) {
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

// ensureState returns the number of the state with a fingerprint, and adds that state without
// values if it is new.
func (r *reader) ensureState(print int64) int {
	n := r.ids.numberOf(print)
	if n == r.g.whole.n {
		r.g.whole.add(false)
		r.g.starts.add(0)
		for range r.g.Vars {
			r.g.cells.add(0)
		}
	}
	return n
}

// indexOfClosingQuote returns the offset of the first quote that is not escaped, or the length of
// the text.
func indexOfClosingQuote(text []byte) int {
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

// checkMemory returns an error if the graph needs more memory than its limit. In a large file it
// estimates that from the part that has been read.
func (r *reader) checkMemory() error {
	const soon = 32 << 20 // bytes, after which the rest can be estimated
	if r.limits.Bytes <= 0 {
		return nil
	}
	used := r.g.Bytes() + r.ids.memorySize() + r.runs.memorySize(8)
	needs := used
	if r.bytesRead > soon && r.limits.Size > r.bytesRead {
		needs = int64(float64(used) * float64(r.limits.Size) / float64(r.bytesRead))
	}
	if needs > r.limits.Bytes {
		return &LargeError{needs, r.limits.Bytes}
	}
	return nil
}

// finishGraph checks the graph, groups its edges, and frees what only reading needs.
func (r *reader) finishGraph() (*Graph, error) {
	g := r.g
	r.addHeldEdge()
	switch {
	case g.states == 0:
		return nil, ErrEmpty
	case len(g.First) == 0:
		return nil, errors.New("this graph marks no state as initial with style = filled: open it as TLC writes it with -dump dot,actionlabels FILE")
	}
	for i := range g.values {
		g.values[i].index = nil
	}
	r.ids = stateNumbers{}
	r.groupEdgesByState()
	if g.edges.n > 0 && !r.hasEdgeLabels {
		g.labelEdgesByChangedVariables()
	}
	return g, nil
}
