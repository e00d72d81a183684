package engine

import "fmt"

// Standing is what became of a report in its system, as somebody found it in the
// code and the history there.
type Standing struct {
	Commit string // 8 hex digits: at which it is open, or which fixes it
	Date   string // of the commit, 2026-08-23
	Fixed  bool
	// Release is the first one with the fix; empty when it is open or in none yet.
	Release string
	// Later is a pull request that fixes it and was merged after Commit, where the merge
	// itself is not known: "apache/ozone#10953".
	Later string
	// Unreleased says that it was fixed before any release had it.
	Unreleased bool
}

// String returns the standing of a report of Ozone. See [Standing.In].
func (s Standing) String() string { return s.In("Ozone") }

// In returns the standing in a system, such as "open at Ozone 78d5650c (2026-08-23)" or "fixed by
// etcd 66c7aab4 (2022-04-08), in release 3.5.3".
func (s Standing) In(system string) string {
	if s == (Standing{}) { // of a draft
		return "not looked up in " + system + " yet"
	}
	if !s.Fixed {
		open := fmt.Sprintf("open at %s %s (%s)", system, s.Commit, s.Date)
		if s.Later != "" {
			open += ", fixed later by " + s.Later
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
	return fmt.Sprintf("fixed by %s %s (%s), %s", system, s.Commit, s.Date, release)
}
