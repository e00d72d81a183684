// Package challenges makes what the step page shows in a challenge: its top bar, the goal, the hints and the score. It
// also makes the list of a report's challenges.
//
// Begin with [New].
package challenges
