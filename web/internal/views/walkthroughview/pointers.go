package walkthroughview

import (
	"fmt"
	"html"
	"regexp"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
)

// renderPointer returns the HTML of a pointer: words in the text that the author has tied to a node, a place or
// cells of the diagram. A pointer is inert until [activatePointers] is applied, because it may stand in the label of
// a button.
func (ch shownChapter) renderPointer(m walkthrough.Mark) string {
	text := html.EscapeString(m.Text)
	if !ch.whole.IsExplicit || ch.isPrinted || ch.Overview {
		return text
	}
	if m.Component != "" && ch.Shown.OmitsNode(scene.Node{Key: m.Component}) {
		return text
	}
	tag := "<span"
	for _, r := range []referent{{"node", m.Component}, {"place", m.Place}, {"cells", m.Targets}} {
		if r.key != "" {
			tag += fmt.Sprintf(` data-names-%s="%s"`, r.kind, html.EscapeString(r.key))
		}
	}
	return tag + ">" + text + "</span>"
}

var pointerTag = regexp.MustCompile(`<span data-names-[^>]*`)

// activatePointers adds the class "mention" to the pointers of a narration, so that static/js/teach/mentions.js
// handles them. Only the first pointer to each target is a tab stop.
func activatePointers(narration string) string {
	tabIndex := map[string]int{}
	return pointerTag.ReplaceAllStringFunc(narration, func(tag string) string {
		active := fmt.Sprintf(`%s class="mention" tabindex="%d"`, tag, tabIndex[tag])
		tabIndex[tag] = -1
		return active
	})
}

// cellAttributes returns the attribute by which a pointer finds the item that shows a cell.
func cellAttributes(item scene.Item) templ.Attributes {
	return templ.Attributes{"data-shows": strings.Join(item.Cells, " ")}
}
