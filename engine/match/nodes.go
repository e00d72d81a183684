package match

import (
	"cmp"
	"path"
	"slices"
	"strings"
)

// node is a process of the cluster, with all that it wrote.
type node struct {
	role    string
	clues   clues
	sources []source
	name    component // once it has one
}

// identify decides which sources are of one node, and gives each node the name of a component, or a
// further one of its role. Sources are of one node if they share a name, and no stronger name differs.
// An audit log has no thread, so it may also go by its folder alone.
func (all components) identify(sources []source) ([]*node, error) {
	var nodes []*node
	for _, s := range sources {
		nodes = append(nodes, &node{role: s.role, clues: s.clues, sources: []source{s}})
	}
	nodes = unite(nodes, func(n *node) string { return all.onlyOf(n.role) }, nil)
	nodes = unite(nodes, func(n *node) string { return n.clues[byOwner] }, nil)
	for _, kind := range []clue{byNumber, byPod, byHost} {
		nodes = unite(nodes, func(n *node) string { return n.inFolder(kind) }, areOthers)
		nodes = unite(nodes, func(n *node) string { return n.clues[kind] }, areOthers)
	}
	nodes = unite(nodes, (*node).plainName, areOthers)
	nodes = unite(nodes, func(n *node) string { return n.clues[byID] }, areOthersWithOneID)
	numberNodes(nodes)
	nodes = unite(nodes, func(n *node) string { return n.clues[byNumber] }, areOthers)
	nodes = pairAudits(nodes, sharePlace)
	nodes = pairAudits(nodes, func(a, b *node) bool { return a.clues[byFolder] == b.clues[byFolder] })
	nodes = slices.DeleteFunc(nodes, func(n *node) bool { return n.isAudit() && n.known() == 0 && n.clues[byNumber] == "" })
	nodes = pairAudits(nodes, nearestIn(nodes))
	all.name(nodes)
	return nodes, ambiguousAudits(nodes)
}

// onlyOf returns the component that stands for all nodes of a role, or "". A model's SCM is whichever leads.
func (all components) onlyOf(role string) string {
	if some := all.of(role); len(some) == 1 && some[0].isOnly {
		return some[0].key
	}
	return ""
}

// unite makes one node of those with one role and one key, unless two of them are others. No node has the key "".
func unite(nodes []*node, key func(*node) string, areOthers func(a, b *node) bool) []*node {
	groups := map[[2]string][]*node{}
	for _, n := range nodes {
		if k := key(n); k != "" {
			groups[[2]string{n.role, k}] = append(groups[[2]string{n.role, k}], n)
		}
	}
	for _, group := range groups {
		one, fits := *group[0], true
		one.sources = slices.Clone(one.sources)
		for _, n := range group[1:] {
			fits = fits && (areOthers == nil || !areOthers(&one, n))
			one.add(n)
		}
		for i := 0; fits && i < len(group); i++ {
			*group[i], one = one, node{}
		}
	}
	return slices.DeleteFunc(nodes, func(n *node) bool { return n.sources == nil })
}

func (n *node) add(other *node) {
	n.clues, n.sources = n.clues.or(other.clues), append(n.sources, other.sources...)
}

// areOthers reports whether names show that two nodes are not the same.
func areOthers(a, b *node) bool {
	return a.clues.differs(b.clues, byOwner, byNumber, byPod, byHost, byDomain, byID)
}

// areOthersWithOneID is like areOthers, but lets a node move to another host.
func areOthersWithOneID(a, b *node) bool {
	overlap := func(s source) bool {
		return slices.ContainsFunc(b.sources, func(t source) bool { return s.log.First <= t.log.Last && t.log.First <= s.log.Last })
	}
	return a.clues.differs(b.clues, byOwner, byNumber, byPod) || a.clues.differs(b.clues, byHost) && slices.ContainsFunc(a.sources, overlap)
}

// inFolder returns a name of the node with its folder, or "".
func (n *node) inFolder(kind clue) string {
	if n.clues[kind] == "" {
		return ""
	}
	return n.clues[byFolder] + "/" + n.clues[kind]
}

// plainName returns the folder and the stem of a node that has no better name, or "".
func (n *node) plainName() string {
	if n.clues.namesNode() {
		return ""
	}
	return n.clues[byFolder] + "/" + n.clues[byStem]
}

// numberNodes gives the nodes without a number that of their pod or their ID. The sets of Kubernetes
// count from 0, and those of Docker Compose from 1.
func numberNodes(nodes []*node) {
	fromZero := map[string]bool{}
	for _, n := range nodes {
		fromZero[n.role] = fromZero[n.role] || strings.HasSuffix(n.clues[byPod], "-0")
	}
	for _, n := range nodes {
		inSet, isInSet := numberedOf(n.clues[byPod])
		ofID, hasNumber := numberOfID(n.clues[byID])
		switch {
		case n.clues[byNumber] != "":
		case isInSet && fromZero[n.role]:
			n.clues[byNumber] = numbered{n.role, inSet.number + 1}.String()
		case hasNumber && ofID.role == n.role:
			n.clues[byNumber] = ofID.String()
		case isInSet:
			n.clues[byNumber] = inSet.String()
		}
	}
}

func (n *node) isAudit() bool {
	return !slices.ContainsFunc(n.sources, func(s source) bool { return !s.log.AuditOnly() })
}

func (n *node) hasAudit() bool {
	return slices.ContainsFunc(n.sources, func(s source) bool { return s.log.Audit > 0 })
}

// known counts the lines that the report knows.
func (n *node) known() (sum int) {
	for _, s := range n.sources {
		sum += len(s.log.Entries)
	}
	return sum
}

