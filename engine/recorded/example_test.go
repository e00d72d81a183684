package recorded_test

import (
	"fmt"
	"log"

	"interleave/engine"
	"interleave/engine/recorded"
)

// This example opens a counterexample that TLC has printed. The result is a scenario, so the engine
// replays the file's run as it would replay a run of a model.
func ExampleOpen() {
	const output = `Error: Invariant OneLeader is violated.
Error: The behavior up to this point is:
State 1: <Initial predicate>
/\ role = (n1 :> "follower" @@ n2 :> "follower")

State 2: <Elect(n1) line 9, col 3 to line 10, col 40 of module Election>
/\ role = (n1 :> "leader" @@ n2 :> "follower")

State 3: <Elect(n2) line 9, col 3 to line 10, col 40 of module Election>
/\ role = (n1 :> "leader" @@ n2 :> "leader")

4 states generated, 4 distinct states found, 1 states left on queue.
`
	scenario, err := recorded.Open([]recorded.File{{Name: "Election.out", Content: []byte(output)}})
	if err != nil {
		log.Fatal(err)
	}

	trace := engine.Replay(scenario.Default().Machine(), scenario.Run)
	for n := 1; n <= trace.Len(); n++ {
		fmt.Printf("%d. %s\n", n, trace.Words(n).Sentence)
		for _, change := range trace.Changes(n) {
			fmt.Printf("   %s: %s → %s\n", change.Key, change.Before, change.After)
		}
		for _, verdict := range trace.Breaks(n) {
			fmt.Println("   violation:", verdict.Reason)
		}
	}
	// Output:
	// 1. Elect(n1)
	//    n1/role: follower → leader
	// 2. Elect(n2)
	//    n2/role: follower → leader
	//    violation: Invariant OneLeader is violated in step 2
}
