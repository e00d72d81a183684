package read

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"interleave/engine/internal/input"
	"interleave/engine/recorded/stategraph"
	"interleave/engine/sentences"
)

// stateGraph recognizes the graphs that TLC writes with -dump dot. They are no runs: [Files] passes them on
// as graphs.
var stateGraph = &format{
	is: func(text string) bool { return graphStartOffset(text) >= 0 },
	read: func(context.Context, source) ([]*ParsedTrace, error) {
		return nil, errors.New("this is a state graph, with no run in it: open it by itself, or beside the output that TLC prints")
	},
}

// headSize is the number of bytes in which a file shows what it is.
const headSize = 4000

var graphHead = newLineMarker("digraph DiskGraph", `(?:strict )?digraph DiskGraph`)

// graphStartOffset returns the offset at which a state graph begins, or -1.
func graphStartOffset(text string) int {
	if stategraph.Is(strings.TrimSpace(text)) {
		return 0
	}
	return graphHead.index(text)
}

// isGraph reports whether a file begins with a state graph, after at most a few other lines.
func isGraph(content []byte) bool {
	d := cleanHead(content, headSize)
	return stategraph.Is(strings.TrimSpace(d.decoded)) || detectFormat(d.text) == stateGraph && !isSpec(d.decoded)
}

// readGraph reads the state graph in a cleaned text.
func readGraph(ctx context.Context, text string, e edition) (*stategraph.Graph, error) {
	start := graphStartOffset(text)
	before := strings.Repeat("\n", lineNumberAt(text, start)-1) // keeps the numbers of the lines
	// A graph of TLC takes a fraction of its file, so only a crafted one meets this limit.
	limits := stategraph.Limits{Bytes: 64<<20 + 4*int64(len(text)), KeepsRefused: e >= allEdgesEdition}
	return stategraph.Read(ctx, io.MultiReader(strings.NewReader(before), strings.NewReader(text[start:])), limits)
}

// LargeFile reads a file for [Options.Large]. If it is a state graph with more than [MaxText] bytes,
// packed or not, it parses it on the way and returns the graph in place of the content.
func LargeFile(ctx context.Context, r io.Reader, limits stategraph.Limits) (content []byte, graph *stategraph.Graph, err error) {
	content, err = io.ReadAll(io.LimitReader(input.WithContext(ctx, r), MaxText+1))
	if err != nil || !isGraph(content) {
		return content, nil, err
	}
	if len(content) <= MaxText && !unpacksBeyondLimit(ctx, content) {
		return content, nil, nil
	}
	if input.IsPacked(content) {
		limits.Size = 0 // it says nothing about the text
	}
	text, err := input.Open(ctx, io.MultiReader(bytes.NewReader(content), r), 0)
	if err != nil {
		return nil, nil, err
	}
	if first, _, err := text.ReadRune(); err == nil && first != '\ufeff' {
		_ = text.UnreadRune() // it cannot fail after ReadRune
	}
	graph, err = stategraph.Read(ctx, text, limits)
	return nil, graph, err
}

func unpacksBeyondLimit(ctx context.Context, content []byte) bool {
	if !input.IsPacked(content) {
		return false
	}
	text, err := input.Open(ctx, bytes.NewReader(content), MaxText)
	if err == nil {
		_, err = io.Copy(io.Discard, text)
	}
	return errors.Is(err, input.ErrTooLarge)
}

// warnOfRefusedSteps says what has become of the edges that TLC writes with -dump dot,constrained.
func (c *fileCollection) warnOfRefusedSteps(g GraphFile) {
	if g.Graph.Refused == 0 {
		return
	}
	steps := sentences.Count(g.Graph.Refused, "step", "steps")
	warning := fmt.Sprintf("TLC refused %s in %s, because a guard or a constraint was false.", steps, cmp.Or(g.Name, "the state graph"))
	if c.edition >= allEdgesEdition {
		warning += " Such steps are shown all the same, because the stored trace needs them."
	} else {
		warning += " Such steps are left out."
	}
	c.warnings = append(c.warnings, warning)
}

// SkippedLinesWarning returns a warning about the lines of a graph's file that were not understood, or nil.
func SkippedLinesWarning(g *stategraph.Graph, file string) []string {
	skipped := problemList{count: g.Skipped}
	for _, line := range g.SkippedLines[:min(len(g.SkippedLines), maxListed)] {
		skipped.first = append(skipped.first, strconv.Itoa(line))
	}
	return skipped.leftOutWarning("neither a state nor a step of " + file)
}

// leftOutAround returns the notices about the lines before and after the graph of a source. [SkippedLinesWarning] has
// those inside it.
func (s source) leftOutAround(g *stategraph.Graph) []string {
	s.lines = &ledger{document: s.document}
	first := s.lines.lineAt(graphStartOffset(s.text))
	last := g.NextLine - 1
	if g.NextLine == 0 {
		last = s.lines.lineAt(len(s.text))
	}
	s.lines.enter(first, last, used)
	return s.leftOut("the graph", stateGraph)
}
