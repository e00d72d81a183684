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
	timeFields    = []string{"timestamp", "time", "ts", "timemillis", "date"}
	levelFields   = []string{"level", "loglevel", "severity"}
	loggerFields  = []string{"logger", "loggername", "loglogger", "class"}
	threadFields  = []string{"thread", "threadname"}
	hostFields    = []string{"host", "hostname"}
	messageFields = []string{"message", "msg", "text", "log"}
)

// parseJSONLine parses a line that is a JSON object. The object has either the whole line of a
// logger in one field, or a field for each of its parts.
func parseJSONLine(line string) (parsedLine, bool) {
	begin := strings.Index(line, `{"`)
	if begin < 0 || !strings.HasSuffix(strings.TrimRight(line, ", "), "}") {
		return parsedLine{}, false
	}
	var fields map[string]any
	if json.Unmarshal([]byte(strings.TrimRight(line[begin:], ", ")), &fields) != nil {
		return parsedLine{}, false
	}
	found, front := map[string]any{}, line[:begin]
	flattenFields(fields, found)
	var entry *parsedLine
	for _, name := range slices.Sorted(maps.Keys(found)) {
		text, ok := found[name].(string)
		if !ok {
			continue
		}
		first, _, _ := strings.Cut(text, "\n")
		if h, _ := parseTextLine(cleanLine(first)); h.lacks == "" && entry == nil {
			entry = &h
		} else if slices.Contains(hostFields, name) {
			front += " host=" + text
		} else if !strings.Contains(text, " ") && !slices.Contains(threadFields, name) {
			front += " " + text // such as the name of a container
		}
	}
	if entry == nil {
		entry = entryFromFields(found)
	}
	if entry == nil {
		return parsedLine{}, false
	}
	for _, name := range threadFields {
		if thread, ok := found[name].(string); ok && entry.thread == "" {
			entry.thread = thread
		}
	}
	entry.front = front + " " + entry.front
	return *entry, true
}

// flattenFields copies the fields of an object and of its inner objects into one map. Their names
// keep only their letters, in lower case.
func flattenFields(from, to map[string]any) {
	for name, value := range from {
		if inner, ok := value.(map[string]any); ok {
			flattenFields(inner, to)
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

// entryFromFields returns the entry whose time, level, logger and text have a field each, or nil if
// the fields make none.
func entryFromFields(fields map[string]any) *parsedLine {
	first := func(names []string) string {
		for _, name := range names {
			if text, ok := fields[name].(string); ok {
				return text
			}
		}
		return ""
	}
	said, _, _ := strings.Cut(first(messageFields), "\n")
	date := first(timeFields)
	for _, name := range timeFields {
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
	h, _ := parseTextLine(cleanLine(date + " " + first(levelFields) + " " + first(loggerFields) + ": " + said))
	if h.lacks != "" {
		return nil
	}
	return &h
}
