package stepview

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
	"interleave/web/internal/steprun/runtest"
	"interleave/web/internal/views/stepview/timelinebar"
)

// A pageReader builds the step pages of one report, and follows their links.
type pageReader struct{ runtest.Replayer }

func newPageReader(t *testing.T, s *engine.Scenario) pageReader { return pageReader{runtest.New(t, s)} }

func pageOf(r *steprun.Run) *Page { return NewPage(r, "", page.ShortForm{}) }

// pageAt returns the step page of an address. It starts no search.
func (pr pageReader) pageAt(a address.Address) *Page { return pageOf(pr.Known().Run(a)) }

// searchedPageAt returns the step page of an address after all its searches.
func (pr pageReader) searchedPageAt(a address.Address) *Page { return pageOf(pr.Searching().Run(a)) }

// endOfTail returns the page at which Play stops if nothing fails: the last step of the run's tail.
func (pr pageReader) endOfTail(a address.Address) *Page {
	p := pr.pageAt(a)
	for range 5 { // the tail of a longer run may go a little further
		if p.position.Step >= p.position.Last {
			break
		}
		p = pr.pageAt(parseLink(pr.T, p.position.Link(p.position.Last).Href))
	}
	return p
}

func (pr pageReader) render(part templ.Component) string {
	var markup strings.Builder
	if err := part.Render(pr.T.Context(), &markup); err != nil {
		pr.T.Fatal(err)
	}
	return markup.String()
}

var (
	nextButton = regexp.MustCompile(`<a [^>]*id="go-forward"[^>]*>`)
	linkTarget = regexp.MustCompile(`href="([^"]*)"`)
)

// nextLink returns the link of the button Next, or "" if it is disabled.
func (pr pageReader) nextLink(p *Page) string {
	button := nextButton.FindString(pr.render(timelinebar.View(p.Timeline)))
	if button == "" {
		pr.T.Fatalf("%s has no button Next", p.Run.Addr())
	}
	target := linkTarget.FindStringSubmatch(button)
	if target == nil {
		return ""
	}
	return html.UnescapeString(target[1])
}

// pressNext presses Next until it is disabled, or until stop accepts a page. It returns the last page.
func (pr pageReader) pressNext(a address.Address, stop func(*Page) bool) *Page {
	const mostPresses = 150
	p := pr.searchedPageAt(a)
	for range mostPresses + 1 {
		next := pr.nextLink(p)
		if stop(p) || next == "" {
			return p
		}
		p = pr.searchedPageAt(parseLink(pr.T, next))
	}
	pr.T.Fatalf("from %s, Next still goes on at %s", a, p.Run.Addr())
	return nil
}

func never(*Page) bool { return false }
