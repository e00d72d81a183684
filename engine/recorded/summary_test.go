package recorded_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/export"
)

// perReplica returns a function from the replicas r1 to rN, as TLC prints it.
func perReplica(n int, valueOf func(replica int) any) string {
	return "(" + repeat(n, " @@ ", func(i int) string { return fmt.Sprintf("r%d :> %v", i+1, valueOf(i+1)) }) + ")"
}

// lastReplicaDown returns a trace whose only step changes the clock of every replica. No two clocks are equal.
func lastReplicaDown(n int) string {
	state := func(time int) string {
		clocks := perReplica(n, func(r int) any { return 100*time + r })
		up := perReplica(n, func(r int) any { return min(1, n-r) })
		others := repeat(8, "", func(i int) string { return fmt.Sprintf("; v%d = %s", i, perReplica(n, func(int) any { return 0 })) })
		return "clock = " + clocks + "; up = " + up + others
	}
	return tlcTrace(": "+state(0), "Tick: "+state(1))
}

func TestTableKeepsTheReplicaThatDiffers(t *testing.T) {
	for _, c := range []struct {
		name, input, want string
		omitted           int
	}{
		{name: "the seventh", input: "misread/seventh-replica.out", want: "dn7", omitted: 1},
		{name: "all change and all differ", input: lastReplicaDown(9), want: "r9", omitted: 3},
		{name: "it has no node", input: lastReplicaDown(30), want: "r30", omitted: 24},
	} {
		run := replayed(openInput(t, c.input))
		table := sceneAt(t, run, run.Len()).Comparison()
		if !slices.Contains(table.Processes, c.want) || len(table.Omitted) != c.omitted || slices.Contains(table.Omitted, c.want) {
			t.Errorf("%s: the table has %v and omits %v, want %s and %d", c.name, table.Processes, table.Omitted, c.want, c.omitted)
		}
	}
}

func TestPagesNameNamelessSteps(t *testing.T) {
	const roles = `role = (a :> "up" @@ b :> "up"); `
	for _, c := range []struct{ name, input, want string }{
		{
			name: "by a change", input: "misread/nameless-steps.out",
			want: "s2: role → voted | s3: role → voted | s4: role → voted | s1: role → leader | clock → 1 | s5: role → leader",
		},
		{
			name: "by a message",
			input: tlcTrace(
				": "+roles+"msgs = {}",
				"Next: "+roles+`msgs = {[type |-> "Vote", from |-> a, to |-> b]}`,
				`Next: role = (a :> "up" @@ b :> "voted"); msgs = {}`,
			),
			want: "a sends Vote to b | b receives Vote from a",
		},
		{
			name: "by a message that nobody receives", input: "misread/action-groups.out",
			want: "MCWrite(a) | a sends Push to b | Push from a to b removed from msgs | " +
				"a sends Push to b | b receives Push from a | a receives Ack from b",
		},
		{
			name:  "not by a counter of steps",
			input: tlcTrace(": n = 0; s = {}", "Next: n = 1; s = {3}", "Next: n = 2; s = {}", "Next: n = 3; s = {}"),
			want:  "3 added to s | 3 removed from s | n → 3",
		},
		{
			name:  "by all members that a set gains or loses",
			input: tlcTrace(": s = {}", "Next: s = {1, 2}", "Next: s = {2, 3, 4, 5}", "Next: s = {}"),
			want:  "1 and 2 added to s | 3 members added to s | 4 members removed from s",
		},
		{name: "without a change", input: tlcTrace(": x = 0", "Next: x = 0"), want: "nothing changes"},
		{name: "with its arguments", input: tlcTrace(": x = 0", "Next(7): x = 1"), want: "x → 1 · Next(7)"},
		{name: "in a sequence", input: tlcTrace(": q = <<>>", "Next: q = <<3>>", "Next: q = <<>>"), want: "q[1] → 3 | q[1] removed"},
		{name: "among named steps", input: tlcTrace(": x = 0", "Step: x = 1", "Reset: x = 0", "Next: x = 2"), want: "Step | Reset | x → 2"},
		{
			name:  "by a group of the model",
			input: tlcTrace(": x = 0", "MCNextAsync: x = 1", "MCWrite: x = 2", "MCNextRound(a): x = 3"),
			want:  "x → 1 | MCWrite | x → 3 · MCNextRound(a)",
		},
		{
			name:  "by a group at several places",
			input: strings.Replace(tlcTrace(": x = 0", "NextAsync: x = 1", "NextAsync: x = 2"), "line 1, col 1 to line 1", "line 7, col 1 to line 7", 1),
			want:  "x → 1 | x → 2",
		},
		{name: "not an action at one place", input: tlcTrace(": x = 0", "NextRound: x = 1", "NextRound: x = 2"), want: "NextRound | NextRound"},
		{
			name:  "not another action at several places",
			input: strings.Replace(tlcTrace(": x = 0", "Receive: x = 1", "Receive: x = 2"), "line 1, col 1 to line 1", "line 7, col 1 to line 7", 1),
			want:  "Receive | Receive",
		},
	} {
		run := replayed(openInput(t, c.input))
		if got := repeat(run.Len(), " | ", func(i int) string { return run.Words(i + 1).Sentence }); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestExportsNameStepsAsPagesDo(t *testing.T) {
	s := opened(t, "misread/nameless-steps.out")
	for _, f := range export.Formats() {
		content := exported(t, f.Name, s)
		got := strings.Contains(content, "s2: role")
		if want := f.Name != "itf" && f.Name != "repro"; got != want { // other tools and tests need the file's names
			t.Errorf("%s has the made-up name: %t, want %t", f.Name, got, want)
		}
	}
}

func TestPagesNameEdgesOfAGroup(t *testing.T) {
	s := openText(t, `strict digraph DiskGraph {
subgraph cluster_graph {
1 [label="x = 0",style = filled]
1 -> 2 [label="MCNextAsync"];
2 [label="x = 1"];
1 -> 3 [label="NextRound"];
3 [label="x = 2"];
}
}`)
	can, _ := engine.Replay(s.Default().Machine(), nil).Next(0)
	got := repeat(len(can), " | ", func(i int) string { return can[i].Words.Sentence })
	if want := "x → 1 | NextRound"; got != want {
		t.Errorf("the edges are called %q, want %q", got, want)
	}
}

func TestPagesNameNamelessEdges(t *testing.T) {
	run := engine.Replay(openText(t, `strict digraph DiskGraph {
1 [label="/\\ x = 0",style = filled]
1 -> 2 [label="Next"];
2 [label="/\\ x = 1"];
1 -> 3 [label="Next"];
3 [label="/\\ x = 2"];
}`).Default().Machine(), nil)
	next, _ := run.Next(0)
	got := repeat(len(next), " | ", func(i int) string { return next[i].Words.Sentence })
	if want := "x → 1 | x → 2"; got != want {
		t.Errorf("the events are %q, want %q", got, want)
	}
}
