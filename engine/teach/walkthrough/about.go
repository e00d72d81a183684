package walkthrough

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/address"
)

// About holds the name and the flags of a chapter. They come from a line below its title, such as
// "{{chapter is-back was 10 11 came-back}}".
type About struct {
	Name        string   // in addresses; without one it comes from the title
	Summary     bool     // it sums up what the chapters before it have shown
	Maintainers bool     // it comes after the summary, for those who work on the code
	Overview    bool     // it shows the parts of Ozone in place of the diagram
	Unchecked   bool     // a reader wrote it, and a draft need not compare its words with the diagram
	Was         []int    // the numbers that old links use for this chapter
	WasNamed    []string // the names that old links use for it
	// WasShowing has, for some of those names, the digests of the states before and after the reader's turn.
	WasShowing map[string][2]string
}

const aboutMark = "{{chapter "

var (
	chapterNamePattern = regexp.MustCompile(`^[a-z][a-z0-9]*(-[a-z0-9]+)*$`)
	oldStatesPattern   = regexp.MustCompile(`^(.+)=([0-9a-f]{4})(?:,([0-9a-f]{4}))?$`)
	nonNameCharacters  = regexp.MustCompile(`[^a-z0-9]+`)
)

// parseChapterLine parses a line such as "{{chapter is-back summary}}", which describes a chapter.
func parseChapterLine(line string) (About, error) {
	words := strings.Fields(strings.TrimSuffix(strings.TrimPrefix(line, aboutMark), "}}"))
	if len(words) == 0 || !chapterNamePattern.MatchString(words[0]) {
		return About{}, errors.New("write a name of small letters, digits and hyphens: {{chapter is-back}}")
	}
	a := About{Name: words[0]}
	if a.Name == address.ShortVersion {
		return About{}, fmt.Errorf("a chapter cannot have the name %s, which older links use: write another one", a.Name)
	}
	for i, word := range words[1:] {
		switch word {
		case address.ShortVersion: // older files have this option, which no longer means anything
		case "summary":
			a.Summary = true
		case "maintainers":
			a.Maintainers = true
		case "overview":
			a.Overview = true
		case "unchecked":
			a.Unchecked = true
		case "was":
			return a, a.addOldNumbersAndNames(words[i+2:])
		default:
			return a, fmt.Errorf(`a chapter cannot be %q: write "summary", "maintainers" or "was" with old numbers and names`, word)
		}
	}
	return a, nil
}

// addOldNumbersAndNames adds the numbers and names that a chapter has in old addresses. Any other
// word is an error.
func (a *About) addOldNumbersAndNames(words []string) error {
	for _, word := range words {
		if m := oldStatesPattern.FindStringSubmatch(word); m != nil {
			word = m[1]
			if a.WasShowing == nil {
				a.WasShowing = map[string][2]string{}
			}
			a.WasShowing[word] = [2]string{m[2], cmp.Or(m[3], m[2])}
		}
		n, err := strconv.Atoi(word)
		switch {
		case err == nil && n >= 1:
			a.Was = append(a.Was, n)
		case chapterNamePattern.MatchString(word) && word != address.ShortVersion:
			a.WasNamed = append(a.WasNamed, word)
		default:
			return fmt.Errorf(`%q is no number or name of a chapter: write "was" last, with old numbers and names behind it`, word)
		}
	}
	return nil
}

// chapterNameFromTitle returns the default name of a chapter: "The bucket is back" becomes
// "the-bucket-is-back".
func chapterNameFromTitle(title string) string {
	name := strings.Trim(nonNameCharacters.ReplaceAllString(strings.ToLower(title), "-"), "-")
	if !chapterNamePattern.MatchString(name) {
		return "chapter-" + name
	}
	return name
}

// checkLastChapterIsUnique returns an error if the last chapter shares its name, an old name or an
// old number with an earlier one.
func checkLastChapterIsUnique(chapters []Chapter) error {
	last := chapters[len(chapters)-1]
	for _, c := range chapters[:len(chapters)-1] {
		if c.Name == last.Name {
			return fmt.Errorf("chapter %d has the name %s, too: write another one below the title, as in {{chapter %s-again}}", c.N, c.Name, c.Name)
		}
		for _, name := range last.WasNamed {
			if slices.Contains(c.WasNamed, name) {
				return fmt.Errorf("chapter %s was %s, too: remove one", c.Name, name)
			}
		}
		for _, n := range last.Was {
			if slices.Contains(c.Was, n) {
				return fmt.Errorf("chapter %s was number %d, too: remove one", c.Name, n)
			}
		}
	}
	return nil
}
