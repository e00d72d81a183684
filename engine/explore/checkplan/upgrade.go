package checkplan

import (
	"math/bits"
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/patchspec"
)

// maxNodes is the largest number of nodes for which a table has a row for every subset.
const maxNodes = 4

// An Upgrade has the rows for rolling out one fix, node by node. The fix is the patch or another candidate.
type Upgrade struct {
	Nodes []string // the titles of the components that can have the fix in some case
	Sets  []Row    // from no node with the fix to all
}

// Patch returns the upgrade to the patch.
func (p Plan) Patch() Upgrade { return Upgrade{Nodes: p.Nodes, Sets: p.Sets} }

// Complete returns the row in which all nodes have the fix.
func (u Upgrade) Complete() Row { return u.Sets[len(u.Sets)-1] }

// Partial returns the rows in which some nodes have the fix and others lack it.
func (u Upgrade) Partial() []Row {
	return slices.DeleteFunc(slices.Clone(u.Sets), func(r Row) bool {
		return !slices.Contains(r.IsPatched, true) || !slices.Contains(r.IsPatched, false)
	})
}

// subsets returns the sets of nodes that get a row, as bit masks, the smallest set first. Up to maxNodes, those are
// all subsets. More nodes would need too many searches, so it takes none, each node alone, all but one, and all.
func subsets(nodes int) []uint {
	all := uint(1)<<nodes - 1
	masks := []uint{0, all}
	for i := range nodes {
		masks = append(masks, 1<<i, all&^(1<<i))
	}
	if nodes <= maxNodes {
		for mask := range all {
			masks = append(masks, mask)
		}
	}
	slices.Sort(masks)
	masks = slices.Compact(masks)
	slices.SortStableFunc(masks, func(a, b uint) int { return bits.OnesCount(a) - bits.OnesCount(b) })
	return masks
}

// newUpgrade returns the rows on the way from the unpatched version to the versions of fixed.
func (p *Plan) newUpgrade(fixed engine.Setup) (u Upgrade) {
	var fixes []engine.Assignment
	for _, base := range p.bases {
		for _, a := range compare.Versions(fixed, base) {
			if !base.Is(a.Key, a.Choice) && !slices.Contains(fixes, a) {
				s := base.Scenario()
				fixes = append(fixes, a)
				u.Nodes = append(u.Nodes, s.TitleOf(switchOf(s, a).Component))
			}
		}
	}
	if fixes == nil {
		return u
	}
	for _, mask := range subsets(len(fixes)) {
		r := Row{IsPatched: make([]bool, len(fixes))}
		for i, fix := range fixes {
			if mask&(1<<i) != 0 {
				r.IsPatched[i] = true
				r.versions = append(r.versions, fix)
			}
		}
		p.addRow(&u.Sets, r)
	}
	return u
}

// CandidateOf returns the setup of a statement that asks for a verdict on a fix other than the patch. Such a
// statement has the topic "fixes", and searches a setup with a version that is neither unpatched nor patched.
func CandidateOf(s *engine.Scenario, statement patchspec.Statement) (setup engine.Setup, ok bool) {
	if statement.Topic != patchspec.Fixes || statement.Value("search") == "" {
		return setup, false
	}
	setup, err := s.Setup(statement.Value("search"))
	return setup, err == nil && hasOtherVersion(setup)
}

func hasOtherVersion(setup engine.Setup) bool {
	unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
	patched, hasPatch := compare.WithRole(setup, engine.SetupPatched)
	return hasPatch && slices.ContainsFunc(setup.Against(unpatched), func(a engine.Assignment) bool { return !patched.Is(a.Key, a.Choice) })
}

// addCandidates adds an upgrade for each fix other than the patch. Several statements about the same fix add only one
// upgrade.
func (p *Plan) addCandidates(s *engine.Scenario, statements []patchspec.Statement) {
	for _, statement := range statements {
		setup, ok := CandidateOf(s, statement)
		if !ok {
			continue
		}
		unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
		p.evidence = append(p.evidence, setup, unpatched)
		u := p.newUpgrade(setup)
		if len(u.Sets) < 2 || slices.Contains(u.Complete().IsPatched, false) { // the model rules it out in the table's settings
			continue
		}
		if !slices.ContainsFunc(p.Candidates, func(known Upgrade) bool { return slices.Equal(known.Complete().Setups, u.Complete().Setups) }) {
			p.Candidates = append(p.Candidates, u)
		}
	}
}

// Has reports whether a setup has the row's versions, whatever its settings are.
func (r Row) Has(setup engine.Setup) bool {
	unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
	own, ok := r.In(unpatched)
	return ok && own == setup
}
