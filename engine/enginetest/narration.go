package enginetest

import (
	"maps"
	"regexp"
	"strings"

	"interleave/engine"
	"interleave/engine/quote"
	"interleave/engine/systems"
	"interleave/engine/teach/walkthrough"
)

var (
	termForm    = regexp.MustCompile(`\[\[([^\]|]*)(?:\|([^\]]*))?\]\]`)
	markForm    = regexp.MustCompile(`\{\{([^{}\n]*)\}\}`)
	pointerForm = regexp.MustCompile(`\{\{at [^{}\n]*?: ([^{}\n]*)\}\}`)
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

// splitSentences returns the sentences of a text as they are written. Marks may contain anything.
func splitSentences(text string) []string {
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

// stripTermBrackets replaces each glossary link with the words that it shows.
func stripTermBrackets(text string) string {
	return termForm.ReplaceAllStringFunc(text, func(m string) string {
		parts := termForm.FindStringSubmatch(m)
		if parts[2] != "" {
			return parts[2]
		}
		return parts[1]
	})
}

// quoteOnOneLine quotes the beginning of a text, with its white space collapsed.
func quoteOnOneLine(text string) string { return quote.Input(strings.Join(strings.Fields(text), " ")) }

// checkNarration reports terms that do not exist, HTML, and values that are not shown.
func (l *linter) checkNarration(p walkthrough.NarratedState, on diagramVocabulary) {
	for _, m := range termForm.FindAllStringSubmatch(p.Text, -1) {
		if _, ok := systems.Of(p.Address.Scenario).Term(m[1]); !ok {
			l.addFault(m[0], "the glossary has no [[%s]]: add it to the Glossary of the scenario's System, or write it without brackets", m[1])
		}
	}
	if i := strings.IndexAny(p.Text, "<>"); i >= 0 {
		l.addFault(firstLine(p.Text[i:]), "a text has no HTML: write %s in words", quoteOnOneLine(p.Text[i:]))
	}
	for _, open := range []string{"{{", "[["} {
		if _, rest, found := strings.Cut(stripMarks(p.Text), open); found {
			l.addFault(open+firstLine(rest), "close this on the same line: %s", quoteOnOneLine(open+firstLine(rest)))
			return
		}
	}
	for _, s := range splitSentences(p.Text) {
		l.checkValuesAreShown("the text", s, on)
	}
}

// stripMarks returns a text without its {{…}} marks, and without the brackets of its terms. Of a mark such as
// {{at TARGET: words}}, it keeps the words.
func stripMarks(text string) string {
	return stripTermBrackets(markForm.ReplaceAllString(pointerForm.ReplaceAllString(text, "$1"), " "))
}

// checkValuesAreShown reports the numbers and values of a sentence that the diagram does not show,
// and unknown names.
func (l *linter) checkValuesAreShown(where, sentence string, on diagramVocabulary) {
	for _, word := range wordForm.FindAllString(stripMarks(sentence), -1) {
		at := sentence[max(0, strings.Index(sentence, word)):]
		value := asCellValue(word)
		isNumber := value != word || digits.MatchString(word[:1])
		isName := names[word] || issueKey.MatchString(word)
		isShown := on.shown[value] || on.shown[strings.TrimSuffix(value, "s")]
		if isName || isShown {
			continue
		}
		switch {
		case isNumber || capitals.MatchString(word):
			l.addFault(at, "%s has %q, but the stage does not: correct it, or show the cell with \"> show KEY\"%s. If it is no value, write {{prose %s}}", where, word, on.hintAtCellsWith(value), word)
		case digits.MatchString(word) && !on.names[word]:
			l.addFault(at, "%s names %q, which is not on the stage: correct it", where, word)
		}
	}
}

// asCellValue returns a word as a cell would have it: "three" is 3, and 7,396 has no comma.
func asCellValue(word string) string {
	if n, ok := numerals[strings.ToLower(word)]; ok {
		return n
	}
	return strings.ReplaceAll(word, ",", "")
}

// diagramVocabulary holds the words and values that a text may mention.
type diagramVocabulary struct {
	shown map[string]bool // words in the diagram, and in the cells that the text speaks of
	names map[string]bool // words of all keys and values, and the components
	all   []engine.Value
}

func newDiagramVocabulary(p walkthrough.NarratedState) diagramVocabulary {
	on := diagramVocabulary{shown: map[string]bool{}, names: map[string]bool{}, all: p.Values()}
	cells, _ := p.Told()
	for _, key := range cells {
		if c, ok := p.Cell(key); ok {
			on = on.withWordsOf(c.Value + " " + c.DisplayText())
		}
	}
	for _, v := range on.all {
		addWords(on.names, v.Key+" "+v.Value)
	}
	for _, c := range p.Address.Scenario.Components {
		addWords(on.names, c.Key+" "+c.Title)
	}
	for _, sw := range p.Address.Scenario.Switches {
		for _, version := range sw.Choices {
			addWords(on.shown, version.Title)
		}
	}
	for _, m := range termForm.FindAllStringSubmatch(p.Text, -1) {
		addWords(on.shown, m[1])
	}
	for _, term := range systems.Of(p.Address.Scenario).Glossary {
		if capitals.MatchString(term.Name) { // an abbreviation, not a value
			on.shown[term.Name] = true
		}
	}
	addWords(on.shown, diagramText(p))
	return on
}

// diagramText returns all words in the diagram of a part. Without a declared scene, it shows every cell.
func diagramText(p walkthrough.NarratedState) string {
	run := p.Trace()
	var texts []string
	if run.Len() > 0 {
		texts = append(texts, run.Words(run.Len()).Sentence)
	}
	drawing, ok := run.Scene(run.Len())
	if !ok {
		for _, v := range p.Values() {
			cell, _ := p.Cell(v.Key)
			texts = append(texts, cell.Label, cell.DisplayText())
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

// withWordsOf returns a copy that also allows the words of a text.
func (d diagramVocabulary) withWordsOf(text string) diagramVocabulary {
	d.shown = maps.Clone(d.shown)
	addWords(d.shown, text)
	return d
}

// mergedWith returns a copy that also allows the words of a later state of the chapter.
func (d diagramVocabulary) mergedWith(later diagramVocabulary) diagramVocabulary {
	d.shown = maps.Clone(d.shown)
	d.names = maps.Clone(d.names)
	maps.Copy(d.shown, later.shown)
	maps.Copy(d.names, later.names)
	d.all = later.all
	return d
}

// hintAtCellsWith names the cells that have a value, such as " (it is in om1/applied)". It returns
// "" if there are none, or too many.
func (d diagramVocabulary) hintAtCellsWith(value string) string {
	var keys []string
	for _, v := range d.all {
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
	for _, w := range wordsAndParts(text) {
		set[w] = true
	}
}

// wordsAndParts returns the words of a text, and the parts of compound words such as "s1-1".
func wordsAndParts(text string) []string {
	var all []string
	for _, w := range wordForm.FindAllString(text, -1) {
		all = append(all, asCellValue(w))
		all = append(all, strings.FieldsFunc(w, func(r rune) bool { return strings.ContainsRune("-.:", r) })...)
	}
	return all
}
