package cluster

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
)

// buildCards returns what all components show: those outside first, then the nodes.
func (b *builder[N, M, G]) buildCards(s *State[N, M, G], isDrawn bool) []*Card {
	var cards []*Card
	for _, o := range b.Outside {
		card := &Card{node: scene.Node{Key: o.Key, Size: scene.Outside}, isDrawn: isDrawn}
		o.Show(s, card)
		cards = append(cards, card)
	}
	for i := range s.size {
		card := b.showNode(s, i, isDrawn)
		if b.bounds.has(crashes) {
			card.addCell("running", "running", !s.down[i])
		}
		if s.down[i] && isDrawn {
			card.node.Condition = scene.Crashed
			card.markWiped(b.crashEffects())
		}
		if b.Receive != nil {
			b.showInbox(s, i, card)
		}
		cards = append(cards, card)
	}
	return cards
}

// showNode returns what Show declares for a node.
func (b *builder[N, M, G]) showNode(s *State[N, M, G], i int8, isDrawn bool) *Card {
	card := &Card{node: scene.Node{Key: b.Nodes[i].Name}, isDrawn: isDrawn}
	b.Show(b.newTurn(s, engine.At{i}, nil), card)
	return card
}

// showInbox shows the messages that are on their way to a node. The page animates each from its sender.
func (b *builder[N, M, G]) showInbox(s *State[N, M, G], to int8, card *Card) {
	inbox := scene.Place{Title: "On its way here", Shape: scene.Queue}
	var texts []string
	for _, e := range s.inFlight.Items() {
		if e.link.to() != to {
			continue
		}
		sender := b.Nodes[e.link.from()].Name
		text := fmt.Sprint(sender, ": ", e.message)
		item := scene.Item{From: sender, Look: scene.Blocked}
		if card.isDrawn {
			item.Text, item.Sub = splitDetail(pageText(e.message))
		}
		if s.size > 2 {
			item.Text = sender + ": " + item.Text
		}
		card.assignItemID(&item, text, inbox.Items)
		inbox.Items = append(inbox.Items, item)
		texts = append(texts, text)
	}
	inbox.Cells = card.addCell("inbox", inbox.Title, cmp.Or(strings.Join(texts, " / "), engine.Empty))
	card.addPlace(inbox, nil)
}

func (b *builder[N, M, G]) buildView(s *State[N, M, G], _ engine.Tallies) (v engine.View) {
	// Nodes with the same cells get the same kind, and so share a table. kinds maps the joined keys of the cells
	// to that kind.
	kinds := map[string]string{}
	for _, card := range b.buildCards(s, false) {
		p := engine.Panel{
			Key:    card.node.Key,
			Kind:   card.node.Key,
			Title:  card.node.Key,
			Tables: append(card.tables, engine.Table{Cells: card.own}),
		}
		if card.node.Size != scene.Outside {
			var keys string
			for cell := range (engine.View{Panels: []engine.Panel{p}}).Cells() {
				keys += cell.Row() + " "
			}
			if kinds[keys] == "" {
				kinds[keys] = "node"
				if len(kinds) > 1 {
					kinds[keys] = p.Key
				}
			}
			p.Kind = kinds[keys]
		}
		v.Panels = append(v.Panels, p)
	}
	return v
}

func (b *builder[N, M, G]) drawScene(s *State[N, M, G], context scene.Context) (drawing scene.Scene) {
	var failed []string
	for _, property := range b.Rules {
		if context.IsBroken(property.Name) {
			failed = append(failed, property.Fails(s).Cells(b.Names)...)
		}
	}
	for i, card := range b.buildCards(s, true) {
		node := card.drawNode(context, failed)
		n := i - len(b.Outside) // the number of the node, or negative for a component outside
		last := len(node.Places) - 1
		hasInbox := n >= 0 && b.Receive != nil
		if hasInbox && len(node.Places[last].Items) == 0 && !b.receivers()[n] {
			node.Places = node.Places[:last] // an inbox that stays empty
		}
		drawing.Nodes = append(drawing.Nodes, node)
	}
	return drawing
}
