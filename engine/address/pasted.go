package address

import (
	"net/url"
	"slices"
	"strings"
	"unicode"

	"interleave/engine"
)

// Pasted holds the parts of a link that somebody has pasted. Path begins at /s/, /l/ or /room/. The host and any
// path before that are dropped.
type Pasted struct {
	Path     string // "/s/hdds-17458", "/s/hdds-17458/walk/3", "/l/4k0w2m9", "/room/abcdefgh"
	Query    string
	Fragment string
	Taken    []Taken
	Events   []string // the events that a command line lists
	Set      []string // the choices of a command line, in the form that Scenario.Setup reads
	Command  bool     // it was a command line
}

// Paste finds the link in a pasted text. The link may stand among punctuation and words, be wrapped or encoded, or
// be inside another link. A viz command line also counts. ok is false if there is no link. A link that is found
// may still be invalid: see [Pasted.Reads].
func Paste(all []*engine.Scenario, text string) (p Pasted, ok bool) {
	if len(text) > MaxPasted {
		return p, false
	}
	return findNestedLink(all, strings.TrimFunc(text, isInvisible), 0)
}

// MaxPasted is the number of bytes of a text that are searched for a link.
const MaxPasted = 4 * MaxLength

// isInvisible reports whether a character is white space or a formatting character, which nobody
// sees in a pasted text.
func isInvisible(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) }

// findNestedLink finds the link or the viz command in a text. It prefers one that can be read, and
// gives up on links that are nested more than three deep.
func findNestedLink(all []*engine.Scenario, text string, depth int) (Pasted, bool) {
	const deepest = 3 // links in links
	if text == "" || depth > deepest {
		return Pasted{}, false
	}
	if isVizCommand(text) {
		return parseCommandLine(all, text)
	}
	var first *Pasted
	for c := range allLinkCandidates(text) {
		p, ok := parseLinkWord(all, c.text, depth)
		if !ok {
			continue
		}
		p.Taken = append(slices.Clone(c.taken), p.Taken...)
		if p.Reads(all) {
			return p, true
		}
		if first == nil {
			first = &p
		}
	}
	if first == nil {
		return Pasted{}, false
	}
	return *first, true
}

// Reads reports whether the whole link is valid, so that its page can be shown.
func (p Pasted) Reads(all []*engine.Scenario) bool {
	if !strings.HasPrefix(p.Path, "/s/") {
		return len(p.Path[strings.LastIndexByte(p.Path, '/')+1:]) >= shortestCode
	}
	_, name, _ := strings.Cut(strings.TrimPrefix(p.Path, "/s/"), "/")
	kind, _, _ := strings.Cut(name, "/")
	switch {
	case kind == "walk":
		_, err := ParseChapter(all, p.Path, p.Query)
		return err == nil
	case kind != "challenge" && name != "" && !slices.Contains(statePages, name):
		return false
	}
	a, err := Parse(all, p.statePath(), p.Query)
	return err == nil && a.Unknown == nil && a.Lost == ""
}

// shortestCode is the length of the shortest code, of a short link or a classroom.
const shortestCode = 7

// statePages are the pages about a scenario or a state, beside walkthroughs and challenges.
var statePages = []string{"about", "check", "match", "why", "shorten", "export", "embed"}

// linkCandidate is a piece of a text that may be the link.
type linkCandidate struct {
	text  string
	taken []Taken
}

