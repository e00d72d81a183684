package integration

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/andybalholm/cascadia"
	"golang.org/x/net/html"
)

// A selection is the elements that a CSS selector has matched, in the order of their page.
type selection []*html.Node

// find returns the elements of a page, or of a fragment, that match a CSS selector. It panics if the selector is
// invalid. Beside CSS, cascadia has :matches(regexp) for an element's text, and [name#=(regexp)] for an attribute.
func find(page, selector string) selection { return selection{parsePage(page)}.find(selector) }

// mustFind is like find, but ends the test if nothing matches. Use it before checking that a part lacks something.
func mustFind(t *testing.T, page, selector string) selection {
	t.Helper()
	matched := find(page, selector)
	if len(matched) == 0 {
		t.Fatalf("the page has no %s; its text begins %.600q", selector, text(page))
	}
	return matched
}

func has(page, selector string) bool { return len(find(page, selector)) > 0 }

// byID returns the selector of an ID, which may contain dots and begin with a digit.
func byID(id string) string { return fmt.Sprintf("[id=%q]", id) }

// attributeOf returns an attribute of the element with an ID, or "". If the ID occurs twice, the result has both
// values, so that a comparison fails.
func attributeOf(page, id, name string) string {
	return strings.Join(find(page, byID(id)).attrs(name), " ")
}

// hrefOf returns where the link with an ID leads, or "". A button has no href, so check absence with has.
func hrefOf(page, id string) string { return attributeOf(page, id, "href") }

// find returns the matching descendants.
func (s selection) find(selector string) (matched selection) {
	matcher := cascadia.MustCompile(selector)
	for _, element := range s {
		matched = append(matched, cascadia.QueryAll(element, matcher)...)
	}
	return matched
}

// has reports whether a descendant matches.
func (s selection) has(selector string) bool { return len(s.find(selector)) > 0 }

// is reports whether one of the elements themselves matches.
func (s selection) is(selector string) bool {
	return slices.ContainsFunc(s, cascadia.MustCompile(selector).Match)
}

// first returns the first element, if there is one.
func (s selection) first() selection { return s[:min(1, len(s))] }

// each returns a selection for each element.
func (s selection) each() []selection { return slices.Collect(slices.Chunk(s, 1)) }

// attrs returns an attribute of each element that has it.
func (s selection) attrs(name string) (values []string) {
	for _, element := range s {
		for _, a := range element.Attr {
			if a.Key == name {
				values = append(values, a.Val)
			}
		}
	}
	return values
}

// attr returns the first of attrs, or "".
func (s selection) attr(name string) string { return append(s.attrs(name), "")[0] }

// idsAfter returns each element's ID without a prefix.
func (s selection) idsAfter(prefix string) (all []string) {
	for _, id := range s.attrs("id") {
		all = append(all, strings.TrimPrefix(id, prefix))
	}
	return all
}

// texts returns the text of each element, with white space folded.
func (s selection) texts() (all []string) {
	for _, element := range s.each() {
		all = append(all, element.text())
	}
	return all
}

// text returns the text of the first element with white space folded, or "".
func (s selection) text() string { return strings.Join(strings.Fields(s.exactText()), " ") }

// exactText returns the text of the first element, or "".
func (s selection) exactText() string {
	if len(s) == 0 {
		return ""
	}
	var b strings.Builder
	for node := range s[0].Descendants() {
		if node.Type == html.TextNode {
			b.WriteString(node.Data)
		}
	}
	return b.String()
}

// markup returns the HTML of all elements, spelled as by readable. The parser may reorder attributes.
func (s selection) markup() string {
	var b strings.Builder
	for _, element := range s {
		_ = html.Render(&b, element) // into memory
	}
	return readable(b.String())
}

// readable spells & and ' plainly, so that tests can look for links and sentences as they are written. Angle
// brackets and double quotes stay escaped, because they would change the structure of the page.
func readable(markup string) string {
	markup = strings.ReplaceAll(markup, "&#39;", "'")
	return strings.ReplaceAll(markup, "&amp;", "&")
}

// recentPages keeps the trees of the last few pages. Parsing takes about as long as rendering a step, and helpers
// ask one page many questions.
var recentPages struct {
	sync.Mutex
	sources [8]string
	roots   [8]*html.Node
	next    int
}

func parsePage(page string) *html.Node {
	recent := &recentPages
	recent.Lock()
	defer recent.Unlock()
	if i := slices.Index(recent.sources[:], page); i >= 0 && recent.roots[i] != nil {
		return recent.roots[i]
	}
	// With scripting, the content of <noscript> would be text.
	root, err := html.ParseWithOptions(strings.NewReader(page), html.ParseOptionEnableScripting(false))
	if err != nil {
		panic(err)
	}
	recent.sources[recent.next] = page
	recent.roots[recent.next] = root
	recent.next = (recent.next + 1) % len(recent.roots)
	return root
}

// text is a page without its tags, white space folded.
func text(page string) string {
	var out strings.Builder
	for tag := true; tag; {
		var before, rest string
		before, rest, _ = strings.Cut(page, "<")
		out.WriteString(before)
		_, page, tag = strings.Cut(rest, ">")
		if !tag && rest != "" {
			out.WriteString("<" + rest)
		}
	}
	return strings.Join(strings.Fields(html.UnescapeString(out.String())), " ")
}

// headlineOf returns the largest text of a step page.
func headlineOf(page string) string {
	return find(page, "section.verdict h1").text()
}
