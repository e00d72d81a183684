package input

import (
	"bufio"
	"errors"
	"io"
	"unicode/utf16"
	"unicode/utf8"
)

// decode converts UTF-16, which PowerShell writes, to UTF-8. Without a byte order mark, the zero
// byte of the first character tells the order.
func decode(r *bufio.Reader, head []byte) *bufio.Reader {
	switch {
	case len(head) < 2:
		return r
	case head[0] == 0xff && head[1] == 0xfe, head[0] != 0 && head[1] == 0:
		return bufio.NewReader(&utf16Reader{r: r})
	case head[0] == 0xfe && head[1] == 0xff, head[0] == 0 && head[1] != 0:
		return bufio.NewReader(&utf16Reader{r: r, bigEndian: true})
	}
	return r
}

type utf16Reader struct {
	r         *bufio.Reader
	bigEndian bool
	decoded   []byte
	err       error
}

// unit returns the next code unit. Half a unit at the end is no text.
func (u *utf16Reader) unit() (rune, error) {
	low, err1 := u.r.ReadByte()
	high, err2 := u.r.ReadByte()
	if u.bigEndian {
		low, high = high, low
	}
	return rune(high)<<8 | rune(low), errors.Join(err1, err2)
}

func (u *utf16Reader) Read(p []byte) (int, error) {
	for len(u.decoded) < len(p) && u.err == nil {
		var r rune
		if r, u.err = u.unit(); u.err != nil {
			break
		}
		if utf16.IsSurrogate(r) {
			var second rune
			second, u.err = u.unit()
			r = utf16.DecodeRune(r, second)
		}
		u.decoded = utf8.AppendRune(u.decoded, r)
	}
	n := copy(p, u.decoded)
	u.decoded = u.decoded[:copy(u.decoded, u.decoded[n:])]
	switch {
	case n > 0:
		return n, nil
	case errors.Is(u.err, io.EOF):
		return 0, io.EOF
	}
	return 0, u.err
}
