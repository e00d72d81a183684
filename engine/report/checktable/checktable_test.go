package checktable_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/checkplan"
	"interleave/engine/explore/results"
	"interleave/engine/report/assess"
	"interleave/engine/report/checktable"
	"interleave/scenarios"
)

var reports = scenarios.All()

func tableOf(id string) *checktable.Table { return checktable.New(engine.Find(reports, id)) }

func versionRow(t *testing.T, table *checktable.Table, title string) checkplan.Row {
	t.Helper()
	i := slices.IndexFunc(table.Versions, func(r checkplan.Row) bool { return r.Title == title })
	if i < 0 {
		t.Fatalf("no row is called %q", title)
	}
	return table.Versions[i]
}

func TestOnlyCompleteSearchesPass(t *testing.T) {
	table := tableOf("hdds-17458")
	unsearched := func(engine.Setup) (explore.Result, bool) { return explore.Result{}, false }
	unfinished := func(setup engine.Setup) (explore.Result, bool) {
		r, ok := results.FindInTable(setup)
		r.Answers = slices.Clone(r.Answers)
		r.Complete = false
		r.Answers[0].Verdict = engine.Unknown
		return r, ok
	}
	for _, c := range []struct {
		name   string
		lookup assess.ResultLookup
		passes bool
	}{
		{name: "complete", lookup: results.FindInTable, passes: true},
		{name: "unsearched", lookup: unsearched},
		{name: "unfinished", lookup: unfinished},
	} {
		if cell := table.Judge(table.Patched(), c.lookup); cell.Passes() != c.passes {
			t.Errorf("%s: the patch has the cell %+v, want Passes() = %v", c.name, cell, c.passes)
		}
		if _, ok := table.Needed(table.Patch(), c.lookup); ok != c.passes {
			t.Errorf("%s: the table claims to know which nodes need the patch: %v, want %v", c.name, ok, c.passes)
		}
	}
}

func TestFailureWithoutAGuaranteeIsAnAssumption(t *testing.T) {
	table := tableOf("hdds-17458")
	cell := table.Judge(versionRow(t, table, "trust the marker, IDs from RocksDB"), results.FindInTable)
	if !cell.Passes() || len(cell.Assumes) != 1 {
		t.Errorf("the cell is %+v, want it to pass with one assumption", cell)
	}
}

// With a defragmentation, the patch of etcd has a second bug, which 3.5.6 has fixed.
func TestFailureOfThePatchCountsAgainstNoOtherRow(t *testing.T) {
	table := tableOf("etcd-13766")
	defrag := []string{"a defragmentation"}
	if cell := table.Judge(table.Patched(), results.FindInTable); !cell.Passes() || !slices.Equal(cell.Shared, defrag) {
		t.Errorf("the patch has the cell %+v, want it to pass with Shared = %v", cell, defrag)
	}
	if cell := table.Judge(versionRow(t, table, "3.5.6"), results.FindInTable); !cell.Passes() || !slices.Equal(cell.Spared, defrag) {
		t.Errorf("3.5.6 has the cell %+v, want it to pass with Spared = %v", cell, defrag)
	}
}

func TestFailureInOtherSettingsCounts(t *testing.T) {
	table := tableOf("hdds-16804")
	cell := table.Judge(versionRow(t, table, "term in task equality"), results.FindInTable)
	if len(cell.Failures) != 1 || cell.Failures[0].Settings != "two threads" {
		t.Errorf("the failures are %+v, want one, with two threads", cell.Failures)
	}
}

func TestNodesThatNeedThePatch(t *testing.T) {
	for _, c := range []struct {
		id       string
		nodes    []string
		isEnough bool
	}{
		{id: "hdds-17458", nodes: []string{"om1", "om2"}, isEnough: true},
		{id: "hdds-16832", nodes: []string{"om1"}, isEnough: true},
		{id: "etcd-13766", nodes: []string{"m1", "m2"}}, // a defragmentation still fails
	} {
		table := tableOf(c.id)
		nodes, _ := table.Needed(table.Patch(), results.FindInTable)
		isEnough := table.IsEnough(table.Patch(), nodes, nil, results.FindInTable)
		if !slices.Equal(nodes, c.nodes) || isEnough != c.isEnough {
			t.Errorf("%s: %v need the patch; that is enough: %v; want %v and %v", c.id, nodes, isEnough, c.nodes, c.isEnough)
		}
	}
}

// HDDS-17458 fails with one patched OM, but unpatched too, so the partial upgrade is not to blame.
func TestMixedFailureMustBeNew(t *testing.T) {
	table := tableOf("hdds-17458")
	if f, ok := table.MixedFailure(table.Patch(), results.FindInTable); ok {
		t.Errorf("the partial upgrade is blamed for %s", f.Property)
	}
}

// Only the fully patched row is searched. That does not show that any node needs the patch.
func TestNoNodeIsNeededWithoutAFailure(t *testing.T) {
	table := tableOf("hdds-17458")
	found := func(u engine.Setup) (explore.Result, bool) {
		return explore.Result{}, u.Is("om1", "wait") && u.Is("om2", "wait")
	}
	if !table.Judge(table.Patched(), found).Passes() {
		t.Fatal("the patched row does not pass")
	}
	if nodes, ok := table.Needed(table.Patch(), found); ok {
		t.Errorf("%q are said to need the patch, want no answer", nodes)
	}
}
