package anchor

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
)

// State says how a place has changed since it was read.
type State string

// The states. A place that has moved may have changed on the way.
const (
	There   State = "there"
	Changed State = "changed since"
	Moved   State = "moved"
	Gone    State = "gone"
)

// Finding is the result of checking one use of an anchor against a checkout.
type Finding struct {
	State State
	To    string // where it moved: "FILE Class.method"
}

// String returns the finding in words.
func (f Finding) String() string {
	if f.State == Moved {
		return "moved to " + f.To
	}
	return string(f.State)
}

// overloadSet holds all overloads of one name in one type, or only the overload that an anchor selects.
type overloadSet struct {
	file, class, name string
	field             bool
	members           []member
}

func (s overloadSet) qualifiedName() string {
	return member{class: s.class, name: s.name}.qualifiedName()
}

// hash returns a hash that ignores comments, white space, leading annotations
// and the name.
func (s overloadSet) hash() string {
	sum := sha256.New()
	for _, m := range s.members {
		sum.Write([]byte(m.hashTokens(false)))
	}
	return hex.EncodeToString(sum.Sum(nil)[:8])
}

// Check returns a finding for each use of an anchor, in their order, which says
// whether its place in the source has changed.
func (t *Tree) Check(a Anchor) ([]Finding, error) {
	u, f, err := t.locateAnchor(a)
	if err != nil {
		return nil, err
	}
	findings := make([]Finding, len(a.Uses))
	for i, use := range a.Uses {
		findings[i] = f
		if use.Kind == Log && f.State != Gone {
			if findings[i], err = t.checkLogLine(use, u, f); err != nil {
				return nil, err
			}
		}
	}
	return findings, nil
}

// locateAnchor looks for an anchor where it was, then for its type in another
// file, and then for its text under another name or in another type.
func (t *Tree) locateAnchor(a Anchor) (overloadSet, Finding, error) {
	members, err := t.membersOfFile(a.File)
	if err != nil {
		return overloadSet{}, Finding{}, err
	}
	here := groupOverloads(a.File, members)
	if i := slices.IndexFunc(here, a.matchesName); i >= 0 {
		u := a.selectOverload(here[i])
		if u.hash() != a.Hash {
			return u, Finding{State: Changed}, nil
		}
		return u, Finding{State: There}, nil
	}
	for _, fits := range []func(overloadSet) bool{a.matchesName, a.matchesText} {
		found, err := t.findOverloadSets(fits)
		if err != nil {
			return overloadSet{}, Finding{}, err
		}
		if len(found) == 1 {
			u := a.selectOverload(found[0])
			return u, Finding{State: Moved, To: u.file + " " + u.qualifiedName()}, nil
		}
	}
	return overloadSet{}, Finding{State: Gone}, nil
}

// matchesName reports whether u has the anchor's name and the overload that it
// means.
func (a Anchor) matchesName(u overloadSet) bool {
	name, types, one := a.splitSignature()
	if u.qualifiedName() != name || u.field != a.Field {
		return false
	}
	hasTypes := func(m member) bool { return m.types != nil && slices.Equal(m.types, types) }
	return !one || slices.ContainsFunc(u.members, hasTypes)
}

// selectOverload returns the part of u that the anchor means.
func (a Anchor) selectOverload(u overloadSet) overloadSet {
	_, types, one := a.splitSignature()
	if !one || u.hash() == a.Hash {
		return u
	}
	u.members = slices.DeleteFunc(slices.Clone(u.members), func(m member) bool { return !slices.Equal(m.types, types) })
	return u
}

// matchesText reports whether u has the anchor's text. A short text never
// matches, because that could be an accident.
func (a Anchor) matchesText(u overloadSet) bool {
	const short = 24 // tokens: a getter, a field, a declaration without a body
	n := 0
	for _, m := range u.members {
		n += len(m.tokens)
	}
	if n < short {
		return false
	}
	if _, _, one := a.splitSignature(); one {
		return slices.ContainsFunc(u.members, func(m member) bool { return overloadSet{members: []member{m}}.hash() == a.Hash })
	}
	return u.hash() == a.Hash
}

// splitSignature splits the name from its parameter types. "A.b(int,long)"
// names one overload, and "A.b" names all.
func (a Anchor) splitSignature() (name string, types []string, one bool) {
	name, list, one := strings.Cut(a.Name, "(")
	types = []string{}
	list = strings.TrimSuffix(list, ")")
	if list != "" {
		types = strings.Split(strings.ReplaceAll(list, " ", ""), ",")
	}
	return name, types, one
}

// groupOverloads groups what a file declares by type and name, in its order.
func groupOverloads(file string, members []member) []overloadSet {
	var all []overloadSet
	place := map[string]int{}
	for _, m := range members {
		key := fmt.Sprint(m.field, m.qualifiedName())
		i, ok := place[key]
		if !ok {
			i = len(all)
			place[key] = i
			all = append(all, overloadSet{file: file, class: m.class, name: m.name, field: m.field})
		}
		all[i].members = append(all[i].members, m)
	}
	return all
}

// findOverloadSets returns the overload sets of all files that satisfy fits.
func (t *Tree) findOverloadSets(fits func(overloadSet) bool) ([]overloadSet, error) {
	files, err := t.javaFilePaths()
	if err != nil {
		return nil, err
	}
	var found []overloadSet
	for _, file := range files {
		members, err := t.membersOfFile(file)
		if err != nil {
			return nil, err
		}
		for _, u := range groupOverloads(file, members) {
			if fits(u) {
				found = append(found, u)
			}
		}
	}
	return found, nil
}

// checkLogLine finds out whether u still writes a log line, or another method
// of its file does.
func (t *Tree) checkLogLine(use Use, u overloadSet, f Finding) (Finding, error) {
	members, err := t.membersOfFile(u.file)
	if err != nil {
		return Finding{}, err
	}
	if logger := loggerClass(members); logger != "" && logger != use.Name {
		return Finding{State: Gone}, nil
	}
	if slices.ContainsFunc(u.members, use.isLoggedBy) {
		if f.State == Changed { // the line is as it was
			f.State = There
		}
		return f, nil
	}
	for _, m := range members {
		if m.types != nil && use.isLoggedBy(m) {
			return Finding{State: Moved, To: u.file + " " + m.qualifiedName()}, nil
		}
	}
	return Finding{State: Gone}, nil
}

// isLoggedBy reports whether a declaration writes this log line.
func (u Use) isLoggedBy(m member) bool {
	return slices.ContainsFunc(m.logStatements(), func(s logStatement) bool {
		if s.level != u.Level {
			return false
		}
		isPattern := strings.Contains(u.Words, "…")
		return s.words == u.Words || (isPattern && matchesLogPattern(s.words, u.Words))
	})
}

// loggerClass returns the class that a file's logger is named for. It returns
// "" if the file has no logger of its own, or more than one.
func loggerClass(members []member) string {
	named := ""
	for _, m := range members {
		text := concatTokens(m.tokens)
		_, class, ok := strings.Cut(text, "getLogger(")
		if !ok || m.types != nil || !loggers.MatchString(m.name) {
			continue
		}
		class, _, ok = strings.Cut(class, ".class)")
		if !ok || named != "" && named != class {
			return ""
		}
		named = class
	}
	return named
}

func concatTokens(all []token) string {
	var b strings.Builder
	for _, t := range all {
		b.WriteString(t.text)
	}
	return b.String()
}