// plainLinkCandidates returns the pieces of a text that may be the link, the likeliest first: the
// text without what wraps it, the same without its line breaks, and the word that looks like a
// link.
func plainLinkCandidates(text string) []linkCandidate {
	var all []linkCandidate
	add := func(text string, taken ...Taken) {
		bare := trimSurroundingMarks(text)
		if at := strings.Index(bare, "http"); at > 0 && strings.Contains(bare[at:], "://") && !strings.Contains(bare[:at], "/") {
			bare = trimSurroundingMarks(bare[at:])
			taken = append(taken, TakenWords)
		}
		if bare != text {
			taken = append(taken, TakenMarks)
		}
		all = append(all, linkCandidate{bare, taken})
	}
	const most = 400                  // words
	if strings.Contains(text, "](") { // a Markdown link, whose text may have spaces
		return []linkCandidate{{strings.Join(strings.FieldsFunc(trimSurroundingMarks(text), isInvisible), ""), []Taken{TakenMarks}}}
	}
	words := strings.FieldsFunc(text, isInvisible)
	if len(words) > most {
		words = words[:most]
	}
	if len(words) == 1 {
		add(text)
		return all
	}
	add(strings.Join(words, ""), TakenBreaks)
	for i, w := range words {
		if containsPagePath(w) {
			for end := len(words); end > i+1; end-- {
				before := []Taken{TakenBreaks}
				if i > 0 || end < len(words) {
					before = append(before, TakenWords)
				}
				add(strings.Join(words[i:end], ""), before...)
			}
			add(w, TakenWords)
			return all
		}
	}
	for _, w := range words {
		if isIssueKey(trimSurroundingMarks(w)) {
			add(w, TakenWords)
			return all
		}
	}
	return all
}

// trimSurroundingMarks returns a text without the marks that people and programs put around links.
func trimSurroundingMarks(text string) string {
	if open := strings.Index(text, "]("); open >= 0 { // [text](link)
		text = text[open+2:]
		if end := strings.LastIndexByte(text, ')'); end >= 0 {
			text = text[:end]
		}
	}
	isWrapper := func(r rune) bool { return strings.ContainsRune("<>()[]{}\"'`“”‘’«»„‚|*_,;:!…", r) }
	isPunctuation := func(r rune) bool { return strings.ContainsRune(".,;:!?…)]}>\"'`“”’»*_|", r) }
	text = strings.TrimFunc(text, isWrapper)
	return strings.TrimFunc(text, isPunctuation)
}

// parseLinkWord splits a link without white space into its parts. If it wraps another link, as a mail filter's
// link does, the inner link is used. It returns false if it finds no link to a page.
func parseLinkWord(all []*engine.Scenario, text string, depth int) (Pasted, bool) {
	if inner := unwrapMailFilterLink(text); inner != "" {
		p, ok := findNestedLink(all, inner, depth+1)
		p.Taken = append([]Taken{TakenOuter}, p.Taken...)
		return p, ok
	}
	text, fragment, _ := strings.Cut(text, "#")
	for _, s := range all {
		if s.URL != "" && text == s.URL { // the report itself
			return Pasted{Path: "/s/" + s.ID}, true
		}
	}
	var taken []Taken
	if plain := decodeAmpersands(text); plain != text {
		text = plain
		taken = append(taken, TakenCodes)
	}
	if !strings.Contains(text, "?") {
		before, after, found := cutEncodedQuestionMark(text)
		if found && !strings.Contains(strings.ToLower(text), "%2fs%2f") {
			after = strings.NewReplacer("%26", "&", "%3D", "=", "%3d", "=").Replace(after)
			text = before + "?" + after
			taken = append(taken, TakenCodes)
		}
	}
	path, query, _ := strings.Cut(text, "?")
	if plain := Decoded(query); plain != query {
		query = plain
		taken = append(taken, TakenCodes)
	}
	if !strings.Contains(path, "://") && !strings.HasPrefix(path, "/") {
		if id, rest, _ := strings.Cut(path, "/"); isIssueKey(id) || engine.Find(all, strings.ToLower(id)) != nil {
			path = "/s/" + id
			if rest != "" {
				path += "/" + rest
			}
		} else {
			path = "/" + path
		}
	}
	if p, ok := findPageInPath(all, path); ok {
		p.Query = query
		p.Fragment = fragment
		p.Taken = taken
		return p, true
	}
	for pair := range strings.SplitSeq(query, "&") { // the link of a mail filter has ours in a part of its own
		_, value, _ := strings.Cut(pair, "=")
		inner, err := url.QueryUnescape(value)
		if err != nil || !strings.Contains(inner, "/") {
			continue
		}
		if p, ok := findNestedLink(all, inner, depth+1); ok {
			p.Taken = append([]Taken{TakenOuter}, p.Taken...)
			return p, true
		}
	}
	return Pasted{}, false
}

