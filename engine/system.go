package engine

import (
	"regexp"
	"slices"
	"strings"
)

// System is the software that a report is about. Only Name is required. Reports whose systems have
// the same Name stand together on the start page.
//
// Read the system of a scenario with [interleave/engine/systems.Of], which knows the default.
type System struct {
	Name  string // in sentences: "Ozone", "etcd"
	Title string // in headings: "Apache Ozone"; empty: Name
	About string // completes "Title is …", without a full stop: "a distributed object store"

	// Tracker is the address of an issue, in which {issue} stands for "HDDS-17458" and {number}
	// for "17458". It supplies the URL of a scenario that has none.
	Tracker string
	// Sources has links to the source code, by the names in [Action.Function].
	Sources map[string]string
	// TestBed completes "A test on …" in an exported test plan: "a MiniOzoneCluster".
	TestBed string
	// Glossary explains the terms that scenes and walkthroughs use.
	Glossary []Term
}

// Term is an entry of a glossary.
type Term struct {
	Name  string
	Means string // one sentence
	Class string // the type or function that a reader of the source would open; it may be empty
}

// Key returns the name of the term in a link, such as "double-buffer".
func (t Term) Key() string { return strings.ReplaceAll(strings.ToLower(t.Name), " ", "-") }

// Term returns a term of the glossary by its name, ignoring case.
func (s System) Term(name string) (Term, bool) {
	if i := slices.IndexFunc(s.Glossary, func(t Term) bool { return strings.EqualFold(t.Name, name) }); i >= 0 {
		return s.Glossary[i], true
	}
	return Term{}, false
}

// WithTerms returns a copy of the system with terms added to its glossary. It skips a term whose
// name the glossary already has.
func (s System) WithTerms(terms ...Term) System {
	s.Glossary = slices.Clip(s.Glossary)
	for _, t := range terms {
		if _, known := s.Term(t.Name); !known {
			s.Glossary = append(s.Glossary, t)
		}
	}
	return s
}

var issueNumber = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9]*[-#]([0-9]+)$`)

// issueURL returns the address of issue in s.Tracker. It returns "" if there is no tracker, or if
// issue is not a name with a number, like "HDDS-17458".
func (s System) issueURL(issue string) string {
	m := issueNumber.FindStringSubmatch(issue)
	if m == nil {
		return ""
	}
	return strings.NewReplacer("{issue}", issue, "{number}", m[1]).Replace(s.Tracker)
}
