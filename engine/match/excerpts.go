package match

import (
	"hash/maphash"
	"slices"

	"interleave/engine/match/logs"
)

// A log may be given twice, or beside an excerpt of it. As two nodes, the two would seem to agree: one OM's refusal
// would become "each OM refused". The functions in this file count such a log once.

// maxHashedLines bounds the memory of a collection, at 8 bytes a line. Further lines are not compared.
const maxHashedLines = 4_000_000

// A lineHasher hashes the lines of all files of a collection.
type lineHasher struct {
	seed  maphash.Seed
	count int
}

// A lineSet identifies the lines of a stream, with their times. It includes those that the report does not know,
// because a node that goes on without a refusal is evidence too.
type lineSet struct {
	hashes []uint64 // sorted once the stream has been read
	// hasMilliseconds is false if all times are whole seconds, even if they are written as "12:00:01,000".
	hasMilliseconds bool
}

// add adds a line to a set, unless the collection has reached [maxHashedLines].
func (h *lineHasher) add(set *lineSet, e logs.Entry) {
	if h.count == maxHashedLines {
		return
	}
	h.count++
	set.hashes = append(set.hashes, maphash.Comparable(h.seed, contentOf(e)))
	set.hasMilliseconds = set.hasMilliseconds || e.At%1000 != 0
}

// lineContent is what a line has in every file that repeats it.
type lineContent struct {
	at                 int64
	level, class, text string
}

func contentOf(e logs.Entry) lineContent { return lineContent{e.At, e.Level, e.Class, e.Text} }

// isExcerptOf reports whether another source has all lines of s, with the same times.
func (s *source) isExcerptOf(other *source) bool {
	if !s.lines.hasMilliseconds { // two nodes often write the same lines in the same seconds
		return false
	}
	if s.log.First < other.log.First || s.log.Last > other.log.Last {
		return false
	}
	for _, hash := range s.lines.hashes {
		if _, found := slices.BinarySearch(other.lines.hashes, hash); !found {
			return false
		}
	}
	return true
}

// hasOriginalOf reports whether s, a source of the node from, is an excerpt of a log of n, and no name tells the two
// nodes apart.
func (n *node) hasOriginalOf(s *source, from *node) bool {
	if n == from || n.role != from.role {
		return false
	}
	for i := range n.sources {
		if s.isExcerptOf(&n.sources[i]) {
			return !haveConflictingNames(n, from)
		}
	}
	return false
}

// mergeExcerpts merges a node into another node that has the original of one of its logs. Each log causes at most one
// merge. Otherwise an excerpt that fits the logs of two real nodes would join those nodes.
func mergeExcerpts(nodes []*node, sources []source) []*node {
	nodeOf := map[*logs.Log]*node{}
	assign := func(some []source, n *node) {
		for _, s := range some {
			nodeOf[s.log] = n
		}
	}
	for _, n := range nodes {
		assign(n.sources, n)
	}
	for _, s := range sources {
		from := nodeOf[s.log]
		to := slices.IndexFunc(nodes, func(n *node) bool { return n.hasOriginalOf(&s, from) })
		if to < 0 {
			continue
		}
		nodes[to].absorbNode(from)
		assign(from.sources, nodes[to])
		nodes = slices.DeleteFunc(nodes, func(n *node) bool { return n == from })
	}
	return nodes
}

// newSameFolderTest returns a function that reports whether an audit log lies in the folder of a node. It returns
// false for an excerpt of a named node's log: beside om1.log, om1-audit.log and om2.log, an excerpt of om1-audit.log
// must not become the audit log of om2.
func newSameFolderTest(nodes []*node) func(audit, owner *node) bool {
	named := slices.DeleteFunc(slices.Clone(nodes), func(n *node) bool { return !n.clues.namesNode() })
	isExcerpt := map[*node]bool{}
	for _, audit := range nodes {
		hasOriginal := func(n *node) bool { return n.hasOriginalOf(&audit.sources[0], audit) }
		isExcerpt[audit] = audit.hasOnlyAuditLogs() && slices.ContainsFunc(named, hasOriginal)
	}
	return func(audit, owner *node) bool {
		return audit.clues[byFolder] == owner.clues[byFolder] && !isExcerpt[audit]
	}
}
