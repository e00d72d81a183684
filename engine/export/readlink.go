package export

import (
	"errors"
	"html"
	"regexp"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
)

// findRunLink returns the address of the first link to a run in a text for a wiki. found is false
// if no line has one.
func findRunLink(all []*engine.Scenario, text string) (a address.Address, found bool, err error) {
	for line := range strings.Lines(text) {
		_, link, ok := strings.Cut(line, keyLink+" ")
		link, _, _ = strings.Cut(link, " ")
		if !ok || !strings.Contains(link, "/s/") {
			continue
		}
		if p, ok := address.Paste(all, link); ok {
			a, err := p.State(all)
			return a, true, err
		}
	}
	return a, false, nil
}

// linesWithRunLinks returns the numbers of the first two lines with the link that each saved run has once.
func linesWithRunLinks(text string) (lines []int) {
	for _, at := range savedRunLink.FindAllStringIndex(text, 2) {
		lines = append(lines, strings.Count(text[:at[0]], "\n")+1)
	}
	return lines
}

var (
	savedRunLink = regexp.MustCompile(`\b` + keyLink + `[": ]+\S*/s/`)
	htmlStart    = regexp.MustCompile(`(?i)^<!doctype html`)
	// reportSummary matches the text that Share copies on Report and Check, in Jira markup or in Markdown. The second
	// form is that of release 0.22, which tickets may still have.
	reportSummary = regexp.MustCompile(`(?ms)^(?:h3\.|###) (?:[^\n]*, in a model: |.*^\*\*?Checked:\*)`)
	savedPageLink = regexp.MustCompile(">" + keyLink + `: +(?:<a href=")?([^"<]+)`)
	// savedFileLink captures the link in the saved run of an opened file, in any format, and the file's ID.
	savedFileLink = regexp.MustCompile(`\b` + keyLink + `[":\s]+(?:<a [^>]*?href=")?\S*?(/s/(file-[0-9a-f]{20}(?:-\d+)?)\?[\w.=&-]+)`)
)

// missingFileError is the error about the saved run of an opened file that is not at hand.
type missingFileError struct {
	error
	link string
}

func (e missingFileError) Unwrap() error     { return e.error }
func (e missingFileError) SavedLink() string { return e.link }

// withFileLink returns err as a missingFileError if the text links to an opened file that all lacks.
func withFileLink(err error, all []*engine.Scenario, text string) error {
	m := savedFileLink.FindStringSubmatch(strings.NewReplacer("&amp;", "&", `\u0026`, "&").Replace(text))
	if m == nil || engine.Find(all, m[2]) != nil {
		return err
	}
	return missingFileError{err, m[1]}
}

// readSavedPage returns the run that a saved page links to.
func readSavedPage(all []*engine.Scenario, page string) (Found, error) {
	if link := savedPageLink.FindStringSubmatch(page); link != nil {
		if a, found, err := findRunLink(all, keyLink+" "+html.UnescapeString(link[1])); found && err == nil {
			a.Tail = 0 // InTail would drop the revision and the digest
			return readLink(a), nil
		}
	}
	return Found{}, errors.New("this page links to no run of a known report: open the file itself in a browser")
}

// readLink returns the run of a link, up to the first event that this model does not know.
func readLink(a address.Address) Found {
	f := Found{Whole: true, At: a.AtStep(len(a.Schedule)), Otherwise: address.Otherwise{Revision: a.Revision}}
	c := importedRun{digests: map[int]string{a.Step: a.Digest}, events: make([]importedEvent, len(a.Schedule))}
	if a.Unknown != nil {
		f.Otherwise.Step = len(a.Schedule) + 1
		f.Otherwise.What = "unknown"
	}
	c.rewindToFirstMismatch(&f)
	return f
}

// removeFences empties the lines that are fences of code blocks, and the comments before the text
// begins. The other lines keep their numbers.
func removeFences(text string) string {
	lines := strings.SplitAfter(text, "\n")
	begun := false
	for i, line := range lines {
		bare := strings.TrimSpace(line)
		isMarkdownFence := strings.HasPrefix(bare, "```") || strings.HasPrefix(bare, "~~~")
		isJiraFence := bare == "{code}" || bare == "{noformat}" || strings.HasPrefix(bare, "{code:")
		isHTMLComment := strings.HasPrefix(bare, "<!--") && strings.HasSuffix(bare, "-->")
		comment := !begun && (strings.HasPrefix(bare, "//") || isHTMLComment)
		if isMarkdownFence || isJiraFence || comment {
			lines[i] = strings.Repeat("\n", strings.Count(line, "\n"))
		} else if bare != "" {
			begun = true
		}
	}
	return strings.Join(lines, "")
}
