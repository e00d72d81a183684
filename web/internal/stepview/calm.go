package stepview

import (
	"cmp"
	"math"
	"slices"

	"interleave/engine/sentences"
)

// How many rows of a table are open at once: a reader compares no more. Under a picture fewer.
const (
	mostRows  = 6
	underRows = 2
)

// The least weight of a row that differs, that has changed, and that shows what is broken.
const (
	unequal = 1
	recent  = 3
	broken  = 6
)

// weight orders the rows: broken ones first, then changed ones, then those that differ. 0: it is closed.
func (r Row) weight() int {
	w := 0
	if r.Differs {
		w = 2
	}
	if slices.ContainsFunc(r.Shown, func(c Cell) bool {
		return c.Before != "" || slices.ContainsFunc(c.Parts, func(p Piece) bool { return p.Mark != "" })
	}) {
		w = 4
	}
	if w > 0 && r.Cells[0].Derived {
		w--
	}
	if r.Broken() {
		w = broken
	}
	return w
}

// close leaves the weightiest rows open, up to a number. Those below the least weight
// are closed, and what is broken is always open.
func (b *Board) close(most, least int) {
	heaviest := slices.DeleteFunc(slices.Clone(b.Rows), func(r Row) bool { return r.weight() < least })
	slices.SortStableFunc(heaviest, func(a, b Row) int { return cmp.Compare(b.weight(), a.weight()) })
	var shown, still []Row
	for _, r := range b.Rows {
		at := slices.IndexFunc(heaviest, func(o Row) bool { return o.Key == r.Key })
		if at >= 0 && (at < most || r.Broken()) {
			shown = append(shown, r)
		} else {
			still = append(still, r)
		}
	}
	b.Rows, b.Still = shown, append(still, b.Still...)
}

// close closes rows that are equal, and pictures that the rows sum up. A picture with claims stays
// open.
func (p *Page) close() {
	if p.a.Look.Key != "" { // the rows of the name that is followed are open
		return
	}
	most, least := mostRows, unequal
	if p.a.Look.Run == "diff" {
		most = math.MaxInt
	}
	for i := range p.Matrices {
		p.Matrices[i].Folded = true
	}
	hasClaims := func(r MatrixRow) bool { return len(r.Brackets) > 0 }
	if len(p.Matrices) > 0 && (len(p.Boards) == 0 || !p.Boards[0].several() || slices.ContainsFunc(p.Matrices[0].Rows, hasClaims)) {
		most = underRows
		if p.IsBroken() {
			least = recent // the picture shows the rest
		}
		if len(p.Matrices[0].Heads) >= mostPositions {
			p.Matrices = append([]Matrix{merged(p.Matrices[0])}, p.Matrices...)
		}
		p.Matrices[0].Folded = false
	}
	weighs := func(r Row) bool { return r.weight() >= least }
	if most == mostRows && !slices.ContainsFunc(p.Boards, func(b Board) bool { return slices.ContainsFunc(b.Rows, weighs) }) {
		least = 0 // a table without rows says nothing
	}
	for i := range p.Boards {
		p.Boards[i].close(most, least)
		most -= len(p.Boards[i].Rows)
	}
}

// closedValues says how many rows are closed; empty: none is.
func (p Page) closedValues() string {
	n, equal := 0, true
	for _, b := range p.Boards {
		n += len(b.Still)
		equal = equal && (b.several() || len(b.Still) == 0) && !slices.ContainsFunc(b.Still, func(r Row) bool { return r.Differs })
	}
	for _, m := range p.Matrices {
		if m.Folded {
			n, equal = n+len(m.Rows), false
		}
	}
	if n == 0 {
		return ""
	}
	return sentences.More(n, equal)
}

// closedRules says how many rules are broken; empty: there are none.
func (p Page) closedRules() string {
	switch all := p.trace.Steps[p.a.Step].Verdicts; {
	case !p.a.Scenario.Origin.HasRules():
		return ""
	case p.other != nil:
		return "Rules of both versions"
	default:
		return sentences.Rules(len(p.analysis.Violations(p.a.Step)), len(all))
	}
}
