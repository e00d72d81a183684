package engine_test

import (
	"fmt"

	"interleave/engine"
)

// This example models a server that acknowledges a write before it has flushed it. It replays two
// orders of the same events, and only one of them loses the write.
func ExampleReplay() {
	// A state is a comparable value, without pointers, slices or maps.
	type state struct{ acknowledged, inMemory, onDisk bool }

	// An action has one event for each node, such as "write:s1".
	servers := engine.Each([]engine.Arg{{Name: "s1", Short: "1"}})

	// Its guard, Unless, says why the event cannot happen. Do is its effect.
	write := engine.Action[state]{
		Name: "write", Key: "w", Each: servers,
		Unless: func(s *state, _ engine.At) engine.Reason {
			if s.acknowledged {
				return engine.Because("the client writes only once")
			}
			return engine.Reason{}
		},
		Do: func(s *state, _ engine.At, _ *engine.Recorder) {
			s.inMemory = true
			s.acknowledged = true
		},
	}
	flush := engine.Action[state]{
		Name: "flush", Key: "f", Each: servers,
		Unless: func(s *state, _ engine.At) engine.Reason {
			if !s.inMemory {
				return engine.Because("there is nothing to flush")
			}
			return engine.Reason{}
		},
		Do: func(s *state, _ engine.At, _ *engine.Recorder) { s.onDisk = true },
	}
	crash := engine.Action[state]{
		Name: "crash", Key: "x", Each: servers,
		Unless: func(*state, engine.At) engine.Reason { return engine.Reason{} },
		Do:     func(s *state, _ engine.At, _ *engine.Recorder) { s.inMemory = false },
	}

	durable := engine.Always("durable", "An acknowledged write is never lost", func(s *state) engine.Reason {
		if s.acknowledged && !s.inMemory && !s.onDisk {
			return engine.Because("the write is neither in memory nor on disk")
		}
		return engine.Reason{}
	})

	machine := engine.Compile(engine.Model[state]{
		Actions:    []engine.Action[state]{write, flush, crash},
		Properties: []engine.Property[state]{durable},
	})

	for _, schedule := range []engine.Schedule{
		{"write:s1", "flush:s1", "crash:s1"},
		{"write:s1", "crash:s1", "flush:s1"},
	} {
		fmt.Println(schedule)
		trace := engine.Replay(machine, schedule)
		for n := 1; n <= trace.Len(); n++ {
			step := trace.Steps[n]
			fmt.Printf("%d. %s %+v\n", n, trace.Event(n).Action, step.State)
			if !step.Happened() {
				fmt.Println("   skipped:", step.Reason)
			}
			for _, verdict := range trace.Breaks(n) {
				fmt.Println("   violation:", verdict.Reason)
			}
		}
	}
	// Output:
	// [write:s1 flush:s1 crash:s1]
	// 1. write {acknowledged:true inMemory:true onDisk:false}
	// 2. flush {acknowledged:true inMemory:true onDisk:true}
	// 3. crash {acknowledged:true inMemory:false onDisk:true}
	// [write:s1 crash:s1 flush:s1]
	// 1. write {acknowledged:true inMemory:true onDisk:false}
	// 2. crash {acknowledged:true inMemory:false onDisk:false}
	//    violation: the write is neither in memory nor on disk
	// 3. flush {acknowledged:true inMemory:false onDisk:false}
	//    skipped: there is nothing to flush
}
