// Package engine defines the models of Interleave and replays runs of them.
//
// A [Scenario] describes a bug report. A [Setup] picks a version for each of its components, and
// builds a [Machine], which is a transition system over comparable states. [Replay] applies a
// [Schedule] of events to a machine and returns a [Trace], with the state and the verdicts of each
// step. To read the package, follow that order: scenario.go, setup.go, machine.go, trace.go.
// The example of [Replay], in example_test.go, is a whole model with its replay.
//
// [Space] stores the states of a search. Package [interleave/engine/explore] runs the search, and
// package [interleave/engine/analysis] judges a run.
//
// The package is pure: no clock, randomness, goroutine, input, output or map order affects a result.
//
// # For the author of a model
//
// Package [interleave/scenarios/kit/cluster] builds a model of nodes and messages. Apart from that
// package, an author needs only the names below. The others serve the search, the pages and the commands.
//
//   - The report: [Scenario], [System], [Switch], [Option], [NamedSetup], [Preset] and [Ending].
//   - What a setup has chosen: [Setup.Is] and [Setup.Get].
//   - Properties: [Always], [Eventually], [AlwaysEventually], [Reachable] and [Because].
//   - Log lines and messages: [Recorder].
//   - A model without that package: [Model], [Action], [Each], [Pairs], [View] and [Compile].
//   - The commands of stories: [Scenario.Play].
package engine
