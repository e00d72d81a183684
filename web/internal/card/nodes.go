package card

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/scene"
	"interleave/engine/sentences"
)

// A picture has usualNodes nodes, and up to maxNodes if more act or differ.
const (
	usualNodes = 4
	maxNodes   = 6
)

// chooseNodes splits the nodes into shown and omitted nodes, and keeps their order. It always shows the nodes that
// are flagged with the failure or its cause. While there is room, it adds the acting node, one node with the most
// common content, the nodes that differ from that content, and then any others.
func chooseNodes(all []scene.Node, actor string) (shown, omitted []scene.Node) {
	contents, alike := make([]string, len(all)), map[string]int{}
	for i, n := range all {
		contents[i] = contentOf(n)
		alike[contents[i]]++
	}
	majority := 0
	for i, content := range contents {
		if alike[content] > alike[contents[majority]] {
			majority = i
		}
	}
	isChosen := map[int]bool{}
	take := func(most int, matters func(i int) bool) {
		for i := range all {
			if len(isChosen) < most && matters(i) {
				isChosen[i] = true
			}
		}
	}
	take(len(all), func(i int) bool { return hasFlaggedPlace(all[i]) })
	take(maxNodes, func(i int) bool { return all[i].Key == actor })
	take(maxNodes, func(i int) bool { return i == majority })
	take(maxNodes, func(i int) bool { return contents[i] != contents[majority] })
	take(usualNodes, func(int) bool { return true })
	for i, n := range all {
		if isChosen[i] {
			shown = append(shown, n)
		} else {
			omitted = append(omitted, n)
		}
	}
	return shown, omitted
}

// contentOf returns a text that is equal for two nodes if they look the same.
func contentOf(n scene.Node) string {
	var b strings.Builder
	fmt.Fprintln(&b, n.Role, n.Condition)
	for _, place := range n.Places {
		if place.Tree != nil {
			fmt.Fprintln(&b, treeText(*place.Tree))
		}
		for _, item := range place.Items {
			fmt.Fprintln(&b, item.Text, item.Sub, item.Look)
		}
	}
	return b.String()
}

func (s subject) nameOf(n scene.Node) string { return cmp.Or(n.Title, s.scenario.TitleOf(n.Key)) }

// describeOmitted returns a sentence such as "Not shown: 2 more nodes (r3, r4).", or "" if there are none.
func (s subject) describeOmitted(nodes []scene.Node) string {
	const mostNamed = 8
	if len(nodes) == 0 {
		return ""
	}
	var names []string
	for _, n := range nodes[:min(len(nodes), mostNamed)] {
		names = append(names, s.nameOf(n))
	}
	if len(nodes) > mostNamed {
		names = append(names, "…")
	}
	return fmt.Sprintf("Not shown: %s (%s).", sentences.Count(len(nodes), "more node", "more nodes"), strings.Join(names, ", "))
}

func hasNode(nodes []scene.Node, key string) bool {
	return slices.ContainsFunc(nodes, func(n scene.Node) bool { return n.Key == key })
}
