package recorded

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/scene"
)

// outlineNodes returns [scene.Scene.Outline]: a node for each process in the order of d.names, and last the shared
// node. It takes the messages from d.nodes, which must be complete.
func (d *drawing) outlineNodes() []scene.Node {
	nodes := make([]scene.Node, 0, len(d.names)+1)
	for _, name := range d.names {
		nodes = append(nodes, scene.Node{Key: d.processKey(name), Title: name})
	}
	nodes = append(nodes, scene.Node{Key: shared, Title: d.sharedNode.Title, Size: scene.Wide})
	for _, i := range d.variableOrder() {
		name := d.after[i].Name
		add := func(at int, tree scene.Tree) {
			tree.Key = d.wrappers.originalVariable(name)
			nodes[at].Places = append(nodes[at].Places, scene.Place{Title: name, Tree: &tree})
		}
		whole := memberPair{before: d.before[i].Value, after: d.after[i].Value}
		switch {
		case d.isDrawnAsMessages(name):
			d.outlineMessages(name, add)
		case d.isPerProcess[name]:
			d.outlineParts(name, whole, add)
		default:
			add(len(d.names), scene.Tree{Text: summarizeValue(whole.after, maxLeaf), Change: whole.changeKind()})
		}
	}
	return nodes
}

func (d *drawing) isDrawnAsMessages(variable string) bool {
	return d.channels[variable] != nil && slices.ContainsFunc(d.nodes, func(n scene.Node) bool {
		tree := n.Place(variable).Tree
		return tree != nil && tree.Layout == scene.Mail
	})
}

// outlineParts calls add with each process's part of a variable. Parts that differ get different texts.
func (d *drawing) outlineParts(variable string, whole memberPair, add func(at int, tree scene.Tree)) {
	was := d.splitByProcess(whole.before)
	is := d.splitByProcess(whole.after)
	texts := make([]string, len(is))
	for at := range is {
		was[at], is[at] = d.spell(variable, was[at]), d.spell(variable, is[at])
		texts[at] = summarizeValue(is[at], maxReadText)
	}
	tags := tagLookalikes(texts, firstEqualPositions(is))
	for at, process := range d.names {
		if d.hasValueForProcess(variable, process) {
			add(at, scene.Tree{Text: texts[at] + tags[at], Change: memberPair{before: was[at], after: is[at]}.changeKind()})
		}
	}
}

// outlineMessages calls add with the messages that each drawn node has of a channel.
func (d *drawing) outlineMessages(variable string, add func(at int, tree scene.Tree)) {
	for i, node := range d.nodes {
		mail := node.Place(variable).Tree
		at := d.first + i
		if node.Size == scene.Wide {
			at = len(d.names)
		}
		if mail != nil {
			add(at, scene.Tree{Layout: scene.Mail, Text: joinCaptions(*mail), Change: mail.Change})
		}
	}
}

// joinCaptions returns the captions of the messages that are still there, on one line.
func joinCaptions(mail scene.Tree) string {
	var captions []string
	for _, m := range mail.Members {
		if m.Skipped > 0 {
			captions = append(captions, "…")
		}
		if m.Change != scene.Removed {
			captions = append(captions, describeMessage(m.Route, m.Copies, m.Text))
		}
	}
	if mail.More > 0 {
		captions = append(captions, "…")
	}
	return cmp.Or(strings.Join(captions, "; "), "none")
}
