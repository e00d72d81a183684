package read

import (
	"fmt"
	"slices"
	"strings"
)

// A ledger records what becomes of each line of a text. A line is used, is known chatter of its tool, or is counted
// in a notice. A reader enters only the lines that it uses or has a reason to refuse, so a line that it overlooks gets
// a notice too.
type ledger struct {
	document
	fates []fate // by the number of the line; those beyond the end are untouched

	// The offset that was looked up last, and the number of line ends before it. Readers mostly go forward.
	offset, lineEnds int
}

// A fate is what a reader has done with a line.
type fate uint8

const (
	untouched fate = iota
	used           // or named in a warning of the reader's own
	brokenJSON
	tooDeepJSON
)

func (l *ledger) enter(first, last int, f fate) {
	if missing := last + 1 - len(l.fates); missing > 0 {
		l.fates = append(l.fates, make([]fate, missing)...)
	}
	for n := first; n <= last; n++ {
		l.fates[n] = f
	}
}

// use enters the lines with the given numbers as used.
func (l *ledger) use(numbers ...int) {
	for _, n := range numbers {
		l.enter(n, n, used)
	}
}

// useBetween enters the lines that a reader has consumed between two suffixes of the text. The last line stays
// untouched if more than punctuation follows in it.
func (l *ledger) useBetween(from, rest string) {
	first := l.lineAt(len(l.text) - len(from))
	last := l.lineAt(len(l.text) - len(rest))
	if after := strings.TrimLeft(rest, " \t,;)>"); after != "" && after[0] != '\n' {
		last--
	}
	l.enter(first, last, used)
}

// lineAt returns the number of the line that has the byte at an offset.
func (l *ledger) lineAt(offset int) int {
	if offset < l.offset {
		l.lineEnds -= strings.Count(l.text[offset:l.offset], "\n")
	} else {
		l.lineEnds += strings.Count(l.text[l.offset:offset], "\n")
	}
	l.offset = offset
	return l.lineEnds + 1
}

// notices returns a notice for each reason for which lines are left out. reason is that of the untouched lines, and
// isChatter, which may be nil, recognizes a trimmed line that the tool always writes. rest is the beginning of the
// untouched lines, which the last notice is about.
func (l *ledger) notices(reason string, isChatter func(line string) bool) (notices []string, rest string) {
	const maxRest = 1 << 20
	var lists [tooDeepJSON + 1]lineRanges
	var leftOver strings.Builder
	number := 0
	previous := used // the fate of the last line with text
	for line := range strings.Lines(l.text) {
		number++
		f := untouched
		if number < len(l.fates) {
			f = l.fates[number]
		}
		trimmed := strings.TrimSpace(line)
		if trimmed == "" {
			continue
		}
		// A file may lack its last line end, so that the JSON of the next one follows in the same line.
		if f == untouched && isChatter != nil && isChatter(trimmed) && !strings.Contains(trimmed, `{"`) {
			f = used
		}
		if f != used {
			lists[f].add(number, f == previous)
		}
		if f == untouched && leftOver.Len() < maxRest {
			leftOver.WriteString(line[:min(len(line), maxRest)])
		}
		previous = f
	}
	return slices.Concat(
		lists[brokenJSON].notice("cut, or not valid JSON"),
		lists[tooDeepJSON].notice(fmt.Sprintf("more than %d levels of brackets", maxDepth)),
		lists[untouched].notice(reason),
	), leftOver.String()
}

// lineRanges counts lines, and remembers the first ranges of them.
type lineRanges struct {
	count  int
	ranges []lineRange
}

// A lineRange has count lines with text. Only blank lines stand between them.
type lineRange struct{ first, last, count int }

// add adds a line. follows says that it follows the line that was added last.
func (r *lineRanges) add(number int, follows bool) {
	listed := 0
	for _, each := range r.ranges {
		listed += each.count
	}
	if follows && listed == r.count && listed > 0 {
		r.ranges[len(r.ranges)-1].last = number
		r.ranges[len(r.ranges)-1].count++
	} else if len(r.ranges) < maxListed {
		r.ranges = append(r.ranges, lineRange{number, number, 1})
	}
	r.count++
}

// notice returns a notice such as "9 lines are left out (lines 1, 2 and 7 to 13): REASON.", or nil if there is no line.
func (r *lineRanges) notice(reason string) []string {
	list := problemList{count: r.count}
	for _, each := range r.ranges {
		switch each.count {
		case 1:
			list.first = append(list.first, fmt.Sprint(each.first))
		case 2:
			list.first = append(list.first, fmt.Sprint(each.first), fmt.Sprint(each.last))
		default:
			list.first = append(list.first, fmt.Sprintf("%d to %d", each.first, each.last))
			list.inRanges += each.count - 1
		}
	}
	return list.leftOutWarning(reason)
}

// leftOut returns the notices about the lines that the reader of a format has left out of a subject, such as "the trace".
func (s source) leftOut(subject string, f *format) []string {
	if s.name != "" {
		subject += " in " + s.name
	}
	var warnings []string
	if f == tlcText || f == tlcNoTrace {
		warnings = s.quoteTLCWarnings()
	}
	notices, rest := s.lines.notices("no part of "+subject, f.isChatter)
	kind := detectFormat(rest)
	isDamagedPart := kind == f && f != stateGraph // a reader takes all traces of its format
	if kind != nil && kind != tlcNoTrace && !isDamagedPart {
		notices[len(notices)-1] += " That text has another trace, graph or log: open it as a file of its own."
	}
	return append(warnings, notices...)
}

// leaveOutRest warns the readers of each trace that a suffix of the text cannot be read.
func (s source) leaveOutRest(rest string, traces []*ParsedTrace, reason error) {
	line := s.lines.lineAt(len(s.text) - len(rest))
	for _, t := range traces {
		t.warn(fmt.Sprintf("The text from line %d on is left out: %v.", line, reason))
	}
	s.lines.useBetween(rest, "")
}
