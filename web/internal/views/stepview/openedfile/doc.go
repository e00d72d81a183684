// Package openedfile makes what the step page adds for a trace, a log or a state graph: the filters above the variables,
// the box of a step's changes, and the list of steps.
//
// Begin with [New]. variables.go filters the variables.
package openedfile
