package store

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/cespare/xxhash/v2"
)

// envelope is a stored value with its checksum and its expiry. It is encoded as:
//
//	1 0000002f 00000000692d6c00 8a1f3c2b55d0e917 l/4k0w2m9 {"address":…
//	│ │        │                │                │         └ body
//	│ │        │                │                └ its key once more
//	│ │        │                └ xxhash64 of all the rest
//	│ │        └ expiry in Unix seconds, 0: never
//	│ └ length of the body in bytes
//	└ version
//
// The expiry is stored only here. buntdb's own expiry would delete the record, and an expired link could then
// not be reported as expired. The key and the length repeat what buntdb writes around the value, so that
// damage to either can be told apart from an unfinished record.
type envelope struct {
	expires int64 // Unix seconds, 0: never
	body    string
	version uint64 // version of the record that was read or is to be replaced, or 0; it is not stored
}

const (
	envelopeVersion = "1"
	sumAt           = 1 + 1 + 8 + 1 + 16 + 1 // where the checksum begins
	headLen         = sumAt + 16 + 1
)

var errDamaged = errors.New("the record is damaged")

// isExpired reports whether the record has expired at the given time.
func (e envelope) isExpired(now time.Time) bool { return e.expires != 0 && now.Unix() >= e.expires }

// encode returns the value to store under a key, with its header and checksum.
func (e envelope) encode(key string) string {
	head := fmt.Sprintf("%s %08x %016x ", envelopeVersion, len(e.body), uint64(e.expires))
	tail := " " + key + " " + e.body
	return head + recordChecksum(head, tail) + tail
}

func recordChecksum(head, tail string) string {
	return fmt.Sprintf("%016x", xxhash.Sum64String(head+tail))
}

// decodeEnvelope parses the value that was found under a key, or returns errDamaged.
func decodeEnvelope(key, value string) (envelope, error) {
	if len(value) < headLen || declaredValueLength(value, key) != len(value) || !strings.HasPrefix(value, envelopeVersion+" ") {
		return envelope{}, errDamaged
	}
	head := value[:sumAt]
	tail := value[sumAt+16:]
	if value[sumAt:sumAt+16] != recordChecksum(head, tail) || !strings.HasPrefix(tail, " "+key+" ") {
		return envelope{}, errDamaged
	}
	expires, err := strconv.ParseInt(head[11:27], 16, 64)
	if err != nil {
		return envelope{}, errDamaged
	}
	return envelope{expires: expires, body: tail[len(key)+2:]}, nil
}

// declaredValueLength returns the length of a whole value according to its header, or -1 if the
// header is malformed.
func declaredValueLength(value, key string) int {
	n, err := strconv.ParseInt(value[2:10], 16, 32)
	if err != nil || n < 0 {
		return -1
	}
	return headLen + len(key) + 1 + int(n)
}
