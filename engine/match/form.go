package match

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine/match/logs"
	"interleave/engine/report/anchor"
)

// lineForm describes one kind of log line, and the values in it that matter.
type lineForm struct {
	loggers  []string
	level    string
	kinds    []valueKind // the kind of each value in the line
	wordings []wording
	written  releases // that write such lines
	constant int      // the length of the fixed text; if several forms match, the longest wins
}

// wording is the text of a form in some releases.
type wording struct {
	pattern  *regexp.Regexp
	needle   string // the longest fixed part in lower case, to reject most lines before the pattern is tried
	values   []int  // for each group of the pattern, its index in lineForm.kinds, or -1
	releases releases
}

// valueKind says what a value in a line means. Values of one kind are mapped together.
type valueKind struct {
	name    string
	ordered bool // the values have an order that a mapping must keep, like Raft terms and indexes
}

// knownForms lists the forms of the lines that a scenario knows.
type knownForms []lineForm

// formsFromAnchors returns the forms of the log lines that a scenario's anchors describe.
func formsFromAnchors(texts []string) (knownForms, error) {
	anchors, err := anchor.Of(texts)
	if err != nil {
		return nil, err
	}
	var all knownForms
	for _, a := range anchors {
		for _, u := range a.Uses {
			if u.Kind != anchor.Log {
				continue
			}
			for _, wordings := range u.Wordings() {
				all = append(all, compileForm(append([]string{u.Name}, strings.Fields(u.By)...), u.Level, wordings))
			}
		}
	}
	return all, nil
}

// compileForm compiles the wordings of a line. The first one is that of the newest release.
func compileForm(loggers []string, level string, wordings []anchor.Wording) lineForm {
	f := lineForm{loggers: loggers, level: normalizeLevel(level), written: allReleases}
	for i, w := range wordings {
		in := allReleases
		if i > 0 {
			in = parseReleases(w.Releases)
			f.wordings[0].releases &^= in
		}
		if w.Text == "" {
			f.written &^= in
			continue
		}
		pattern, kinds, constant := compileWording(w.Text)
		if i == 0 {
			f.kinds = kinds
			f.constant = constant
		}
		f.wordings = append(f.wordings, wording{pattern, longestFixedPart(w.Text), positionsOfKinds(kinds, f.kinds), in})
	}
	return f
}

// longestFixedPart returns the longest part of a text between its values, without spaces at its
// ends.
func longestFixedPart(text string) string {
	longest := slices.MaxFunc(placeholder.Split(text, -1), func(a, b string) int { return len(a) - len(b) })
	return strings.ToLower(strings.TrimSpace(quoteRemover.Replace(longest)))
}

// positionsOfKinds returns the position in among of each of the kinds, or -1 if it is not there. If a name
// occurs twice, the second occurrence gets the second position with that name.
func positionsOfKinds(kinds, among []valueKind) []int {
	var all []int
	for _, k := range kinds {
		at := -1
		for i, other := range among {
			if other.name == k.name && !slices.Contains(all, i) {
				at = i
				break
			}
		}
		all = append(all, at)
	}
	return all
}

// placeholder is a value in a form: {}, {om}, {index<}, or a term with its index. What follows an =
// in {container=c} is ignored.
var placeholder = regexp.MustCompile(`\(t:\{term<\}, i:\{index<\}\)|\{([a-z-]*)(?:(<)|=[a-z]+)?\}|…`)

// quoteRemover removes quotes from lines and forms, because programs that copy a text replace them.
var quoteRemover = strings.NewReplacer("'", "", `"`, "", "`", "")

// compileWording returns the pattern of a text, in any case of letters, and what its groups mean.
func compileWording(text string) (pattern *regexp.Regexp, kinds []valueKind, constant int) {
	all := "(?i)^"
	at := 0
	text, open := strings.CutSuffix(text, " {}") // a final {} also matches nothing
	fixed := func(part string) {
		all += regexp.QuoteMeta(quoteRemover.Replace(part))
		constant += len(part)
	}
	for _, h := range placeholder.FindAllStringSubmatchIndex(text, -1) {
		fixed(text[at:h[0]])
		at = h[1]
		if text[h[0]] == '(' { // Ratis writes <INITIAL_VALUE> and (t:0, i:~) where there is none
			all += `(?:\(t:(\d{1,18}|…), i:(?:(\d{1,18}|…)|~|-1)\)|<[A-Z_]+>)`
			kinds = append(kinds, valueKind{name: "term", ordered: true}, valueKind{name: "index", ordered: true})
			continue
		}
		k := valueKind{text[max(h[2], 0):max(h[3], 0)], h[4] < h[5]}
		switch {
		case k.name == "":
			all += ".*?"
			continue
		case k.ordered:
			all += `(-?\d{1,18}|…)`
		default:
			all += `([^\s,\[\]]+?)`
		}
		kinds = append(kinds, k)
	}
	fixed(text[at:])
	if open {
		all += "(?: .*)?"
	}
	return regexp.MustCompile(all + "$"), kinds, constant
}

// normalizeLevel returns a level as logs write it. FATAL becomes ERROR, since SLF4J has no FATAL.
func normalizeLevel(level string) string { return logs.Levels[logs.Rank(level)] }

// parsedLine is a log line that was matched with a form. A value that the line does not contain is "".
type parsedLine struct {
	form     int
	values   []string
	releases releases // that write the line so
}

// parseLogLine matches a line that a cluster wrote with the form that has the most fixed text. It
// returns false if no form fits.
func (k knownForms) parseLogLine(class, level, text string) (parsedLine, bool) {
	best := parsedLine{form: noForm}
	bare := ""
	lower := ""
	for i, f := range k {
		if !f.hasLogger(class) || f.level != normalizeLevel(level) {
			continue
		}
		if best.form >= 0 && f.constant <= k[best.form].constant {
			continue
		}
		if bare == "" {
			bare = quoteRemover.Replace(text)
			lower = strings.ToLower(bare)
		}
		for _, w := range f.wordings {
			if !strings.Contains(lower, w.needle) {
				continue
			}
			if m := w.pattern.FindStringSubmatch(bare); m != nil {
				best = parsedLine{i, f.orderValues(w, m[1:]), w.releases}
				break
			}
		}
	}
	return best, best.form >= 0
}

func (f lineForm) hasLogger(class string) bool {
	for _, l := range f.loggers {
		if len(l) == len(class) && strings.EqualFold(l, class) {
			return true
		}
	}
	return false
}

// orderValues puts the groups that a wording has matched in the order of the form's kinds.
func (f lineForm) orderValues(w wording, groups []string) []string {
	all := make([]string, len(f.kinds))
	for i, at := range w.values {
		if at >= 0 {
			all[at] = groups[i]
		}
	}
	return all
}

// parseModelLine is like parseLogLine for a line that the model writes. A value with … in it is
// one that the model does not have, and becomes "".
func (k knownForms) parseModelLine(class, level, text string) (parsedLine, bool) {
	s, ok := k.parseLogLine(class, level, text)
	for i, v := range s.values {
		if strings.Contains(v, "…") {
			s.values[i] = ""
		}
	}
	return s, ok
}
