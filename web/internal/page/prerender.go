package page

import (
	"context"

	"github.com/a-h/templ"
)

// Prerender renders a component once, for all requests.
func Prerender(c templ.Component) templ.Component {
	html, err := templ.ToGoHTML(context.Background(), c)
	return templ.Raw(html, err)
}
