// Command outside has the commands of viz for a model of its own.
package main

import (
	"context"
	"fmt"
	"os"

	"interleave/cmd/viz/cli"
	"interleave/engine"
	"interleave/scenarios/kit"
)

func main() {
	os.Exit(cli.Main(context.Background(), scenarios, os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}

func scenarios() []*engine.Scenario {
	return []*engine.Scenario{kit.Ready(engine.Scenario{
		ID: "mutex", Issue: "Mutex", Revision: 1, Draft: true,
		Title:      "Two clients hold one lock",
		Area:       "Locks",
		URL:        "https://example.org/mutex",
		Impact:     "Their writes interleave.",
		Mechanic:   "The lock does not look for another holder.",
		LeavesOut:  []string{"Releasing the lock."},
		Presets:    []engine.Preset{{Name: "report", Headline: "exclusive", Events: "a1.a2", Title: "both take the lock"}},
		Components: []engine.Component{{Key: "lock", Title: "lock"}},
		Build:      build,
	})}
}

type state struct{ holds [2]bool }

func build(engine.Setup) engine.Machine {
	return engine.Compile(engine.Model[state]{
		Actions: []engine.Action[state]{{
			Name: "acquire", Key: "a", Group: engine.GroupClient, Label: "{0} takes the lock",
			Each:   engine.Each(kit.Replicas("c", 2)),
			Unless: func(*state, engine.At) engine.Reason { return engine.Reason{} },
			Do:     func(s *state, at engine.At, _ *engine.Recorder) { s.holds[at[0]] = true },
		}},
		Properties: []engine.Property[state]{engine.Always("exclusive", "At most one holder", func(s *state) engine.Reason {
			if s.holds[0] && s.holds[1] {
				return engine.Because("both hold the lock")
			}
			return engine.Reason{}
		})},
		View: func(s *state, _ engine.Tallies) engine.View {
			cells := []engine.Cell{{Key: "holders", Label: "holders", Value: fmt.Sprint(s.holds)}}
			return engine.View{Panels: []engine.Panel{{Key: "lock", Kind: "lock", Title: "lock", Tables: []engine.Table{{Cells: cells}}}}}
		},
	})
}
