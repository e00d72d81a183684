package cluster_test

import (
	"context"
	"fmt"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// A bank credits each deposit that it receives. That goes wrong once the network may copy a message.
func Example() {
	type (
		node struct {
			hasSent bool
			balance int8
		}
		amount = int8
		state  = cluster.State[node, amount, struct{}]
		turn   = cluster.Turn[node, amount, struct{}]
	)
	nodes := kit.Replicas("n", 2)
	spec := cluster.Spec[node, amount, struct{}]{
		Nodes: nodes,
		Steps: []cluster.Step[node, amount, struct{}]{{
			Name: "deposit", Key: "p", Label: "{0} sends a deposit", On: nodes[:1],
			Unless: func(t turn) string { return kit.Only(t.Me.hasSent, "it has sent its deposit") },
			Do:     func(t turn) { t.Me.hasSent = true; t.Send(1, 10) },
		}},
		Receive: func(t turn, _ int8, a amount) {
			t.Me.balance += a
			t.Say("now has {0}", t.Me.balance)
		},
		Rules: []engine.Property[state]{engine.Always("once", "A deposit counts once", func(s *state) engine.Reason {
			return kit.Require(s.Node(1).balance <= 10, "n2 has credited too much @ n2/balance")
		})},
		Show: func(t turn, c *cluster.Card) { c.Value("balance", "Balance", t.Me.balance) },
	}
	bank := kit.Ready(engine.Scenario{
		ID: "bank", Issue: "bank", Title: "A deposit counts twice", Area: "Accounts", Components: kit.ComponentsOf(nodes),
		Settings: []engine.Switch{cluster.Duplicates(1, 0)},
		Build:    spec.Compile,
	})

	m := bank.Default().Machine()
	found, _ := explore.Search(context.Background(), m, explore.Options{}).Answer("once")
	run := engine.Replay(m, found.Schedule)
	for n := 1; n <= run.Len(); n++ {
		fmt.Println(run.Event(n).Code, run.Words(n).Sentence)
	}
	fmt.Println(found.Reason)
	// Output:
	// p1 n1 sends a deposit
	// u2-1 “10” from n1 to n2 is duplicated
	// d2-1 n2 receives “10” from n1, and now has 10
	// d2-1 n2 receives “10” from n1, and now has 20
	// n2 has credited too much
}

func ExampleList() {
	var a, b cluster.List[int8, [3]int8]
	a.Add(7)
	a.Add(8)
	a.Truncate(1)
	b.Add(7)
	fmt.Println(a, a == b, a.Last(), a.At(2))
	// Output: 7 true 7 0
}

func ExampleSet() {
	type vote struct{ ballot, voter int8 }
	var a, b cluster.Set[vote, [4]vote]
	a.Add(vote{2, 0})
	a.Add(vote{1, 1})
	b.Add(vote{1, 1})
	b.Add(vote{2, 0})
	b.Add(vote{1, 1})
	fmt.Println(a, a == b)
	// Output: {1 1}, {2 0} true
}
