package match

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/match/logs"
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

// missingLogs returns the nodes that the files name, whose logs could show the bug and were not given. An audit log
// stands for its node only if the report reads audit logs.
func (l *Lines) missingLogs() (names []string) {
	roles, readsAuditLogs := l.rolesWithSymptoms()
	for _, w := range l.relevantLogs() {
		if w.Log.AuditOnly() && !readsAuditLogs {
			names = append(names, l.scenario.TitleOf(w.Component))
		}
	}
	for _, role := range roles {
		names = append(names, l.absent[role]...)
	}
	return names
}

// describeShortfall returns a clause if the logs cannot rule out the bug, although no file names a further node: they
// are of too few nodes, or lack the level INFO. Otherwise it returns "".
func (l *Lines) describeShortfall() string {
	roles, readsAuditLogs := l.rolesWithSymptoms()
	role := roleTitle(roles[0])
	given := l.relevantLogs()
	if len(given) == 0 {
		return "there is no log of any " + role
	}
	if needed := l.scenario.Symptoms.Nodes; len(given) < needed {
		return fmt.Sprintf("the bug needs %s, and these are the logs of only %d", countWithNoun(needed, role), len(given))
	}
	var filtered []string
	for _, w := range given {
		hasAuditLog := readsAuditLogs && w.Log.Audit > 0
		if w.Log.Least > logs.Rank("INFO") && !hasAuditLog {
			filtered = append(filtered, l.scenario.TitleOf(w.Component))
		}
	}
	if filtered != nil {
		return "there is no INFO line of " + joinFirstNames(filtered)
	}
	return ""
}

// relevantLogs returns the logs of the roles that can show the bug.
func (l *Lines) relevantLogs() []Written {
	roles, _ := l.rolesWithSymptoms()
	return slices.DeleteFunc(slices.Clone(l.written), func(w Written) bool {
		c, _ := l.model.findByName(w.Component)
		return !slices.Contains(roles, c.role)
	})
}

// rolesWithSymptoms returns the roles whose logs can show the bug, and whether their audit logs can. If no logger
// tells its role, those are all roles of the model.
func (l *Lines) rolesWithSymptoms() (roles []string, hasAuditLogger bool) {
	for _, line := range l.scenario.Symptoms.Lines {
		for class := range strings.FieldsSeq(line.Loggers) {
			hasAuditLogger = hasAuditLogger || logs.Entry{Class: class}.IsAudit()
			if role := roleOfLogger(class); role != "" {
				roles = append(roles, role)
			}
		}
	}
	if roles == nil {
		for _, c := range l.model {
			roles = append(roles, c.role)
		}
	}
	slices.Sort(roles)
	return slices.Compact(roles), hasAuditLogger
}

// findAbsentNodes returns for each role the nodes that the files name, and that have no log.
func (c *Collection) findAbsentNodes(nodes []*node) map[string][]string {
	byRole := map[string][]*node{}
	absent := map[string][]string{}
	for _, n := range nodes {
		byRole[n.role] = append(byRole[n.role], n.members()...)
	}
	for role, given := range byRole {
		names := absentPeers(given)
		if names == nil {
			names = append(c.ownersOfIdleFiles(role, given), skippedNumber(role, given)...)
		}
		slices.Sort(names)
		absent[role] = slices.Compact(names)
	}
	return absent
}

// members returns the node, or a node for each of its files if it stands for all nodes of its role.
func (n *node) members() (all []*node) {
	if !n.name.isOnly {
		return []*node{n}
	}
	for _, s := range n.sources {
		all = append(all, &node{role: n.role, clues: s.clues, sources: []source{s}})
	}
	return all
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

// ownersOfIdleFiles returns the nodes that are known only from the name of a file: a log without entries, or an audit
// log without a known line.
func (c *Collection) ownersOfIdleFiles(role string, given []*node) (absent []string) {
	files := slices.Clone(c.blank)
	for _, s := range c.sources {
		isSource := func(other source) bool { return other.log == s.log }
		if s.log.AuditOnly() && !slices.ContainsFunc(given, func(n *node) bool { return slices.ContainsFunc(n.sources, isSource) }) {
			files = append(files, s.file)
		}
	}
	for _, file := range files {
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
// om3. A Raft group has an odd number of members, so an odd number of OMs or SCMs lacks none.
func skippedNumber(role string, given []*node) (absent []string) {
	for number := 1; number <= len(given)+1; number++ {
		name := numberedName{role, number}.String()
		if !slices.ContainsFunc(given, func(n *node) bool { return n.clues[byNumber] == name }) {
			absent = append(absent, name)
		}
	}
	isWholeGroup := len(given) == 1 || len(given)%2 == 1 && role != roleDatanode
	if isWholeGroup || len(absent) != 1 || absent[0] == (numberedName{role, len(given) + 1}).String() {
		return nil
	}
	return absent
}
