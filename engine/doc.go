// Package engine defines the models of Interleave and replays runs of them.
//
// # A first model
//
// An author uses these names, in this order:
//
//  1. [Model] has the state, and [Action] is a kind of event. [Each] lists an action's parameters.
//  2. [Recorder] takes the log lines and messages of an event.
//  3. [Always] and [Eventually] declare what must hold, and [Because] says why it does not.
//  4. [View] shows a state, and [Compile] turns the model into a [Machine].
//  5. [Switch] offers the unpatched and the patched version, and [Setup.Is] tells which one is chosen.
//  6. [Scenario] describes the bug report, and has a [Preset] for each example run.
//  7. [Replay] applies a run's events, and returns a [Trace].
//
// The example of [Replay] is such a model. For nodes that send messages, package
// [interleave/scenarios/kit/cluster] writes the Model, the View and the Machine.
//
// # Later
//
//   - More about the report: [System], [Option], [NamedSetup], [Setup.Get] and [Ending].
//   - More properties and parameters: [AlwaysEventually], [Reachable] and [Pairs].
//   - The commands of stories: [Scenario.Play].
//
// The other names serve the search, the pages and the commands. Package [interleave/engine/explore] runs a search,
// and package [interleave/engine/analysis] judges a run.
//
// To read the source, begin with scenario.go, setup.go, machine.go and trace.go. The package is pure: no clock,
// randomness, goroutine, input, output or map order affects a result.
package engine

//check:race Goroutines share a machine.
