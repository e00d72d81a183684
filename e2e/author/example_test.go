//go:build long

package author_test

import (
	"context"
	"fmt"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

type (
	node struct {
		hasResponse bool
		balance     int8
	}
	shared struct{}

	state = cluster.State[node, message, shared]
	turn  = cluster.Turn[node, message, shared]
	step  = cluster.Step[node, message, shared]
)

type message int8

const (
	request message = iota
	response
)

func (m message) String() string { return [...]string{"request", "response"}[m] }

var nodes = kit.Replicas("n", 2)

func scenario() *engine.Scenario {
	return kit.Ready(engine.Scenario{
		ID: "retry", Issue: "RETRY-1", Draft: true,
		Title:    "A retried deposit counts twice",
		Settings: []engine.Switch{cluster.Losses(1, 0)},
		Build:    build,
		Presets: []engine.Preset{
			{Name: "report", Title: "a lost response makes n2 credit a deposit twice", Headline: "once"},
		},
		EventKinds: []engine.EventKind{
			{Actions: []string{"send", "receive"}, Idle: "receive", Splits: true},
		},
	})
}

func build(setup engine.Setup) engine.Machine {
	return cluster.Spec[node, message, shared]{
		Nodes: nodes,
		Steps: []step{{
			Name: "send", Key: "s", Label: "{0} sends a deposit", On: nodes[:1],
			Unless: func(t turn) string {
				return kit.Only(t.Me.hasResponse || t.IsTalkingTo(1), "it needs no retry")
			},
			Do: func(t turn) { t.Send(1, request) },
		}},
		Receive: func(t turn, from int8, m message) {
			switch m {
			case request:
				t.Me.balance++
				t.Send(from, response)
			case response:
				t.Me.hasResponse = true
			}
		},
		Timeline: engine.Timeline[state]{
			KeyEvent: func(t engine.Transition[state]) engine.KeyEvent {
				receiver := t.At[0] // At[1] is the sender
				before, after := t.Before.Node(receiver), t.After.Node(receiver)
				if t.Action == "receive" && after.balance > before.balance {
					return engine.KeyEvent{Name: "Credits deposit"}
				}
				return engine.KeyEvent{}
			},
		},
		Rules: []engine.Property[state]{engine.Always("once", "A deposit counts once", countsOnce)},
		Show:  func(t turn, c *cluster.Card) { c.Value("balance", "Balance", t.Me.balance) },
	}.Compile(setup)
}

func countsOnce(s *state) engine.Reason {
	return kit.Require(s.Node(1).balance <= 1, "n2 has credited the deposit twice @ n2/balance")
}

// n1 retries a deposit until it has the response. If the first response is lost, n2 credits the deposit twice.
// docs/adding-a-scenario.md quotes this model.
func Example() {
	s := scenario()
	m := s.Default().Machine()
	found, _ := explore.Search(context.Background(), m, explore.Options{}).Answer("once")
	run := engine.Replay(m, found.Schedule)
	for n := 1; n <= run.Len(); n++ {
		fmt.Printf("%s [%s]\n", run.Words(n).Sentence, run.KeyEvent(n).Name)
	}
	fmt.Println(found.Reason)
	fmt.Println("oversights:", s.Oversights())
	// Output:
	// n1 sends a deposit []
	// n2 receives “request” from n1 [Credits deposit]
	// “response” from n2 to n1 is lost []
	// n1 sends a deposit []
	// n2 receives “request” from n1 [Credits deposit]
	// n2 has credited the deposit twice
	// oversights: []
}
