package export

import (
	"bytes"
	"encoding/binary"
	"errors"
	"unicode/utf16"
	"unicode/utf8"
)

// decodeText returns a text as UTF-8. It converts UTF-16 with a byte order mark, which shells on
// Windows write, and refuses other encodings.
func decodeText(text []byte) (string, error) {
	var order binary.ByteOrder
	switch {
	case bytes.HasPrefix(text, []byte{0xff, 0xfe}):
		order = binary.LittleEndian
	case bytes.HasPrefix(text, []byte{0xfe, 0xff}):
		order = binary.BigEndian
	case bytes.IndexByte(text, 0) >= 0 || !utf8.Valid(text):
		return "", errors.New("it is no text in UTF-8: save it as UTF-8")
	default:
		return string(text), nil
	}
	if len(text)%2 == 1 {
		return "", errors.New("it is UTF-16 that is cut within a character: save it as UTF-8")
	}
	units := make([]uint16, 0, len(text)/2)
	for i := 2; i < len(text); i += 2 {
		units = append(units, order.Uint16(text[i:]))
	}
	return string(utf16.Decode(units)), nil
}
