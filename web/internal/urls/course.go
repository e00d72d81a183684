package urls

import (
	"slices"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
)

// BugChallenge returns the challenge with which a walkthrough ends. That is the scenario's task, or else the
// first challenge in which an order of events violates a property. Only challenges with a solution count.
func BugChallenge(s *engine.Scenario) (engine.ParsedChallenge, bool) {
	if task, ok := firstChallenge(s, func(c engine.ParsedChallenge) bool { return c.IsTask() && c.Solution != "" }); ok {
		return task, true
	}
	return firstChallenge(s, func(c engine.ParsedChallenge) bool { return !c.Mends() && c.Solution != "" })
}

// PatchChallenge returns the challenge that follows [BugChallenge]: to try the same with the patch.
func PatchChallenge(s *engine.Scenario) (engine.ParsedChallenge, bool) {
	if task, ok := firstChallenge(s, func(c engine.ParsedChallenge) bool { return c.IsTask() && c.Solution == "" }); ok {
		return task, true
	}
	patched, _ := s.Named("patched")
	return firstChallenge(s, func(c engine.ParsedChallenge) bool { return !c.Mends() && c.Setup == patched })
}

func firstChallenge(s *engine.Scenario, matches func(engine.ParsedChallenge) bool) (engine.ParsedChallenge, bool) {
	for _, c := range s.Challenges {
		if parsed, _ := s.Challenge(c.Name); matches(parsed) {
			return parsed, true
		}
	}
	return engine.ParsedChallenge{}, false
}

// ClosingChallenge returns the challenge to which the last chapter of the walkthrough about s leads. That is
// [BugChallenge] if it is a task. Otherwise [FirstTask] takes its place, if there is one.
func ClosingChallenge(p *URLs, s *engine.Scenario) (c engine.ParsedChallenge, ok bool) {
	c, ok = BugChallenge(s)
	if first, hasFirst := FirstTask(p, s); hasFirst && !c.IsTask() {
		return first, true
	}
	return c, ok
}

// LinkAfterWalkthrough returns the link to the next walkthrough after the one about s. After the last walkthrough,
// it leads to the list of all. It is the zero link if s has no walkthrough, or if the course has no other.
func LinkAfterWalkthrough(p *URLs, s *engine.Scenario) page.NavLink {
	i := slices.IndexFunc(p.course, func(l walkthrough.CoursePart) bool { return l.First.Scenario == s && !l.IsPrimer })
	if i < 0 || len(p.course) == 1 {
		return page.NavLink{}
	}
	if i+1 == len(p.course) {
		return page.NavLink{Label: "All walkthroughs", Href: p.Path(WalkthroughsPath)}
	}
	return page.NavLink{Label: "Next walkthrough", Href: p.Path(p.course[i+1].First.String())}
}

// NextBug returns the URL that plays the report after s. After the last report it wraps around to the first.
// It returns "" if there is no other report to play.
func NextBug(p *URLs, s *engine.Scenario) string {
	i := slices.Index(p.reports, s)
	for _, next := range slices.Concat(p.reports[i+1:], p.reports[:max(0, i)]) {
		if url := p.Watch(next); url != "" {
			return url
		}
	}
	return ""
}

// WalkthroughsPath is the route of the list of walkthroughs.
const WalkthroughsPath = "/lessons"

// pinnedParts says in which part of Ozone the bug of a report happens.
var pinnedParts = map[string]string{
	"hdds-17458": page.OzoneManagers,
	"hdds-17579": page.OzoneManagers,
	"hdds-16832": page.OzoneManagers,
	"hdds-16804": page.Datanodes,
	"hdds-16810": page.Datanodes,
}

// Course returns the [walkthrough.Course] of the reports. Callers must not modify it.
func Course(p *URLs) []walkthrough.CoursePart { return p.course }

// MapPins returns the walkthroughs of the course that are on the map of Ozone, in their order.
func MapPins(p *URLs) (pins []page.MapPin) {
	for _, l := range p.course {
		sc := l.First.Scenario
		if part, ok := pinnedParts[sc.ID]; ok && !l.IsPrimer {
			link := page.NavLink{Label: sc.Title, Href: p.Path(l.First.String())}
			pins = append(pins, page.MapPin{NavLink: link, ID: sc.ID, Part: part, Number: l.Number})
		}
	}
	return pins
}

// WalkthroughsLink returns the link from a walkthrough to the list of all walkthroughs. If the walkthrough has a pin on
// the map of Ozone, the link marks that pin.
func WalkthroughsLink(p *URLs, l walkthrough.CoursePart) page.NavLink {
	if id := l.First.Scenario.ID; pinnedParts[id] != "" && !l.IsPrimer {
		return page.NavLink{Label: "Map of Ozone and all walkthroughs", Href: p.Path(WalkthroughsPath) + "#" + id}
	}
	return page.NavLink{Label: "All walkthroughs", Href: p.Path(WalkthroughsPath)}
}
