package logs

import (
	"cmp"
	"strings"
	"time"
)

// parsedLine is an entry, together with the other parts of its line.
type parsedLine struct {
	front  string // what other tools have put before the date
	thread string // "" if the line has none
	dates  int    // the number of dates that other tools have put before the entry's own date
	whole  bool   // the clock shows no milliseconds
	lacks  string // "" for an entry; otherwise the missing part: "date", "level" or "logger"
	more   string // continuation lines from the fields of a JSON object
	Entry
}

// maxHeaderBytes is the number of bytes at the beginning of a line in which its date is looked for.
const maxHeaderBytes = 400

// parseTextLine parses a line of text as an entry. The entry begins at the first date that is followed by a level
// and a logger. Other tools may put their own dates in front, but no level and logger follow such a date.
func parseTextLine(line string) (h parsedLine, dated bool) {
	near := line[:min(len(line), maxHeaderBytes)]
	first := parsedLine{lacks: "date"}
	for from := 0; ; {
		begin, end := findDateTime(near, from)
		if end == 0 {
			first.dates = h.dates
			return first, h.dates > 0
		}
		at, whole, rest := parseTimestamp(line[begin:], line[end:])
		from = end
		if at == 0 {
			continue
		}
		thread, level, class, text, lacks := parseAfterDate(rest)
		h.dates++
		if lacks != "" {
			first.lacks = lacks // a later date replaces it
			continue
		}
		front := line[:begin]
		if strings.HasSuffix(front, `"`) {
			text = unquoteField(text)
		}
		h.front = front
		h.thread = thread
		h.whole = whole
		h.dates--
		h.Entry = Entry{At: at, Level: level, Class: class, Text: strings.TrimRight(text, " ")}
		return h, true
	}
}

