// Package patch says what a report's patch does: which failures it fixes, leaves, adds or makes worse. Check, Report,
// the cards, Run's banner, pictures, comments and the terminal only print its [Result], so they cannot disagree.
// docs/reference.md states the rules.
//
// A report's answer.txt only says what to search and to replay: see package [interleave/engine/patchspec]. Begin with [Of].
// Then each of these methods adds to the one before, and costs more:
//
//   - [Plan.JudgeRows] compares the patch with the unpatched version.
//   - [Plan.Judge] adds the findings, with their evidence.
//   - [Plan.Compare] adds the follow-ups and the other fixes, and a run for each failure.
//   - [Plan.Points] checks the evidence for each statement of the author.
//
// None of them starts a search.
package patch
