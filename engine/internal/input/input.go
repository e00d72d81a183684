// Package input turns the bytes of a file into a stream of text, for the readers of traces, state
// graphs and logs. It bounds the work that a small compressed file can cause.
package input

import (
	"bufio"
	"bytes"
	"compress/bzip2"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
)

// maxLayers is the largest number of times that a file may be compressed.
const maxLayers = 4

// ErrTooLarge means that a layer of a file unpacks to more than the limit given to [Open].
var ErrTooLarge = errors.New("it unpacks to more than the limit")

// ErrDamaged is in the error for a file that ends too early or fails its checksum.
var ErrDamaged = errors.New("damaged: copy the file again")

// ErrPacked is in the error for a file that is packed in a way that this package does not read.
var ErrPacked = errors.New("unpack it first")

// ErrBinary is in the error of a reader for a file that is no text.
var ErrBinary = errors.New("it has bytes that are no text")

// compressions are recognized by their first bytes. Those without a reader are named in an error.
var compressions = []struct {
	magic, name string
	unpack      func(io.Reader) (io.Reader, error)
}{
	{"\x1f\x8b", "gzip", func(r io.Reader) (io.Reader, error) { return gzip.NewReader(r) }},
	{"BZh", "bzip2", func(r io.Reader) (io.Reader, error) { return bzip2.NewReader(r), nil }},
	{"PK\x03\x04", "zip", nil},
	{"\xfd7zXZ\x00", "xz", nil},
	{"\x28\xb5\x2f\xfd", "zstd", nil},
	{"7z\xbc\xaf", "7z", nil},
}

// A tar archive has its magic word inside the first header.
const (
	tarMagic  = "ustar"
	tarOffset = 257
)

// Open returns the content of a file without compression, and UTF-16 as UTF-8. Reading fails with
// the error of ctx when ctx is done, and with [ErrTooLarge] when any layer has more than limit
// bytes. A limit of 0 means none. The other errors are clauses about "it", the file.
func Open(ctx context.Context, r io.Reader, limit int64) (*bufio.Reader, error) {
	content, head, err := unpackAllLayers(r, func(layer io.Reader) io.Reader {
		return &guardedReader{ctx: ctx, r: layer, read: new(int64), limit: limit}
	})
	switch {
	case err != nil:
		return nil, err
	case isTar(head):
		return nil, fmt.Errorf("it is a tar archive: %w", ErrPacked)
	}
	return decodeUTF16(content, head), nil
}

// unpackAllLayers returns the content of a file without compression, and its first bytes. Each
// layer is read through guard.
func unpackAllLayers(r io.Reader, guard func(io.Reader) io.Reader) (*bufio.Reader, []byte, error) {
	for layers := 0; ; layers++ {
		layer := bufio.NewReaderSize(guard(r), 1<<16)
		head, err := layer.Peek(tarOffset + len(tarMagic))
		if err != nil && !errors.Is(err, io.EOF) {
			return nil, nil, Explain(err)
		}
		if isTar(head) {
			return layer, head, nil
		}
		if r, err = unpackOneLayer(layer, head); err != nil {
			return nil, nil, err
		}
		if r == nil {
			return layer, head, nil
		}
		if layers == maxLayers {
			return nil, nil, fmt.Errorf("it is compressed more than %d times: %w", maxLayers, ErrPacked)
		}
	}
}

func isTar(head []byte) bool { return len(head) > tarOffset && string(head[tarOffset:]) == tarMagic }

// IsPacked reports whether content begins like a compressed file.
func IsPacked(content []byte) bool {
	for _, c := range compressions {
		if bytes.HasPrefix(content, []byte(c.magic)) {
			return true
		}
	}
	return false
}

// Explain rewrites an error of reading as a clause about "it", the file. It keeps [ErrTooLarge]
// and the errors of a context.
func Explain(err error) error {
	if errors.Is(err, ErrTooLarge) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	return fmt.Errorf("it ends too early, or is %w", ErrDamaged)
}

// unpackOneLayer returns the content of a compressed stream, or nil if the stream is not
// compressed.
func unpackOneLayer(r io.Reader, head []byte) (io.Reader, error) {
	for _, c := range compressions {
		if !bytes.HasPrefix(head, []byte(c.magic)) {
			continue
		}
		if c.unpack == nil {
			return nil, fmt.Errorf("it is packed with %s: %w", c.name, ErrPacked)
		}
		inner, err := c.unpack(r)
		if err != nil {
			return nil, fmt.Errorf("its %s data is %w", c.name, ErrDamaged)
		}
		return inner, nil
	}
	return nil, nil
}

// WithContext returns a reader that fails with the error of ctx when ctx is done.
func WithContext(ctx context.Context, r io.Reader) io.Reader {
	return &guardedReader{ctx: ctx, r: r, read: new(int64)}
}

// A guardedReader fails once its context has ended, or once more bytes than its limit have been
// read.
type guardedReader struct {
	ctx   context.Context
	r     io.Reader
	read  *int64 // several readers may share it
	limit int64
	err   error // is repeated, because a bufio.Reader reports an error only once
}

func (g *guardedReader) Read(p []byte) (int, error) {
	const chunk = 1 << 20 // bytes between two looks at the context
	if err := g.ctx.Err(); err != nil {
		return 0, err
	}
	if g.err != nil {
		return 0, g.err
	}
	var n int
	n, g.err = g.r.Read(p[:min(len(p), chunk)])
	*g.read += int64(n)
	if g.limit > 0 && *g.read > g.limit {
		g.err = ErrTooLarge
	}
	return n, g.err
}
