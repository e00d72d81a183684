package catalog

import (
	"bytes"

	"interleave/engine/recorded"
	"interleave/engine/stategraph"
)

// cost is the memory that files take while they are read, and afterwards as a scenario.
type cost struct{ reading, cached int64 }

// These are upper bounds from measurements, in bytes. TestEstimate compares them with the readers.
// Those for reading leave room for garbage that is not collected yet.
var (
	perFile      = cost{256 << 10, 64 << 10}
	perByte      = cost{6, 2}
	perTextValue = cost{190, 110}
	perJSONValue = cost{300, 130} // JSON is decoded first, and then converted
	perLine      = cost{500, 500} // or JSON object: either may be a state with an event of its own
	perGraphLine = cost{1600, 1300}
)

// maxCostlyGraphLines is how many lines of a state graph may bring a new event. The other lines
// cost less than their bytes.
const maxCostlyGraphLines = 1 << 16

// estimate returns an upper bound of what files cost, without parsing them. The memory follows the
// number of values more than that of bytes: "0," becomes a value of 72 bytes.
func estimate(files []recorded.File) (c cost) {
	for _, f := range files {
		var text census
		recorded.Unpack(&text, f.Content)
		values := 0
		for _, mark := range []byte(",[{(<:=|@") {
			values += text.counts[mark]
		}
		lines := max(text.counts['\n'], text.counts['\r'])
		c.add(perFile, 1)
		c.add(perByte, max(text.size, len(f.Content)))
		head := bytes.TrimLeft(text.head, "\ufeff \t\r\n")
		switch {
		case stategraph.Is(string(head)):
			c.add(perGraphLine, min(lines, maxCostlyGraphLines))
		case text.hasKeys || bytes.IndexAny(head, "{[") == 0:
			c.add(perJSONValue, values)
			c.add(perLine, lines+text.counts['{'])
		default:
			c.add(perTextValue, values)
			c.add(perLine, lines)
		}
	}
	return c
}

// census counts the bytes of a text that is written to it.
type census struct {
	counts  [256]int
	size    int
	head    []byte
	hasKeys bool // of JSON objects
}

func (c *census) Write(p []byte) (int, error) {
	const headSize = 4 << 10
	for _, b := range p {
		c.counts[b]++
	}
	c.size += len(p)
	c.head = append(c.head, p[:min(len(p), headSize-len(c.head))]...)
	c.hasKeys = c.hasKeys || bytes.Contains(p, []byte(`":`))
	return len(p), nil
}

func (c *cost) add(each cost, n int) {
	c.reading += each.reading * int64(n)
	c.cached += each.cached * int64(n)
}
