package explore_test

import (
	"context"
	"fmt"

	"interleave/engine"
	"interleave/engine/explore"
)

// Two threads increment a counter without a lock: each reads it, and then writes the value plus one.
// The search tries every interleaving, and finds a shortest one that loses an update.
func ExampleSearch() {
	type thread struct {
		value               int8 // what it has read
		hasRead, hasWritten bool
	}
	type state struct {
		counter int8
		threads [2]thread
	}

	// Each action has one event for each thread. Its functions get the thread's N as at[0].
	threads := engine.Each([]engine.Arg{
		{Name: "t1", Short: "1", N: 0},
		{Name: "t2", Short: "2", N: 1},
	})
	read := engine.Action[state]{
		Name: "read", Key: "r", Each: threads,
		Unless: func(s *state, at engine.At) engine.Reason {
			if s.threads[at[0]].hasRead {
				return engine.Because("it has already read the counter")
			}
			return engine.Reason{}
		},
		Do: func(s *state, at engine.At, _ *engine.Recorder) {
			t := &s.threads[at[0]]
			t.value = s.counter
			t.hasRead = true
		},
	}
	write := engine.Action[state]{
		Name: "write", Key: "w", Each: threads,
		Unless: func(s *state, at engine.At) engine.Reason {
			t := s.threads[at[0]]
			if !t.hasRead || t.hasWritten {
				return engine.Because("it has nothing to write")
			}
			return engine.Reason{}
		},
		Do: func(s *state, at engine.At, _ *engine.Recorder) {
			t := &s.threads[at[0]]
			s.counter = t.value + 1
			t.hasWritten = true
		},
	}
	noLostUpdate := engine.Always("no-lost-update", "Both increments count", func(s *state) engine.Reason {
		isDone := s.threads[0].hasWritten && s.threads[1].hasWritten
		if isDone && s.counter != 2 {
			return engine.Because("the counter is {0} after two increments", int(s.counter))
		}
		return engine.Reason{}
	})
	machine := engine.Compile(engine.Model[state]{
		Actions:    []engine.Action[state]{read, write},
		Properties: []engine.Property[state]{noLostUpdate},
	})

	result := explore.Search(context.Background(), machine, explore.Options{})

	fmt.Println("states:", result.States)
	fmt.Println("complete:", result.Complete)
	for _, answer := range result.Answers {
		fmt.Printf("%s is %s: %s\n", answer.Name, answer.Verdict.Word(), answer.Reason)
		fmt.Println("counterexample:", answer.Schedule)
	}
	// Output:
	// states: 13
	// complete: true
	// no-lost-update is violated: the counter is 1 after two increments
	// counterexample: [read:t1 read:t2 write:t1 write:t2]
}
