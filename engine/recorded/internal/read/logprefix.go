package read

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/quote"
)

// A word of the prefix names the node if its value comes back after another value. That needs no grammar of the tool
// that has written it. A tool's mark decides only where the values cannot: if nodes follow each other in blocks, or if
// a further word would split nodes that are named already, as a logger's thread would.

// prefixNames is what the text before the objects of a log says about its nodes.
type prefixNames struct {
	names    column // of each line's node; all are empty if no word names one
	doubtful column // a word that may tell further nodes apart, or nil
	isPlain  bool   // names has words such as "alpha", which a sentence could have too

	differsFrom023 bool // release 0.23 may have found other nodes
}

// readPrefixes finds the nodes in the prefixes of lines. events has the event of each line.
func readPrefixes(lines []logLine, events column) prefixNames {
	p := prefixNames{names: make(column, len(lines))}
	prefixOf := newPrefixReader()
	var others []wordColumn
	followsLevel := false
	for _, c := range splitIntoColumns(lines, prefixOf) {
		c.followsLevel = followsLevel
		switch {
		case c.hasLevels() || c.hasDirections():
			followsLevel = true
			hasOtherWords := c.isMarkedByTool() && !c.hasOnly(isAboutLine)
			p.differsFrom023 = p.differsFrom023 || hasOtherWords
		case !c.hasSeveralValues() || p.names.determines(c.column):
			continue
		case c.mark < toolMark && slices.EqualFunc(c.column, events, strings.EqualFold):
			p.differsFrom023 = p.differsFrom023 || c.mark == labelMark
		case c.namesNodes(p.names):
			p.isPlain = p.isPlain || c.isPlain()
			p.differsFrom023 = p.differsFrom023 || !c.wasKnownTo023(lines, prefixOf)
			p.names = joinNames(p.names, c.column)
		default:
			others = append(others, c)
		}
	}
	hasNames := p.names.hasSeveralValues()
	for _, c := range others {
		if p.doubtful == nil && c.mayNameNodes(p.names) {
			p.doubtful = c.column
		}
		p.differsFrom023 = p.differsFrom023 || !hasNames && (p.doubtful != nil || c.mark == pidMark)
	}
	return p
}

// withDoubtfulWord returns the names for a reader who has chosen [prefixField] as the process.
func (p prefixNames) withDoubtfulWord() column {
	if p.doubtful == nil {
		return p.names
	}
	return joinNames(p.names, p.doubtful)
}

// explainDoubt returns a warning if a word of the prefix may name nodes that the chosen processes join.
func (p prefixNames) explainDoubt(processes column) []string {
	for _, c := range []column{p.names, p.doubtful} {
		if c != nil && !processes.determines(c) {
			const warning = "A word before the objects, such as %s, may name the node. If it does, use --process %s."
			return []string{fmt.Sprintf(warning, quote.Input(cmp.Or(c...)), prefixField)}
		}
	}
	return nil
}

// explainGuess returns a warning if the names of the nodes may be ordinary words.
func (p prefixNames) explainGuess() []string {
	if !p.isPlain {
		return nil
	}
	const warning = "A word before the objects, such as %s, is taken for the node. If it is none, use --process %s."
	return []string{fmt.Sprintf(warning, quote.Input(cmp.Or(p.names...)), noField)}
}

// A wordColumn has the word at one position of each line's prefix.
type wordColumn struct {
	column
	mark         wordMark // the weakest of its words
	followsLevel bool     // a level or a direction stands before it
	isRagged     bool     // the prefixes differ in their number of words, as sentences do
}

func splitIntoColumns(lines []logLine, prefixOf func(logLine) string) []wordColumn {
	const maxColumns = 12
	var all []wordColumn
	lengths := map[int]bool{}
	for n, l := range lines {
		words := splitPrefix(prefixOf(l))
		if len(words) > 0 {
			lengths[len(words)] = true
		}
		for i, word := range words[:min(len(words), maxColumns)] {
			if i == len(all) {
				all = append(all, wordColumn{column: make(column, len(lines)), mark: word.mark})
			}
			all[i].column[n] = word.text
			all[i].mark = min(all[i].mark, word.mark)
		}
	}
	for i := range all {
		all[i].isRagged = len(lengths) > 1
	}
	return all
}

