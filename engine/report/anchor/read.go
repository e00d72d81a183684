package anchor

import (
	"fmt"
	"path"
	"strings"
)

// Read updates an anchor from a checkout at a revision. It sets the hash and the line, completes the name with its
// outer types, and finds the file if the anchor has none. It fails if no declaration has the name, if several have it,
// or if the declaration does not write one of the anchor's log lines.
func (t *Tree) Read(a Anchor, revision string) (Anchor, error) {
	u, err := t.findByName(a)
	if err != nil {
		return a, err
	}
	if _, _, one := a.splitSignature(); !one {
		a.Name = u.qualifiedName()
	}
	a.File = u.file
	a.Revision = revision
	a.Line = u.members[0].tokens[u.members[0].at].line
	a.Hash = u.hash()
	a.Field = u.field
	for _, use := range a.Uses {
		if use.Kind != Log {
			continue
		}
		f, err := t.checkLogLine(use, u, Finding{State: There})
		if err != nil {
			return a, err
		}
		if f.State != There {
			return a, fmt.Errorf("%s: %s: it is %s; it logs %q", a.Name, use, f, u.logStatements())
		}
	}
	return a, nil
}

// findByName finds the declaration that a new anchor names. It prefers a whole
// name to the end of one, and a method or a type to a field.
func (t *Tree) findByName(a Anchor) (overloadSet, error) {
	method, field := a, a
	method.Field = false
	field.Field = true
	ways := []func(overloadSet) bool{
		method.matchesName, field.matchesName,
		func(u overloadSet) bool { return a.matchesNameSuffix(u) && !u.field },
		a.matchesNameSuffix,
	}
	for _, fits := range ways {
		found, err := t.findOverloadSets(func(u overloadSet) bool { return fits(u) && (a.File == "" || a.File == u.file) })
		if err != nil {
			return overloadSet{}, err
		}
		if len(found) > 1 {
			return overloadSet{}, fmt.Errorf("%s %s: %d places have this name: %s", a.Repository, a.Name, len(found), joinFileNames(found))
		}
		if len(found) == 1 {
			return a.selectOverload(found[0]), nil
		}
	}
	return overloadSet{}, fmt.Errorf("%s %s: no place has this name", a.Repository, a.Name)
}

func (s overloadSet) logStatements() (all []logStatement) {
	for _, m := range s.members {
		all = append(all, m.logStatements()...)
	}
	return all
}

func joinFileNames(found []overloadSet) string {
	var names []string
	for _, u := range found {
		names = append(names, path.Base(u.file))
	}
	return strings.Join(names, ", ")
}

// Has reports whether the checkout has a place of this name, whatever its outer
// type.
func (t *Tree) Has(name string) bool {
	found, err := t.findOverloadSets(Anchor{Name: name}.matchesNameSuffix)
	return err == nil && len(found) > 0
}

func (a Anchor) matchesNameSuffix(u overloadSet) bool {
	return Anchor{Name: u.qualifiedName()}.Names(a.Name) && !strings.Contains(a.Name, "(")
}
