package storyview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/systems"
	"interleave/engine/walk"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// primerPath follows that of a scenario in the address of its primer's worksheet.
const primerPath = "/primer"

// primerLabel stands where other walkthroughs have the key of their report.
const primerLabel = "Primer"

// courseIndex returns the position of the walkthrough in the course. It is -1 for one that was
// built at run time.
func (l lesson) courseIndex() int {
	return slices.IndexFunc(l.Course, func(c walk.Lesson) bool { return c.First.Scenario == l.at.Scenario && c.Title == l.whole.Title })
}

// nextLesson returns the lesson that follows this one, if there is one.
func (l lesson) nextLesson() (next walk.Lesson, ok bool) {
	if i := l.courseIndex(); i >= 0 && i+1 < len(l.Course) {
		return l.Course[i+1], true
	}
	return next, false
}

// offeredPrimer returns the primer that the opening chapter of a lesson offers, if it does.
func (l lesson) offeredPrimer() (primer walk.Lesson, ok bool) {
	if l.i > 0 || l.Asks() || l.whole.IsPrimer || l.courseIndex() < 0 {
		return primer, false
	}
	system := systems.Of(l.at.Scenario).Name
	i := slices.IndexFunc(l.Course, func(c walk.Lesson) bool { return c.IsPrimer && systems.Of(c.First.Scenario).Name == system })
	if i < 0 {
		return primer, false
	}
	return l.Course[i], true
}

// practiceURL returns the start of the run with which the main part ends.
func (l lesson) practiceURL() string {
	last := l.version.Chapters[max(0, l.version.Main()-1)]
	return l.Places.Href(last.Shown.At.At(0))
}

// task returns the challenge with which the lesson ends. A primer has no bug to cause.
func (l lesson) task() (c engine.Posed, ok bool) {
	c, ok = places.BugChallenge(l.at.Scenario)
	return c, ok && !l.whole.IsPrimer && !l.isShared()
}

// onward returns where the main button leads after the last chapter.
func (l lesson) onward() page.NavLink {
	if c, ok := l.task(); ok {
		return page.NavLink{Label: "Cause the bug", Href: l.Places.Href(address.Playing(l.at.Scenario, c))}
	}
	if next, ok := l.nextLesson(); ok {
		return page.NavLink{Label: "Next lesson", Href: l.url(next.First)}
	}
	return page.NavLink{Label: "Try it yourself", Href: l.practiceURL()}
}

// exitLinks returns the links that follow the last chapter, besides that of the main button.
func (l lesson) exitLinks() []page.NavLink {
	var ways []page.NavLink
	if l.at.Short {
		ways = append(ways, l.otherVersionLink())
	}
	if next, hasNext := l.nextLesson(); hasNext && l.onward().Href != l.url(next.First) {
		ways = append(ways, page.NavLink{Label: "Skip to the next lesson", Href: l.url(next.First)})
	}
	return append(ways, page.NavLink{Label: "All reports", Href: l.Places.Path("/")})
}

// handoutURLs returns the addresses of the worksheet and the speaker's notes of a walkthrough.
func (v View) handoutURLs(at address.Chapter, whole *walk.Walk) (worksheet, notes string) {
	if whole.IsPrimer {
		worksheet = v.Places.Path("/s/" + at.Scenario.ID + primerPath)
		return worksheet, worksheet + "/notes"
	}
	return v.Places.Path(address.Whole(at.Scenario)), v.Places.Notes(at.Scenario)
}

// notesURL returns the address of the speaker's notes on the chapter.
func (l lesson) notesURL() string {
	_, notes := l.handoutURLs(l.at, l.whole)
	return notes + "#" + l.Name
}
