package export

import (
	"bytes"
	"errors"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// decodeText returns a text as UTF-8. It converts UTF-16 with a byte order mark, which shells on
// Windows write, and refuses other encodings.
func decodeText(text []byte) (string, error) {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), text)
	if err != nil || bytes.IndexByte(text, 0) >= 0 || !utf8.Valid(text) {
		return "", errors.New("it is no text in UTF-8: save it as UTF-8")
	}
	return string(text), nil
}