// namesNodes reports whether the words tell nodes apart. names has those that earlier words have given.
func (c wordColumn) namesNodes(names column) bool {
	if c.followsLevel {
		return false
	}
	isFirst := !names.hasSeveralValues()
	if c.isMarkedByTool() && !c.hasOnly(isDigits) {
		return true
	}
	if !c.comesBackWithin(names) { // a restart changes the PID, and a counter only grows
		return false
	}
	if c.isMarkedByTool() || c.mark == pidMark {
		return true
	}
	isCount := c.mark == unmarked && c.hasOnly(isDigits) // it begins anew in each of several joined logs
	isSentence := c.isPlain() && c.isRagged
	return isFirst && !isCount && !isSentence && !c.isShortLived()
}

// mayNameNodes reports whether words that [wordColumn.namesNodes] has refused deserve a warning.
func (c wordColumn) mayNameNodes(names column) bool {
	if names.hasSeveralValues() {
		return !c.followsLevel && c.comesBackWithin(names)
	}
	if c.hasOnly(isDigits) {
		return c.comesBackWithin(names)
	}
	if c.isPlain() {
		return !c.followsLevel && c.countValues() < c.count()
	}
	return !c.looksLikeRequestID(prefixField)
}

func (c wordColumn) isMarkedByTool() bool { return c.mark == toolMark || c.mark == labelMark }

func (c wordColumn) isPlain() bool { return c.mark <= colonMark && !c.hasOnly(hasDigit) }

// The words that say something about one line.
var (
	levelWord = regexp.MustCompile(`(?i)^(?:trace|trc|verbose|fine(?:r|st)?|debug?|dbg|info?|notice|warn(?:ing)?|wrn|err(?:or?)?|` +
		`severe|crit(?:ical)?|fatal|panic|[IWEF]\d{4})$`)
	// directionOrLetter also matches the levels of one letter, since those too may name a node among others.
	directionOrLetter = regexp.MustCompile(`(?i)^(?:std(?:out|err)|sen[dt]|sending|recv|receiv(?:ed?|ing)|got|in|out|[rt]x|` +
		`req|request|resp?|response|reply|before|after|(?-i:[DIWEF]))$`)
)

func isAboutLine(word string) bool {
	return levelWord.MatchString(word) || directionOrLetter.MatchString(word)
}

// hasLevels reports whether at least half of the lines have a level here. The others may have one that is not known.
func (c wordColumn) hasLevels() bool {
	levels := 0
	for word, n := range c.countEachValue() {
		if levelWord.MatchString(word) {
			levels += n
		}
	}
	return 2*levels >= c.count()
}

// hasDirections reports whether most of the different words are directions. One service among others may be called "in".
func (c wordColumn) hasDirections() bool {
	words := c.countEachValue()
	directions := 0
	for word := range words {
		if directionOrLetter.MatchString(word) {
			directions++
		}
	}
	return 2*directions > len(words)
}

// joinNames returns names such as "host/unit", for the names so far and a further word of each line.
func joinNames(names, words column) column {
	joined := cutCommonEnds(slices.Clone(words))
	for i, word := range joined {
		joined[i] = strings.Trim(names[i]+"/"+word, "/")
	}
	return joined
}

// cutCommonEnds removes the folders, the file name and the number of the replica that all names have in common.
func cutCommonEnds(names column) column {
	sample := cmp.Or(names...)
	cut := func(cutEnd func(name, end string) (string, bool), end string) {
		isCommon := !slices.ContainsFunc(names, func(name string) bool {
			rest, has := cutEnd(name, end)
			return name != "" && (!has || rest == "")
		})
		for i := 0; isCommon && i < len(names); i++ {
			names[i], _ = cutEnd(names[i], end)
		}
	}
	for _, folder := range strings.SplitAfter(sample, "/") {
		cut(strings.CutPrefix, folder)
	}
	for _, last := range slices.Backward(strings.Split(sample, "/")) {
		cut(strings.CutSuffix, "/"+last)
	}
	cut(strings.CutSuffix, "-1")
	cut(strings.CutSuffix, "_1")
	return names
}
