package walkthroughview

import (
	"cmp"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/systems"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
	"interleave/web/internal/urls"
)

// primerPath is appended to the path of a scenario to give the URL of its primer's worksheet.
const primerPath = "/primer"

// courseIndex returns the position of the walkthrough in the course. It is -1 for one that was
// built at run time, and in a lecture.
func (ch shownChapter) courseIndex() int {
	if ch.lecture != nil {
		return -1
	}
	return slices.IndexFunc(ch.Course, func(c walkthrough.CoursePart) bool {
		return c.First.Scenario == ch.addr.Scenario && c.Title == ch.whole.Title
	})
}

// isListedInCourse reports whether the list of walkthroughs has the chapter's walkthrough or lecture.
func (ch shownChapter) isListedInCourse() bool { return ch.lecture != nil || ch.courseIndex() >= 0 }

// ozoneMap renders a map of Ozone's components, with a pin for each bug of the lecture, or else of the course.
func (ch shownChapter) ozoneMap() templ.Component {
	if lecture := cmp.Or(ch.lecture, ch.leftLecture); lecture != nil {
		return page.OzoneMap(urls.LecturePins(ch.URLs, lecture))
	}
	return page.OzoneMap(urls.MapPins(ch.URLs))
}

// courseLink returns the link to the list of walkthroughs, or to the start page if this is none of them.
func (ch shownChapter) courseLink() page.NavLink {
	if i := ch.courseIndex(); i >= 0 {
		return urls.WalkthroughsLink(ch.URLs, ch.Course[i])
	}
	if ch.lecture != nil {
		return page.NavLink{Label: "All walkthroughs", Href: ch.URLs.Path(urls.WalkthroughsPath)}
	}
	return page.NavLink{Label: "All reports", Href: ch.URLs.Path("/")}
}

// nextWalkthrough returns the walkthrough that follows this one, if there is one.
func (ch shownChapter) nextWalkthrough() (next walkthrough.CoursePart, ok bool) {
	if ch.leftLecture != nil {
		return next, false
	}
	if i := ch.courseIndex(); i >= 0 && i+1 < len(ch.Course) {
		return ch.Course[i+1], true
	}
	return next, false
}

// offeredPrimer returns the beginning of the primer that the first chapter of a walkthrough or a lecture
// recommends, or false if there is none.
func (ch shownChapter) offeredPrimer() (primer address.Chapter, ok bool) {
	_, hasPrevious := ch.previousChapter()
	if hasPrevious || ch.Asks() || ch.whole.IsPrimer || !ch.isListedInCourse() {
		return primer, false
	}
	system := systems.Of(ch.addr.Scenario).Name
	i := slices.IndexFunc(ch.Course, func(c walkthrough.CoursePart) bool { return c.IsPrimer && systems.Of(c.First.Scenario).Name == system })
	if i < 0 {
		return primer, false
	}
	primer = ch.Course[i].First
	primer.Lecture = ch.addr.Lecture
	return primer, true
}

// practiceURL returns the URL of step 0 of the run that the last main chapter shows.
func (ch shownChapter) practiceURL() string {
	last := ch.whole.Chapters[max(0, ch.whole.Main()-1)]
	return ch.URLs.Href(ch.fromLecture(last.Shown.Address.AtStep(0)))
}

// fromLecture adds the way back to an address, if the chapter is in a lecture.
func (ch shownChapter) fromLecture(a address.Address) address.Address { return a.From(ch.stop().At) }

// closingChallenge returns the challenge with which the walkthrough ends. ok is false if there is none,
// as in a primer or in a reader's notes.
func (ch shownChapter) closingChallenge() (c engine.ParsedChallenge, ok bool) {
	c, ok = urls.ClosingChallenge(ch.URLs, ch.addr.Scenario)
	return c, ok && !ch.whole.IsPrimer && !ch.isReaderNote()
}

// linkAfterLastChapter returns the link of the main button after the last chapter: to the
// challenge, the lecture that has led here, the next walkthrough or the step page.
func (ch shownChapter) linkAfterLastChapter() page.NavLink {
	if c, ok := ch.closingChallenge(); ok {
		return page.NavLink{Label: challengeLabel(c), Href: ch.URLs.Href(ch.fromLecture(address.Playing(ch.addr.Scenario, c)))}
	}
	if back, ok := ch.linkToLeftLecture(); ok {
		return back
	}
	if next, ok := ch.nextWalkthrough(); ok {
		return page.NavLink{Label: "Next walkthrough", Href: ch.addressURL(next.First)}
	}
	return page.NavLink{Label: "Start your own run", Href: ch.practiceURL()}
}

// challengeLabel returns the words of the link to the challenge with which a walkthrough ends.
func challengeLabel(c engine.ParsedChallenge) string {
	if urls.IsTask(c) {
		return "Try it yourself"
	}
	return "Try a challenge"
}

// exitLinks returns the other links that the last chapter offers beside its main button.
func (ch shownChapter) exitLinks() []page.NavLink {
	var links []page.NavLink
	if next, hasNext := ch.nextWalkthrough(); hasNext && ch.linkAfterLastChapter().Href != ch.addressURL(next.First) {
		links = append(links, page.NavLink{Label: "Skip to the next walkthrough", Href: ch.addressURL(next.First)})
	}
	all := ch.courseLink()
	if ch.courseIndex() >= 0 {
		all.Label = "All walkthroughs" // the footer has no room to name the map
	}
	return append(links, all)
}

// handoutURLs returns the addresses of the worksheet and the speaker's notes that have the chapter.
func (ch shownChapter) handoutURLs() (worksheet, notes string) {
	s := ch.addr.Scenario
	if ch.whole.IsPrimer {
		worksheet = ch.URLs.Path("/s/" + s.ID + primerPath)
		return worksheet, worksheet + "/notes"
	}
	if ch.lecture != nil {
		return ch.URLs.Path(urls.LectureWorksheetPath(ch.lecture)), ch.URLs.Path(urls.LectureNotesPath(ch.lecture))
	}
	return ch.URLs.Path(address.WalkthroughPath(s)), ch.URLs.Notes(s)
}

// notesURL returns the address of the speaker's notes on the chapter.
func (ch shownChapter) notesURL() string {
	_, notes := ch.handoutURLs()
	return notes + "#" + ch.anchor()
}
