package address

import (
	"slices"
	"strconv"
	"strings"

	"interleave/engine/quote"
)

// MaxFilter is the length of the longest filter of an address, in bytes.
const MaxFilter = 100

// onlyChanged is the word in o for [Display.OnlyChanged].
const onlyChanged = "changed"

// Pinned returns the numbers of the pinned variables in ascending order. The first variable of a
// file is 1.
func (l Display) Pinned() []int {
	var numbers []int
	for word := range strings.SplitSeq(l.pins, ".") {
		if n, err := strconv.Atoi(word); err == nil {
			numbers = append(numbers, n)
		}
	}
	return numbers
}

// WithPinned returns the look with exactly these variables pinned.
func (l Display) WithPinned(numbers []int) Display {
	var words []string
	for _, n := range slices.Compact(slices.Sorted(slices.Values(numbers))) {
		words = append(words, strconv.Itoa(n))
	}
	l.pins = strings.Join(words, ".")
	return l
}

// WithFilter returns the look with a filter as somebody has typed it, cut to [MaxFilter].
func (l Display) WithFilter(text string) Display {
	text = strings.Join(strings.Fields(text), " ")
	l.Filter = strings.TrimSpace(strings.ToValidUTF8(text[:min(len(text), MaxFilter)], ""))
	return l
}

// readFilter reads n, as a link has it or as somebody has typed it.
func (a *Address) readFilter(n string) error {
	if text, ok := decodeFromLink(n); ok {
		n = text
	}
	a.Display = a.Display.WithFilter(n)
	return nil
}

// readChangedAndPins reads o: the word changed, and the numbers of the pinned variables.
func (a *Address) readChangedAndPins(o string) error {
	if o == "" {
		return nil
	}
	var numbers []int
	for word := range strings.SplitSeq(o, ".") {
		n, err := strconv.Atoi(word)
		switch {
		case word == onlyChanged:
			a.Display.OnlyChanged = true
		case err != nil || n < 1:
			return malformedLinkError(a.Scenario, "o has the word changed and the numbers of pinned variables, as in changed.2.5, not %s.", quote.Input(o))
		default:
			numbers = append(numbers, n)
		}
	}
	a.Display = a.Display.WithPinned(numbers)
	return nil
}

// formatChangedAndPins returns the value of o: the word changed, and the numbers of the pinned
// variables.
func (l Display) formatChangedAndPins() string {
	if l.OnlyChanged {
		return strings.TrimSuffix(onlyChanged+"."+l.pins, ".")
	}
	return l.pins
}
