//go:build browser

package e2e_test

import (
	"context"
	"encoding/json"
	"strings"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/chromedp"
)

// heard is what the accessibility tree has for whoever listens: what has the
// keyboard, with what is in it, and what the page announces.
type heard struct{ focus, status string }

// heard reads the accessibility tree of the page as it is now.
func (tb *tab) heard() heard {
	tb.t.Helper()
	var h heard
	tb.step("listen", func(ctx context.Context) error {
		got, err := chromedp.Call(ctx, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{})
		if err != nil {
			return err
		}
		tree := map[accessibility.NodeID]*accessibility.Node{}
		for _, n := range got.Nodes {
			tree[n.NodeID] = n
		}
		for _, n := range got.Nodes {
			switch role := axText(n.Role); {
			case role == "status":
				h.status = axInside(tree, n)
			case role != "RootWebArea" && axIs(n, "focused"):
				h.focus = strings.TrimSpace(role + " " + axText(n.Name))
				if inside := axInside(tree, n); inside != axText(n.Name) {
					h.focus += ": " + inside
				}
			}
		}
		return nil
	})
	return h
}

func axText(v *accessibility.Value) string {
	var text string
	if v != nil && json.Unmarshal([]byte(v.Value), &text) != nil {
		return ""
	}
	return text
}

func axIs(n *accessibility.Node, property string) bool {
	for _, p := range n.Properties {
		if string(p.Name) == property && p.Value != nil && string(p.Value.Value) == "true" {
			return true
		}
	}
	return false
}

// axInside is the text of a part of the tree, in reading order.
func axInside(tree map[accessibility.NodeID]*accessibility.Node, n *accessibility.Node) string {
	if axText(n.Role) == "StaticText" {
		return axText(n.Name)
	}
	var parts []string
	for _, id := range n.ChildIDs {
		if child := tree[id]; child != nil {
			if text := axInside(tree, child); text != "" {
				parts = append(parts, strings.TrimSpace(text))
			}
		}
	}
	return strings.Join(parts, " ")
}
