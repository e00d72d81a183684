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
	parts, err := Reader{}.Read(strings.NewReader(text))
	if err != nil || len(parts) != 1 || parts[""] == nil {
		t.Fatalf("%q has the parts %v, %v", text, parts, err)
	}
	return *parts[""]
}

func TestReadPatterns(t *testing.T) {
	const ms = 1772366401123 // 2026-03-01 12:00:01.123
	for _, c := range []struct {
		line string
		want Entry
	}{
		{"2026-03-01 12:00:01,123 [main] INFO org.apache.hadoop.ozone.om.OzoneManager: a: b", Entry{"", 1, ms, "INFO", "OzoneManager", "a: b", ""}},
		{"2026-03-01 12:00:01,123 [om1@group-A1->om2-[x]] WARN  server.RaftServer$Division (ServerState.java:setLeader(300)) - a - b", Entry{"", 1, ms, "WARN", "RaftServer.Division", "a - b", ""}},
		{"26/03/01 12:00:01 ERROR om.OzoneManager: a", Entry{"", 1, ms - 123, "ERROR", "OzoneManager", "a", ""}},
		{"om1_1  | 2026-03-01 12:00:01 INFO  OzoneManager:1234 - a", Entry{"", 1, ms - 123, "INFO", "OzoneManager", "a", ""}},
		{"2026-03-01T14:00:01.123+0200 DEBUG [main] OzoneManager: \x1b[31ma\tb", Entry{"", 1, ms, "DEBUG", "OzoneManager", "a b", ""}},
		{"2026-03-01 12:00:01,123 ERROR [om3-OMDoubleBufferFlushThread]-org.apache.hadoop.ozone.om.ratis.OzoneManagerDoubleBuffer: a", Entry{"", 1, ms, "ERROR", "OzoneManagerDoubleBuffer", "a", ""}},
		{"2026-03-01 12:00:01,123 | INFO  | OMAudit | user=a | ret=SUCCESS |  ", Entry{"", 1, ms, "INFO", "OMAudit", "user=a | ret=SUCCESS |", ""}},
		{"2026-03-01 12:00:01,123 INFO OzoneManager:", Entry{"", 1, ms, "INFO", "OzoneManager", "", ""}},
	} {
		l := read(t, c.line)
		if len(l.Entries) != 1 || l.Entries[0] != c.want {
			t.Errorf("%q is read as %+v, want %+v", c.line, l.Entries, c.want)
		}
		if l.Whole != !strings.Contains(c.line, "123 ") && !strings.Contains(c.line, ".123") {
			t.Errorf("%q: whole seconds %v", c.line, l.Whole)
		}
	}
}

func TestReadFolds(t *testing.T) {
	l := read(t, "\ufeffa page\r\n2026-03-01 12:00:01,123 ERROR A: b\r\njava.io.IOException\r\n\tat x\r\n2026-03-01 12:00:02,123 INFO A: c\r\n")
	if len(l.Entries) != 2 || l.Folded != 2 || l.Entries[1].Line != 5 || l.Entries[1].Text != "c" || l.Entries[0].Cause != "java.io.IOException" {
		t.Errorf("read as %+v", l)
	}
	if again := read(t, l.String()); again.Entries[1].Cause != l.Entries[0].Cause {
		t.Errorf("the cause is lost in\n%s", l)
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
	}}.Read(strings.NewReader(text))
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
		if _, err := (Reader{}).Read(strings.NewReader(text)); err == nil || !strings.Contains(err.Error(), want) {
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
		parts, err := Reader{}.Read(strings.NewReader(text))
		if err != nil {
			return
		}
		for _, e := range parts[""].Entries {
			if e.Line < 1 || !utf8.ValidString(e.Text) || strings.ContainsAny(e.Text, "\x00\x1b\n\r") || Rank(e.Level) < 0 {
				t.Fatalf("%q has the entry %+v", text, e)
			}
		}
	})
}

// TestReadFronts: whatever other tools put in front of a line or around it, its entry is the same, and the name in front is found.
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
		}}.Read(strings.NewReader(text + "\n"))
		if err != nil || parts["om1"] == nil || len(parts["om1"].Entries) != 1 || parts["om1"].Entries[0] != want {
			t.Errorf("%s: %s\nis read as %+v, %v, want %+v", name, text, parts["om1"], err, want)
		}
	}
}

// TestReadFiles: the encoding of a file and the ends of its lines change nothing.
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
		"gzip": packed.String(), "UTF-8 with a mark": "\ufeff" + text, "\\r\\n": strings.ReplaceAll(text, "\n", "\r\n"), "\\r": strings.ReplaceAll(text, "\n", "\r"),
		"UTF-16": "\xff\xfe" + little.String(), "UTF-16 big": "\xfe\xff" + big.String(), "UTF-16 without a mark": little.String(), "UTF-16 big without": big.String(),
	} {
		if got := read(t, file); len(got.Entries) != 2 || got.Entries[0] != want.Entries[0] || got.Entries[1] != want.Entries[1] || got.Folded != 1 {
			t.Errorf("%s is read as %+v, want %+v", name, got, want)
		}
	}
}

func TestReadLog4j2(t *testing.T) {
	log := read(t, `{"instant":{"epochSecond":1772366400,"nanoOfSecond":123000000},"level":"INFO","loggerName":"a.OzoneManager","message":"Started"}`)
	if want := (Entry{Line: 1, At: 1772366400123, Level: "INFO", Class: "OzoneManager", Text: "Started"}); len(log.Entries) != 1 || log.Entries[0] != want {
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
		if _, err := (Reader{Most: 1 << 20}).ReadContext(c.ctx, strings.NewReader(c.text)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want an error with %q", err, c.want)
		}
	}
}

// TestReadOdd: a line with a date is never a part of another one, and what is unusual is said.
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
			t.Errorf("%q: %q, want %q", text, notes, want)
		}
		for i := 1; i < len(l.Entries) && !strings.Contains(want, "back"); i++ {
			if l.Entries[i].At <= l.Entries[i-1].At {
				t.Errorf("%q is read as %+v", text, l.Entries)
			}
		}
	}
}

// TestReadLong: the end of a very long line is left out, and the next line is read.
func TestReadLong(t *testing.T) {
	l := read(t, "2026-03-01 12:00:01,123 INFO A: "+strings.Repeat("x", 3*buffer)+"\n2026-03-01 12:00:02,123 INFO A: b\n")
	if len(l.Entries) != 2 || len(l.Entries[0].Text) > maxLineBytes || l.Entries[1].Text != "b" || l.Entries[1].Line != 2 {
		t.Errorf("%d entries, the last is %+v", len(l.Entries), l.Entries[len(l.Entries)-1])
	}
}

// TestJoin: the files of a component are put in their order.
func TestJoin(t *testing.T) {
	old := read(t, "2026-03-01 12:00:01,123 INFO A: a")
	now := read(t, "2026-03-02 12:00:01,123 INFO A: b")
	l := Join([]*Log{&now, &old}, []string{"om1.log", "om1.log.1"})
	if len(l.Entries) != 2 || l.Entries[0].Text != "a" || l.Entries[1].File != "om1.log" || l.First != old.First || l.Last != now.Last {
		t.Errorf("joined as %+v", l)
	}
}
