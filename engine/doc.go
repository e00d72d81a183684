// Package engine has the words and the stepping of Interleave: a scenario is a
// transition system written as data, a state is a comparable value, and
// everything that is shown is recomputed from a setup and a schedule.
//
// Everything here is pure: no clock, randomness, goroutine, input, output or
// map order reaches a result.
//
// # For the author of a model
//
// Package [interleave/scenarios/kit/cluster] builds a model of nodes and messages. Beside it, an
// author needs only these names. The others serve the search, the pages and the commands.
//
//   - The report: [Scenario], [System], [Switch], [Option], [NamedSetup], [Preset] and [Ending].
//   - What a setup has chosen: [Setup.Is] and [Setup.Get].
//   - Rules: [Always], [Eventually], [AlwaysEventually], [Reachable] and [Because].
//   - Log lines and messages: [Recorder].
//   - A model without that package: [Model], [Action], [Each], [Pairs], [View] and [Compile].
//   - The commands of stories: [Scenario.Play].
package engine
