package address

import (
	"fmt"
	"slices"

	"interleave/engine"
)

// Stale reports what a link says and is not so: that this revision of the model made it, and
// that it was made for the state that is shown. Where the state of an older revision is still
// the same, its revision does not matter.
func (a Address) Stale(first engine.View) (revision, state bool) {
	state = !a.Meant(first)
	same := a.Digest != "" && !state && a.Revision < a.Scenario.Revision
	return a.Revision > 0 && a.Revision != a.Scenario.Revision && !same, state
}

// Staleness says that the link was made for another revision of the model, or for another
// state than the one that is shown.
func (a Address) Staleness(first engine.View) []string {
	var all []string
	revision, state := a.Stale(first)
	if a.Scenario.FromFile() && revision {
		return []string{"The reading of this file has changed since this link was made, so the step may have other values or names."}
	}
	if revision {
		all = append(all, fmt.Sprintf("This link is from revision %d of the model. You see the same run in revision %d.", a.Revision, a.Scenario.Revision))
	}
	if state {
		all = append(all, fmt.Sprintf("This link was made for another state (%s). The same run now leads to this one (%s).", a.Digest, a.DigestOf(first)))
	}
	return all
}

// Meant reports whether the state that is shown is the one that the link was made for. It is
// so, too, where all values are the same and the board has a new row since: the digest of an
// older revision fits when one row is left out. first is the view of the first run. Without a
// digest the link does not say.
func (a Address) Meant(first engine.View) bool {
	if a.Digest == "" || a.DigestOf(first) == a.Digest {
		return true
	}
	if a.Revision == a.Scenario.Revision || a.Scenario.FromFile() { // a file gains no rows
		return false
	}
	var tried []string
	for c := range first.Cells() {
		row := c.Row()
		if slices.Contains(tried, row) {
			continue
		}
		tried = append(tried, row)
		if a.digestWithout(first, row) == a.Digest {
			return true
		}
	}
	return false
}

// Made is the address with what a link or a file says of its state: the revision of the model,
// and the digest.
func (a Address) Made(revision int, digest string) Address {
	a.Revision, a.Digest = revision, digest
	return a
}

// digestWithout is DigestOf of a board that does not have a row.
func (a Address) digestWithout(first engine.View, row string) string {
	if !a.Compares() {
		return without(first, row).Digest()
	}
	return both(without(first, row), without(a.secondView(), row))
}

// without is a view without the row of one key, in all of its panels.
func without(v engine.View, row string) engine.View {
	v.Panels = slices.Clone(v.Panels)
	for p := range v.Panels {
		panel := &v.Panels[p]
		panel.Tables = slices.Clone(panel.Tables)
		for t := range panel.Tables {
			table := &panel.Tables[t]
			table.Cells = slices.DeleteFunc(slices.Clone(table.Cells), func(c engine.Cell) bool {
				return engine.Placed{Cell: &c, Panel: panel, Table: table}.Row() == row
			})
		}
	}
	return v
}
