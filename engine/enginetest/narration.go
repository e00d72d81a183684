package enginetest

import (
	"maps"
	"regexp"
	"strings"

	"interleave/engine"
	"interleave/engine/systems"
	"interleave/engine/walk"
)

var (
	termForm    = regexp.MustCompile(`\[\[([^\]|]*)(?:\|([^\]]*))?\]\]`)
	markForm    = regexp.MustCompile(`\{\{([^{}\n]*)\}\}`)
	sentenceEnd = regexp.MustCompile(`[.!?]["”’')*_]*(\s+|$)|\n\s*\n`)
	wordForm    = regexp.MustCompile(`\d{1,3}(?:,\d{3})+|[\p{L}\p{N}_]+(?:[-.:][\p{L}\p{N}_]+)*`)
	digits      = regexp.MustCompile(`[0-9]`)
	capitals    = regexp.MustCompile(`^[A-Z][A-Z_]+$`)
	issueKey    = regexp.MustCompile(`^[A-Z]+-[0-9]+$`)
)

// numerals are words that count as numbers.
var numerals = map[string]string{
	"two": "2", "three": "3", "four": "4", "five": "5", "six": "6", "seven": "7", "eight": "8", "nine": "9", "ten": "10",
	"eleven": "11", "twelve": "12", "hundred": "100", "hundreds": "100", "thousand": "1000", "thousands": "1000",
}

// names are words that look like values and are none.
var names = map[string]bool{"OM": true, "OMs": true, "SCM": true, "BCSID": true, "RPC": true, "EC": true, "ID": true, "S3": true}

// split returns the sentences of a text as they are written. Marks may contain anything.
func split(text string) []string {
	masked := markForm.ReplaceAllStringFunc(text, func(m string) string { return strings.Repeat("x", len(m)) })
	var all []string
	from := 0
	for _, end := range append(sentenceEnd.FindAllStringIndex(masked, -1), []int{len(text), len(text)}) {
		if s := strings.TrimSpace(text[from:end[1]]); wordForm.MatchString(s) {
			all = append(all, s)
		}
		from = end[1]
	}
	return all
}

// shownTerms puts the words of the glossary without their brackets.
func shownTerms(text string) string {
	return termForm.ReplaceAllStringFunc(text, func(m string) string {
		parts := termForm.FindStringSubmatch(m)
		if parts[2] != "" {
			return parts[2]
		}
		return parts[1]
	})
}

// quote gives the beginning of a text on one line.
func quote(text string) string { return engine.Quote(strings.Join(strings.Fields(text), " ")) }

// narration reports terms that do not exist, HTML, and values that are not shown.
func (l *linter) narration(p walk.Part, on screen) {
	for _, m := range termForm.FindAllStringSubmatch(p.Text, -1) {
		if _, ok := systems.Of(p.At.Scenario).Term(m[1]); !ok {
			l.fault(m[0], "the glossary has no [[%s]]: add it to the Glossary of the scenario's System, or write it without brackets", m[1])
		}
	}
	if i := strings.IndexAny(p.Text, "<>"); i >= 0 {
		l.fault(firstLine(p.Text[i:]), "a text has no HTML: write %s in words", quote(p.Text[i:]))
	}
	for _, open := range []string{"{{", "[["} {
		if _, rest, found := strings.Cut(plain(p.Text), open); found {
			l.fault(open+firstLine(rest), "close this on the same line: %s", quote(open+firstLine(rest)))
			return
		}
	}
	for _, s := range split(p.Text) {
		l.values("the text", s, on)
	}
}

// plain returns what an author has written himself: the text without marks.
func plain(text string) string { return shownTerms(markForm.ReplaceAllString(text, " ")) }

// values reports the numbers and values of a sentence that the stage does not show, and unknown
// names.
func (l *linter) values(where, sentence string, on screen) {
	for _, word := range wordForm.FindAllString(plain(sentence), -1) {
		at := sentence[max(0, strings.Index(sentence, word)):]
		value := valueOf(word)
		isNumber := value != word || digits.MatchString(word[:1])
		switch {
		case names[word] || issueKey.MatchString(word) || on.shown[value] || on.shown[strings.TrimSuffix(value, "s")]:
		case isNumber || capitals.MatchString(word):
			l.fault(at, "%s has %q, but the stage does not: correct it, or show the cell with \"> show KEY\"%s. If it is no value, write {{prose %s}}", where, word, on.having(value), word)
		case digits.MatchString(word) && !on.names[word]:
			l.fault(at, "%s names %q, which is not on the stage: correct it", where, word)
		}
	}
}

