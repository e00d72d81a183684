package scene

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// KeyOf returns the key that a title stands for: "Table cache" becomes "table-cache".
func KeyOf(title string) string {
	key := make([]byte, 0, 64) // on the stack: a stage asks for hundreds of keys
	for word := range strings.FieldsSeq(title) {
		if len(key) > 0 {
			key = append(key, '-')
		}
		for _, r := range word {
			key = utf8.AppendRune(key, unicode.ToLower(r))
		}
	}
	return string(key)
}

// ID returns the key that names the place in links and stories. That of a tree is its variable.
func (p Place) ID() string {
	switch {
	case p.Key != "":
		return p.Key
	case p.Tree != nil:
		return p.Title
	}
	return KeyOf(p.Title)
}

// IsNamed reports whether name is the key of the place, or the title from which that was made.
func (p Place) IsNamed(name string) bool {
	return name == p.ID() || p.Tree == nil && KeyOf(name) == p.ID()
}

// Replaces reports whether links to a place of a node lead to p, which is in the node with the key own.
func (p Place) Replaces(own, node, name string) bool {
	key := KeyOf(name)
	return slices.Contains(p.Was, node+"/"+key) || node == own && slices.Contains(p.Was, key)
}
