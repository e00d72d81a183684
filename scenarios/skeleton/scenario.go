// Package skeleton is a model of DRAFT-0. It begins as an example: a primary copies a write to a
// backup, which loses it in a crash. Replace one part at a time. The rules are in state.go,
// actions.go and invariants.go.
package skeleton

import (
	"embed"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

//go:embed stories
var files embed.FS

// glossary explains the terms that the diagram and a walkthrough use.
var glossary = []engine.Term{
	{Name: "Acknowledgement", Means: "The answer with which a replica promises to keep a write."},
	{Name: "Buffer", Means: "The memory in which a write waits for the flush; a crash empties it."},
}

// Scenario returns the report.
func Scenario() *engine.Scenario {
	return kit.Report(files, engine.Scenario{
		ID: "draft-0", Issue: "DRAFT-0", Revision: 1, Draft: true,
		System:   engine.System{Name: "Some system"}.WithTerms(glossary...),
		Area:     "Replication",
		Title:    "A replica loses an acknowledged write",
		Impact:   "Say here in one sentence what the bug does to a user.",
		Mechanic: "Say here in two or three sentences how it comes about.",

		Components: append(kit.ComponentsOf(replicas), engine.Component{Key: "client", Title: "client"}),
		// A version changes a mechanism of the code. It never just turns the bug off.
		Switches: kit.Versions(replicas,
			engine.Option{Key: "shipped", Title: "unpatched", Note: "a write is acknowledged as soon as it is in the buffer"},
			engine.Option{Key: "flush-first", Title: "flush first", Note: "a write is acknowledged only when it is on disk"}),
		// A setting bounds how often its fault happens in a run. Package cluster also has Duplicates and Reorders.
		Settings: []engine.Switch{cluster.Crashes(1, 0, 2), cluster.Losses(0, 1)},
		Setups: []engine.NamedSetup{
			{Name: "shipped"},
			{Name: "patched", Set: "n*=flush-first"},
			{Name: "no-crash", Set: "crashes=0"},
		},
		Presets:   presets,
		Build:     buildMachine,
		LeavesOut: []string{"List here what the model does not have, one sentence each. Readers need it to judge the results."},
	})
}

// buildMachine compiles the model of a setup. Package cluster adds the events that receive and lose
// messages, and those that crash and restart nodes.
func buildMachine(setup engine.Setup) engine.Machine {
	return cluster.Spec[replica, message, client]{
		Nodes:    replicas,
		Steps:    withWording(newModel(setup).steps()),
		Receive:  receive,
		Survives: keepOnCrash,
		Rules:    properties(),
		Show:     showReplica,
		Outside:  []cluster.Outside[replica, message, client]{{Key: "client", Show: showClient}},
		Differs:  compareReplicas,
		Timeline: timeline,
	}.Compile(setup)
}
