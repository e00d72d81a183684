package page

import (
	"bytes"
	"cmp"
	"context"

	"github.com/a-h/templ"
)

// Hosting says what delivers a page.
type Hosting string

// The values of Hosting. Those of a static site are also values of the attribute data-site.
const (
	Server  Hosting = ""
	Engine  Hosting = "engine"  // the handler, in the reader's browser
	Written Hosting = "written" // a file of a static host, which ignores the query
)

// ContentPolicy lets a page load nothing from elsewhere, and run no script but its own.
const ContentPolicy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; " +
	"connect-src 'self'; base-uri 'none'; form-action 'self'; require-trusted-types-for 'script'; trusted-types viz"

// writtenPolicy is the content policy inside each prerendered page, because a static host sets no headers. It also
// lets site.js name the service worker.
const writtenPolicy = ContentPolicy + " viz-worker"

// Subject holds what an entry page shows about a link before the engine has arrived.
type Subject struct {
	Issue, Title, Impact string
	Links                []NavLink // to pages that need no engine
}

// MarkLinked marks a prerendered page as rendered for its whole link, including the query. The page's scripts read
// the mark.
func MarkLinked(document []byte) []byte {
	return bytes.Replace(document, []byte(`data-site="`+Written+`"`), []byte(`data-site="linked"`), 1)
}

type reportTitleKey struct{}

// WithReportTitle sets the title that a prerendered page shows while it waits for the engine to render another step.
func WithReportTitle(ctx context.Context, title string) context.Context {
	return context.WithValue(ctx, reportTitleKey{}, title)
}

func reportTitle(ctx context.Context) string {
	title, _ := ctx.Value(reportTitleKey{}).(string)
	return title
}

// IsStatic reports whether the page belongs to a static site.
func (f Frame) IsStatic() bool { return f.Hosting != Server }

// hostingAttrs tells the scripts of a static site where the page comes from.
func hostingAttrs(f Frame) templ.Attributes {
	if !f.IsStatic() {
		return nil
	}
	return templ.Attributes{"data-site": string(f.Hosting), "data-home": f.Home}
}

type publicLinkKey struct{}

// WithPublicLinks returns a context in which Share offers the link that translate returns for a
// link of this server, unless that is empty.
func WithPublicLinks(ctx context.Context, translate func(link string) string) context.Context {
	return context.WithValue(ctx, publicLinkKey{}, translate)
}

func publicLink(ctx context.Context, link string) string {
	if translate, ok := ctx.Value(publicLinkKey{}).(func(string) string); ok {
		return translate(link)
	}
	return ""
}

// linkForOthers returns a link of this server as a link of the public site, if that site has the page.
func linkForOthers(ctx context.Context, link string) string {
	return cmp.Or(publicLink(ctx, link), link)
}

// isLinkLocal reports whether the link in Share works only on this machine. alone is the value of [Reach.Alone].
func isLinkLocal(ctx context.Context, link, alone string) bool {
	return alone != "" && publicLink(ctx, link) == ""
}
