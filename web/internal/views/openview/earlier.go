package openview

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/match"
)

// The server keeps no log, so the form "Search again" carries the lines of the earlier search in hidden fields. With
// them, the logs of another cluster would get an answer about both. So new logs, pasted or in files, replace them.
const (
	earlierField = "earlier" // is followed by a component, as the fields "text" and "file" are
	shownField   = "shown"   // the subjects that the earlier search was about
	addsField    = "add"     // the reader wants new logs added to the earlier lines
)

// maxEarlierBytes limits the earlier lines, so that every server takes the form that carries them.
const maxEarlierBytes = smallLogsBytes

// maxEarlierFiles limits the number of their fields, for the same reason.
const maxEarlierFiles = 200

// fieldOf returns the name of a field for the log of a component, or with "" for the logs of all.
func fieldOf(kind, component string) string { return strings.TrimSuffix(kind+"-"+component, "-") }

// fieldsOfKind returns the fields of a form that have a kind, such as "text", with the values that are not blank.
func fieldsOfKind(form url.Values, kind string) url.Values {
	fields := url.Values{}
	for name, values := range form {
		if name != kind && !strings.HasPrefix(name, kind+"-") {
			continue
		}
		for _, value := range values {
			if strings.TrimSpace(value) != "" {
				fields.Add(name, value)
			}
		}
	}
	return fields
}

// forgetEarlierSearch removes the earlier lines from a form, and their subjects unless the reader has chosen others.
func forgetEarlierSearch(form url.Values) {
	for name := range fieldsOfKind(form, earlierField) {
		form.Del(name)
	}
	form["about"] = slices.DeleteFunc(slices.Clone(form["about"]), func(name string) bool { return slices.Contains(form[shownField], name) })
}

// linesToCarry returns the hidden fields with the lines of a search, or none if they are too long.
//
// Text is carried as it was pasted. Of files, only the recognized lines are carried. They are not if logs are missing,
// because the next search would treat those lines as complete. For the same reason, each file keeps a field of its own.
func linesToCarry(form url.Values, hasFiles bool, r *matchResult) url.Values {
	carried := url.Values{}
	switch {
	case !hasFiles:
		carried = fieldsOfKind(form, earlierField)
		for name, texts := range fieldsOfKind(form, "text") {
			carried.Add(earlierField+strings.TrimPrefix(name, "text"), texts[0])
		}
	case !r.Found.LacksLogs && len(r.Lines.Files()) <= maxEarlierFiles:
		writers := match.Writers(r.Found.Setup.Scenario())
		for _, l := range r.Lines.Files() {
			if slices.Contains(writers, l.Component) {
				carried.Add(fieldOf(earlierField, l.Component), l.Log.String())
			} else {
				carried.Add(earlierField, withPrefix(l.Component+" | ", l.Log.String()))
			}
		}
	}
	size := 0
	for _, texts := range carried {
		for _, text := range texts {
			size += len(text) + strings.Count(text, "\n") // a browser sends each line end as two bytes
		}
	}
	if size > maxEarlierBytes {
		return nil
	}
	return carried
}

// nameOfEarlierText returns the name of the text at index i of a field. Texts with one name would be read as one file.
func nameOfEarlierText(i int) string {
	if i == 0 {
		return "the earlier text"
	}
	return "the earlier text #" + strconv.Itoa(i+1)
}

// withPrefix puts a prefix before each line of a text.
func withPrefix(prefix, text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		b.WriteString(prefix + line)
	}
	return b.String()
}
