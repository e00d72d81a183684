package traceinfo

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/scene"
	"interleave/engine/scene/nested"
)

// maxChosen is how many nodes a summary has room for. Only flagged nodes can exceed it.
const maxChosen = 6

// ChooseNodes splits nodes into those that a summary shows and those that it omits, and keeps their order.
// actor is the key of the node that takes the step, and reads are the variables that the violated property reads.
//
// Nodes that are flagged with the failure or its cause are always shown. The other places, up to six, go to:
//
//  1. the actor, and a node that the step changes
//  2. one node for each value of each variable, so that the one replica that differs is never crowded out
//  3. the other nodes that change, and those that differ from most nodes
//  4. the first nodes, until there are at least as many as least
func ChooseNodes(all []scene.Node, actor string, reads []string, least int) (shown, omitted []scene.Node) {
	c := nodeChoice{}
	var actors, changed, everyone []int
	var contents partition
	for i, n := range all {
		if slices.ContainsFunc(n.Places, func(p scene.Place) bool { return p.HasFlag(scene.Harm) || p.HasFlag(scene.Cause) }) {
			c[i] = true
		}
		if n.Key == actor {
			actors = append(actors, i)
		}
		if slices.ContainsFunc(n.Places, isChangedState) {
			changed = append(changed, i)
		}
		everyone = append(everyone, i)
		contents.add(nodeContent(n), i)
	}
	c.takeOne(actors)
	c.takeOne(changed)
	for _, variable := range partitionByVariables(all, reads) {
		for _, group := range variable.rarestFirst() {
			c.takeOne(group)
		}
	}
	c.fill(changed, maxChosen)
	if groups := contents.rarestFirst(); len(groups) > 0 {
		last := len(groups) - 1
		c.takeOne(groups[last])
		c.fill(slices.Concat(groups[:last]...), maxChosen)
	}
	c.fill(everyone, least)
	for i, n := range all {
		if c[i] {
			shown = append(shown, n)
		} else {
			omitted = append(omitted, n)
		}
	}
	return shown, omitted
}

// nodeChoice is the set of the positions of the chosen nodes.
type nodeChoice map[int]bool

// takeOne chooses the first node of a group, unless the group already has a chosen node.
func (c nodeChoice) takeOne(group []int) {
	if len(group) > 0 && !slices.ContainsFunc(group, func(i int) bool { return c[i] }) {
		c.fill(group[:1], maxChosen)
	}
}

// fill chooses nodes of a group while fewer than limit nodes are chosen.
func (c nodeChoice) fill(group []int, limit int) {
	for _, i := range group {
		if len(c) < limit {
			c[i] = true
		}
	}
}

// A partition groups the positions of nodes by a value.
type partition struct {
	groups  [][]int
	groupOf map[string]int // by value

	isRead, isChanged bool // of the variable that has the values
}

func (p *partition) add(value string, node int) {
	if p.groupOf == nil {
		p.groupOf = map[string]int{}
	}
	at, ok := p.groupOf[value]
	if !ok {
		at = len(p.groups)
		p.groupOf[value] = at
		p.groups = append(p.groups, nil)
	}
	p.groups[at] = append(p.groups[at], node)
}

func (p *partition) rarestFirst() [][]int {
	groups := slices.Clone(p.groups)
	slices.SortStableFunc(groups, func(a, b []int) int { return len(a) - len(b) })
	return groups
}

// rank orders variables by how much their differences matter, the most important first.
func (p *partition) rank() int {
	switch {
	case p.isRead:
		return 0
	case len(p.groups) > maxChosen/2: // a clock or an ID differs on every node, and would fill the whole summary
		return 3
	case p.isChanged:
		return 1
	}
	return 2
}

// partitionByVariables returns a partition of the nodes for each title of a place, in the order of their ranks.
func partitionByVariables(all []scene.Node, reads []string) []*partition {
	var variables []*partition
	byTitle := map[string]*partition{}
	for i, n := range all {
		for _, place := range n.Places {
			if isMail(place) {
				continue
			}
			p := byTitle[place.Title]
			if p == nil {
				p = &partition{isRead: place.Tree != nil && slices.Contains(reads, place.Tree.Key)}
				byTitle[place.Title] = p
				variables = append(variables, p)
			}
			p.isChanged = p.isChanged || isChangedState(place)
			p.add(placeContent(place), i)
		}
	}
	slices.SortStableFunc(variables, func(a, b *partition) int { return cmp.Compare(a.rank(), b.rank()) })
	return variables
}

// isMail reports whether a place has messages. They are on their way, and so are no part of a node's state.
func isMail(p scene.Place) bool { return p.Tree != nil && p.Tree.Layout == nested.Mail }

func isChangedState(p scene.Place) bool {
	return p.Tree != nil && p.Tree.Change != nested.Unchanged && !isMail(p)
}

// nodeContent returns a text that is equal for two nodes if they look the same.
func nodeContent(n scene.Node) string {
	parts := []string{n.Role, string(n.Condition)}
	for _, place := range n.Places {
		parts = append(parts, placeContent(place))
	}
	return strings.Join(parts, "\n")
}

// placeContent is like nodeContent, for a place. A tree must have its whole value as its text, as in [Scene.Outline].
func placeContent(p scene.Place) string {
	if p.Tree != nil {
		return p.Tree.Text
	}
	var parts []string
	for _, item := range p.Items {
		parts = append(parts, item.Text, item.Sub, strconv.Itoa(int(item.Look)))
	}
	return strings.Join(parts, "\t")
}
