package draw

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene"
	"interleave/engine/scene/nested"
)

// outlineNodes returns [scene.Scene.Outline]: a node for each process in the order of d.Names, and last the shared
// node. It takes the messages from d.nodes, which must be complete.
func (d *drawing) outlineNodes() []scene.Node {
	nodes := make([]scene.Node, 0, len(d.Names)+1)
	for _, name := range d.Names {
		nodes = append(nodes, scene.Node{Key: d.ProcessKey(name), Title: name})
	}
	nodes = append(nodes, scene.Node{Key: trace.SharedKey, Title: d.sharedNode.Title, Size: scene.Wide})
	for _, i := range d.variableOrder() {
		name := d.after[i].Name
		add := func(at int, tree nested.Tree) {
			tree.Key = d.Wrappers.OriginalVariable(name)
			nodes[at].Places = append(nodes[at].Places, scene.Place{Title: name, Tree: &tree})
		}
		whole := trace.MemberPair{Before: d.before[i].Value, After: d.after[i].Value}
		switch {
		case d.isDrawnAsMessages(name):
			d.outlineMessages(name, add)
		case d.IsPerProcess[name]:
			d.outlineParts(name, whole, add)
		default:
			add(len(d.Names), nested.Tree{Text: trace.SummarizeValue(whole.After, trace.MaxLeaf), Change: changeKind(whole)})
		}
	}
	return nodes
}

func (d *drawing) isDrawnAsMessages(variable string) bool {
	return d.Channels[variable] != nil && slices.ContainsFunc(d.nodes, func(n scene.Node) bool {
		tree := n.Place(variable).Tree
		return tree != nil && tree.Layout == nested.Mail
	})
}

// outlineParts calls add with each process's part of a variable. Parts that differ get different texts.
func (d *drawing) outlineParts(variable string, whole trace.MemberPair, add func(at int, tree nested.Tree)) {
	was := d.SplitByProcess(whole.Before)
	is := d.SplitByProcess(whole.After)
	texts := make([]string, len(is))
	for at := range is {
		was[at], is[at] = d.Spell(variable, was[at]), d.Spell(variable, is[at])
		texts[at] = trace.SummarizeValue(is[at], maxReadText)
	}
	tags := trace.TagLookalikes(texts, trace.FirstEqualPositions(is))
	for at, process := range d.Names {
		if d.hasValueForProcess(variable, process) {
			add(at, nested.Tree{Text: texts[at] + tags[at], Change: changeKind(trace.MemberPair{Before: was[at], After: is[at]})})
		}
	}
}

// outlineMessages calls add with the messages that each drawn node has of a channel.
func (d *drawing) outlineMessages(variable string, add func(at int, tree nested.Tree)) {
	for i, node := range d.nodes {
		mail := node.Place(variable).Tree
		at := d.first + i
		if node.Size == scene.Wide {
			at = len(d.Names)
		}
		if mail != nil {
			add(at, nested.Tree{Layout: nested.Mail, Text: joinCaptions(*mail), Change: mail.Change})
		}
	}
}

// joinCaptions returns the captions of the messages that are still there, on one line.
func joinCaptions(mail nested.Tree) string {
	var captions []string
	for _, m := range mail.Members {
		if m.Skipped > 0 {
			captions = append(captions, "…")
		}
		if m.Change != nested.Removed {
			captions = append(captions, describeMessage(m.Route, m.Copies, m.Text))
		}
	}
	if mail.More > 0 {
		captions = append(captions, "…")
	}
	return cmp.Or(strings.Join(captions, "; "), "none")
}
