// Package steprun replays and judges the run that a step page shows, and decides where Next leads. It draws no part of
// the screen itself: each part reads a [Run].
//
// Begin with [Inputs.Run]. kind.go lists what each kind of page offers, and [NextStep] has the rule for Next.
//
// The comments here and in the parts use these words:
//
//   - The tail is the steps that the system takes by itself after the last event of a run.
//   - An extended run is a run with its tail and the outcome of each step. A result has the extended run and all
//     other analysis of one address.
//   - An outlook says whether the failure can still happen after a step.
//   - A preset is a run that the report provides. A reader's own run is one that they have built by hand.
//   - The diagram shows the nodes and their values.
package steprun
