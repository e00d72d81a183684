package store

import (
	"context"
	"crypto/sha256"
	"encoding/base32"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"interleave/engine/address"
)

// Limits of a link's title and note, in characters. The limit of its address is address.maxLength.
const (
	MaxTitle = 100
	MaxNote  = 1000
)

// These errors mean that a code leads to no link.
var (
	ErrMalformed = errors.New("no short link has such a code")
	ErrNotFound  = errors.New("there is no such short link")
	ErrExpired   = errors.New("the short link has expired")
)

// Invalid is the error for a link that cannot be stored. Its text is a sentence without the full
// stop.
type Invalid string

func (i Invalid) Error() string { return string(i) }

// Link is an address that is stored under a short code. Title and Note are plain text and may be
// empty. Only Note may have several lines.
type Link struct {
	Address string    `json:"address"` // path and query, "/s/…"
	Title   string    `json:"title,omitzero"`
	Note    string    `json:"note,omitzero"`
	Expires time.Time `json:"-"` // to the second; zero is never
}

// The code of a link is the shortest unique prefix of the hash of its content, of at
// least minCode characters. So the same link gets the same code. The alphabet has no
// letters that look like digits.
const (
	codeAlphabet = "0123456789abcdefghjkmnpqrstvwxyz"
	minCode      = 7
	maxCode      = 16
	linkKeys     = "l/"
)

var codePattern = regexp.MustCompile(fmt.Sprintf("^[%s]{%d,%d}$", codeAlphabet, minCode, maxCode))

// Link returns the link with a code. It fails with ErrMalformed, ErrNotFound or ErrExpired, or with
// another error if the store cannot be read.
func (s *Store) Link(text string) (Link, error) {
	if !codePattern.MatchString(text) {
		return Link{}, ErrMalformed
	}
	e, found, err := s.records.get(linkKeys + text)
	switch {
	case err != nil:
		return Link{}, err
	case !found:
		return Link{}, ErrNotFound
	case e.isExpired(s.now()):
		return Link{}, ErrExpired
	}
	return e.decodeLink()
}

// PutLink stores a link durably and returns its code. A link with the same address, title and note
// keeps its code and takes the new expiry. The error is an Invalid if the link itself is at fault.
func (s *Store) PutLink(ctx context.Context, l Link) (string, error) {
	l, err := l.validated(s.now())
	if err != nil {
		return "", err
	}
	e, err := l.toEnvelope()
	if err != nil {
		return "", err
	}
	if err := ctx.Err(); err != nil { // nobody waits for it any more
		return "", err
	}
	for {
		text, there, err := s.chooseLinkCode(l, &e)
		if err != nil || there {
			return text, err
		}
		if _, err = s.records.put(linkKeys+text, e); !errors.Is(err, ErrChanged) {
			return text, err
		}
	}
}

// chooseLinkCode returns the shortest code that no other link has. It sets e.version to the version of the
// record that e will replace. there is true if exactly this link, with the same expiry, is already stored.
func (s *Store) chooseLinkCode(l Link, e *envelope) (text string, there bool, err error) {
	sum := sha256.Sum256([]byte(l.Address + "\x00" + l.Title + "\x00" + l.Note))
	whole := base32.NewEncoding(codeAlphabet).EncodeToString(sum[:])
	for n := minCode; n <= maxCode; n++ {
		old, found, err := s.records.get(linkKeys + whole[:n])
		if err != nil {
			return "", false, err
		}
		if !found || old.body == e.body {
			e.version = old.version
			return whole[:n], found && old.expires == e.expires, nil
		}
	}
	return "", false, fmt.Errorf("the codes %s to %s are taken", whole[:minCode], whole[:maxCode])
}

// toEnvelope encodes the link for storage.
func (l Link) toEnvelope() (envelope, error) {
	var body strings.Builder
	enc := json.NewEncoder(&body)
	enc.SetEscapeHTML(false) // templates escape the text that pages show
	if err := enc.Encode(l); err != nil {
		return envelope{}, fmt.Errorf("encode a link: %w", err)
	}
	e := envelope{body: strings.TrimSuffix(body.String(), "\n")}
	if !l.Expires.IsZero() {
		e.expires = l.Expires.Unix()
	}
	return e, nil
}

// decodeLink returns the link that is stored in the envelope.
func (e envelope) decodeLink() (l Link, err error) {
	if err := json.Unmarshal([]byte(e.body), &l); err != nil {
		return l, fmt.Errorf("decode a link: %w", err)
	}
	if e.expires != 0 {
		l.Expires = time.Unix(e.expires, 0)
	}
	return l, nil
}

// validated returns the link with its title and note trimmed, or an Invalid error.
func (l Link) validated(now time.Time) (Link, error) {
	isForbidden := func(r rune) bool { return r <= ' ' || r > '~' }
	var err error
	switch {
	case !strings.HasPrefix(l.Address, "/s/") || strings.ContainsFunc(l.Address, isForbidden):
		return l, Invalid("the address must begin with /s/ and have no spaces")
	case len(l.Address) > address.MaxLength:
		return l, Invalid(fmt.Sprintf("the address has %d characters: the limit is %d", len(l.Address), address.MaxLength))
	case !l.Expires.IsZero() && !l.Expires.After(now):
		return l, Invalid("the link would have expired already")
	}
	if l.Title, err = validateText("title", l.Title, MaxTitle, false); err != nil {
		return l, err
	}
	l.Note, err = validateText("note", l.Note, MaxNote, true)
	return l, err
}

// isInvisible reports whether a character has no width or is white space.
func isInvisible(r rune) bool {
	const blankBraille = '\u2800'
	hasNoWidth := unicode.In(r, unicode.Cf, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector)
	return unicode.IsSpace(r) || hasNoWidth || r == blankBraille
}

// validateText returns the text without surrounding white space. It returns an Invalid error if the
// text is too long or invisible, or has a forbidden character.
func validateText(what, text string, most int, lines bool) (string, error) {
	text = strings.TrimSpace(strings.ReplaceAll(text, "\r\n", "\n"))
	if n := utf8.RuneCountInString(text); n > most {
		return "", Invalid(fmt.Sprintf("the %s has %d characters: the limit is %d", what, n, most))
	}
	if text != "" && strings.TrimFunc(text, isInvisible) == "" {
		return "", Invalid(fmt.Sprintf("the %s has no visible character: write one, or leave it empty", what))
	}
	for _, r := range text {
		switch {
		case r == utf8.RuneError:
			return "", Invalid(fmt.Sprintf("the %s is not valid UTF-8", what))
		case r == '\n' && !lines:
			return "", Invalid(fmt.Sprintf("the %s has more than one line", what))
		case r != '\n' && unicode.IsControl(r), unicode.Is(unicode.Bidi_Control, r):
			return "", Invalid(fmt.Sprintf("the %s has a control character, %U: leave it out", what, r))
		}
	}
	return text, nil
}
