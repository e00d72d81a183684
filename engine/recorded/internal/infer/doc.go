// Package infer guesses what a trace does not say: its processes, its messages, and the variable that names its steps.
// All outputs use one guess, so they agree. The documentation of package recorded has the rules.
//
// [Guess] is the entry point, and returns a [Topology]. [Topology.InterpretStep] says who takes a step, and what happens to
// messages in it. [Topology.FindNameSources] finds the names of steps. The topology also offers settings with which a
// reader corrects it, and [Topology.Corrected] applies them. [StableProcessSet] is the simpler guess by which events are
// numbered, which must never change.
//
// The name of a file begins with what it guesses: process_, message_ or step_. revision.go says which cells earlier
// releases had, which scripts and notes rely on.
package infer
