package diagram

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/scene"
	"interleave/engine/scene/nested"
	"interleave/engine/sentences"
)

// maxEdits is the most changes that [Edits] lists.
const maxEdits = 60

// changeMarks has the class of each change, its sign, and its words for a screen reader.
var changeMarks = [...]struct{ class, sign, words string }{
	nested.Unchanged:     {},
	nested.Added:         {"added", "+", "added"},
	nested.Removed:       {"removed", "−", "removed"},
	nested.Replaced:      {"replaced", "", "changed"},
	nested.ChangedInside: {"inside", "", ""},
}

var layoutClasses = [...]string{
	nested.Leaf:     "leaf",
	nested.Fields:   "fields",
	nested.Pairs:    "pairs",
	nested.Sequence: "cells",
	nested.Group:    "group",
	nested.Mail:     "mail",
}

// hasTrees reports whether a scene has a nested value or a node of size [scene.Wide]. Such a scene
// needs the style sheet tree.css.
func hasTrees(s scene.Scene) bool {
	return slices.ContainsFunc(s.Nodes, func(n scene.Node) bool {
		return n.Size == scene.Wide || slices.ContainsFunc(n.Places, func(p scene.Place) bool { return p.Tree != nil })
	})
}

// isInline reports whether the value t goes on the same line as its name, if there is room.
func isInline(t nested.Tree) bool {
	switch t.Layout {
	case nested.Leaf, nested.Pairs, nested.Group:
		return true
	case nested.Sequence:
		isEmpty := len(t.Members)+t.Free == 0
		return isEmpty || t.Folds
	}
	return t.Folds
}

func (r *renderer) treePlaceClass(p scene.Place) string {
	return joinClasses(
		"place var",
		textIf(isInline(*p.Tree), "inline"),
		textIf(p.Essential, "essential"),
		textIf(p.Tree.Stale, "earlier"),
		changeMarks[p.Tree.Change].class,
		textIf(selectsAny(r.Apart, p.Cells), "apart"),
		textIf(r.Focus != nil && !selectsAny(r.Focus, p.Cells), "back"),
	)
}

// keyCaption returns the key of a member. One of several words ends in a colon, or it would run into the value: "1, 2 7".
func keyCaption(t nested.Tree) string {
	if strings.Contains(t.Key, " ") {
		return t.Key + ":"
	}
	return t.Key
}

// membersClass returns the CSS classes, such as "cells w2", for the list of the values nested in t.
// For a sequence, the "w" class gives the width of each slot, rounded to one of the few in tree.css.
func membersClass(t nested.Tree) string {
	class := layoutClasses[t.Layout]
	if t.Layout == nested.Sequence {
		size, _ := slices.BinarySearch([]int{2, 5, 9, 13, 18}, t.Width)
		class += " w" + strconv.Itoa(size)
	}
	return joinClasses(class, textIf(t.Lines > 1, "h"+strconv.Itoa(t.Lines)))
}

// memberClass returns the CSS classes of t, a member of a value with the layout parent. Unless parent is
// [nested.Fields], the classes draw t as a box and animate it like an item.
func memberClass(parent nested.Layout, t nested.Tree) string {
	isBox := parent != nested.Fields
	isNew := t.Change != nested.Unchanged && t.Change != nested.Removed
	return joinClasses(
		textIf(isBox, "thing"),
		textIf(isBox && isNew, "changed"),
		textIf(!isBox && isInline(t), "inline"),
		changeMarks[t.Change].class,
	)
}

// breakablePath renders a path or a formula. A long one may wrap before a "." or a "[", and after a "(".
func breakablePath(text string) templ.Component {
	return breakableBeyond(28, text)
}

// breakableRowName is like breakablePath, for the first column of a table, which is narrow on a phone.
func breakableRowName(text string) templ.Component {
	return breakableBeyond(11, text)
}

// breakableBeyond adds the break points only to a path of more letters than surely fit.
func breakableBeyond(surelyFits int, text string) templ.Component {
	html := templ.EscapeString(text)
	if len(text) > surelyFits {
		html = strings.NewReplacer("..", "..", ".", "<wbr>.", "[", "<wbr>[", "(", "(<wbr>").Replace(html)
	}
	return templ.Raw(html)
}

// needsChangeLink reports whether t needs its own link to t.Since, the step that last changed it. No link is needed
// if there is no such step. Nor is it needed if a member of t has the same Since and is always in sight, because t
// cannot be collapsed.
func needsChangeLink(t nested.Tree) bool {
	return t.Since > 0 && (t.Folds || !slices.ContainsFunc(t.Members, func(m nested.Tree) bool { return m.Since == t.Since }))
}

func emptyTreeLabel(t nested.Tree) string {
	if t.Layout == nested.Mail {
		return "none"
	}
	return "empty"
}

func (r *renderer) placeAttrs(p scene.Place) templ.Attributes {
	return r.itemAttrs(scene.Item{Cells: p.Cells})
}

// A memberGroup holds members of a tree that are all shown or all collapsed.
type memberGroup struct {
	members     []nested.Tree
	isCollapsed bool
	more        int // the number of members after these that are left out
}

// memberCount returns the size of the group, including the members that are left out.
func (g memberGroup) memberCount() int { return len(g.members) + g.members[0].Skipped + g.more }

// groupMembers splits the values nested in t into groups that are shown and groups that are
// collapsed (Tucked). A sequence keeps its order, and so may have many groups. Other trees have at
// most one of each kind.
func groupMembers(t nested.Tree) []memberGroup {
	var groups []memberGroup
	for _, m := range t.Members {
		i := len(groups) - 1
		if t.Layout != nested.Sequence {
			i = slices.IndexFunc(groups, func(g memberGroup) bool { return g.isCollapsed == m.Tucked })
		}
		if i < 0 || groups[i].isCollapsed != m.Tucked {
			i = len(groups)
			groups = append(groups, memberGroup{isCollapsed: m.Tucked})
		}
		groups[i].members = append(groups[i].members, m)
	}
	if len(groups) > 0 {
		groups[len(groups)-1].more = t.More
	}
	return groups
}

func comparisonTitle(c *nested.Comparison) string {
	if c.IsOfProperty {
		return "read by the property"
	}
	return "changed in this step"
}

// comparisonLabel returns the name of the table for a screen reader.
func comparisonLabel(c *nested.Comparison) string {
	if len(c.Omitted) == 0 {
		return comparisonTitle(c) + ", in all processes"
	}
	return fmt.Sprintf("%s, in %d of %d processes", comparisonTitle(c), len(c.Processes), len(c.Processes)+len(c.Omitted))
}

// describeOmitted names the processes that have no column, or the first few of them.
func describeOmitted(titles []string) string {
	const mostNamed = 3
	if len(titles) > mostNamed {
		named := titles[:mostNamed-1]
		return fmt.Sprintf("Not shown: %s and %d more", strings.Join(named, ", "), len(titles)-len(named))
	}
	return "Not shown: " + sentences.JoinWithAnd(titles)
}

func changedValuesNote(c *nested.Comparison) string {
	switch {
	case c.More > 0 && c.IsOfProperty:
		return "and more, in the nodes"
	case c.More > 0:
		return "and more, in the list of changes"
	case len(c.Rows) == 0:
		return "none, or only messages"
	}
	return ""
}
