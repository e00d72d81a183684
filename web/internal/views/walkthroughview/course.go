package walkthroughview

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/systems"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// primerPath is appended to the path of a scenario to give the URL of its primer's worksheet.
const primerPath = "/primer"

// courseIndex returns the position of the walkthrough in the course. It is -1 for one that was
// built at run time, and in a lecture.
func (l shownChapter) courseIndex() int {
	if l.lecture != nil {
		return -1
	}
	return slices.IndexFunc(l.Course, func(c walkthrough.CoursePart) bool {
		return c.First.Scenario == l.at.Scenario && c.Title == l.whole.Title
	})
}

// isListedInCourse reports whether the list of walkthroughs has the chapter's walkthrough or lecture.
func (l shownChapter) isListedInCourse() bool { return l.lecture != nil || l.courseIndex() >= 0 }

// ozoneMap renders a map of Ozone's components, with a pin for each bug of the lecture, or else of the course.
func (l shownChapter) ozoneMap() templ.Component {
	if l.lecture != nil {
		return page.OzoneMap(places.LecturePins(l.Places, l.lecture))
	}
	return page.OzoneMap(places.MapPins(l.Places))
}

// courseLink returns the link to the list of walkthroughs, or to the start page if this is none of them.
func (l shownChapter) courseLink() page.NavLink {
	if i := l.courseIndex(); i >= 0 {
		return places.WalkthroughsLink(l.Places, l.Course[i])
	}
	if l.lecture != nil {
		return page.NavLink{Label: "All walkthroughs", Href: l.Places.Path(places.WalkthroughsPath)}
	}
	return page.NavLink{Label: "All reports", Href: l.Places.Path("/")}
}

// nextWalkthrough returns the walkthrough that follows this one, if there is one.
func (l shownChapter) nextWalkthrough() (next walkthrough.CoursePart, ok bool) {
	if i := l.courseIndex(); i >= 0 && i+1 < len(l.Course) {
		return l.Course[i+1], true
	}
	return next, false
}

// offeredPrimer returns the primer that the first chapter of a walkthrough recommends, or false if there
// is none.
func (l shownChapter) offeredPrimer() (primer walkthrough.CoursePart, ok bool) {
	_, hasPrevious := l.previousChapter()
	if hasPrevious || l.Asks() || l.whole.IsPrimer || !l.isListedInCourse() {
		return primer, false
	}
	system := systems.Of(l.at.Scenario).Name
	i := slices.IndexFunc(l.Course, func(c walkthrough.CoursePart) bool { return c.IsPrimer && systems.Of(c.First.Scenario).Name == system })
	if i < 0 {
		return primer, false
	}
	return l.Course[i], true
}

// practiceURL returns the URL of step 0 of the run that the last main chapter shows.
func (l shownChapter) practiceURL() string {
	last := l.whole.Chapters[max(0, l.whole.Main()-1)]
	return l.Places.Href(last.Shown.At.At(0))
}

// closingChallenge returns the challenge with which the walkthrough ends. ok is false if there is none,
// as in a primer or in a reader's notes.
func (l shownChapter) closingChallenge() (c engine.Posed, ok bool) {
	c, ok = places.ClosingChallenge(l.Places, l.at.Scenario)
	return c, ok && !l.whole.IsPrimer && !l.isReaderNote()
}

// linkAfterLastChapter returns the link of the main button after the last chapter: to the
// challenge, the next walkthrough or the step page.
func (l shownChapter) linkAfterLastChapter() page.NavLink {
	if c, ok := l.closingChallenge(); ok {
		return page.NavLink{Label: challengeLabel(c), Href: l.Places.Href(address.Playing(l.at.Scenario, c))}
	}
	if next, ok := l.nextWalkthrough(); ok {
		return page.NavLink{Label: "Next walkthrough", Href: l.addressURL(next.First)}
	}
	return page.NavLink{Label: "Start your own run", Href: l.practiceURL()}
}

// challengeLabel returns the words of the link to the challenge with which a walkthrough ends.
func challengeLabel(c engine.Posed) string {
	if places.IsTask(c) {
		return "Try it yourself"
	}
	return "Try a challenge"
}

// exitLinks returns the other links that the last chapter offers beside its main button.
func (l shownChapter) exitLinks() []page.NavLink {
	var links []page.NavLink
	if next, hasNext := l.nextWalkthrough(); hasNext && l.linkAfterLastChapter().Href != l.addressURL(next.First) {
		links = append(links, page.NavLink{Label: "Skip to the next walkthrough", Href: l.addressURL(next.First)})
	}
	all := l.courseLink()
	if l.courseIndex() >= 0 {
		all.Label = "All walkthroughs" // the footer has no room to name the map
	}
	return append(links, all)
}

// handoutURLs returns the addresses of the worksheet and the speaker's notes that have the chapter. A lecture has notes
// of its own. Its bugs have the worksheets of their walkthroughs, and its own chapters have none.
func (l shownChapter) handoutURLs() (worksheet, notes string) {
	s := l.at.Scenario
	if l.whole.IsPrimer {
		worksheet = l.Places.Path("/s/" + s.ID + primerPath)
		return worksheet, worksheet + "/notes"
	}
	if !l.whole.IsLecture {
		worksheet = l.Places.Path(address.WalkthroughPath(s))
	}
	if l.lecture != nil {
		return worksheet, l.Places.Path(places.LectureNotesPath(l.lecture))
	}
	return worksheet, l.Places.Notes(s)
}

// notesURL returns the address of the speaker's notes on the chapter.
func (l shownChapter) notesURL() string {
	_, notes := l.handoutURLs()
	return notes + "#" + l.anchor()
}
