package address

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"interleave/engine"
	"interleave/engine/sentences"
)

// digits is the length of a digest.
const digits = 4

// splitted is a query in its parts.
type splitted struct {
	values         map[string]string // of our parts, decoded
	has            map[string]bool   // which of ours are there, if only by their name
	length         int               // characters of v to t, and of newer parts, as they came
	foreign, newer []string          // names of the others, once each
}

// split takes a query apart. What is not ours never makes it unreadable: other
// programs add to the links that they pass on.
func split(s *engine.Scenario, query string) (splitted, error) {
	q := splitted{values: map[string]string{}, has: map[string]bool{}}
	for pair := range strings.SplitSeq(query, "&") {
		if pair == "" {
			continue
		}
		name, value, _ := strings.Cut(pair, "=")
		key, err := url.QueryUnescape(name)
		if err != nil || !ofState(key) {
			q.other(key, pair)
			continue
		}
		if q.has[key] {
			return q, malformed(s, "The link has %s more than once. Leave one of them.", key)
		}
		if q.values[key], err = url.QueryUnescape(value); err != nil {
			return q, malformed(s, "The link cannot be decoded: %s.", unescaped(err))
		}
		if !utf8.ValidString(q.values[key]) {
			return q, malformed(s, "The part %s of the link is not valid UTF-8.", key)
		}
		if q.has[key] = true; !isStamp(key) {
			q.add(pair)
		}
	}
	return q, nil
}

func (q *splitted) add(pair string) {
	if q.length > 0 {
		q.length++ // the sign between two
	}
	q.length += len(pair)
}

// other notes a part that is not ours: one of a single letter may be of a newer
// version.
func (q *splitted) other(key, pair string) {
	if noteOf(key) != nil {
		return
	}
	list := &q.foreign
	if len(key) == 1 && key[0] >= 'a' && key[0] <= 'z' {
		list = &q.newer
		q.add(pair)
	}
	if !slices.Contains(*list, key) {
		*list = append(*list, key)
	}
}

// unescaped is what cannot be decoded, in quotes.
func unescaped(err error) string {
	if bad, ok := errors.AsType[url.EscapeError](err); ok {
		return engine.Quote(string(bad))
	}
	return err.Error()
}

// whole notes that a part of a link is missing, in the address or in the fault that
// comes of it. err is that of reading it.
func (a Address) whole(q splitted, err error) (Address, error) {
	if fault, ok := errors.AsType[*Fault](err); ok && fault.Kind == Malformed && a.Scenario != nil && q.length < statedLength(q.values["m"]) {
		cut := *fault
		cut.Sentence = "The end of this link is missing: " + sentences.Uncapitalize(cut.Sentence)
		return a, &cut
	}
	if err != nil || !q.has["m"] {
		return a, err
	}
	have := len(a.rest())
	if len(a.Newer) > 0 || a.Unknown != nil {
		have = q.length
	}
	const so = ". You may see another state."
	switch {
	case a.Revision == 0 || a.Digest == "":
		a.Lost = "Part of this link is missing" + so
	case a.Sized && have < a.Length:
		a.Lost = fmt.Sprintf("Part of this link is missing: its end had %d characters, and now has %d", a.Length, have) + so
	case a.Sized && have > a.Length:
		a.Lost = fmt.Sprintf("This link was changed on its way: its end had %d characters, and now has %d", a.Length, have) + so
	}
	return a, nil
}

// statedLength is the length in m, or -1.
func statedLength(m string) int {
	n := -1
	_, length, _ := strings.Cut(m, ".")
	if _, err := fmt.Sscanf(length, "%d", &n); err != nil {
		return -1
	}
	return n
}

// LeftOut says which parts of the address it is shown without, a sentence each.
func (a Address) LeftOut() []string { return leftOut(a.Foreign, a.Newer) }

// leftOut words names of parts that are none of ours, and of those that a newer
// version may have added.
func leftOut(foreign, newer []string) []string {
	var all []string
	if len(foreign) > 0 {
		all = append(all, "Ignored, because other programs add this to links: "+list(foreign)+".")
	}
	if len(newer) > 0 {
		all = append(all, "Ignored, because this version does not know it: "+list(newer)+".")
	}
	return all
}

// list quotes names, but not too many.
func list(names []string) string {
	const most = 5
	more := ""
	if len(names) > most {
		more = fmt.Sprintf(" and %d more", len(names)-most)
		names = names[:most]
	}
	quoted := make([]string, len(names))
	for i, n := range names {
		quoted[i] = engine.Quote(n)
	}
	return strings.Join(quoted, ", ") + more
}

// Strip parts a query into what is of an address and what is not. also are names that
// the page has besides. notes say what it is shown without.
func Strip(query string, also ...string) (ours, others string, notes []string) {
	var kept, left parts
	var q splitted
	for pair := range strings.SplitSeq(query, "&") {
		name, value, _ := strings.Cut(pair, "=")
		key, err := url.QueryUnescape(name)
		switch {
		case pair == "" || err == nil && (ofState(key) || slices.Contains(also, key)):
			kept = append(kept, pair)
		case noteOf(key) != nil:
			left = append(left, pair)
			if said := noteOf(key)(value); said != "" {
				notes = append(notes, said)
			}
		default:
			left = append(left, pair)
			q.other(key, pair)
		}
	}
	return kept.String(), left.String(), append(notes, leftOut(q.foreign, q.newer)...)
}

// drawn is a part behind an address: that its last events were drawn at random.
const drawn = "drawn"

// DrawnNote has the page say with which seed its last events were drawn.
func DrawnNote(seed uint32, events int) string { return fmt.Sprintf("%s=%d.%d", drawn, seed, events) }

func saysDrawn(value string) string {
	var seed uint32
	var events int
	if n, err := fmt.Sscanf(value, "%d.%d", &seed, &events); n < 2 || err != nil || events < 1 || events > MaxEvents {
		return ""
	}
	return fmt.Sprintf("The last %d events were chosen at random, with the seed %d. The same seed chooses them again.", events, seed)
}

// With puts another part behind an address.
func With(at, part string) string {
	path, fragment, cut := strings.Cut(at, "#")
	sign := "?"
	if strings.Contains(path, "?") {
		sign = "&"
	}
	if part != "" {
		path += sign + part
	}
	if cut {
		path += "#" + fragment
	}
	return path
}
