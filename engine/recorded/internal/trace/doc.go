// Package trace holds a recorded run in the form that the readers, the guess and the drawing share. It knows no file
// format, and decides nothing about processes.
//
// Begin with [Trace]. [Trace.Successor] follows its steps, [Trace.VarsAt] returns a state, and [Trace.ChangesBetween]
// says what a step changes. A log keeps its values in a [Journal], which these methods hide. [PairMembers] looks
// inside a changed value.
//
// The package also has two things on which those three must agree:
//
//   - the names that files usually give to the fields of a message, such as [SenderFields], and [MessageLabel]
//   - how a value is shortened, by [SummarizeValue] and [ShortenApart]
package trace