// findDateTime finds a date with a time of day, as in 2026-03-01 12:00:00. It returns where the
// date begins and the time ends; 0 for none.
func findDateTime(line string, from int) (begin, end int) {
	for i := from; i < len(line); i++ {
		colon := strings.IndexByte(line[i:], ':')
		if colon < 0 {
			return 0, 0
		}
		i += colon
		hasRoom := i >= len("26/03/01 12") && i+len(":00:00") <= len(line)
		if !hasRoom || !matchesDigitPattern(line[i-2:i+6], "00:00:00") {
			continue
		}
		if line[i-3] != ' ' && line[i-3] != 'T' {
			continue
		}
		for _, shape := range []string{"0000-00-00", "00/00/00", "0000/00/00"} {
			begin = i - 3 - len(shape)
			if begin < 0 || !matchesDigitPattern(line[begin:i-3], shape) {
				continue
			}
			if begin == 0 || !isDigit(line[begin-1]) {
				return begin, i + 6
			}
		}
	}
	return 0, 0
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// isLoggerByte reports whether c can be part of a logger's name.
func isLoggerByte(c byte) bool {
	isLetter := c|0x20 >= 'a' && c|0x20 <= 'z'
	return isLetter || isDigit(c) || c == '.' || c == '$' || c == '_'
}

// matchesDigitPattern reports whether a text matches a shape such as "00:00", in which each 0 stands for any digit.
func matchesDigitPattern(text, shape string) bool {
	for i := range len(shape) {
		if shape[i] == '0' && !isDigit(text[i]) {
			return false
		}
		if shape[i] != '0' && text[i] != shape[i] {
			return false
		}
	}
	return true
}

// parseTimestamp returns a date as milliseconds since 1970, or 0 for a day that does not exist. It
// takes the fraction and the zone from after, and returns the text behind them. A time without a
// zone is taken as UTC.
func parseTimestamp(date, after string) (at int64, whole bool, rest string) {
	number := func(from, to int) int {
		n := 0
		for _, c := range []byte(date[from:to]) {
			n = 10*n + int(c-'0')
		}
		return n
	}
	year := 2000 + number(0, 2)
	next := 3
	if date[2] != '/' {
		year = number(0, 4)
		next = 5
	}
	month := number(next, next+2)
	day := number(next+3, next+5)
	hour := next + 6
	t := time.Date(year, time.Month(month), day, number(hour, hour+2), number(hour+3, hour+5), number(hour+6, hour+8), 0, time.UTC)
	if int(t.Month()) != month || t.Day() != day && number(hour, hour+2) < 24 {
		return 0, false, after
	}
	n := 0
	hasFraction := len(after) > 3 && (after[0] == '.' || after[0] == ',')
	if hasFraction && matchesDigitPattern(after[1:4], "000") {
		for n = 4; n < len(after) && isDigit(after[n]); n++ {
		}
		millis := 100*int(after[1]-'0') + 10*int(after[2]-'0') + int(after[3]-'0')
		t = t.Add(time.Duration(millis) * time.Millisecond)
	}
	ahead, rest := cutTimeZone(after[n:])
	return t.Add(-ahead).UnixMilli(), n == 0, rest
}

// cutTimeZone cuts a zone such as Z, +0100 or +01:00 off the beginning of a text, and returns how
// far it is ahead of UTC.
func cutTimeZone(text string) (ahead time.Duration, rest string) {
	z := strings.TrimPrefix(text, " ")
	hasSign := strings.HasPrefix(z, "+") || strings.HasPrefix(z, "-")
	switch {
	case strings.HasPrefix(z, "Z"):
		return 0, z[1:]
	case strings.HasPrefix(z, "UTC"), strings.HasPrefix(z, "GMT"):
		return 0, z[3:]
	case len(z) < 5 || !hasSign || !matchesDigitPattern(z[1:3], "00"):
		return 0, text
	}
	minutes := strings.TrimPrefix(z[3:], ":")
	if len(minutes) < 2 || !matchesDigitPattern(minutes[:2], "00") {
		return 0, text
	}
	hours := 10*int(z[1]-'0') + int(z[2]-'0')
	ahead = time.Duration(hours)*time.Hour + time.Duration(10*int(minutes[0]-'0')+int(minutes[1]-'0'))*time.Minute
	if z[0] == '-' {
		ahead = -ahead
	}
	return ahead, minutes[2:]
}

// parseAfterDate reads what follows a date: level, logger and text, with the thread before or behind the level.
//
//	[thread] INFO org.apache.hadoop.ozone.om.OzoneManager: …
//	[thread] INFO  om.OzoneManager (OzoneManager.java:start(1)) - …
//	INFO [thread]-org.apache.hadoop.ozone.om.OzoneManager: …
//	INFO  OzoneManager:1 - …
//	| INFO  | OMAudit | …
func parseAfterDate(rest string) (thread, level, class, text, lacks string) {
	before, rest, ok := readSkippingThread(rest, func(s string) (string, bool) {
		level, s = cutLevel(s)
		return s, level != ""
	})
	if !ok {
		return "", "", "", "", "level"
	}
	behind, text, ok := readSkippingThread(rest, func(s string) (string, bool) {
		class, s = cutLogger(s)
		return s, class != ""
	})
	if !ok {
		return "", "", "", "", "logger"
	}
	return cmp.Or(before, behind), level, class, text, ""
}

// separators are the characters that stand between the parts of a line.
const separators = " |-]"

// readSkippingThread applies read at the beginning of a text, or else behind a thread's name in
// brackets, which may itself have brackets.
func readSkippingThread(text string, read func(string) (rest string, ok bool)) (thread, rest string, ok bool) {
	text = strings.TrimLeft(text, separators)
	rest, ok = read(text)
	if ok || !strings.HasPrefix(text, "[") {
		return "", rest, ok
	}
	for i := range min(len(text), maxHeaderBytes) {
		if text[i] == ']' {
			if rest, ok := read(strings.TrimLeft(text[i:], separators)); ok {
				return text[1:i], rest, true
			}
		}
	}
	return "", "", false
}

// Levels lists the levels of SLF4J and of other loggers, from the least severe to the most.
var Levels = []string{"TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"}

func cutLevel(text string) (level, rest string) {
	inner, boxed := strings.CutPrefix(text, "[")
	for _, l := range Levels {
		if len(inner) <= len(l) || !strings.EqualFold(inner[:len(l)], l) {
			continue
		}
		rest := inner[len(l):]
		if boxed && strings.HasPrefix(strings.TrimLeft(rest, " "), "]") {
			return l, rest
		}
		if !boxed && strings.IndexByte(" |[", rest[0]) >= 0 {
			return l, rest
		}
	}
	return "", text
}

// cutLogger cuts the name of a logger off a text, and returns it without its package. The name must be
// followed by a colon or a dash. A source location such as "(OzoneManager.java:start(1))" may come between.
func cutLogger(text string) (class, rest string) {
	n := 0
	for n < len(text) && isLoggerByte(text[n]) {
		n++
	}
	class = text[:n]
	rest = text[n:]
	if n == 0 {
		return "", text
	}
	if place, ok := strings.CutPrefix(rest, ":"); ok && place != "" && isDigit(place[0]) {
		rest = strings.TrimLeft(place, "0123456789")
	}
	if strings.HasPrefix(strings.TrimLeft(rest, " "), "(") {
		if i := strings.Index(rest, ")) "); i > 0 {
			rest = rest[i+2:]
		}
	}
	said, ok := strings.CutPrefix(rest, ":")
	if !ok {
		said, ok = strings.CutPrefix(rest, " -")
	}
	if !ok && isAuditLogger(class) {
		said, ok = strings.CutPrefix(rest, " |")
	}
	if !ok || said != "" && said[0] != ' ' {
		return "", text
	}
	class = class[strings.LastIndexByte(class, '.')+1:]
	return strings.ReplaceAll(class, "$", "."), strings.TrimPrefix(said, " ")
}
