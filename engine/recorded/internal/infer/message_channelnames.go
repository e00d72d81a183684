package infer

import (
	"regexp"
	"strings"
	"unicode"
)

// Names that specifications give the variables that hold messages, as [spaceWords] returns them.
var (
	networkWords = regexp.MustCompile(`msgs|messages|msg$|^net$|\b(?:mail|mailbox(?:es)?|packets|soup|in ?transit)\b|networks?(?: (?:buffer|queue|pool|state))?$`)
	queueWords   = regexp.MustCompile(`\b(?:in|out|msg|message|send|recv)?(?:box(?:es)?|chan(?:nel)?s?|pipes?)\b|queues?\b|^(?:links?|wires?|q)$`)
)

// looseChannelName is like the patterns above, but also matches inside words. It is used to find the processes
// that occur only in messages. The keys of cells depend on these processes, so the pattern must not change.
var looseChannelName = regexp.MustCompile(`(?i)msgs?\b|msgs|messages|mail|^net$|network|packets|soup|in_?transit|box|chan|queue|pipe|^links?$|^wires?$|^q$`)

func hasNetworkName(variable string) bool { return networkWords.MatchString(spaceWords(variable)) }

func hasQueueName(variable string) bool { return queueWords.MatchString(spaceWords(variable)) }

// spaceWords returns the words and numbers of an identifier in lower case, with a space between
// them: "mc receive vote 2" for "MCReceiveVote_2".
func spaceWords(name string) string {
	var b strings.Builder
	letters := []rune(name)
	for i, r := range letters {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			b.WriteByte(' ')
			continue
		}
		if i > 0 {
			last := letters[i-1]
			endsAcronym := i+1 < len(letters) && unicode.IsLower(letters[i+1])
			beginsWord := unicode.IsUpper(r) && (!unicode.IsUpper(last) || endsAcronym)
			if beginsWord || unicode.IsDigit(r) != unicode.IsDigit(last) {
				b.WriteByte(' ')
			}
		}
		b.WriteRune(unicode.ToLower(r))
	}
	return strings.Join(strings.Fields(b.String()), " ")
}