// place returns the host of a node, or what else may be its host: the stem of its file, or its folder.
func (n *node) place() string {
	host, _ := splitHost(path.Base("/" + n.clues[byFolder]))
	return components(nil).distinctive(words(cmp.Or(n.clues[byHost], n.clues[byStem], host)))
}

func sharePlace(a, b *node) bool {
	return a.place() != "" && a.place() == b.place() || a.clues[byHost] != "" && strings.HasPrefix(b.place(), a.place()+"-")
}

// nearestIn returns a function that reports whether, of several nodes, one has its files nearest to an audit log.
func nearestIn(nodes []*node) func(audit, owner *node) bool {
	nodes = slices.DeleteFunc(slices.Clone(nodes), (*node).isAudit)
	depth := func(a, b *node) (n int) {
		x, y := strings.Split(a.clues[byFolder], "/"), strings.Split(b.clues[byFolder], "/")
		for n < min(len(x), len(y)) && x[n] == y[n] {
			n++
		}
		return n
	}
	return func(audit, owner *node) bool {
		others := slices.DeleteFunc(slices.Clone(nodes), func(n *node) bool { return n == owner || n.role != owner.role })
		return len(others) > 0 && !slices.ContainsFunc(others, func(n *node) bool { return depth(audit, n) >= depth(audit, owner) })
	}
}

// mayOwn reports whether a node without an audit log can have written one that has no node yet.
func (n *node) mayOwn(audit *node) bool {
	return audit.isAudit() && !n.hasAudit() && n.role == audit.role && !areOthers(n, audit) && !n.clues.differs(audit.clues, byStem)
}

// pairAudits gives each audit log to its node, if they fit each other and neither fits another.
func pairAudits(nodes []*node, fit func(audit, owner *node) bool) []*node {
	owners, claims := map[*node][]*node{}, map[*node]int{}
	for _, audit := range slices.DeleteFunc(slices.Clone(nodes), func(n *node) bool { return !n.isAudit() }) {
		for _, n := range nodes {
			if n.mayOwn(audit) && fit(audit, n) {
				owners[audit] = append(owners[audit], n)
				claims[n]++
			}
		}
	}
	return slices.DeleteFunc(nodes, func(audit *node) bool {
		some := owners[audit]
		if len(some) != 1 || claims[some[0]] != 1 {
			return false
		}
		some[0].add(audit)
		return true
	})
}

// name gives each node the name that it has itself, or else the first free one of its role.
func (all components) name(nodes []*node) {
	taken := map[string]bool{}
	take := func(n *node, name string) {
		if c, ok := all.find(name); ok && n.name.key == "" && !taken[c.key] {
			n.name, taken[c.key] = c, true
		}
	}
	for _, n := range nodes {
		take(n, cmp.Or(all.onlyOf(n.role), n.clues[byOwner]))
	}
	for _, n := range nodes {
		take(n, n.clues[byNumber])
	}
	next := map[string]int{}
	for _, isIdle := range []bool{false, true} {
		for _, n := range nodes {
			for n.name.key == "" && (n.known() == 0) == isIdle {
				next[n.role]++
				take(n, numbered{n.role, next[n.role]}.String())
			}
		}
	}
	position := func(n *node) int {
		if i := slices.Index(all, n.name); i >= 0 {
			return i
		}
		return len(all)
	}
	slices.SortStableFunc(nodes, func(a, b *node) int {
		return cmp.Or(cmp.Compare(position(a), position(b)), cmp.Compare(a.role, b.role), cmp.Compare(a.name.number, b.name.number))
	})
}

// ambiguousAudits returns an error if an audit log with known lines may be that of a node whose other
// log is there too. As two nodes, they would seem to agree or to differ.
func ambiguousAudits(nodes []*node) error {
	var advice AdviceError
	var titles []string
	used := map[*node]bool{}
	for _, audit := range nodes {
		mayOwn := func(n *node) bool { return n.mayOwn(audit) && !areSiblings(n.clues[byFolder], audit.clues[byFolder]) }
		if !audit.isAudit() || audit.known() == 0 || !slices.ContainsFunc(nodes, mayOwn) {
			continue
		}
		titles = append(titles, audit.sources[0].title())
		pair, name := []*node{audit}, audit.name
		if i := slices.IndexFunc(nodes, func(n *node) bool { return mayOwn(n) && !used[n] }); i >= 0 {
			if used[nodes[i]], pair = true, append(pair, nodes[i]); audit.clues[byNumber] == "" {
				name = nodes[i].name
			}
		}
		for _, n := range pair {
			if n.clues[byNumber] == "" {
				advice.As = append(advice.As, name.title+"="+n.sources[0].path())
			}
		}
		advice.Problem = "no name or folder says which " + roleTitle(audit.role) + " wrote " + listSome(titles)
	}
	if advice.As == nil {
		return nil
	}
	return &advice
}

// areSiblings reports whether two folders are others in one folder, such as those of two hosts.
func areSiblings(a, b string) bool { return a != b && a != "" && b != "" && path.Dir(a) == path.Dir(b) }

// knownAs returns the names by which the logs know a node, unless they are only that of its component.
func (n *node) knownAs() string {
	all := []clues{n.clues}
	if n.name.isOnly { // it stands for several
		for _, s := range n.sources {
			all = append(all, s.clues)
		}
	}
	var names []string
	for _, c := range all {
		for _, name := range []string{c[byHost], c[byPod], c[byNumber], c[byID]} {
			if own, _ := numberedOf(strings.ToLower(name)); name != "" && own != n.name.numbered {
				names = append(names, name)
				break
			}
		}
	}
	slices.Sort(names)
	return strings.Join(slices.Compact(names), ", ")
}
