package match

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// What a Raft server says about the other members of its group.
var (
	peerList      = regexp.MustCompile(`(?:peers:|set configuration -?\d+: )\[([^\]]+)\]`)
	listedPeer    = regexp.MustCompile(`(?:^|, )([\w.-]+)[|:]`)
	mentionedPeer = regexp.MustCompile(`^\S+@group-\w+(?:->(om(?:Node-)?\d+)\b|: change Leader from \S+ to ([\w.-]+) at term)`)
)

const maxPeers = 20

// notePeers records the members of the writer's Raft group that a line names. A configuration
// replaces those named before, which may have left.
func (w *writerStats) notePeers(text string) {
	if !strings.Contains(text, "group-") {
		return
	}
	if m := peerList.FindStringSubmatch(text); m != nil {
		w.peers = nil
		for _, peer := range listedPeer.FindAllStringSubmatch(m[1], maxPeers) {
			w.peers = append(w.peers, peer[1])
		}
	} else if m := mentionedPeer.FindStringSubmatch(text); m != nil {
		if id := m[1] + m[2]; id != "null" && len(w.peers) < maxPeers && !slices.Contains(w.peers, id) {
			w.peers = append(w.peers, id)
		}
	}
}

// peersOf returns the peers that the lines of one ID name, or for "" those that any line names.
func (s *stream) peersOf(id string) (peers []string) {
	for writer, w := range s.writers {
		if id == "" || writer == id {
			peers = append(peers, w.peers...)
		}
	}
	return peers
}

// findAbsentNodes returns for each role the nodes that the files name, and that have no log.
func (c *Collection) findAbsentNodes(nodes []*node) map[string][]string {
	byRole := map[string][]*node{}
	absent := map[string][]string{}
	for _, n := range nodes {
		byRole[n.role] = append(byRole[n.role], n)
	}
	for role, given := range byRole {
		names := absentPeers(given)
		if names == nil {
			names = append(c.ownersOfBlankFiles(role, given), skippedNumber(role, given)...)
		}
		slices.Sort(names)
		absent[role] = slices.Compact(names)
	}
	return absent
}

// absentPeers returns the members of the nodes' Raft group that are not among the given nodes.
func absentPeers(given []*node) []string {
	peers := map[string]bool{}
	nameless := 0
	for _, n := range given {
		for _, s := range n.sources {
			for _, id := range s.peers {
				peers[id] = true
			}
		}
	}
	for _, n := range given {
		if id := n.clues[byID]; id != "" {
			delete(peers, id)
		} else if peers[n.clues[byNumber]] {
			delete(peers, n.clues[byNumber])
		} else {
			nameless++
		}
	}
	if len(peers) <= nameless { // Each may be one of those without an ID.
		return nil
	}
	return slices.Collect(maps.Keys(peers))
}

// ownersOfBlankFiles returns the nodes that are known only from the name of a log file without entries.
func (c *Collection) ownersOfBlankFiles(role string, given []*node) (absent []string) {
	for _, file := range c.blank {
		if roles := c.model.rolesInPath(file); roles == nil || roles[0] != role || !strings.Contains(path.Base(file), ".log") {
			continue
		}
		names := c.model.nodeNamesInPath(file, role)
		for _, kind := range []nameKind{byNumber, byPod, byHost, byFolder} {
			if kind == byFolder && !areSiblingFolders(names[kind], given[0].clues[kind]) || names[kind] == "" {
				continue
			}
			if !slices.ContainsFunc(given, func(n *node) bool { return !n.clues.differsInAny(names, kind) }) {
				absent = append(absent, path.Base(names[kind]))
			}
			break
		}
	}
	return absent
}

// skippedNumber returns the node that the numbers of the others skip, such as om2 between om1 and
// om3. A Raft group has an odd number of members, so only an even number of nodes lacks one.
func skippedNumber(role string, given []*node) (absent []string) {
	for number := 1; number <= len(given)+1; number++ {
		name := numberedName{role, number}.String()
		if !slices.ContainsFunc(given, func(n *node) bool { return n.clues[byNumber] == name }) {
			absent = append(absent, name)
		}
	}
	if len(given)%2 == 1 || len(absent) != 1 || absent[0] == (numberedName{role, len(given) + 1}).String() {
		return nil
	}
	return absent
}
