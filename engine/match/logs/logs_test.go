package logs

import (
	"bytes"
	"compress/gzip"
	"context"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"
	"unicode/utf8"
)

// read reads a text whose lines have no name in front.
func read(t *testing.T, text string) Log {
	t.Helper()
	parts, err := Reader{}.Read(t.Context(), strings.NewReader(text))
	if err != nil || len(parts) != 1 || parts[""] == nil {
		t.Fatalf("%q has the parts %v, %v, want one part without a name and no error", text, parts, err)
	}
	return *parts[""]
}

func TestReadPatterns(t *testing.T) {
	const ms = 1772366401123 // 2026-03-01 12:00:01.123
	for _, c := range []struct {
		line string
		want Entry
	}{
		{
			line: "2026-03-01 12:00:01,123 [main] INFO org.apache.hadoop.ozone.om.OzoneManager: a: b",
			want: Entry{Line: 1, At: ms, Level: "INFO", Class: "OzoneManager", Text: "a: b"},
		},
		{
			line: "2026-03-01 12:00:01,123 [om1@group-A1->om2-[x]] WARN  server.RaftServer$Division (ServerState.java:setLeader(300)) - a - b",
			want: Entry{Line: 1, At: ms, Level: "WARN", Class: "RaftServer.Division", Text: "a - b"},
		},
		{
			line: "26/03/01 12:00:01 ERROR om.OzoneManager: a",
			want: Entry{Line: 1, At: ms - 123, Level: "ERROR", Class: "OzoneManager", Text: "a"},
		},
		{
			line: "om1_1  | 2026-03-01 12:00:01 INFO  OzoneManager:1234 - a",
			want: Entry{Line: 1, At: ms - 123, Level: "INFO", Class: "OzoneManager", Text: "a"},
		},
		{
			line: "2026-03-01T14:00:01.123+0200 DEBUG [main] OzoneManager: \x1b[31ma\tb",
			want: Entry{Line: 1, At: ms, Level: "DEBUG", Class: "OzoneManager", Text: "a b"},
		},
		{
			line: "2026-03-01 12:00:01,123 ERROR [om3-OMDoubleBufferFlushThread]-org.apache.hadoop.ozone.om.ratis.OzoneManagerDoubleBuffer: a",
			want: Entry{Line: 1, At: ms, Level: "ERROR", Class: "OzoneManagerDoubleBuffer", Text: "a"},
		},
		{
			line: "2026-03-01 12:00:01,123 | INFO  | OMAudit | user=a | ret=SUCCESS |  ",
			want: Entry{Line: 1, At: ms, Level: "INFO", Class: "OMAudit", Text: "user=a | ret=SUCCESS |"},
		},
		{
			line: "2026-03-01 12:00:01,123 INFO OzoneManager:",
			want: Entry{Line: 1, At: ms, Level: "INFO", Class: "OzoneManager"},
		},
	} {
		l := read(t, c.line)
		if len(l.Entries) != 1 || l.Entries[0] != c.want {
			t.Errorf("%q is read as %+v, want %+v", c.line, l.Entries, c.want)
		}
		hasMilliseconds := strings.Contains(c.line, "123 ") || strings.Contains(c.line, ".123")
		if want := !hasMilliseconds; l.Whole != want {
			t.Errorf("%q: Whole is %t, want %t", c.line, l.Whole, want)
		}
	}
}

func TestReadFolds(t *testing.T) {
	l := read(t, "\ufeffa page\r\n2026-03-01 12:00:01,123 ERROR A: b\r\njava.io.IOException\r\n\tat x\r\n2026-03-01 12:00:02,123 INFO A: c\r\n")
	if len(l.Entries) != 2 {
		t.Fatalf("the entries are %+v, want 2", l.Entries)
	}
	if l.Folded != 2 {
		t.Errorf("%d lines are folded, want 2", l.Folded)
	}
	if got := l.Entries[1].Line; got != 5 {
		t.Errorf("the second entry is at line %d, want 5", got)
	}
	if got := l.Entries[1].Text; got != "c" {
		t.Errorf(`the second entry has the text %q, want "c"`, got)
	}
	got := l.Entries[0].Cause
	if want := "java.io.IOException"; got != want {
		t.Errorf("the first entry has the cause %q, want %q", got, want)
	}
	if again := read(t, l.String()); again.Entries[1].Cause != l.Entries[0].Cause {
		t.Errorf("the printed log is read with the cause %q, want %q:\n%s", again.Entries[1].Cause, l.Entries[0].Cause, l)
	}
}

