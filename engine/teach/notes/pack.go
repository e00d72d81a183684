package notes

import (
	"bytes"
	"compress/zlib"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/big"
	"strconv"
	"strings"
)

// Limits of a walkthrough.
const (
	MaxLink   = 8000    // characters of a whole link, which proxies accept
	MaxNotes  = 99      // as many as an address has chapters
	MaxBytes  = 1 << 17 // of its JSON
	maxPacked = MaxBytes * 3 / 2
)

// version is that of the format. Later releases must still read every earlier one.
//
//	1.LENGTH.DIGITS
//
// DIGITS are LENGTH digits of base 62 (0-9, a-z, A-Z), which no chat or wiki takes for markup. The
// bytes of that number, the highest first, are the JSON of a [Draft], compressed with zlib.
const version = 1

const base = 62

// Errors of [Unpack].
var (
	ErrCut     = errors.New("the end of this link is missing")
	ErrDamaged = errors.New("this link was changed on its way, so its notes cannot be read")
	ErrNewer   = errors.New("a newer version of Interleave made this link")
)

// ErrTooLarge is the error for notes beyond [MaxNotes] or [MaxBytes].
var ErrTooLarge = fmt.Errorf("a walkthrough has at most %d notes and %d KiB", MaxNotes, MaxBytes>>10)

// Pack returns a draft as a part of a link.
func (d Draft) Pack() (string, error) {
	var text, packed bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(d); err != nil {
		return "", err
	}
	switch {
	case len(d.Notes) == 0:
		return "", errors.New("a walkthrough needs a note")
	case len(d.Notes) > MaxNotes || text.Len() > MaxBytes:
		return "", ErrTooLarge
	}
	w, _ := zlib.NewWriterLevel(&packed, zlib.BestCompression) // the level exists
	_, err := text.WriteTo(w)
	digits := ""
	if err = errors.Join(err, w.Close()); err == nil {
		digits = new(big.Int).SetBytes(packed.Bytes()).Text(base)
	}
	return fmt.Sprintf("%d.%d.%s", version, len(digits), digits), err
}

// Unpack reads what Pack has written. It ignores characters after the declared length, such as the full stop of a
// sentence around the link. whole is packed without those characters.
func Unpack(packed string) (d Draft, whole string, err error) {
	head, digits, err := splitPacked(packed)
	if err != nil {
		return d, "", err
	}
	number, ok := new(big.Int).SetString(digits, base)
	if !ok || number.Sign() <= 0 || digits[0] == '+' {
		return d, "", ErrDamaged
	}
	r, err := zlib.NewReader(bytes.NewReader(number.Bytes()))
	if err != nil {
		return d, "", ErrDamaged
	}
	text, err := io.ReadAll(io.LimitReader(r, MaxBytes+1))
	switch {
	case len(text) > MaxBytes:
		return d, "", ErrTooLarge
	case err != nil:
		return d, "", ErrDamaged
	}
	if d, err = Decode(text); err == nil && len(d.Notes) == 0 {
		err = ErrDamaged
	}
	return d, head + digits, err
}

// splitPacked checks the version and the length, and returns the digits and what precedes them.
func splitPacked(packed string) (head, digits string, err error) {
	parts := strings.SplitN(packed, ".", 3)
	if v, err := strconv.Atoi(parts[0]); err == nil && v > version {
		return "", "", ErrNewer
	} else if packed != "" && parts[0] != strconv.Itoa(version) {
		return "", "", ErrDamaged
	}
	if len(parts) < 3 {
		return "", "", ErrCut
	}
	length, err := strconv.Atoi(parts[1])
	switch {
	case err != nil || length < 1 || parts[1] != strconv.Itoa(length):
		return "", "", ErrDamaged
	case length > maxPacked:
		return "", "", ErrTooLarge
	case len(parts[2]) < length:
		return "", "", fmt.Errorf("%w: its notes had %d characters, and now have %d", ErrCut, length, len(parts[2]))
	}
	return parts[0] + "." + parts[1] + ".", parts[2][:length], nil
}

// Decode reads the JSON of a draft.
func Decode(text []byte) (d Draft, err error) {
	if json.Unmarshal(text, &d) != nil {
		return Draft{}, ErrDamaged
	}
	if len(d.Notes) > MaxNotes {
		return Draft{}, ErrTooLarge
	}
	return d, nil
}
