package places

import (
	"slices"

	"interleave/engine"
	"interleave/engine/walk"
)

// BugChallenge returns the challenge with which a lesson ends: the first in which an order of
// events breaks a rule.
func BugChallenge(s *engine.Scenario) (engine.Posed, bool) {
	i := slices.IndexFunc(s.Challenges, func(c engine.Challenge) bool { return !c.Mends() && c.Solution != "" })
	if i < 0 {
		return engine.Posed{}, false
	}
	return s.Challenge(s.Challenges[i].Name)
}

// PatchChallenge returns the challenge that follows it: to try the same with the patch.
func PatchChallenge(s *engine.Scenario) (engine.Posed, bool) {
	if patched, ok := s.Named("patched"); ok {
		for _, c := range s.Challenges {
			if posed, _ := s.Challenge(c.Name); !c.Mends() && posed.Setup == patched {
				return posed, true
			}
		}
	}
	return engine.Posed{}, false
}

// NextLesson returns the URL of the lesson after that of a scenario, or "" if there is none.
func NextLesson(p *Places, s *engine.Scenario) string {
	i := slices.IndexFunc(p.course, func(l walk.Lesson) bool { return l.First.Scenario == s && !l.IsPrimer })
	if i < 0 || i+1 == len(p.course) {
		return ""
	}
	return p.Path(p.course[i+1].First.String())
}
