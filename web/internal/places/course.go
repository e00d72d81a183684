package places

import (
	"slices"

	"interleave/engine"
	"interleave/engine/walk"
)

// BugChallenge returns the challenge with which a lesson ends: its task, or else the first in which
// an order of events breaks a rule.
func BugChallenge(s *engine.Scenario) (engine.Posed, bool) {
	if task, ok := firstChallenge(s, func(c engine.Posed) bool { return c.IsTask() && c.Solution != "" }); ok {
		return task, true
	}
	return firstChallenge(s, func(c engine.Posed) bool { return !c.Mends() && c.Solution != "" })
}

// PatchChallenge returns the challenge that follows it: to try the same with the patch.
func PatchChallenge(s *engine.Scenario) (engine.Posed, bool) {
	if task, ok := firstChallenge(s, func(c engine.Posed) bool { return c.IsTask() && c.Solution == "" }); ok {
		return task, true
	}
	patched, _ := s.Named("patched")
	return firstChallenge(s, func(c engine.Posed) bool { return !c.Mends() && c.Setup == patched })
}

func firstChallenge(s *engine.Scenario, matches func(engine.Posed) bool) (engine.Posed, bool) {
	for _, c := range s.Challenges {
		if posed, _ := s.Challenge(c.Name); matches(posed) {
			return posed, true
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

// NextBug returns the URL that plays the report after s, or the first one after the last. It returns ""
// if there is no other.
func NextBug(p *Places, s *engine.Scenario) string {
	i := slices.Index(p.reports, s)
	for _, next := range slices.Concat(p.reports[i+1:], p.reports[:max(0, i)]) {
		if url := p.Watch(next); url != "" {
			return url
		}
	}
	return ""
}
