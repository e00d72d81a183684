package address

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/traceinfo"
)

// Stale reports in which ways the link is out of date. state is true if the link was made for another
// state than the one shown. revision is true if it was made for another revision of the model. An
// older revision does not count if the link's digest still matches.
func (a Address) Stale(first engine.View) (revision, state bool) {
	state = !a.Meant(first)
	same := a.Digest != "" && !state && a.Revision < a.Scenario.Revision
	return a.Revision > 0 && a.Revision != a.Scenario.Revision && !same, state
}

// Staleness returns a sentence if the link was made for another revision of the model, and one if
// it was made for another state than the one shown. If a stored file is read differently now, only a matching
// digest spares a link the sentence about that.
func (a Address) Staleness(first engine.View) []string {
	var all []string
	revision, state := a.Stale(first)
	mayPredateReading := traceinfo.Of(a.Scenario).Reread && (a.Digest == "" || state)
	if mayPredateReading {
		return []string{"The reading of this file has changed since it was stored, so an older link may now show another step. Open the file again to get new links."}
	}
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

// Meant reports whether the state that is shown is the state that the link was made for. first is the view of the
// first run. A link without a digest matches every state. A link from another revision also matches if its digest
// matches the view without one row, because the model may have gained that row since.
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
		if a.digestWithoutRow(first, row) == a.Digest {
			return true
		}
	}
	return false
}

// Made returns the address with the revision and the digest that a link or a file gives for its
// state.
func (a Address) Made(revision int, digest string) Address {
	a.Revision = revision
	a.Digest = digest
	return a
}

// digestWithoutRow is like [Address.DigestOf], but leaves one row out of the views.
func (a Address) digestWithoutRow(first engine.View, row string) string {
	if !a.Compares() {
		return viewWithoutRow(first, row).Digest()
	}
	return combinedDigest(viewWithoutRow(first, row), viewWithoutRow(a.viewInSecondSetup(), row))
}

// viewWithoutRow returns a copy of a view without one row, in any of its panels.
func viewWithoutRow(v engine.View, row string) engine.View {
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
