package address

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"interleave/engine"
	"interleave/engine/quote"
	"interleave/engine/sentences"
)

// digestLength is the length of a digest.
const digestLength = 4

// parsedQuery holds the parts of a query, sorted into ours and those of others.
type parsedQuery struct {
	values         map[string]string // the decoded value of each of our keys
	has            map[string]bool   // which of our keys are present, even without a value
	length         int               // the undecoded length of our parts and of newer ones, without m and d
	foreign, newer []string          // the other keys, once each; see noteUnknownKey
}

// parseQuery takes a query apart. Unknown parts are never an error, because other programs add to
// the links that they pass on.
func parseQuery(s *engine.Scenario, query string) (parsedQuery, error) {
	q := parsedQuery{values: map[string]string{}, has: map[string]bool{}}
	for pair := range strings.SplitSeq(query, "&") {
		if pair == "" {
			continue
		}
		name, value, _ := strings.Cut(pair, "=")
		key, err := url.QueryUnescape(name)
		if err != nil || !isStateKey(key) {
			q.noteUnknownKey(key, pair)
			continue
		}
		if q.has[key] && key == refittedKey { // see readRefitted
			continue
		}
		if q.has[key] {
			return q, malformedLinkError(s, "The link has %s more than once. Leave one of them.", key)
		}
		if q.values[key], err = url.QueryUnescape(value); err != nil {
			return q, malformedLinkError(s, "The link cannot be decoded: %s.", describeEscapeError(err))
		}
		if !utf8.ValidString(q.values[key]) {
			return q, malformedLinkError(s, "The part %s of the link is not valid UTF-8.", key)
		}
		q.has[key] = true
		if !isRevisionOrDigestKey(key) {
			q.countPairLength(pair)
		}
	}
	return q, nil
}

// countPairLength adds the length of a key=value pair, and of the & before it, to q.length.
func (q *parsedQuery) countPairLength(pair string) {
	if q.length > 0 {
		q.length++ // the & between two pairs
	}
	q.length += len(pair)
}

// noteUnknownKey records a key that is no part of an address. A single lower-case letter may come from a newer
// version of Interleave. Any other key counts as added by another program, except that the keys of notes are
// ignored.
func (q *parsedQuery) noteUnknownKey(key, pair string) {
	if noteFormatter(key) != nil {
		return
	}
	list := &q.foreign
	if len(key) == 1 && key[0] >= 'a' && key[0] <= 'z' {
		list = &q.newer
		q.countPairLength(pair)
	}
	if !slices.Contains(*list, key) {
		*list = append(*list, key)
	}
}

// describeEscapeError returns the escape that cannot be decoded in quotes, or else the text of the
// error.
func describeEscapeError(err error) string {
	if bad, ok := errors.AsType[url.EscapeError](err); ok {
		return quote.Input(string(bad))
	}
	return err.Error()
}

// checkForMissingEnd detects a link that was cut or changed. err is the error from parsing the link. If err is
// nil, the warning goes into a.Lost. If the link is malformed and shorter than it declares, the error says that
// its end is missing.
func (a Address) checkForMissingEnd(q parsedQuery, err error) (Address, error) {
	parseErr, isFault := errors.AsType[*ParseError](err)
	isMalformed := isFault && parseErr.Kind == Malformed
	if isMalformed && a.Scenario != nil && q.length < declaredLinkLength(q.values["m"]) {
		cut := *parseErr
		cut.Sentence = "The end of this link is missing: " + sentences.Uncapitalize(cut.Sentence)
		return a, &cut
	}
	if err != nil || !q.has["m"] {
		return a, err
	}
	have := len(a.queryWithoutDigest())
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

// declaredLinkLength returns the length that a link declares in the value of m, after the revision,
// or -1 if it has none.
func declaredLinkLength(m string) int {
	n := -1
	_, length, _ := strings.Cut(m, ".")
	if _, err := fmt.Sscanf(length, "%d", &n); err != nil {
		return -1
	}
	return n
}

// LeftOut returns a sentence for each part of the link that the page has ignored.
func (a Address) LeftOut() []string { return describeIgnoredParts(a.Foreign, a.Newer) }

// describeIgnoredParts returns a sentence on the foreign parts of a query and one on the parts of a
// newer version, if there are any.
func describeIgnoredParts(foreign, newer []string) []string {
	var all []string
	if len(foreign) > 0 {
		all = append(all, "Ignored, because other programs add this to links: "+quoteFirstNames(foreign)+".")
	}
	if len(newer) > 0 {
		all = append(all, "Ignored, because this version does not know it: "+quoteFirstNames(newer)+".")
	}
	return all
}

// quoteFirstNames quotes and joins the first five names, and counts the others.
func quoteFirstNames(names []string) string {
	const most = 5
	more := ""
	if len(names) > most {
		more = fmt.Sprintf(" and %d more", len(names)-most)
		names = names[:most]
	}
	quoted := make([]string, len(names))
	for i, n := range names {
		quoted[i] = quote.Input(n)
	}
	return strings.Join(quoted, ", ") + more
}

// Strip splits a query into the parts of an address and all other parts. also lists further keys that the page
// accepts, which count as ours. notes has the sentences to show about the other parts.
func Strip(query string, also ...string) (ours, others string, notes []string) {
	var kept, left queryPairs
	var q parsedQuery
	for pair := range strings.SplitSeq(query, "&") {
		name, value, _ := strings.Cut(pair, "=")
		key, err := url.QueryUnescape(name)
		isOurs := err == nil && (isStateKey(key) || slices.Contains(also, key))
		switch {
		case pair == "" || isOurs:
			kept = append(kept, pair)
		case noteFormatter(key) != nil:
			left = append(left, pair)
			if said := noteFormatter(key)(value); said != "" {
				notes = append(notes, said)
			}
		default:
			left = append(left, pair)
			q.noteUnknownKey(key, pair)
		}
	}
	return kept.String(), left.String(), append(notes, describeIgnoredParts(q.foreign, q.newer)...)
}

// drawnKey is the key of the note that the last events were drawn at random.
const drawnKey = "drawn"

// DrawnNote returns the part of a query that makes the page say with which seed its last events
// were drawn.
func DrawnNote(seed uint32, events int) string {
	return fmt.Sprintf("%s=%d.%d", drawnKey, seed, events)
}

// describeRandomEvents returns a note that the last events were chosen at random, from a value of
// the form "seed.count". It returns "" for any other value.
func describeRandomEvents(value string) string {
	var seed uint32
	var events int
	if n, err := fmt.Sscanf(value, "%d.%d", &seed, &events); n < 2 || err != nil || events < 1 || events > MaxEvents {
		return ""
	}
	return fmt.Sprintf("The last %d events were chosen at random, with the seed %d. The same seed chooses them again.", events, seed)
}

// With appends a part such as "k=3" to the query of the link at. A #fragment stays at the end.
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
