package stepview

import (
	"encoding/xml"
	"slices"
	"strings"
	"testing"
)

// An element is a node of parsed markup. A text has no name.
type element struct {
	name, content string
	attributes    map[string]string
	parent        *element
	children      []*element
}

// parseElement returns the first element of some HTML.
func parseElement(t *testing.T, markup string) *element {
	t.Helper()
	decoder := xml.NewDecoder(strings.NewReader(markup))
	decoder.Strict = false
	decoder.AutoClose = append([]string{"wbr"}, xml.HTMLAutoClose...)
	decoder.Entity = xml.HTMLEntity
	root := &element{}
	for open := root; open != root || root.children == nil; {
		token, err := decoder.Token()
		if err != nil {
			t.Fatalf("parsing the markup: %v", err)
		}
		switch token := token.(type) {
		case xml.StartElement:
			child := &element{name: token.Name.Local, attributes: map[string]string{}, parent: open}
			for _, a := range token.Attr {
				child.attributes[a.Name.Local] = a.Value
			}
			open.children = append(open.children, child)
			open = child
		case xml.EndElement:
			open = open.parent
		case xml.CharData:
			open.children = append(open.children, &element{content: string(token)})
		}
	}
	return root.children[0]
}

func (e *element) has(class string) bool {
	return slices.Contains(strings.Fields(e.attributes["class"]), class)
}

// findAll returns the descendants that have a class.
func (e *element) findAll(class string) (found []*element) {
	for _, child := range e.children {
		if child.has(class) {
			found = append(found, child)
		}
		found = append(found, child.findAll(class)...)
	}
	return found
}

// closest returns e or its nearest ancestor that matches, or nil.
func (e *element) closest(matches func(*element) bool) *element {
	for e != nil && !matches(e) {
		e = e.parent
	}
	return e
}

func (e *element) text() string {
	text := e.content
	for _, child := range e.children {
		text += child.text()
	}
	return text
}
