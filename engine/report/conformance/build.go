package conformance

import (
	"slices"
	"strings"
)

// buildLabel begins a line that says exactly which code a name stands for.
const buildLabel = "Build"

// Build is code of the real system that was run. If the file does not declare a build, it has only a Name.
type Build struct {
	Name    string // "Ozone 2.2.0", or "Ozone master 376c0bac with pull request 12421"
	Release string // "2.2.0", or "" for a build from source
	Commit  string // "376c0bac", or "" for a release
	Ratis   string // the version of Ratis, such as "3.3.1"
	Change  Change // the zero value if the code was not modified
}

// Change is upstream's code that was added to a commit, or removed from it.
type Change struct {
	Kind   ChangeKind
	ID     string // the ticket, such as "RATIS-2872", or the number of the pull request
	Commit string // the ticket's commit, or the last commit of the pull request
}

// ChangeKind says where a change comes from.
type ChangeKind string

// These are the kinds of change, and their keys in a file.
const (
	Revert      ChangeKind = "revert"       // a merged fix was removed
	PullRequest ChangeKind = "pull-request" // a pull request was applied
	RatisCommit ChangeKind = "ratis-commit" // a later commit of Ratis was applied to the build's version of Ratis
)

// ParseBuild reads a name, a tab, and facts such as "commit=376c0bac ratis=3.3.1 pull-request=12421@14d2697a".
// It ignores unknown facts, and reports whether the text has the tab.
func ParseBuild(text string) (Build, bool) {
	name, facts, ok := strings.Cut(text, "\t")
	b := Build{Name: name}
	for _, fact := range strings.Fields(facts) {
		key, value, _ := strings.Cut(fact, "=")
		switch key {
		case "release":
			b.Release = value
		case "commit":
			b.Commit = value
		case "ratis":
			b.Ratis = value
		case string(Revert), string(PullRequest), string(RatisCommit):
			b.Change.Kind = ChangeKind(key)
			b.Change.ID, b.Change.Commit, _ = strings.Cut(value, "@")
		}
	}
	return b, ok
}

// findBuilds returns the declared builds whose names are joined by "and" in a text. Any other text is one name.
func (c Comparison) findBuilds(names string) []Build {
	var all []Build
	for name := range strings.SplitSeq(names, " and ") {
		i := slices.IndexFunc(c.Builds, func(b Build) bool { return b.Name == name })
		if i < 0 {
			return []Build{{Name: names}}
		}
		all = append(all, c.Builds[i])
	}
	return all
}
