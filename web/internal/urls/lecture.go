package urls

import (
	"slices"

	"interleave/engine/address"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
)

// AllLectures returns the [walkthrough.Lectures] of the reports. Callers must not modify them.
func AllLectures(p *URLs) []*walkthrough.Lecture { return p.lectures }

// Lectures returns the lectures that can be taught, which are those without a mistake. Its first call may play them.
func Lectures(p *URLs) []*walkthrough.Lecture {
	return slices.DeleteFunc(slices.Clone(p.lectures), func(l *walkthrough.Lecture) bool { return l.Check() != nil })
}

// IsInLecture reports whether the lecture that an address names teaches its chapter, or has led to it as a part of a primer.
func IsInLecture(p *URLs, at address.Chapter) bool {
	l, i := walkthrough.FindStop(p.lectures, at)
	if l == nil || l.Mistake != nil {
		return false
	}
	return i >= 0 || walkthrough.InPrimer(at)
}

// LectureLink returns the link that ends a side trip from a chapter of a lecture.
func LectureLink(p *URLs, left address.Chapter) page.NavLink {
	return page.NavLink{Label: "Back to the lecture", Href: p.Path(left.String())}
}

// LectureWorksheetPath returns the route of the worksheet of a lecture.
func LectureWorksheetPath(l *walkthrough.Lecture) string {
	return "/s/" + l.Host.ID + "/worksheet/" + l.Name
}

// LectureNotesPath returns the route of the speaker's notes on a lecture.
func LectureNotesPath(l *walkthrough.Lecture) string { return "/s/" + l.Host.ID + "/notes/" + l.Name }

// LecturePins returns the bugs of a lecture that are on the map of Ozone. Each pin leads to where its bug begins.
func LecturePins(p *URLs, l *walkthrough.Lecture) (pins []page.MapPin) {
	for i, sc := range l.Bugs {
		first := slices.IndexFunc(l.Stops, func(s walkthrough.Stop) bool { return s.Bug == i+1 })
		link := page.NavLink{Label: sc.Title, Href: p.Path(l.Stops[first].At.String())}
		pins = append(pins, page.MapPin{NavLink: link, ID: sc.ID, Part: pinnedParts[sc.ID], Number: i + 1})
	}
	return pins
}
