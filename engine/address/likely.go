package address

import (
	"iter"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// allLinkCandidates yields the pieces of a text that may be the link, the likeliest first. Pieces of
// the unchanged text come first. Next come pieces of the text with damage undone, such as that of a
// mail program. The last ones are cut off at the first character that cannot be in a link.
func allLinkCandidates(text string) iter.Seq[linkCandidate] {
	return func(yield func(linkCandidate) bool) {
		for _, c := range plainLinkCandidates(text) {
			if !yield(c) {
				return
			}
		}
		plain := []linkCandidate{{text: text}}
		for _, c := range repairedVariants(text) {
			for _, piece := range plainLinkCandidates(c.text) {
				piece.taken = append(slices.Clone(c.taken), piece.taken...)
				if !yield(piece) {
					return
				}
			}
			plain = append(plain, c)
		}
		for _, c := range plain {
			for _, piece := range linkLikePieces(c.text) {
				if !yield(linkCandidate{piece, append(slices.Clone(c.taken), TakenMarks)}) {
					return
				}
			}
		}
	}
}

// repairedVariants returns a variant of a text for each kind of damage that programs do to links,
// with that damage undone. It does the same for the percent-decoded text.
func repairedVariants(text string) []linkCandidate {
	var all []linkCandidate
	add := func(plain string, taken ...Taken) {
		if plain != text && !slices.ContainsFunc(all, func(c linkCandidate) bool { return c.text == plain }) {
			all = append(all, linkCandidate{plain, taken})
		}
	}
	for _, base := range []string{text, unescapeRepeatedly(text)} {
		add(base, TakenCodes)
		add(dashReplacer.Replace(base), TakenDashes)
		add(strings.ReplaceAll(base, ">", ""), TakenMarks) // before each line that an e-mail quotes
		add(strings.ReplaceAll(base, `\`, ""), TakenMarks) // before signs of Markdown
		add(entityReplacer.Replace(base), TakenCodes)      // of HTML
		add(decodeQuotedPrintable(base), TakenCodes)       // the source of an e-mail
	}
	return all
}

// dashReplacer turns the dashes that word processors write back into hyphens.
var dashReplacer = strings.NewReplacer(
	"\u2010", "-",
	"\u2011", "-",
	"\u2012", "-",
	"\u2013", "-",
	"\u2014", "-",
	"\u2212", "-",
	"\u001e", "-",
)

// entityReplacer decodes the HTML entities that may stand in or around a link.
var entityReplacer = strings.NewReplacer(
	"&quot;", `"`,
	"&#34;", `"`,
	"&#39;", "'",
	"&lt;", "<",
	"&gt;", ">",
	"&nbsp;", " ",
	"&#61;", "=",
	"&#x3D;", "=",
)

// decodeQuotedPrintable undoes "quoted-printable", in which e-mails are sent: =3D is an equals
// sign, and any other = ends a line. A text without =3D stays as it is.
func decodeQuotedPrintable(text string) string {
	if !strings.Contains(text, "=3D") {
		return text
	}
	const sign = "\x00"
	text = strings.ReplaceAll(text, "=3D", sign)
	text = strings.NewReplacer("=\r\n", "", "=\n", "", "=22", `"`, "=20", " ", "=", "").Replace(text)
	return strings.ReplaceAll(text, sign, "=")
}

// maxEncodings is the number of times that an address may have been percent-encoded.
const maxEncodings = 4

// percentEscape matches a percent-encoded character.
var percentEscape = regexp.MustCompile(`%[0-9A-Fa-f]{2}`)

// unescapeRepeatedly decodes a text until nothing in it is percent-encoded, at most maxEncodings
// times. A single % stays.
func unescapeRepeatedly(text string) string {
	for range maxEncodings {
		plain := percentEscape.ReplaceAllStringFunc(text, func(code string) string {
			char, err := url.PathUnescape(code)
			if err != nil {
				return code
			}
			return char
		})
		if plain == text {
			break
		}
		text = plain
	}
	return text
}

// linkLikePieces returns the links in a text, each up to the first character that no link has. It
// looks at the text without its white space, and then at each word.
func linkLikePieces(text string) []string {
	const most = 20
	text, _, _ = strings.Cut(text, ":~:") // browsers append a text fragment to a link with this
	var all []string
	endsLink := func(r rune) bool { return !isAlphanumeric(r) && !strings.ContainsRune(".-&=?/%~:,+_#@", r) }
	for _, whole := range []string{strings.Join(strings.FieldsFunc(text, isInvisible), ""), text} {
		for piece := range strings.FieldsFuncSeq(whole, endsLink) {
			piece = strings.TrimRight(strings.TrimLeft(piece, ".-&=?%~:,+_#@"), "/.-&=?%~:,+_#@")
			if last := strings.LastIndexAny(piece, "?&"); last >= 0 && !strings.Contains(piece[last:], "=") {
				continue // the last key has lost its value, so the link was cut too early
			}
			if containsPagePath(piece) || isIssueKey(piece) {
				all = append(all, piece)
				if len(all) == most {
					return all
				}
			}
		}
	}
	return all
}

// containsPagePath reports whether a text has the path of a page in it.
func containsPagePath(text string) bool {
	text = strings.ToLower(text)
	return slices.ContainsFunc([]string{"/s/", "/l/", "/room/", "%2fs%2f"}, func(place string) bool { return strings.Contains(text, place) })
}

func isAlphanumeric(r rune) bool {
	return 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9'
}

// Decoded undoes the extra percent-encoding of = and & that redirects and filters add to a query: "k%3D3" becomes
// "k=3". Any other query stays as it is.
func Decoded(query string) string {
	pairs := strings.Split(query, "&")
	for i, pair := range pairs {
		name, _, _ := strings.Cut(pair, "=")
		for range maxEncodings {
			plain, err := url.PathUnescape(name)
			if err != nil || plain == name {
				break
			}
			if pair, err = url.PathUnescape(pair); err != nil {
				break
			}
			name = plain
			key, _, ok := strings.Cut(plain, "=")
			if _, known := findQueryPart(key); ok && known {
				pairs[i] = pair
				break
			}
		}
	}
	return strings.Join(pairs, "&")
}
