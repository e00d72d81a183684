package input

import (
	"bufio"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// decodeUTF16 converts UTF-16, which PowerShell writes, to UTF-8. Without a byte order mark, the
// zero byte of the first character tells the order.
func decodeUTF16(r *bufio.Reader, head []byte) *bufio.Reader {
	var order unicode.Endianness
	switch {
	case len(head) < 2:
		return r
	case head[0] == 0xff && head[1] == 0xfe, head[0] != 0 && head[1] == 0:
		order = unicode.LittleEndian
	case head[0] == 0xfe && head[1] == 0xff, head[0] == 0 && head[1] != 0:
		order = unicode.BigEndian
	default:
		return r
	}
	return bufio.NewReader(transform.NewReader(r, wholeUnits{unicode.UTF16(order, unicode.IgnoreBOM).NewDecoder()}))
}

// wholeUnits drops half a code unit at the end of a cut file, which would spoil its last line.
type wholeUnits struct{ transform.Transformer }

func (w wholeUnits) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	if !atEOF {
		return w.Transformer.Transform(dst, src, false)
	}
	if written, read, err = w.Transformer.Transform(dst, src[:len(src)&^1], true); err == nil {
		read = len(src)
	}
	return written, read, err
}
