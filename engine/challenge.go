package engine

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
)

// Challenge is a task for the reader. It has one of three goals: to find a schedule that violates a
// property, to realize that no schedule does, or to pick the components that need another version
// for a given schedule to end without a failure.
type Challenge struct {
	Name   string    // its name in links, such as "stale-read"; it must not give away the answer
	Goal   string    // what the reader must achieve, in a sentence
	Allows string    // which faults and other outside events may happen, in a sentence
	Setup  string    // text for [Scenario.Setup]
	Hints  [3]string // each tells more than the one before

	// Property names the property to violate. Solution is a shortest schedule that violates it, as event codes
	// joined by dots. If Solution is empty, no schedule does, and saying so solves the task.
	Property, Solution string

	// Events, if set, is a schedule that violates a property. The reader must prevent that failure by
	// changing the version of as few components as possible. Solution is then text for
	// [Scenario.Setup], and Completes is the property that must be met at the end.
	Events, Completes string

	// Buttons, if set, makes the challenge a task with which the walkthrough ends. It lists the only events that
	// the reader may choose, as patterns of their codes. Each word is one button. Events that are never
	// possible together may share a button: "a1 s1/f1 rp3-*" has three buttons, and s1 shares the second with
	// f1.
	Buttons string
	// Start has the first events of the walkthrough's run, which have already happened when the task begins.
	// Solution continues from there.
	Start string
	// While lists the values that cells must have when Property is violated: "a/last=4 c/last=9". If it begins
	// with "then", the cells may also get these values at a later step.
	While string
}

// IsTask reports whether the challenge is one of the two tasks that end a walkthrough. The first task is to cause
// the bug, and the second is to try the same with the patch.
func (c Challenge) IsTask() bool { return c.Buttons != "" }

// Button returns the index of the word in c.Buttons that matches an event's code, or -1.
func (c Challenge) Button(code string) int {
	return slices.IndexFunc(strings.Fields(c.Buttons), func(button string) bool {
		return slices.ContainsFunc(strings.Split(button, "/"), func(pattern string) bool {
			matches, _ := path.Match(pattern, code) // a malformed pattern matches nothing
			return matches
		})
	})
}

// Mends reports whether the challenge is to make a given schedule harmless by changing the versions
// of components. Otherwise it is to find a schedule that violates a property.
func (c Challenge) Mends() bool { return c.Events != "" }

// ParsedChallenge is a challenge with its setup and events parsed.
type ParsedChallenge struct {
	Challenge
	Setup  Setup
	Events Schedule // the schedule to make harmless, if [Challenge.Mends], or else the events of Start
	Number int      // its position in Scenario.Challenges, from 1; 0 for the task named FirstTaskName
}

// Challenge returns the challenge with the given name, and whether it exists. The name may be
// [FirstTaskName].
func (s *Scenario) Challenge(name string) (ParsedChallenge, bool) {
	p, ok := s.ready.challenges[name]
	return p, ok
}

// parseChallenges parses s.Challenges and returns them by name. One that does not parse is an error,
// except in a draft, which removes it from s.Challenges and adds a warning.
func (s *Scenario) parseChallenges() (map[string]ParsedChallenge, error) {
	all := map[string]ParsedChallenge{}
	var kept []Challenge
	for _, c := range s.Challenges {
		switch parsed, err := s.parseRun(c.Setup, cmp.Or(c.Events, c.Start)); {
		case err == nil:
			kept = append(kept, c)
			all[c.Name] = ParsedChallenge{c, parsed.setup, parsed.schedule, len(kept)}
		case s.Draft:
			s.warnOfDroppedRun("challenge "+c.Name, err)
		default:
			return nil, fmt.Errorf("%s, challenge %s: %w", s.ID, c.Name, err)
		}
	}
	s.Challenges = kept
	return all, s.addFirstTask(all)
}

// Question is something that a reader may want to know about a report: "Can om1 lose the
// bucket while om2 keeps it?"
type Question struct {
	Words string // the question, as a person asks it
	Ask   string // its conditions, as package ask reads them: "om1/bucket/b=absent om2/bucket/b=present"
	Setup string // text for [Scenario.Setup]; empty means the default setup
}
