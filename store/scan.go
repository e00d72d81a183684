package store

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"time"
)

// recordPrefix begins each record: a command of three parts, the first of which is "set". No other command is
// ever written. A body cannot contain the prefix, because JSON escapes line breaks.
const recordPrefix = "*3\r\n$3\r\nset\r\n"

const (
	maxKey   = 64
	maxValue = 1 << 20
)

// errTorn means that the data ends inside a record that is valid up to there.
var errTorn = errors.New("the record is not finished")

// entry is the newest whole record of a key.
type entry struct {
	envelope
	size int64 // in the file
}

// scanResult holds the records of a store's file and the damage that was found in it.
type scanResult struct {
	newest  map[string]entry
	damaged int   // number of damaged records
	torn    int64 // bytes of an unfinished record at the end
	whole   int64 // offset of the end of the last undamaged record
	lost    bool  // the folder had a store, but the file has none of its records
}

// scanRecords parses a whole file. After damage it continues at the next record whose checksum is
// right.
func scanRecords(data []byte) scanResult {
	f := scanResult{newest: map[string]entry{}}
	for at := 0; at < len(data); {
		key, e, n, err := parseRecord(data[at:])
		if err == nil {
			f.newest[key] = entry{e, int64(n)}
			at += n
			f.whole = int64(at)
			continue
		}
		to := findNextRecord(data, at+1)
		stretch := data[at:to]
		// A crash leaves the beginning of a record, or, on some file systems,
		// zeros where it should have been.
		if to == len(data) && (errors.Is(err, errTorn) || isZeroPaddedPartialRecord(stretch)) {
			f.torn = int64(len(stretch))
			return f
		}
		f.damaged += max(1, bytes.Count(stretch, []byte(recordPrefix)))
		f.forgetKeysIn(stretch)
		at = to
	}
	return f
}

// isZeroPaddedPartialRecord reports whether data consists of zeros, or is the beginning of a record
// with zeros in place of the rest.
func isZeroPaddedPartialRecord(data []byte) bool {
	begun := bytes.TrimRight(data, "\x00")
	if len(begun) == 0 {
		return true
	}
	_, _, _, err := parseRecord(begun)
	return len(begun) < len(data) && errors.Is(err, errTorn)
}

// keyPattern matches the keys in a damaged record. A record has its key in two places, before the value and
// inside it, and the pattern matches both.
var keyPattern = regexp.MustCompile(`(?:\r\n|[0-9a-f] )([lr]/[a-z0-9]+|` + schemaKey + `)[ \r]`)

// forgetKeysIn drops the records of all keys that are named in a damaged stretch of the file. The stretch may
// have held newer values for those keys, and an older value must not come back.
func (s *scanResult) forgetKeysIn(stretch []byte) {
	for _, m := range keyPattern.FindAllSubmatch(stretch, -1) {
		delete(s.newest, string(m[1]))
	}
}

// findNextRecord returns the offset of the next whole record, or the length of the data.
func findNextRecord(data []byte, from int) int {
	for {
		i := bytes.Index(data[from:], []byte(recordPrefix))
		if i < 0 {
			return len(data)
		}
		from += i
		if _, _, _, err := parseRecord(data[from:]); err == nil {
			return from
		}
		from++
	}
}

// parseRecord parses the record at the beginning of data, and returns its length as n.
func parseRecord(data []byte) (key string, e envelope, n int, err error) {
	if !bytes.HasPrefix(data, []byte(recordPrefix)) {
		if bytes.HasPrefix([]byte(recordPrefix), data) {
			return "", e, 0, errTorn
		}
		return "", e, 0, errDamaged
	}
	rest := data[len(recordPrefix):]
	name, used, err := parseBulkString(rest, maxKey)
	if !isKeyPrefix(name) {
		err = errDamaged
	}
	if err != nil {
		return "", e, 0, err
	}
	key = string(name)
	rest = rest[used:]
	value, end, err := parseBulkString(rest, maxValue)
	if errors.Is(err, errTorn) && len(value) >= headLen {
		// The length is stored twice. If the two differ, the record only seems to go on beyond the end of the data.
		if declaredValueLength(string(value[:headLen]), key) != declaredBulkLength(rest) {
			err = errDamaged
		}
	}
	if err == nil {
		e, err = decodeEnvelope(key, string(value))
	}
	return key, e, len(recordPrefix) + used + end, err
}

// parseBulkString reads a bulk string: "$LENGTH", CR LF, LENGTH bytes, and CR LF again. n is the number of
// bytes consumed. If the data ends early, it returns errTorn, and text is the part that is present.
func parseBulkString(data []byte, most int) (text []byte, n int, err error) {
	line, rest, ended := bytes.Cut(data, []byte("\r\n"))
	if !ended {
		digits := bytes.TrimSuffix(line, []byte("\r"))
		beginsLikeLength := len(digits) == 0 || digits[0] == '$' && isNumber(digits[1:])
		if len(line) <= 9 && beginsLikeLength {
			return nil, 0, errTorn
		}
		return nil, 0, errDamaged
	}
	length := declaredBulkLength(data)
	switch {
	case length < 0 || length > most:
		return nil, 0, errDamaged
	case len(rest) < length+2:
		return rest[:min(len(rest), length)], 0, errTorn
	case rest[length] != '\r' || rest[length+1] != '\n':
		return nil, 0, errDamaged
	}
	return rest[:length], len(line) + 2 + length + 2, nil
}

// declaredBulkLength returns the length in the first line of a bulk string, or -1 if that line is
// malformed.
func declaredBulkLength(data []byte) int {
	line, _, _ := bytes.Cut(data, []byte("\r\n"))
	digits, ok := bytes.CutPrefix(line, []byte("$"))
	n, err := strconv.Atoi(string(digits))
	if !ok || err != nil || strconv.Itoa(n) != string(digits) {
		return -1
	}
	return n
}

func isNumber(text []byte) bool { return len(bytes.Trim(text, "0123456789")) == 0 }

// isKeyPrefix reports whether a text is a key, or the beginning of one.
func isKeyPrefix(text []byte) bool {
	return len(bytes.Trim(text, "/abcdefghijklmnopqrstuvwxyz0123456789")) == 0
}

// encodeRecord returns a key and its encoded value as they are written to the file.
func encodeRecord(key, value string) []byte {
	return fmt.Appendf(nil, "%s$%d\r\n%s\r\n$%d\r\n%s\r\n", recordPrefix, len(key), key, len(value), value)
}

// liveBytes returns the total size of the newest record of each key.
func (s scanResult) liveBytes() (size int64) {
	for _, e := range s.newest {
		size += e.size
	}
	return size
}

// compactedFile returns the content of a file that has only the newest records, without those that
// are long expired.
func (s scanResult) compactedFile(now time.Time) []byte {
	var file []byte
	for _, key := range slices.Sorted(maps.Keys(s.newest)) {
		if e, ok := s.newest[key].afterCompaction(key, now); ok {
			file = append(file, encodeRecord(key, e.encode(key))...)
		}
	}
	return file
}
