package storyview

import (
	"fmt"
	"html"
	"regexp"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/scene"
	"interleave/engine/walk"
)

// renderPointer returns the HTML of words that the author has tied to a node, a place or cells.
// They do nothing without [activatePointers], since they may be the label of a button.
func (l lessonChapter) renderPointer(m walk.Mark) string {
	text := html.EscapeString(m.Text)
	if !l.whole.IsExplicit || l.isPrinted || l.Overview {
		return text
	}
	if m.Component != "" && l.Shown.OmitsNode(scene.Node{Key: m.Component}) {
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

// activatePointers hands the pointers of a narration to static/js/teach/mentions.js. Only the first one with
// each target is a tab stop.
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
