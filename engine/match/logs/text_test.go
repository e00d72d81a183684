package logs

import (
	"bytes"
	"compress/gzip"
	"slices"
	"strings"
	"testing"
)

// A decompressor returns its last bytes together with the end of the file.
func TestLinesAfterALongOneAreRead(t *testing.T) {
	const head = "2026-03-01 12:00:01,123 INFO A: "
	for _, lineEnd := range []string{"\n", "\r\n", "\r"} {
		for size := 30 << 10; size < 300<<10; size += 10 << 10 {
			text := head + "first" + lineEnd + head + strings.Repeat("k", size) + lineEnd + head + "third" + lineEnd + head + "last"
			var packed bytes.Buffer
			w := gzip.NewWriter(&packed)
			_, _ = w.Write([]byte(text)) // writing to memory cannot fail
			_ = w.Close()
			for form, content := range map[string]string{"plain": text, "gzipped": packed.String()} {
				var got []int
				for _, e := range read(t, content).Entries {
					got = append(got, e.Line)
				}
				if want := []int{1, 2, 3, 4}; !slices.Equal(got, want) {
					t.Errorf("%s, with %q and a line of %d bytes: the entries are in the lines %v, want %v", form, lineEnd, size, got, want)
				}
			}
		}
	}
}

func TestEmojiKeepsItsJoiner(t *testing.T) {
	const emoji = "👩\u200d💻"
	if got := read(t, "2026-03-01 12:00:01,123 INFO A: "+emoji).Entries[0].Text; got != emoji {
		t.Errorf("the text is %q, want %q", got, emoji)
	}
}
