package logs

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"
)

// The JSON field names that loggers and log collectors use, as normalizeFieldName returns them.
var (
	timeFields    = []string{"timestamp", "time", "ts", "timemillis", "date"}
	levelFields   = []string{"level", "loglevel", "severity"}
	loggerFields  = []string{"logger", "loggername", "loglogger", "class"}
	threadFields  = []string{"thread", "threadname"}
	hostFields    = []string{"host", "hostname", "sourcehost", "computer", "podname", "nodename", "instance", "hostip"}
	messageFields = []string{"message", "msg", "text", "log", "line"}
	traceFields   = []string{
		"stacktrace", "errorstacktrace", "exceptionstacktrace", "extendedstacktrace", "stack", "exception",
		"throwable", "thrown", "error",
	}
)

// hostPrefix stands before the host of a JSON object or a row, in the text that [Reader.Name] gets.
const hostPrefix = " host="

// parseJSONLine parses a line that is a JSON object, and reports whether it is an entry. The object has either a
// logger's whole line in one field, or a field for each part of the line. If the object only continues an earlier
// entry, the result is false, and only the fields front and more are set.
func parseJSONLine(line string) (parsedLine, bool) {
	begin := strings.Index(line, `{"`)
	if begin < 0 || !strings.HasSuffix(strings.TrimRight(line, ", "), "}") {
		return parsedLine{}, false
	}
	var fields map[string]any
	if json.Unmarshal([]byte(strings.TrimRight(line[begin:], ", ")), &fields) != nil {
		return parsedLine{}, false
	}
	found := flattenFields(fields)
	front := line[:begin]
	if host := firstField(found, hostFields); host != "" {
		front += hostPrefix + strings.TrimSpace(host)
	}
	var entry *parsedLine
	for _, name := range slices.Sorted(maps.Keys(found)) {
		text, ok := found[name].(string)
		if !ok {
			continue
		}
		first, more, _ := strings.Cut(text, "\n")
		if h, _ := parseTextLine(cleanLine(first)); h.lacks == "" && entry == nil {
			entry = &h
			h.more = more
		} else if !strings.Contains(text, " ") && !slices.Contains(threadFields, name) && !slices.Contains(messageFields, name) {
			front += " " + text // such as the name of a container
		}
	}
	if entry == nil {
		entry = entryFromFields(found)
	}
	if entry == nil {
		message := firstField(found, messageFields)
		if _, dated := parseTextLine(message); dated {
			return parsedLine{}, false
		}
		if firstField(found, levelFields) != "" && !namesException.MatchString(message) {
			return parsedLine{}, false
		}
		return parsedLine{front: front + " ", more: message}, false
	}
	entry.more += "\n" + exceptionInFields(fields, found)
	for _, name := range threadFields {
		if thread, ok := found[name].(string); ok && entry.thread == "" {
			entry.thread = thread
		}
	}
	entry.front = front + " " + entry.front
	return *entry, true
}

// isBundle reports whether a line begins with a JSON object that is an entry, and has another object
// after it, as an array on one line does.
func isBundle(line string) bool {
	line = strings.TrimLeft(line, "[ ")
	if !strings.HasPrefix(line, "{") || strings.Count(line, "{") < 2 {
		return false
	}
	var first json.RawMessage
	if json.NewDecoder(strings.NewReader(line)).Decode(&first) != nil || !strings.HasPrefix(strings.TrimLeft(line[len(first):], ", "), "{") {
		return false
	}
	_, isEntry := parseJSONLine(string(first))
	return isEntry
}

// exceptionInFields returns the stack trace that an object has beside its message. found has the
// flattened fields. Without a trace, it returns the class and the message of the exception.
func exceptionInFields(object, found map[string]any) string {
	for _, name := range traceFields {
		if text, ok := found[name].(string); ok && namesException.MatchString(text) && !strings.HasPrefix(text, "\tat ") {
			return text
		}
	}
	for _, name := range traceFields {
		if inner, ok := object[name].(map[string]any); ok {
			inner = flattenFields(inner)
			class := firstField(inner, []string{"name", "type", "class", "exceptionclass"})
			message := firstField(inner, []string{"message", "exceptionmessage"})
			return class + ": " + message
		}
	}
	return ""
}

// flattenFields returns the fields of an object and of its inner objects, by their normalized names. An inner field
// is prefixed with the outer name if its own name is taken, or if the two together name the host, as host.name
// does.
func flattenFields(object map[string]any) map[string]any {
	flat := map[string]any{}
	var nested []string
	for name, value := range object {
		if _, ok := value.(map[string]any); ok {
			nested = append(nested, name)
		} else {
			flat[normalizeFieldName(name)] = value
		}
	}
	slices.Sort(nested)
	for _, outer := range nested {
		inner := flattenFields(object[outer].(map[string]any))
		for _, name := range slices.Sorted(maps.Keys(inner)) {
			value := inner[name]
			if whole := normalizeFieldName(outer) + name; flat[name] != nil || slices.Contains(hostFields, whole) {
				name = whole
			}
			flat[name] = value
		}
	}
	return flat
}

// normalizeFieldName returns the letters of a name, in lower case.
func normalizeFieldName(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, name)
}

// firstField returns the text of the first of some fields that is there, or "".
func firstField(fields map[string]any, names []string) string {
	for _, name := range names {
		if text, ok := fields[name].(string); ok {
			return text
		}
	}
	return ""
}

// entryFromFields returns the entry whose time, level, logger and text have a field each, or nil if
// the fields make none.
func entryFromFields(fields map[string]any) *parsedLine {
	first := func(names []string) string { return firstField(fields, names) }
	said, more, _ := strings.Cut(first(messageFields), "\n")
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
	h.more = more
	return &h
}
