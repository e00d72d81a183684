package read

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"regexp"
	"strings"
	"unicode/utf8"

	"interleave/engine/internal/input"
	"interleave/engine/recorded/internal/trace"
)

// MaxText is the number of bytes of text that one file may have, also after it is unpacked.
const MaxText = 64 << 20

var errTooLarge = fmt.Errorf("this file has more than %d MiB: leave out states", MaxText>>20)

// document is a file after the cleaning step that all formats share. Its lines keep their numbers.
type document struct {
	decoded  string       // UTF-8 without compression, colours and the line ends of Windows
	text     string       // also without code fences, and without what stands in front of each line
	fences   map[int]bool // the numbers of the lines that were fences
	warnings []string
}

// cleanContent undoes what shells, CI systems, mail programs and web pages do to the output of a
// tool.
func cleanContent(ctx context.Context, content []byte) (document, error) {
	if len(content) > MaxText {
		return document{}, errTooLarge
	}
	var b strings.Builder
	b.Grow(len(content))
	r, err := input.Open(ctx, bytes.NewReader(content), MaxText)
	if err == nil {
		if _, err = io.Copy(&b, r); err != nil {
			err = input.Explain(err)
		}
	}
	switch {
	case ctx.Err() != nil:
		return document{}, ctx.Err()
	case errors.Is(err, input.ErrTooLarge):
		return document{}, fmt.Errorf("this file unpacks to more than %d MiB: leave out states", MaxText>>20)
	case err != nil:
		return document{}, fmt.Errorf("this file cannot be read: %w", err)
	}
	return cleanText(b.String()), nil
}

// cleanHead is like cleanContent, but reads only the first bytes of the text, and never fails.
func cleanHead(content []byte, size int64) document {
	r, err := input.Open(context.Background(), bytes.NewReader(content), MaxText)
	if err != nil {
		return document{}
	}
	head, _ := io.ReadAll(io.LimitReader(r, size)) // what was read before an error shows the format, too
	return cleanText(string(head))
}

var colours = regexp.MustCompile("\x1b\\[[0-9;?]*[a-zA-Z]")

func cleanText(text string) document {
	var d document
	if !utf8.ValidString(text) {
		text = decodeLatin1(text)
		d.warnings = append(d.warnings, "The file is not valid UTF-8. Its other bytes are read as Latin-1.")
	}
	text = strings.TrimPrefix(text, "\ufeff")
	if strings.Contains(text, "\x1b") {
		text = colours.ReplaceAllString(text, "")
	}
	text = strings.ReplaceAll(text, "\r\n", "\n")
	if !strings.Contains(text, "\n") {
		text = strings.ReplaceAll(text, "\r", "\n")
	}
	if !strings.HasPrefix(strings.TrimSpace(text), "{") { // in JSON a no-break space is meant
		text = strings.ReplaceAll(text, "\u00a0", " ")
	}
	d.decoded = text
	d.text, d.fences = removeFences(removeLinePrefix(text))
	return d
}

// decodeLatin1 keeps what is valid UTF-8, and reads each other byte as a character of Latin-1.
func decodeLatin1(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	for len(text) > 0 {
		r, size := utf8.DecodeRuneInString(text)
		if r == utf8.RuneError && size == 1 {
			r = rune(text[0])
		}
		b.WriteRune(r)
		text = text[size:]
	}
	return b.String()
}

// fence matches a line that opens or closes a block of code in Markdown, Jira or HTML.
var fence = regexp.MustCompile("^(?:(?:```+|~~~+) ?[\\w+-]*|\\{(?:code(?::\\w+)?|noformat)\\}|(?:</?(?:pre|code|details)>)+)$")

// removeFences empties the lines that are fences, and returns their numbers.
func removeFences(text string) (string, map[int]bool) {
	isFence := func(line string) bool {
		line = strings.TrimSpace(line)
		return len(line) >= 3 && len(line) < 40 && strings.IndexByte("`~{<", line[0]) >= 0 && fence.MatchString(line)
	}
	for line := range strings.SplitSeq(text, "\n") {
		if !isFence(line) {
			continue
		}
		fences := map[int]bool{}
		n := 0
		return mapLines(text, func(line string) string {
			n++
			if isFence(line) {
				fences[n] = true
				return ""
			}
			return line
		}), fences
	}
	return text, nil
}

func mapLines(text string, mapping func(string) string) string {
	var b strings.Builder
	b.Grow(len(text))
	for line := range strings.Lines(text) {
		line, ended := strings.CutSuffix(line, "\n")
		b.WriteString(mapping(line))
		if ended {
			b.WriteByte('\n')
		}
	}
	return b.String()
}

// linesWith yields the offset and the text of each line that contains needle. It is much faster
// than a regular expression over the whole text.
func linesWith(text, needle string) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		for from := 0; from < len(text); {
			i := strings.Index(text[from:], needle)
			if i < 0 {
				return
			}
			start := from + strings.LastIndexByte(text[from:from+i], '\n') + 1
			line, _, _ := strings.Cut(text[start:], "\n")
			if !yield(start, line) {
				return
			}
			from = start + len(line) + 1
		}
	}
}

// lineMarker describes a line by which a format is recognized.
type lineMarker struct {
	needle  string         // which the line contains
	pattern *regexp.Regexp // which its beginning matches, without indentation
}

func newLineMarker(needle, pattern string) lineMarker {
	return lineMarker{needle, regexp.MustCompile(`^(?:` + pattern + `)`)}
}

// index returns the offset of the first line that the marker describes, or -1. It does not read to
// the end of that line, which may hold many traces.
func (m lineMarker) index(text string) int {
	for from := 0; ; {
		i := strings.Index(text[from:], m.needle)
		if i < 0 {
			return -1
		}
		start := from + strings.LastIndexByte(text[from:from+i], '\n') + 1
		head, _, _ := strings.Cut(trace.TruncateLineForMatching(strings.TrimLeft(text[start:], " \t")), "\n")
		if m.pattern.MatchString(strings.TrimSpace(head)) {
			return start
		}
		length := strings.IndexByte(text[start:], '\n')
		if length < 0 {
			return -1
		}
		from = start + length + 1
	}
}

func (m lineMarker) occursIn(text string) bool { return m.index(text) >= 0 }

// lineNumberAt returns the number of the line that has the byte at offset.
func lineNumberAt(text string, offset int) int { return strings.Count(text[:offset], "\n") + 1 }
