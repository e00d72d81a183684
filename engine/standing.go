package engine

// Standing says where a fix stands in its system: it is merged, in a pull request, or neither.
type Standing struct {
	Commit string // 8 hex digits: the fix, or a commit that still has the bug
	Date   string // of the commit, 2026-08-23
	Fixed  bool   // the fix is merged
	// Release is the first release with the fix. It is empty if there is none yet.
	Release string
	// Unreleased says that it was fixed before any release had it.
	Unreleased bool
	// PullRequest is the number of a pull request that has the fix, and is not merged.
	PullRequest string
	URL         string // of the fix's commit or pull request
	// AsOf is the date up to which the system's history and pull requests were read, if that is later than Date.
	AsOf string
	// Project names the library that has the fix, if that is not the system itself: "Ratis".
	Project string
	// Remark has further sentences, such as how the real fix differs from the model's.
	Remark string
}

// In returns whether the bug is open or fixed in the named system, such as "open at Ozone 78d5650c
// (2026-08-23)" or "fixed by etcd 66c7aab4 (2022-04-08), in release 3.5.3".
func (s Standing) In(system string) string {
	if s == (Standing{}) { // a draft may leave it empty
		return "not looked up in " + system + " yet"
	}
	if !s.Fixed {
		open := "open " + s.locate("at", system)
		if s.PullRequest != "" {
			open += ", with a fix in pull request " + s.PullRequest
		}
		return open
	}
	release := "in no release yet"
	switch {
	case s.Unreleased:
		release = "before any release had the bug"
	case s.Release != "":
		release = "in release " + s.Release
	}
	return "fixed " + s.locate("by", system) + ", " + release
}

// locate names the commit and its date, as far as they are known: "at Ozone 78d5650c (2026-08-23)", or "in Ozone".
func (s Standing) locate(preposition, system string) string {
	words := "in " + system
	if s.Commit != "" {
		words = preposition + " " + system + " " + s.Commit
	}
	if s.Date != "" {
		words += " (" + s.Date + ")"
	}
	return words
}
