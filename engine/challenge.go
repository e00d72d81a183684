package engine

import "fmt"

// Challenge is something that is found by playing: a schedule that breaks a property,
// that none does, or the components that must change for a schedule to do no harm.
type Challenge struct {
	Name   string    // in its address, "stale-read"; it does not tell the answer
	Goal   string    // what to bring about, in a sentence
	Allows string    // what may happen from outside, in a sentence
	Setup  string    // in the words that Scenario.Setup reads
	Hints  [3]string // each tells more than the one before

	// Property is the one to be broken, and Solution a shortest schedule that does, codes
	// joined by dots. Without one no schedule of any length does, and to say so is right.
	Property, Solution string

	// Events is a schedule that breaks something, to be made harmless: as few components as
	// can be are given another version. Solution then has the words that Scenario.Setup
	// reads, and Completes is the property that must be met in the end.
	Events, Completes string
}

// Mends reports whether components are to be changed, and no schedule to be found.
func (c Challenge) Mends() bool { return c.Events != "" }

// Posed is a challenge as it begins.
type Posed struct {
	Challenge
	Setup  Setup
	Events Schedule // of one that Mends
	Number int      // from 1, in the scenario's order
}

// Challenge finds a challenge by its name.
func (s *Scenario) Challenge(name string) (Posed, bool) {
	p, ok := s.ready.challenges[name]
	return p, ok
}

// pose reads the scenario's challenges.
func (s *Scenario) pose() (map[string]Posed, error) {
	all := map[string]Posed{}
	var kept []Challenge
	for _, c := range s.Challenges {
		switch o, err := s.open(c.Setup, c.Events); {
		case err == nil:
			kept = append(kept, c)
			all[c.Name] = Posed{c, o.setup, o.schedule, len(kept)}
		case s.Draft:
			s.warn("challenge "+c.Name, err)
		default:
			return nil, fmt.Errorf("%s, challenge %s: %w", s.ID, c.Name, err)
		}
	}
	s.Challenges = kept
	return all, nil
}
