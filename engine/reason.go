package engine

import (
	"fmt"
	"strconv"
	"strings"
)

// Reason says why an event cannot happen, or why a property does not hold. The zero Reason means
// that it can, or does. A Reason is a constant text and a few numbers, so a search can create one
// without allocating. [Reason.Say] formats it.
//
// A property's text may end with " @ " and the keys of the cells that show the problem, with the
// same placeholders: "{0:om} is ahead @ {0:om}/applied log/{1}". See [Reason.Cells].
//
// Before those, the text of an eventually-property may have " ~ " and the wording for a failure
// that lasts for ever: "om{0} has not answered ~ om{0} never answers". See [Reason.Never].
type Reason struct {
	Text string
	// first and more pack eight 16-bit numbers. Unlike an array, they let the many guards of a
	// search return a Reason in registers. Each number has its top bit flipped, so that 0 means
	// "not given".
	first, more uint64
}

const numberPresentBit = 1 << 15

// Because returns a Reason whose text may refer to up to eight numbers n: {0} prints the first one,
// {1|flush|flushes} prints "1 flush" or "2 flushes", {2:answer} prints its name in the model's list
// "answer". Formatting the Reason panics if the text refers to a number that was not given. Convert an
// int8 with int(n).
func Because(text string, n ...int) Reason {
	r := Reason{Text: text}
	if len(n) > 0 { // the common case; len(n) is a constant once this is inlined
		r.first = uint64(uint16(n[0]) ^ numberPresentBit)
	}
	for i := 1; i < len(n); i++ {
		at := 16 * uint(i)
		r.first |= uint64(uint16(n[i])^numberPresentBit) << at // a shift by 64 or more gives 0
		r.more |= uint64(uint16(n[i])^numberPresentBit) << (at - 64)
	}
	return r
}

// Well reports whether r is the zero Reason: the event can happen, or the property holds.
func (r Reason) Well() bool { return r.Text == "" }

// MapNumber returns r with its number i replaced by what f makes of it. r must have that number.
func (r Reason) MapNumber(i int, f func(int) int) Reason {
	word := &r.first
	at := 16 * uint(i%4)
	if i >= 4 {
		word = &r.more
	}
	*word = *word&^(0xffff<<at) | uint64(uint16(f(r.numberAt(uint(i))))^numberPresentBit)<<at
	return r
}

func (r Reason) numberAt(i uint) int {
	bits := uint16(r.first >> (16 * i))
	if i >= 4 {
		bits = uint16(r.more >> (16 * (i - 4)))
	}
	if bits == 0 {
		panic(fmt.Sprintf("the reason %q has {%d}, but Because got no number for it: they count from {0}", r.Text, i))
	}
	return int(int16(bits ^ numberPresentBit))
}

// Names holds a model's lists of words for numbers, such as Names["answer"][2].
type Names map[string][]string

// Say returns the reason's text with its numbers filled in, and without the parts after " ~ " and
// " @ ". names has the words for placeholders such as {2:answer}. The zero Reason gives "".
func (r Reason) Say(names Names) string {
	text, _, _ := strings.Cut(r.Text, cellsSeparator)
	text, _, _ = strings.Cut(text, neverSeparator)
	return r.expandPlaceholders(text, names)
}

// neverSeparator precedes the part of a reason's text that [Reason.Never] returns.
const neverSeparator = " ~ "

// Never returns the wording for a failure that lasts for ever, which follows " ~ " in the text.
// Without such a part, it returns the same as [Reason.Say].
func (r Reason) Never(names Names) string {
	text, _, _ := strings.Cut(r.Text, cellsSeparator)
	if _, never, ok := strings.Cut(text, neverSeparator); ok {
		text = never
	}
	return r.expandPlaceholders(text, names)
}

// cellsSeparator precedes the part of a reason's text that [Reason.Cells] returns.
const cellsSeparator = " @ "

// Cells returns the keys of the cells that show the problem, such as "om1/answer/4". They follow
// " @ " in the text, and most reasons have none. names is as for [Reason.Say].
func (r Reason) Cells(names Names) []string {
	_, keys, _ := strings.Cut(r.Text, cellsSeparator)
	return strings.Fields(r.expandPlaceholders(keys, names))
}

// expandPlaceholders replaces the placeholders in text with the numbers of the reason.
func (r Reason) expandPlaceholders(text string, names Names) string {
	open := strings.IndexByte(text, '{')
	if open < 0 {
		return text
	}
	expanded := make([]byte, 0, 256) // on the stack: each step of a replay expands several reasons
	for ; open >= 0; open = strings.IndexByte(text, '{') {
		end := open + strings.IndexByte(text[open:], '}')
		if end <= open+1 || text[open+1] < '0' || text[open+1] > '7' {
			panic(fmt.Sprintf("the reason %q has a brace that begins none of {0} to {7}", r.Text))
		}
		expanded = append(expanded, text[:open]...)
		expanded = r.appendPlaceholder(expanded, text[open+1:end], names)
		text = text[end+1:]
	}
	return string(append(expanded, text...))
}

// appendPlaceholder appends what replaces one placeholder, given without its braces as mark. If its
// number is 2, "0" gives "2", "0|flush|flushes" gives "2 flushes", and "0:answer" gives
// names["answer"][2].
func (r Reason) appendPlaceholder(text []byte, mark string, names Names) []byte {
	n := r.numberAt(uint(mark[0] - '0'))
	if list, ok := strings.CutPrefix(mark[1:], ":"); ok {
		words := names[list]
		if n < 0 || n >= len(words) {
			panic(fmt.Sprintf("the reason %q needs name %d of the list %q, and Model.Names has %d", r.Text, n, list, len(words)))
		}
		return append(text, words[n]...)
	}
	text = strconv.AppendInt(text, int64(n), 10)
	nouns, ok := strings.CutPrefix(mark[1:], "|")
	if !ok {
		return text
	}
	noun, plural, _ := strings.Cut(nouns, "|")
	if n != 1 {
		noun = plural
	}
	text = append(text, ' ')
	return append(text, noun...)
}

// Entries returns a range of log entries in words: "entry 4", "entries 1 to 3".
func Entries(from, to int) string {
	if from == to {
		return fmt.Sprintf("entry %d", from)
	}
	return fmt.Sprintf("entries %d to %d", from, to)
}

// Through returns the log up to an entry in words: "entries 1 to 3", or "nothing yet" for 0.
func Through(entry int) string {
	if entry == 0 {
		return "nothing yet"
	}
	return Entries(1, entry)
}
