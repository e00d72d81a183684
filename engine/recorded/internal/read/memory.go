package read

import (
	"bytes"
	"context"
	"io"

	"interleave/engine/internal/input"
	"interleave/engine/recorded/stategraph"
)

// Memory is the number of bytes that files take while they are read, and afterwards as a scenario.
type Memory struct{ Reading, Kept int64 }

// These are upper bounds from measurements. TestEstimateMemory compares them with the readers.
// Those for reading leave room for garbage that is not collected yet.
var (
	perFile        = Memory{256 << 10, 64 << 10}
	perByte        = Memory{6, 2}
	perTextValue   = Memory{190, 110}
	perJSONValue   = Memory{300, 130} // JSON is decoded first, and then converted
	perLine        = Memory{550, 550} // per line or JSON object: either may be a state with its own event
	perGraphByte   = Memory{4, 2}
	perGraphLine   = Memory{2400, 1400}
	perCachedByte  = Memory{1, 1}
	perFilledValue = Memory{200, 110}
)

// maxCostlyGraphLines limits how many lines of a state graph are charged perGraphLine, the cost of a new event.
// perGraphByte covers the other lines.
const maxCostlyGraphLines = 1 << 16

// Limits of what may be cached about the edges of state graphs, in bytes.
const (
	maxCacheBytes     = 8 << 20
	cacheBytesPerEdge = 4 << 10
)

// CacheLimit returns how many bytes [EstimateMemory] allows for a cache about the edges of the graphs.
func (in *Input) CacheLimit() (bytes int) {
	var edges []stategraph.Edge
	for _, g := range in.Graphs {
		for state := 0; state < g.Graph.Bound() && bytes < maxCacheBytes; state++ {
			edges = g.Graph.Edges(state, edges[:0])
			bytes = min(maxCacheBytes, bytes+len(edges)*cacheBytesPerEdge)
		}
	}
	return bytes
}

func (m *Memory) add(each Memory, n int) {
	m.Reading += each.Reading * int64(n)
	m.Kept += each.Kept * int64(n)
}

// EstimateMemory returns an upper bound of what files and their scenario take, without parsing the files.
// It leaves out what is asked for through [Options.CheckMemory]. It may stop counting when Reading
// exceeds limit, and its only error is that of ctx.
//
// The memory follows the number of values more than that of bytes: "0," becomes 72 bytes.
func EstimateMemory(ctx context.Context, files []File, limit int64) (m Memory, err error) {
	for _, f := range files {
		if m.Reading > limit {
			break
		}
		var text textCounts
		if r, err := input.Open(ctx, bytes.NewReader(f.Content), MaxText); err == nil {
			_, _ = io.Copy(&text, r) // the reader will stop at the same error, and explain it
		}
		m.add(perFile, 1)
		size := max(len(f.Content), text.size)
		lines := max(text.counts['\n'], text.counts['\r'])
		switch {
		case isGraph(f.Content): // only a sample of its states is parsed
			m.add(perGraphByte, size)
			m.add(perGraphLine, min(lines, maxCostlyGraphLines))
			m.add(perTextValue, min(text.values, 2*maxSampledStates*text.widest))
			m.add(perCachedByte, min(lines, maxCacheBytes/cacheBytesPerEdge)*cacheBytesPerEdge)
		case text.isJSON:
			m.add(perByte, size)
			m.add(perJSONValue, text.values)
			m.add(perLine, lines+text.counts['{'])
		default:
			m.add(perByte, size)
			m.add(perTextValue, text.values)
			m.add(perLine, lines)
		}
	}
	return m, ctx.Err()
}

// textCounts counts the bytes of a text that is written to it.
type textCounts struct {
	counts   [256]int
	size     int
	values   int  // punctuation that precedes a value or a key, which estimates the number of values
	inLine   int  // the same, in the current line
	widest   int  // the same, in the line with the most
	isJSON   bool // it has a colon after a quote, as a JSON key does
	previous byte // the last one that is no white space
}

func (c *textCounts) Write(text []byte) (int, error) {
	for _, b := range text {
		c.counts[b]++
		switch b {
		case ',', '[', '{', '(', '<', ':', '=', '|', '@':
			c.values++
			c.inLine++
			c.widest = max(c.widest, c.inLine)
			endsQuotedKey := b == ':' && c.previous == '"'
			if endsQuotedKey && c.counts['{'] > 0 {
				c.isJSON = true
			}
		case '\n':
			c.inLine = 0
		}
		if b > ' ' {
			c.previous = b
		}
	}
	c.size += len(text)
	return len(text), nil
}

// reserveMemoryForValues asks the memory check, if there is one, for room for a number of values,
// and returns its error.
func (o readOptions) reserveMemoryForValues(values int) error {
	if o.checkMemory == nil || values <= 0 {
		return nil
	}
	var more Memory
	more.add(perFilledValue, values)
	return o.checkMemory(more)
}

// countMissingValues returns how many values must be filled in to give every state every variable.
// It returns 0 for a trace that checkSize refuses anyway.
func (r *ParsedTrace) countMissingValues(o readOptions) int {
	names := map[string]bool{}
	given := 0
	for _, s := range r.States {
		given += len(s.Vars)
		for _, v := range s.Vars {
			names[v.Name] = true
		}
	}
	if o.checkSize(len(r.States), len(names)) != nil {
		return 0
	}
	return len(r.States)*len(names) - given
}
