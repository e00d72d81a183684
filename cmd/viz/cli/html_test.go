//go:build long

package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/andybalholm/cascadia"
	"golang.org/x/net/html"

	"interleave/engine/address"
)

// An element is a part of a page. The zero value is one that the page lacks, and has no text.
type element struct{ node *html.Node }

func parsePage(t *testing.T, markup string) element {
	t.Helper()
	root, err := html.Parse(strings.NewReader(markup))
	if err != nil {
		t.Fatal(err)
	}
	return element{root}
}

func (s pageServer) page(t *testing.T, link string) element {
	t.Helper()
	return parsePage(t, s.get(t, link, "text/html"))
}

func (e element) exists() bool { return e.node != nil }

func (e element) is(selector string) bool {
	return e.exists() && cascadia.MustCompile(selector).Match(e.node)
}

// all returns the descendants that match a CSS selector.
func (e element) all(selector string) (matched []element) {
	if !e.exists() {
		return nil
	}
	for _, node := range cascadia.QueryAll(e.node, cascadia.MustCompile(selector)) {
		matched = append(matched, element{node})
	}
	return matched
}

func (e element) first(selector string) element { return append(e.all(selector), element{})[0] }

func (e element) attr(name string) string {
	if !e.exists() {
		return ""
	}
	if i := slices.IndexFunc(e.node.Attr, func(a html.Attribute) bool { return a.Key == name }); i >= 0 {
		return e.node.Attr[i].Val
	}
	return ""
}

// text returns the element's text, with white space folded.
func (e element) text() string { return e.textWithout("script") }

// textWithout is like text, but skips the descendants that match a selector.
func (e element) textWithout(selector string) string {
	return strings.Join(strings.Fields(e.exactTextWithout(selector)), " ")
}

func (e element) exactTextWithout(selector string) (text string) {
	if !e.exists() {
		return ""
	}
	for child := range e.node.ChildNodes() {
		if child.Type == html.TextNode {
			text += child.Data
		} else if !(element{child}).is(selector) {
			text += element{child}.exactTextWithout(selector)
		}
	}
	return text
}

// commentsOf returns the comments in the menu Share of Check or Report.
func commentsOf(t *testing.T, page element) (jira, markdown string) {
	t.Helper()
	fields := page.all("#share textarea")
	if len(fields) != 2 {
		t.Fatalf("the menu Share has %d texts, want 2", len(fields))
	}
	return fields[0].node.FirstChild.Data, fields[1].node.FirstChild.Data
}

// parseLink returns the run to which a page links.
func parseLink(t *testing.T, link string) address.Address {
	t.Helper()
	path, query, _ := strings.Cut(strings.TrimSuffix(link, "#watch"), "?")
	at, err := address.Parse(testScenarios(), path, query)
	if err != nil {
		t.Fatalf("parsing %q: %v", link, err)
	}
	return at
}
