package logs

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"
)

// Fields of a JSON object that loggers and collectors use, in small letters and without other signs.
var (
	times   = []string{"timestamp", "time", "ts", "timemillis", "date"}
	weights = []string{"level", "loglevel", "severity"}
	loggers = []string{"logger", "loggername", "loglogger", "class"}
	threads = []string{"thread", "threadname"}
	hosts   = []string{"host", "hostname"}
	texts   = []string{"message", "msg", "text", "log"}
)

// object reads a line that is a JSON object. It has the line of a logger in a field, or its parts.
func object(line string) (header, bool) {
	begin := strings.Index(line, `{"`)
	if begin < 0 || !strings.HasSuffix(strings.TrimRight(line, ", "), "}") {
		return header{}, false
	}
	var fields map[string]any
	if json.Unmarshal([]byte(strings.TrimRight(line[begin:], ", ")), &fields) != nil {
		return header{}, false
	}
	found, front := map[string]any{}, line[:begin]
	flat(fields, found)
	var entry *header
	for _, name := range slices.Sorted(maps.Keys(found)) {
		text, ok := found[name].(string)
		if !ok {
			continue
		}
		first, _, _ := strings.Cut(text, "\n")
		if h, _ := headerOf(plain(first)); h.lacks == "" && entry == nil {
			entry = &h
		} else if slices.Contains(hosts, name) {
			front += " host=" + text
		} else if !strings.Contains(text, " ") && !slices.Contains(threads, name) {
			front += " " + text // such as the name of a container
		}
	}
	if entry == nil {
		entry = parts(found)
	}
	if entry == nil {
		return header{}, false
	}
	for _, name := range threads {
		if thread, ok := found[name].(string); ok && entry.thread == "" {
			entry.thread = thread
		}
	}
	entry.front = front + " " + entry.front
	return *entry, true
}

// flat collects the fields of inner objects, too.
func flat(from, to map[string]any) {
	for name, value := range from {
		if inner, ok := value.(map[string]any); ok {
			flat(inner, to)
			continue
		}
		to[strings.ToLower(strings.Map(func(r rune) rune {
			if unicode.IsLetter(r) {
				return r
			}
			return -1
		}, name))] = value
	}
}

// parts reads an entry whose time, level, logger and text have a field each.
func parts(fields map[string]any) *header {
	first := func(names []string) string {
		for _, name := range names {
			if text, ok := fields[name].(string); ok {
				return text
			}
		}
		return ""
	}
	said, _, _ := strings.Cut(first(texts), "\n")
	date := first(times)
	for _, name := range times {
		if n, ok := fields[name].(float64); ok && n > 1e11 {
			date = time.UnixMilli(int64(n)).UTC().Format("2006-01-02 15:04:05.000")
		} else if ok && n > 1e8 {
			date = time.UnixMilli(int64(n * 1000)).UTC().Format("2006-01-02 15:04:05.000")
		}
	}
	if seconds, ok := fields["epochsecond"].(float64); ok { // the field instant of Log4j 2
		nanos, _ := fields["nanoofsecond"].(float64)
		date = time.Unix(int64(seconds), int64(nanos)).UTC().Format("2006-01-02 15:04:05.000")
	}
	h, _ := headerOf(plain(date + " " + first(weights) + " " + first(loggers) + ": " + said))
	if h.lacks != "" {
		return nil
	}
	return &h
}
