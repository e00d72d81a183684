package scene

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// KeyOf returns the key that a title stands for: "Table cache" becomes "table-cache".
func KeyOf(title string) string {
	key := make([]byte, 0, 64) // on the stack: a diagram asks for hundreds of keys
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

// ID returns the key that names the place in links and stories. Without p.Key, it is [KeyOf] the title. A
// place with a tree uses its title unchanged, which is the name of its variable.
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

// Replaces reports whether p.Was redirects a link to p. The link names the place name of the given node. own
// is the key of the node that has p.
func (p Place) Replaces(own, node, name string) bool {
	key := KeyOf(name)
	return slices.Contains(p.Was, node+"/"+key) || node == own && slices.Contains(p.Was, key)
}
