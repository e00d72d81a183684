package hdds16804

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// This file has the arguments of events, and says which events a setup lacks.

var (
	nodeArgs  = kit.Replicas("d", maxNodes)
	clockArgs = []engine.Arg{{Name: "clock", Short: "0"}}
	termArgs  = []engine.Arg{
		{Name: "t1", Title: "term 1", Short: "1", N: 1},
		{Name: "t2", Title: "term 2", Short: "2", N: 2},
		{Name: "t3", Title: "term 3", Short: "3", N: 3},
	}
)

// The kinds of command: those of an administrator, those of the ReplicationManager, and all.
var (
	reconcileArgs = []engine.Arg{
		{Name: "reconcile", Title: "reconcile", Short: "r", N: int8(datanode.Reconcile)},
		{Name: "reconcile-d4", Title: "reconcile with d4", Short: "r4", N: int8(datanode.ReconcileD4)},
	}
	managerArgs = []engine.Arg{
		{Name: "ec", Title: "reconstruct", Short: "e", N: int8(datanode.EC)},
		{Name: "replication-d2", Title: "replicate to d2", Short: "p2", N: int8(datanode.ReplicationD2)},
		{Name: "replication-d3", Title: "replicate to d3", Short: "p3", N: int8(datanode.ReplicationD3)},
	}
	kindArgs = slices.Concat(reconcileArgs, managerArgs)
)

func containerArgs() []engine.Arg {
	var all []engine.Arg
	for i := 1; i <= maxContainers; i++ {
		all = append(all, engine.Arg{Name: fmt.Sprintf("c%d", i), Short: fmt.Sprint(i), N: int8(i)})
	}
	return all
}

// argProduct returns every way to choose one argument from each list.
func argProduct(lists ...[]engine.Arg) [][]engine.Arg {
	all := [][]engine.Arg{nil}
	for _, list := range lists {
		var longer [][]engine.Arg
		for _, args := range all {
			for _, a := range list {
				longer = append(longer, append(args[:len(args):len(args)], a))
			}
		}
		all = longer
	}
	return all
}

// signature says how many of the arguments datanode, container, kind and term an action has.
type signature int8

const (
	upToNode signature = iota
	upToKind
	upToTerm
)

// absent returns the Absent function of an action. If the setup lacks an argument of an event, such as its datanode,
// that function says so. Otherwise it returns why, which may be empty.
func (m *model) absent(args signature, why string) func(engine.At) string {
	return func(at engine.At) string {
		switch container, kind, term := taskOf(at); {
		case int(at[0]) >= m.nodeCount:
			return fmt.Sprintf("there is no d%d with datanodes=%d", numberOf(at[0]), m.nodeCount)
		case args == upToNode:
			return why
		case int(container) > m.containerCount:
			return fmt.Sprintf("there is no c%d with containers=%d", container, m.containerCount)
		case !m.allowsKind(kind):
			return fmt.Sprintf("SCM sends no such command with kinds=%s", m.setup.Get("kinds"))
		case numberOf(at[0]) == 2 && kind == datanode.ReplicationD2:
			return "d2 does not replicate to itself"
		case args == upToTerm:
			return cmp.Or(m.whyNoTerm(term), why)
		}
		return why
	}
}

// whyNoTerm returns why the setup lacks a term, or "" if it has it.
func (m *model) whyNoTerm(term int8) string {
	if int(term) > m.termCount {
		return fmt.Sprintf("there is no term %d with terms=%d", term, m.termCount)
	}
	return ""
}
