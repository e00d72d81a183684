package verdict

import (
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/explore"
	"interleave/engine/explore/checkplan"
	"interleave/engine/explore/results"
	"interleave/engine/report/checktable"
)

// A storedRow is what the stored results of Check's table say about one choice of versions.
type storedRow struct {
	objection    Objection
	isUnsearched bool           // the only objection is that a setup has no stored result
	setups       []engine.Setup // one for each case of the table; nil if the table has no row for the versions
}

// A storedTable is Check's table of one report, with the judgement of each row that a page has asked for.
type storedTable struct {
	check   *checktable.Table
	judged  sync.Map // from a versionsKey to its storedRow
	results sync.Map // from a setup to its stored explore.Result
	safe    sync.Map // from a setup to the result of provesSafe
}

// storedTables maps each report to its *storedTable. Stored results never change, and judging a row replays its
// counterexamples, which would cost several times as much as the rest of a page.
var storedTables sync.Map

func storedTableOf(s *engine.Scenario) *storedTable {
	if known, ok := storedTables.Load(s); ok {
		return known.(*storedTable)
	}
	table := &storedTable{check: checktable.New(s)}
	if s.FromFile() { // the cache must not keep an opened file alive
		return table
	}
	known, _ := storedTables.LoadOrStore(s, table)
	return known.(*storedTable)
}

// TableOf returns the table of a report's Check page, which all callers share. The report must not change afterwards.
func TableOf(s *engine.Scenario) *checktable.Table { return storedTableOf(s).check }

// judgeRowOf returns what is stored about the versions of a setup, whatever the setup's settings are.
func (t *storedTable) judgeRowOf(setup engine.Setup) storedRow {
	key := versionsKey(setup)
	if known, ok := t.judged.Load(key); ok {
		return known.(storedRow)
	}
	judged := storedRow{objection: Objection{Kind: NotSearched}}
	_ = engine.CatchPanic(func() { // the Check page reports a panic
		if row, hasRow := findRow(t.check.Plan, setup); hasRow {
			judged = t.judgeRow(row)
			if judged.objection.Kind == AnotherRunFails {
				judged = t.judgeRow(withOwnSwitches(row, setup))
			}
		} else if !IsPartialUpgrade(setup) && t.passesDeclaredSetup(setup) {
			judged = storedRow{}
		}
	})
	t.judged.Store(key, judged)
	return judged
}

// withOwnSwitches returns a row whose setups also have the switches of a setup that are no versions. Such a switch may
// prevent the row's counterexample, as writing the Merkle tree first does in HDDS-16810.
func withOwnSwitches(row checkplan.Row, setup engine.Setup) checkplan.Row {
	row.Setups = slices.Clone(row.Setups)
	for _, sw := range setup.Scenario().Switches {
		if sw.Version || setup.Is(sw.Key, sw.Choices[0].Key) {
			continue
		}
		for i, other := range row.Setups {
			if changed, err := other.With(engine.Assignment{Key: sw.Key, Choice: setup.Get(sw.Key)}); err == nil {
				row.Setups[i] = changed
			}
		}
	}
	return row
}

// versionsKey names the version of each node that a setup has.
func versionsKey(setup engine.Setup) (key string) {
	for _, sw := range setup.Scenario().Switches {
		isAbsent := sw.Absent != nil && sw.Absent(setup) != ""
		if !isAbsent {
			key += sw.Key + "=" + setup.Get(sw.Key) + " "
		}
	}
	return key
}

// passesDeclaredSetup reports whether the stored search of a declared setup with the same versions has found nothing.
// A report may leave a fix out of Check's table because it matters only in other settings, and search it there.
func (t *storedTable) passesDeclaredSetup(setup engine.Setup) bool {
	s := setup.Scenario()
	for _, declaration := range s.Setups {
		declared, _ := s.Named(declaration.Name)
		if versionsKey(declared) == versionsKey(setup) && t.passesStoredSearch(declared) {
			return true
		}
	}
	return false
}

// passesStoredSearch reports whether a complete search of this very setup is stored, and has found nothing.
func (t *storedTable) passesStoredSearch(setup engine.Setup) bool {
	return t.check.Judge(checkplan.Row{Setups: []engine.Setup{setup}}, t.findResult).Passes()
}

// provesSafe is like passesStoredSearch, but trusts only results of today's model.
func (t *storedTable) provesSafe(setup engine.Setup) bool {
	if !setup.Scenario().VerdictsAreCurrent {
		return false
	}
	isSafe, isKnown := t.safe.Load(setup)
	if !isKnown {
		isSafe = t.passesStoredSearch(setup)
		if _, isStored := t.findResult(setup); isStored { // readers can choose far more setups than are stored
			t.safe.Store(setup, isSafe)
		}
	}
	return isSafe.(bool)
}

// findRow returns the row with the versions of a setup. If the settings add a node, a fix on all nodes still matches
// the row of that fix.
func findRow(plan checkplan.Plan, setup engine.Setup) (checkplan.Row, bool) {
	if row, ok := plan.RowOf(setup); ok {
		return row, true
	}
	for _, row := range slices.Concat(plan.Versions, plan.Aside) {
		if row.Has(setup) {
			return row, true
		}
	}
	hasSameVersions := func(other engine.Setup) bool {
		differs := func(sw engine.Switch) bool { return sw.Version && setup.Get(sw.Key) != other.Get(sw.Key) }
		return !slices.ContainsFunc(setup.Scenario().Switches, differs)
	}
	for _, upgrade := range append([]checkplan.Upgrade{plan.Patch()}, plan.Candidates...) {
		for _, row := range upgrade.Partial() {
			if slices.ContainsFunc(row.Setups, hasSameVersions) {
				return row, true
			}
		}
	}
	return checkplan.Row{}, false
}

// judgeRow reads the stored results of a row as Check does.
func (t *storedTable) judgeRow(row checkplan.Row) storedRow {
	cell := t.check.Judge(row, t.findResult)
	judged := storedRow{setups: row.Setups}
	for _, f := range slices.Backward(cell.Failures) { // the last is the most serious
		if f.Run.Scenario != nil && t.passesWithPatch(f.Run) {
			judged.objection = anotherRunFails(f.Run, f.Risk, f.Settings)
			return judged
		}
	}
	if cell.Failures != nil || cell.Doubt != nil {
		judged.objection.Kind = FailsOnCheck
	} else if !cell.Passes() {
		judged.objection.Kind = NotSearched
		judged.isUnsearched = cell.IsUnsearched
	}
	return judged
}

// findResult returns the stored search of a setup. Reading one builds a machine, and each row reads those of the patch.
func (t *storedTable) findResult(setup engine.Setup) (explore.Result, bool) {
	if known, ok := t.results.Load(setup); ok {
		return known.(explore.Result), true
	}
	result, isStored := results.FindInTable(setup)
	if isStored {
		t.results.Store(setup, result)
	}
	return result, isStored
}

// passesWithPatch reports whether the events of an address, and their tail, have no failure with the patch on all nodes.
func (t *storedTable) passesWithPatch(at address.Address) bool {
	patched := analysis.Analyze(t.check.Replayer(), at).WithRole(engine.SetupPatched)
	return patched != nil && patched.Extended.Landmarks.Failure < 0
}
