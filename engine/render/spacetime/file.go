package spacetime

import (
	_ "embed"
	"fmt"
	"html"
	"strings"
)

// fileStyle uses only literal colours, because SVG viewers other than browsers understand no others.
//
//go:embed file.css
var fileStyle string

// File returns the diagram as an SVG file with a title and a line under it. It draws all steps as
// having happened.
func (d Diagram) File(title, under string) string {
	const edge, head = 16, 52
	d.At = d.Last + 1 // so that no step is highlighted
	p := d.Draw()
	wide := p.Wide + len(d.Steps)*d.columnWidth()
	high := p.High
	for _, text := range []string{title, under} {
		wide = max(wide, estimateTextWidth(text)*14/fontSize)
	}
	var b strings.Builder
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d" role="img" aria-labelledby="title">`, wide+2*edge, high+head+edge)
	fmt.Fprintf(&b, `<title id="title">%s</title><style>%s</style><rect class="paper" width="100%%" height="100%%"/>`, html.EscapeString(title), strings.ReplaceAll(fileStyle, "\n", ""))
	fmt.Fprintf(&b, `<text class="heading" x="%d" y="24">%s</text><text x="%[1]d" y="42">%[3]s</text>`, edge, html.EscapeString(title), html.EscapeString(under))
	fmt.Fprintf(&b, `<g transform="translate(%d %d)">%s</g><g transform="translate(%d %[2]d)">%[5]s</g></svg>`+"\n", edge, head, p.Names, edge+p.Wide, p.Steps)
	return b.String()
}