// valueOf returns a word as a cell would have it: "three" is 3, and 7,396 has no comma.
func valueOf(word string) string {
	if n, ok := numerals[strings.ToLower(word)]; ok {
		return n
	}
	return strings.ReplaceAll(word, ",", "")
}

// screen is what a text may speak of.
type screen struct {
	shown map[string]bool // words on the stage, and in the cells that the text speaks of
	names map[string]bool // words of all keys and values, and the components
	all   []engine.Value
}

func newScreen(p walk.Part) screen {
	on := screen{shown: map[string]bool{}, names: map[string]bool{}, all: p.Values()}
	cells, _ := p.Told()
	for _, key := range cells {
		if c, ok := p.Cell(key); ok {
			on = on.with(c.Value + " " + c.Said())
		}
	}
	for _, v := range on.all {
		addWords(on.names, v.Key+" "+v.Value)
	}
	for _, c := range p.At.Scenario.Components {
		addWords(on.names, c.Key+" "+c.Title)
	}
	for _, sw := range p.At.Scenario.Switches {
		for _, version := range sw.Choices {
			addWords(on.shown, version.Title)
		}
	}
	for _, m := range termForm.FindAllStringSubmatch(p.Text, -1) {
		addWords(on.shown, m[1])
	}
	for _, term := range systems.Of(p.At.Scenario).Glossary {
		if capitals.MatchString(term.Name) { // an abbreviation, not a value
			on.shown[term.Name] = true
		}
	}
	addWords(on.shown, stageText(p))
	return on
}

// stageText returns all words on the stage of a part. Without a declared scene, it shows every cell.
func stageText(p walk.Part) string {
	run := p.Trace()
	var texts []string
	if run.Len() > 0 {
		texts = append(texts, run.Words(run.Len()).Sentence)
	}
	drawing, ok := run.Scene(run.Len())
	if !ok {
		for _, v := range p.Values() {
			cell, _ := p.Cell(v.Key)
			texts = append(texts, cell.Label, cell.Said())
		}
	}
	for _, node := range drawing.Nodes {
		texts = append(texts, node.Title, node.Role)
		for _, place := range node.Places {
			texts = append(texts, place.Title, place.Hint)
			for _, item := range place.Items {
				texts = append(texts, item.Text, item.Sub)
			}
			for _, mark := range place.Marks {
				texts = append(texts, mark.Label)
			}
		}
	}
	return strings.Join(texts, " ")
}

// with adds the words of a text that is shown.
func (on screen) with(text string) screen {
	on.shown = maps.Clone(on.shown)
	addWords(on.shown, text)
	return on
}

// and adds a later state of the same chapter.
func (on screen) and(later screen) screen {
	on.shown, on.names = maps.Clone(on.shown), maps.Clone(on.names)
	maps.Copy(on.shown, later.shown)
	maps.Copy(on.names, later.names)
	on.all = later.all
	return on
}

// having names the cells that have a value: " (om1/applied has it)".
func (on screen) having(value string) string {
	var keys []string
	for _, v := range on.all {
		if v.Value == value {
			keys = append(keys, v.Key)
		}
	}
	const most = 4 // with more, none of them is likely to be meant
	if len(keys) == 0 || len(keys) > most {
		return ""
	}
	return " (it is in " + strings.Join(keys, ", ") + ")"
}

func addWords(set map[string]bool, text string) {
	for _, w := range words(text) {
		set[w] = true
	}
}

// words returns those of a value, the whole ones and their parts: "d2+d3", "s1-1".
func words(text string) []string {
	var all []string
	for _, w := range wordForm.FindAllString(text, -1) {
		all = append(all, valueOf(w))
		all = append(all, strings.FieldsFunc(w, func(r rune) bool { return strings.ContainsRune("-.:", r) })...)
	}
	return all
}
