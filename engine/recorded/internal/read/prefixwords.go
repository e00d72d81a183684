package read

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"interleave/engine/recorded/internal/trace"
)

// This file cuts the text before a line's object into words. logprefix.go decides which of them name the node.

// newPrefixReader returns a function that gives the text before the object of a line.
func newPrefixReader() func(logLine) string {
	texts := map[*logFile][]string{}
	return func(l logLine) string {
		if texts[l.file] == nil {
			texts[l.file] = strings.Split(l.file.decoded, "\n")
		}
		prefix, _, _ := strings.Cut(trace.TruncateLineForMatching(texts[l.file][l.number-1]), "{")
		return prefix
	}
}

// A prefixWord is a word of a prefix, without the punctuation around it.
type prefixWord struct {
	text string
	mark wordMark
}

// A wordMark says what the punctuation around a word tells about it. The later ones tell more.
type wordMark int8

const (
	unmarked  wordMark = iota
	colonMark          // "raft:" inside the prefix, which may be a logger's name as well
	nameMark           // "[n1]" or "node=n1"
	labelMark          // "n1:" at the start of the line, as from pdsh or grep
	pidMark            // the 812 of "raft[812]:"
	toolMark           // "n1 |" of docker compose, "[pod/n1/raft]" of kubectl, or "host raft[812]:" of journalctl
)

var (
	kubectlWord = regexp.MustCompile(`^\[pod/([^/]+)/([^/]+)\]$`)
	syslogWord  = regexp.MustCompile(`^([^\[]+)\[(\d+)\]:$`)
	logFileEnd  = regexp.MustCompile(`\.(?:log|out|txt|(?:nd)?jsonl?)(?:\.\d+)?$`)
	sourcePlace = regexp.MustCompile(`\.(?:go|py|rs|java|scala|kt|[jt]s|rb|c|cc|cpp|h|erl|exs?)(?:$|[:\])])`)
	fieldSpacer = strings.NewReplacer("|", " | ", "][", "] [")
)

// splitPrefix returns the words of a prefix that may name a node. It leaves out times, places in the source, and
// values with another name, such as term=3.
func splitPrefix(prefix string) []prefixWord {
	fields := dropMonths(splitFields(prefix))
	var words []prefixWord
	endsWithWord := false // the previous field has given the last of words
	for i, field := range fields {
		isHost := endsWithWord && words[len(words)-1].mark == unmarked && strings.HasSuffix(field, "]:") && syslogWord.MatchString(field)
		if isHost || endsWithWord && field == "|" {
			words[len(words)-1].mark = toolMark
		}
		found := wordsOfField(field, i == 0)
		words = append(words, found...)
		endsWithWord = len(found) > 0
	}
	return words
}

// splitFields cuts a prefix at spaces, and after the colon of each label: grep writes "n1.log:12:INFO".
func splitFields(prefix string) []string {
	var all []string
	for field := range strings.FieldsSeq(fieldSpacer.Replace(strings.TrimLeft(prefix, "> \t"))) {
		for field != "" {
			label, rest, hasColon := strings.Cut(field, ":")
			isPort := isDigits(strings.TrimRight(rest, "])"))
			if !hasColon || isPort || !hasLetter(label) || isTime(label) || isSourcePlace(label) {
				all = append(all, field)
				break
			}
			all = append(all, label+":")
			field = rest
		}
	}
	return all
}

// dropMonths removes the month and the day before a time, as in "Okt 09 10:00:00", whatever the language.
func dropMonths(fields []string) []string {
	const maxMonthBytes = len("сент.")
	for i := 0; i+2 < len(fields); i++ {
		month, day, clock := fields[i], fields[i+1], fields[i+2]
		isMonth := len(month) <= maxMonthBytes && !strings.ContainsAny(month, "|:0123456789")
		isDay := len(day) <= 2 && isDigits(day)
		if isMonth && isDay && strings.Count(clock, ":") >= 2 && isTime(clock) {
			fields = slices.Delete(fields, i, i+2)
		}
	}
	return fields
}

// wordsOfField returns the words in a part of a prefix that has no space.
func wordsOfField(field string, beginsLine bool) []prefixWord {
	text := strings.Trim(field, `[]()<>"',;:|`)
	if isTime(text) || isSourcePlace(field) {
		return nil
	}
	if m := kubectlWord.FindStringSubmatch(field); m != nil {
		return []prefixWord{{m[1], toolMark}, {m[2], toolMark}}
	}
	if strings.HasSuffix(field, "]:") {
		if m := syslogWord.FindStringSubmatch(field); m != nil {
			return []prefixWord{{m[1], toolMark}, {m[2], pidMark}}
		}
	}
	if key, value, isPair := strings.Cut(text, "="); isPair {
		value = strings.Trim(value, `"'`)
		if isNamedLike(key, processNames...) || isNamedLike(key, placeNames...) || isNamedLike(key, "level") {
			return []prefixWord{{value, nameMark}}
		}
		return nil
	}
	hasColon := strings.HasSuffix(field, ":")
	switch {
	case !hasLetter(text) && !hasDigit(text):
		return nil
	case field[0] == '[' || field[0] == '(':
		return []prefixWord{{text, nameMark}}
	case hasColon && beginsLine:
		return []prefixWord{{logFileEnd.ReplaceAllString(text, ""), labelMark}}
	case hasColon:
		return []prefixWord{{logFileEnd.ReplaceAllString(text, ""), colonMark}}
	}
	return []prefixWord{{text, unmarked}}
}

// calendarWords are the words that a date or a time may have.
var calendarWords = strings.Fields("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec Mon Tue Wed Thu Fri Sat Sun " +
	"AM PM UTC GMT BST CET CEST EET EEST EST EDT CST CDT MST MDT PST PDT IST JST")

// isTime reports whether a word is a date, a time or a duration, or a part of one. A small number is not, nor is an
// IP address.
func isTime(word string) bool {
	const maxNumberDigits = 8
	if slices.Contains(calendarWords, word) {
		return true
	}
	number := strings.TrimRight(word, "mnµs")
	isNumeric := hasDigit(number) && strings.Trim(number, "0123456789TZ+-:.,/[]") == ""
	isSmallNumber := isDigits(strings.TrimPrefix(word, "T")) && len(word) <= maxNumberDigits // T1 is a thread
	isAddress := strings.Count(word, ".") == 3 || strings.Contains(word, "::")
	return isNumeric && !isSmallNumber && !isAddress
}

func isSourcePlace(field string) bool {
	return strings.Contains(field, ".") && sourcePlace.MatchString(field)
}

func isDigits(text string) bool  { return text != "" && strings.Trim(text, "0123456789") == "" }
func hasDigit(text string) bool  { return strings.ContainsAny(text, "0123456789") }
func hasLetter(text string) bool { return strings.ContainsFunc(text, unicode.IsLetter) }
