package match

import (
	"cmp"
	"fmt"
	"path"
	"strings"
)

// noteTwoClusters returns a warning if two nodes have the same name, or if one name has the same
// kind of log in two unrelated folders.
func noteTwoClusters(nodes []*node) []string {
	type kind struct {
		role, name string
		isAudit    bool
	}
	type owned struct {
		source
		owner *node
	}
	first := map[kind]owned{}
	for _, n := range nodes {
		for _, s := range n.sources {
			k := kind{s.role, cmp.Or(s.clues[byID], s.clues[byNumber], s.clues[byPod], s.clues[byHost]), s.log.AuditOnly()}
			if k.name == "" || s.clues[byOwner] != "" {
				continue
			}
			switch other, ok := first[k]; {
			case !ok:
				first[k] = owned{s, n}
			case other.owner != n && s.clues[byID] != "", other.owner == n && areInUnrelatedFolders(s, other.source):
				return []string{fmt.Sprintf("%s and %s are both logs of %s. If they are from two clusters, the answer may be wrong: give one cluster at a time.", other.title(), s.title(), k.name)}
			}
		}
	}
	return nil
}

// areInUnrelatedFolders reports whether neither source lies in or below the folder of the other.
func areInUnrelatedFolders(a, b source) bool {
	x, y := a.clues[byFolder]+"/", b.clues[byFolder]+"/"
	if path.Dir(a.path()) == path.Dir(b.path()) {
		return false
	}
	if x == "/" || y == "/" {
		return false // a source without a folder
	}
	return !strings.HasPrefix(x, y) && !strings.HasPrefix(y, x)
}

// noteMixedHosts returns a warning for each log that has a transaction twice, since a node answers
// each one once. It prefers a transaction with different answers.
func (l *Lines) noteMixedHosts() (notes []string) {
	type transaction struct{ component, number string }
	answers := map[transaction]string{}
	found := map[string]string{}
	for _, r := range l.records {
		t := transaction{r.component, r.firstValueOfKind("transaction")}
		if t.number == "" || r.symptom == nil {
			continue
		}
		switch before, ok := answers[t]; {
		case !ok:
			answers[t] = r.symptom.Name
		case before != r.symptom.Name:
			found[r.component] = "two different answers to transaction " + t.number
		case found[r.component] == "":
			found[r.component] = "transaction " + t.number + " twice"
		}
	}
	for _, w := range l.written {
		if what := found[w.Component]; what != "" {
			notes = append(notes, fmt.Sprintf("The log of %s has %s. Unless it restarted, these are lines of several hosts that cannot be told apart: give each host's log in a file of its own.", l.scenario.TitleOf(w.Component), what))
		}
	}
	return notes
}
