package page

import (
	"cmp"
	"context"
	"fmt"
	"html"
	"regexp"
)

// stepLinkPattern matches the link of a step page. Its groups are the scenario's address and the query.
var stepLinkPattern = regexp.MustCompile(`^([^?]*/s/[^/?]+)/?(\?.*)?$`)

// maxEmbeddedLink is the length of the longest link that gets embed code. It keeps the page of a long run from
// repeating all its events in that code.
const maxEmbeddedLink = 1000

// embedCode returns the HTML that shows the shared state on another site. It is empty for a
// challenge, a very long run, and a file that only this browser may have.
func (s Share) embedCode(ctx context.Context) string {
	if s.OfFile && s.IsStatic {
		return ""
	}
	link := cmp.Or(s.State, s.Link)
	m := stepLinkPattern.FindStringSubmatch(linkForOthers(ctx, link))
	if m == nil || len(link) > maxEmbeddedLink {
		return ""
	}
	return fmt.Sprintf(`<iframe src="%s" title="Interleave" width="1200" height="750"></iframe>`, html.EscapeString(m[1]+"/embed"+m[2]))
}