// unwrapMailFilterLink returns the original link that a mail filter has wrapped in its own encoding, or "". It
// knows two forms: /v3/__LINK__;CODES, and ?u=LINK with - for % and _ for /.
func unwrapMailFilterLink(text string) string {
	if _, inner, ok := strings.Cut(text, "/v3/__"); ok {
		inner, _, _ = strings.Cut(inner, "__;")
		return inner
	}
	_, inner, ok := strings.Cut(text, "?u=http")
	inner, _, _ = strings.Cut(inner, "&")
	if !ok || !strings.Contains(inner, "-3A__") {
		return ""
	}
	inner, err := url.PathUnescape("http" + strings.NewReplacer("-", "%", "_", "/").Replace(inner))
	if err != nil {
		return ""
	}
	return inner
}

// cutEncodedQuestionMark cuts a text around its first %3F or %3f. It cannot search a lower-case
// copy, whose offsets may differ.
func cutEncodedQuestionMark(text string) (before, after string, found bool) {
	before, after, found = strings.Cut(text, "%3f")
	if b, a, ok := strings.Cut(text, "%3F"); ok && (!found || len(b) < len(before)) {
		return b, a, true
	}
	return before, after, found
}

// decodeAmpersands turns HTML's entities for & back, also if they were encoded several times.
func decodeAmpersands(text string) string {
	const most = 10
	for range most {
		text = strings.NewReplacer("&amp;", "&", "&#38;", "&").Replace(text)
	}
	return text
}

// findPageInPath finds the page in a path. It takes the last /s/ that a known scenario follows, or
// else the last /s/, an issue in Jira, a short link or a classroom.
func findPageInPath(all []*engine.Scenario, path string) (p Pasted, ok bool) {
	path, err := url.PathUnescape(path)
	if err != nil {
		return p, false
	}
	last := ""
	for rest := path; ; {
		at := strings.LastIndex(rest, "/s/")
		if at < 0 {
			break
		}
		id, page, _ := strings.Cut(path[at+len("/s/"):], "/")
		here := "/s/" + strings.ToLower(id)
		page = strings.TrimSuffix(page, "/")
		if page != "" {
			here += "/" + page
		}
		if last == "" {
			last = here
		}
		if engine.Find(all, strings.ToLower(id)) != nil {
			return Pasted{Path: here}, true
		}
		rest = rest[:at]
	}
	if _, issue, ok := strings.Cut(path, "/browse/"); ok && last == "" && isIssueKey(issue) { // the report itself
		last = "/s/" + strings.ToLower(issue)
	}
	for _, place := range []string{"/l/", "/room/"} {
		if at := strings.LastIndex(path, place); last == "" && at >= 0 {
			code := Code(path[at+len(place):])
			rest := path[at+len(place)+len(code):]
			hasSubpath := len(rest) >= 2 && rest[0] == '/' && isAlphanumeric(rune(rest[1]))
			if !hasSubpath || rest == "/made" {
				last = place + code
			}
		}
	}
	return Pasted{Path: last}, last != ""
}

// Code returns the code of a short link or a classroom with which a text begins, in lower case. It ends
// before the first character that no code has.
func Code(text string) string {
	if end := strings.IndexFunc(text, func(r rune) bool { return !isAlphanumeric(r) }); end >= 0 {
		text = text[:end]
	}
	return strings.ToLower(text)
}

// isIssueKey reports whether a word is the name of an issue, "HDDS-17458".
func isIssueKey(word string) bool {
	number, ok := strings.CutPrefix(strings.ToLower(word), "hdds-")
	return ok && number != "" && strings.Trim(number, "0123456789") == ""
}
