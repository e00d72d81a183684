package match

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine/anchor"
	"interleave/engine/logs"
)

// form is what one kind of log line looks like, with the values that tell something.
type form struct {
	loggers  []string
	level    string
	kinds    []kind // of the values
	wordings []wording
	written  releases // that write such lines
	constant int      // characters that are no value: the more, the more it says
}

// wording is the text of a form in some releases.
type wording struct {
	pattern *regexp.Regexp
	needle  string // its longest fixed part, in small letters: most lines fail on it much sooner
	values  []int  // of each group, the place of its kind in the form; -1 for none
	in      releases
}

// kind is what a value means. Those of one kind are mapped together.
type kind struct {
	name    string
	ordered bool // as the terms and indexes of a log are
}

// known are the forms of the lines that a scenario knows.
type known []form

// formsOf reads them off a scenario's anchors.
func formsOf(texts []string) (known, error) {
	anchors, err := anchor.Of(texts)
	if err != nil {
		return nil, err
	}
	var all known
	for _, a := range anchors {
		for _, u := range a.Uses {
			if u.Kind != anchor.Log {
				continue
			}
			for _, wordings := range u.Wordings() {
				all = append(all, formOf(append([]string{u.Name}, strings.Fields(u.By)...), u.Level, wordings))
			}
		}
	}
	return all, nil
}

// formOf compiles the wordings of a line. The first one is that of the newest release.
func formOf(loggers []string, level string, wordings []anchor.Wording) form {
	f := form{loggers: loggers, level: severity(level), written: allReleases}
	for i, w := range wordings {
		in := allReleases
		if i > 0 {
			in = releasesOf(w.Releases)
			f.wordings[0].in &^= in
		}
		if w.Text == "" {
			f.written &^= in
			continue
		}
		pattern, kinds, constant := compile(w.Text)
		if i == 0 {
			f.kinds, f.constant = kinds, constant
		}
		f.wordings = append(f.wordings, wording{pattern, needleOf(w.Text), places(kinds, f.kinds), in})
	}
	return f
}

// needleOf returns the longest part of a text between its values, without spaces at its ends.
func needleOf(text string) string {
	longest := slices.MaxFunc(hole.Split(text, -1), func(a, b string) int { return len(a) - len(b) })
	return strings.ToLower(strings.TrimSpace(quotes.Replace(longest)))
}

// places finds for each kind the next one of its name among others.
func places(kinds, among []kind) []int {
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

// hole is a value in a form: {}, {om}, {index<}, or a term with its index. What follows an = in
// {container=c} is ignored.
var hole = regexp.MustCompile(`\(t:\{term<\}, i:\{index<\}\)|\{([a-z-]*)(?:(<)|=[a-z]+)?\}|…`)

// quotes are left out of lines and forms: programs that copy a text replace them.
var quotes = strings.NewReplacer("'", "", `"`, "", "`", "")

// compile returns the pattern of a text, in any case of letters, and what its groups mean.
func compile(text string) (pattern *regexp.Regexp, kinds []kind, constant int) {
	all, at := "(?i)^", 0
	text, open := strings.CutSuffix(text, " {}") // what is left out at the end may be empty
	fixed := func(part string) {
		all += regexp.QuoteMeta(quotes.Replace(part))
		constant += len(part)
	}
	for _, h := range hole.FindAllStringSubmatchIndex(text, -1) {
		fixed(text[at:h[0]])
		at = h[1]
		if text[h[0]] == '(' { // Ratis writes <INITIAL_VALUE> and (t:0, i:~) where there is none
			all += `(?:\(t:(\d{1,18}|…), i:(?:(\d{1,18}|…)|~|-1)\)|<[A-Z_]+>)`
			kinds = append(kinds, kind{name: "term", ordered: true}, kind{name: "index", ordered: true})
			continue
		}
		k := kind{text[max(h[2], 0):max(h[3], 0)], h[4] < h[5]}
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

// severity is a level as logs have it: SLF4J has no FATAL.
func severity(level string) string { return logs.Levels[logs.Rank(level)] }

// said is a line as far as it is known: its form, and its values, "" for those
// that it does not tell.
type said struct {
	form   int
	values []string
	in     releases // that write the line so
}

// read finds the form of a line that a cluster wrote: the one that says most.
func (k known) read(class, level, text string) (said, bool) {
	best, bare, lower := said{form: noForm}, "", ""
	for i, f := range k {
		if !f.by(class) || f.level != severity(level) || best.form >= 0 && f.constant <= k[best.form].constant {
			continue
		}
		if bare == "" {
			bare = quotes.Replace(text)
			lower = strings.ToLower(bare)
		}
		for _, w := range f.wordings {
			if !strings.Contains(lower, w.needle) {
				continue
			}
			if m := w.pattern.FindStringSubmatch(bare); m != nil {
				best = said{i, f.values(w, m[1:]), w.in}
				break
			}
		}
	}
	return best, best.form >= 0
}

func (f form) by(class string) bool {
	for _, l := range f.loggers {
		if len(l) == len(class) && strings.EqualFold(l, class) {
			return true
		}
	}
	return false
}

// values puts what a wording has in the order of the form's kinds.
func (f form) values(w wording, groups []string) []string {
	all := make([]string, len(f.kinds))
	for i, at := range w.values {
		if at >= 0 {
			all[at] = groups[i]
		}
	}
	return all
}

// model finds the form of a line that the model writes. It has … for what the
// model does not have.
func (k known) model(class, level, text string) (said, bool) {
	s, ok := k.read(class, level, text)
	for i, v := range s.values {
		if strings.Contains(v, "…") {
			s.values[i] = ""
		}
	}
	return s, ok
}