// TestReadWriters checks that a line belongs to the node that its thread or its first word names, or
// else to the one that its thread named last.
func TestReadWriters(t *testing.T) {
	text := ""
	for _, line := range []string{
		"[pool-1] INFO A: nobody", "[n1-apply] INFO A: n2 first", "[pool-1] INFO A: n2: second", "[pool-2] INFO A: n1: third",
		"[pool-1] INFO A: fourth", "INFO [pool-2]-A: fifth",
	} {
		text += "2026-03-01 12:00:01,123 " + line + "\n"
	}
	parts, err := Reader{Writer: func(word string) string {
		if strings.HasPrefix(word, "n1") || strings.HasPrefix(word, "n2") {
			return word[:2]
		}
		return ""
	}}.Read(t.Context(), strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string][]int{"": {1}, "n1": {2, 4, 6}, "n2": {3, 5}} {
		var got []int
		for _, e := range parts[name].Entries {
			got = append(got, e.Line)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q has the lines %v, want %v", name, got, want)
		}
	}
}

func TestReadNoLog(t *testing.T) {
	for text, want := range map[string]string{
		"":                                  "it is empty",
		" \n\n":                             "it is empty",
		"\x1f\x8b\x08":                      "gzip data is damaged",
		"PK\x03\x04":                        "packed with zip",
		"\xfd7zXZ\x00":                      "packed with xz",
		"\x28\xb5\x2f\xfd":                  "packed with zstd",
		"\x7fELF\x00":                       "no text",
		"hello\nworld":                      "no line begins with a date",
		"2026-13-41 12:00:01,123 INFO A: b": "no line begins with a date",
		"2026-03-01 12:00:01,123 A: b":      "line 1 has a date, but no level",
		"\n2026-03-01 12:00:01,123 INFO b":  "line 2 has a date, but no logger",
		strings.Repeat("x", 257) + "ustar":  "tar archive",
	} {
		if _, err := (Reader{}).Read(t.Context(), strings.NewReader(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want an error about %q", text, err, want)
		}
	}
}

// FuzzRead: whatever is read is text, in the order of its lines, and nothing is
// counted twice.
func FuzzRead(f *testing.F) {
	f.Add("2026-03-01 12:00:01,123 [main] INFO a.B: c\n\tat d\n")
	f.Add("om1 | 26/03/01 12:00:01 ERROR B:1 - c")
	f.Add("2026-03-01 12:00:01,123 [] FATAL [] a (b.java:c(1)) - \xff")
	f.Add("1:> om1 | {\"log\": \"2026-03-01 12:00:01,123 INFO B: c\"}\rx")
	f.Fuzz(func(t *testing.T, text string) {
		parts, err := Reader{}.Read(t.Context(), strings.NewReader(text))
		if err != nil {
			return
		}
		for _, e := range parts[""].Entries {
			if e.Line < 1 {
				t.Fatalf("%q has an entry at line %d, want 1 or later", text, e.Line)
			}
			if !utf8.ValidString(e.Text) {
				t.Fatalf("%q has an entry with the text %q, want valid UTF-8", text, e.Text)
			}
			if strings.ContainsAny(e.Text, "\x00\x1b\n\r") {
				t.Fatalf("%q has an entry with the text %q, want no NUL, escape or line break", text, e.Text)
			}
			if Rank(e.Level) < 0 {
				t.Fatalf("%q has an entry with the level %q, want a known level", text, e.Level)
			}
		}
	})
}

// A line gives the same entry whatever other tools have put in front of it or around it.
// The reader also finds the component's name in what they added.
func TestReadFronts(t *testing.T) {
	const line = `2026-03-01 12:00:01,123 [om1-Thread [a]-1] INFO org.apache.hadoop.ozone.om.OmSnapshotManager: say "x" for 's1'`
	quoted := strings.ReplaceAll(line, `"`, `\"`)
	want := read(t, line).Entries[0]
	for name, text := range map[string]string{
		"docker compose": "om1-1  | " + line,
		"kubectl":        "[pod/om1-0/om] " + line,
		"stern":          "om1-0 om " + line,
		"docker -t":      "om1 | 2026-03-01T12:00:01.123456789Z " + line,
		"CRI":            "om1 2026-03-01T13:00:01.123456789+01:00 stderr F " + line,
		"journal":        "Mar 01 12:00:01 om1 ozone[812]: " + line,
		"grep -Hn":       "logs/om1.log:12:" + line,
		"grep -C":        "om1.log-" + line,
		"mail":           "> > om1: " + line,
		"table":          `"om1","Mar 1, 2026 @ 12:00:01.123","` + strings.ReplaceAll(line, `"`, `""`) + `","x"`,
		"JSON":           `{"time":"2026-03-01T12:00:02Z","log":"` + quoted + `\n","kubernetes":{"pod_name":"om1-0"}}`,
		"JSON list":      `  {"message":"` + quoted + `","host":"om1"},`,
		"JSON field":     `om1   "message": "` + quoted + `",`,
		"JSON fields":    `{"@timestamp":"2026-03-01T12:00:01.123Z","log.level":"INFO","logger_name":"o.a.OmSnapshotManager","message":"say \"x\" for 's1'","host":"om1"}`,
		"JSON number":    `{"timeMillis":1772366401123,"level":"INFO","loggerName":"o.a.OmSnapshotManager","message":"say \"x\" for 's1'","host":"om1"}`,
		"colours":        "\x1b[36mom1 |\x1b[0m " + strings.Replace(line, "INFO", "\x1b[32mINFO\x1b[0;39m", 1),
		"cat -v":         "om1 ^[[32m" + line + "^[[0m",
		"web page":       "<pre>om1: " + strings.NewReplacer(`"`, "&quot;", "'", "&#39;").Replace(line),
		"word processor": "om1 " + strings.NewReplacer(` "`, " “", `" `, "” ", " '", " ‘", "'", "’", " INFO", "\u00a0INFO").Replace(line),
		"Windows":        "om1 " + strings.NewReplacer(` "`, " \x93", `" `, "\x94 ", " '", " \x91", "'", "\x92").Replace(line),
	} {
		parts, err := Reader{Name: func(front string) string {
			if strings.Contains(front, "om1") {
				return "om1"
			}
			return ""
		}}.Read(t.Context(), strings.NewReader(text+"\n"))
		if err != nil {
			t.Errorf("%s: reading %q failed: %v", name, text, err)
			continue
		}
		part := parts["om1"]
		if part == nil {
			t.Errorf("%s: %q has no log of om1, want one", name, text)
			continue
		}
		if len(part.Entries) != 1 || part.Entries[0] != want {
			t.Errorf("%s: %s\nis read as %+v, want only %+v", name, text, part.Entries, want)
		}
	}
}

// A file gives the same entries whatever its compression, encoding and line endings.
func TestReadFiles(t *testing.T) {
	const text = "2026-03-01 12:00:01,123 INFO A: für ‘x’\njava.io.IOException\n2026-03-01 12:00:02,123 [x] WARN b.C: d 😀\n"
	want := read(t, text)
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, _ = z.Write([]byte(text)) // into memory
	_ = z.Close()
	var little, big strings.Builder
	for _, u := range utf16.Encode([]rune(text)) {
		little.Write([]byte{byte(u), byte(u >> 8)})
		big.Write([]byte{byte(u >> 8), byte(u)})
	}
	for name, file := range map[string]string{
		"gzip":                  packed.String(),
		"UTF-8 with a mark":     "\ufeff" + text,
		"\\r\\n":                strings.ReplaceAll(text, "\n", "\r\n"),
		"\\r":                   strings.ReplaceAll(text, "\n", "\r"),
		"UTF-16":                "\xff\xfe" + little.String(),
		"UTF-16 big":            "\xfe\xff" + big.String(),
		"UTF-16 without a mark": little.String(),
		"UTF-16 big without":    big.String(),
	} {
		got := read(t, file)
		if len(got.Entries) != 2 {
			t.Errorf("%s: the entries are %+v, want 2", name, got.Entries)
			continue
		}
		for i, entry := range got.Entries {
			if entry != want.Entries[i] {
				t.Errorf("%s: entry %d is %+v, want %+v", name, i, entry, want.Entries[i])
			}
		}
		if got.Folded != 1 {
			t.Errorf("%s: %d lines are folded, want 1", name, got.Folded)
		}
	}
}

func TestReadLog4j2(t *testing.T) {
	log := read(t, `{"instant":{"epochSecond":1772366400,"nanoOfSecond":123000000},"level":"INFO","loggerName":"a.OzoneManager","message":"Started"}`)
	want := Entry{Line: 1, At: 1772366400123, Level: "INFO", Class: "OzoneManager", Text: "Started"}
	if len(log.Entries) != 1 || log.Entries[0] != want {
		t.Errorf("the entries are %+v, want %+v", log.Entries, want)
	}
}

func TestReadIsBounded(t *testing.T) {
	pack := func(text string, layers int) string {
		for range layers {
			var b bytes.Buffer
			z := gzip.NewWriter(&b)
			_, _ = z.Write([]byte(text)) // into memory
			_ = z.Close()
			text = b.String()
		}
		return text
	}
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	for _, c := range []struct {
		ctx        context.Context
		text, want string
	}{
		{t.Context(), pack(example, 5), "compressed more than 4 times"},
		{t.Context(), pack(strings.Repeat(pack("", 1), 1<<16), 1), "more than 1 MiB"}, // the inner layer has no text at all
		{cancelled, example, "canceled"},
	} {
		if _, err := (Reader{Most: 1 << 20}).Read(c.ctx, strings.NewReader(c.text)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want an error with %q", err, c.want)
		}
	}
}

// The notes on a log report its oddities, such as reversed, doubled or split lines. A line with a
// date is never folded into another entry.
func TestReadOdd(t *testing.T) {
	const a, b, c = "2026-03-01 12:00:01,000 INFO A: a\n", "2026-03-01 12:00:02,000 INFO A: b\n", "2026-03-01 12:00:09,000 INFO A: c\n"
	for text, want := range map[string]string{
		a + b + c: "",
		a + "2026-03-01 12:00:02,000 what is this\n" + c: "om1: line 2 has a date, but no level. It is not read.",
		c + b + a:         "om1: the newest line comes first. The log is read from its end.",
		a + a + b + b:     "om1: every line is there twice. Each is read once.",
		a + b + c + b + c: "om1: at line 4 the time goes back by 7s. Give joined files one by one.",
		a + "2026-03-01 12:00:02,000 INFO org.apache.had\noop.A: b\n" + c:       "om1: 1 line was cut in pieces. The pieces are joined.",
		"2026-03-01T12:00:01Z " + a + "2026-03-01T12:00:01Z \tat x.Y\n" + b + c: "",
	} {
		l := read(t, text)
		if notes := strings.Join(l.Notes("om1"), " "); notes != want {
			t.Errorf("%q has the notes %q, want %q", text, notes, want)
		}
		for i := 1; i < len(l.Entries) && !strings.Contains(want, "back"); i++ {
			if l.Entries[i].At <= l.Entries[i-1].At {
				t.Errorf("%q is read as %+v, want increasing times", text, l.Entries)
			}
		}
	}
}

// A very long line is truncated, and the next line is still read.
func TestReadLong(t *testing.T) {
	l := read(t, "2026-03-01 12:00:01,123 INFO A: "+strings.Repeat("x", 3*buffer)+"\n2026-03-01 12:00:02,123 INFO A: b\n")
	if len(l.Entries) != 2 {
		t.Fatalf("the log has %d entries, want 2", len(l.Entries))
	}
	if got := len(l.Entries[0].Text); got > maxLineBytes {
		t.Errorf("the long entry has %d bytes, want at most %d", got, maxLineBytes)
	}
	if next := l.Entries[1]; next.Text != "b" || next.Line != 2 {
		t.Errorf(`the next entry is %.40q at line %d, want "b" at line 2`, next.Text, next.Line)
	}
}

// Join puts the rotated files of a component in order of time.
func TestJoin(t *testing.T) {
	old := read(t, "2026-03-01 12:00:01,123 INFO A: a")
	now := read(t, "2026-03-02 12:00:01,123 INFO A: b")
	l := Join([]*Log{&now, &old}, []string{"om1.log", "om1.log.1"})
	if len(l.Entries) != 2 {
		t.Fatalf("the joined entries are %+v, want 2", l.Entries)
	}
	if got := l.Entries[0].Text; got != "a" {
		t.Errorf(`the first entry has the text %q, want "a" from the older file`, got)
	}
	if got := l.Entries[1].File; got != "om1.log" {
		t.Errorf("the second entry is from the file %q, want om1.log", got)
	}
	if l.First != old.First {
		t.Errorf("First is %v, want %v from the older file", l.First, old.First)
	}
	if l.Last != now.Last {
		t.Errorf("Last is %v, want %v from the newer file", l.Last, now.Last)
	}
}
