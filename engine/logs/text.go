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

// newLineScanner returns a scanner of lines that end with CR, LF or both. It cuts a line after
// maxLineBytes.
func newLineScanner(in io.Reader) *bufio.Scanner {
	s := bufio.NewScanner(in)
	s.Buffer(make([]byte, buffer), buffer)
	cut := false // the line is too long, and its beginning was returned
	s.Split(func(data []byte, last bool) (int, []byte, error) {
		n := bytes.IndexAny(data, "\r\n")
		open := n < 0 || data[n] == '\r' && n+1 == len(data) // a \n can follow
		canReadMore := !last && len(data) < maxLineBytes
		if len(data) == 0 || (open && canReadMore) {
			return 0, nil, nil
		}
		line := data
		next := len(data)
		if n >= 0 {
			line = data[:n]
			next = n + 1
			if next < len(data) && string(data[n:next+1]) == "\r\n" {
				next++
			}
		}
		wasCut := cut
		cut = n < 0 && !last
		if wasCut { // this is the rest of a line that was too long
			return next, nil, nil
		}
		return next, line[:min(len(line), maxLineBytes)], nil
	})
	return s
}
