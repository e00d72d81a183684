package logs

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"strings"

	"interleave/engine/internal/input"
)

// openText returns the text of a file in UTF-8, without compression. limit is as for [input.Open].
func openText(ctx context.Context, in io.Reader, limit int64) (io.Reader, error) {
	const headSize = 256
	text, err := input.Open(ctx, in, limit)
	if err != nil {
		return nil, err
	}
	text = bufio.NewReader(&holeShortener{r: text})
	head, _ := text.Peek(headSize) // reading meets the error again
	// Truncating a log that is still open leaves zero bytes at its beginning.
	if rest := bytes.TrimLeft(head, "\x00"); bytes.IndexByte(rest, 0) >= 0 || len(rest) == 0 && len(head) > 0 {
		return nil, fmt.Errorf("%w: give the log as Ozone writes it", input.ErrBinary)
	}
	return text, nil
}

// hole is what a holeShortener leaves of a long run of zero bytes.
var hole = strings.Repeat("\x00", 16)

// A holeShortener shortens each run of zero bytes, so that the line behind it is not too long.
type holeShortener struct {
	r     io.Reader
	zeros int // at the end of what was read
}

func (s *holeShortener) Read(p []byte) (kept int, err error) {
	for kept == 0 && err == nil && len(p) > 0 {
		var n int
		if n, err = s.r.Read(p); n > 0 && bytes.IndexByte(p[:n], 0) < 0 {
			s.zeros = 0
			return n, err
		}
		for _, c := range p[:n] {
			s.zeros++
			if c != 0 {
				s.zeros = 0
			}
			if s.zeros <= len(hole) {
				p[kept] = c
				kept++
			}
		}
	}
	return kept, err
}

const (
	maxLineBytes = 32 << 10 // bytes of a line that are read; the rest of it is left out
	buffer       = 128 << 10
)

// A lineScanner scans lines that end with CR, LF or both. It cuts a line after maxLineBytes.
//
// bufio.Reader.ReadLine does not end a line at a lone CR, so it would cut such a log after its first lines.
type lineScanner struct {
	*bufio.Scanner
	isOpen bool // the last token is a piece of a line that goes on
}

func newLineScanner(in io.Reader) *lineScanner {
	s := &lineScanner{Scanner: bufio.NewScanner(in)}
	s.Buffer(make([]byte, buffer), buffer)
	s.Split(s.splitPiece)
	return s
}

// Scan advances to the next line, past the rest of a line that was too long.
func (s *lineScanner) Scan() bool {
	for s.isOpen {
		if !s.Scanner.Scan() {
			return false
		}
	}
	return s.Scanner.Scan()
}

// splitPiece returns the next line, or the next piece of a long one. It returns a token whenever it advances: without
// one, a Scanner that has seen the end of its input stops, although it still holds lines.
func (s *lineScanner) splitPiece(data []byte, atEOF bool) (advance int, token []byte, err error) {
	end := bytes.IndexAny(data, "\r\n")
	isLastCR := end >= 0 && end == len(data)-1 && data[end] == '\r' // an LF may follow
	switch {
	case end >= 0 && (!isLastCR || atEOF):
		advance = end + 1
		if bytes.HasPrefix(data[end:], []byte("\r\n")) {
			advance++
		}
	case len(data) == 0, len(data) <= maxLineBytes && !atEOF:
		return 0, nil, nil
	default:
		end = min(len(data), maxLineBytes)
		advance = end
	}
	s.isOpen = advance == end
	return advance, data[:min(end, maxLineBytes)], nil
}
