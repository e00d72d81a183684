package homeview

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/address"
	"interleave/engine/sentences"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
	"interleave/web/internal/urls"
)

// firstWalkthrough returns the first primer of the course, or its first walkthrough about a bug.
func (h *Handler) firstWalkthrough(isPrimer bool) (first walkthrough.CoursePart, ok bool) {
	i := slices.IndexFunc(h.course, func(l walkthrough.CoursePart) bool { return l.IsPrimer == isPrimer })
	if i < 0 {
		return first, false
	}
	return h.course[i], true
}

// writeFragment makes the script of a step page open the editor of notes.
const writeFragment = "#write"

// editorLink returns a link that opens the editor of notes at the start of the first report's run. ok is false if
// there is no report.
func (h *Handler) editorLink() (link page.NavLink, ok bool) {
	if len(h.Catalog.Reports) == 0 {
		return link, false
	}
	s := h.Catalog.Reports[0]
	return page.NavLink{Label: "Start with " + s.Issue, Href: h.Href(urls.FirstRun(h.URLs, s)) + writeFragment}, true
}

// classOption is a walkthrough or a report with which a class can begin.
type classOption struct{ title, note, link string }

// teachableWalkthroughs returns the lectures, the course in its order, and then the reports without a walkthrough.
func (h *Handler) teachableWalkthroughs() []classOption {
	var all []classOption
	for _, l := range urls.Lectures(h.URLs) {
		var issues []string
		for _, sc := range l.Bugs {
			issues = append(issues, sc.Issue)
		}
		note := strings.Join(issues, ", ") + " · " + lengthInWords(len(l.Stops), l.Minutes())
		all = append(all, classOption{"Lecture: " + l.Title, note, l.Stops[0].At.String()})
	}
	for _, l := range h.course {
		sc := l.First.Scenario
		t := classOption{"Primer: " + l.Title, describeLength(l), l.First.String()}
		if !l.IsPrimer {
			t.title = fmt.Sprintf("%d. %s", l.Number, sc.Title)
			t.note = sc.Issue + " · " + t.note
		}
		if l.Topic != "" {
			t.note = sentences.Capitalize(l.Topic) + " · " + t.note
		}
		all = append(all, t)
	}
	for _, sc := range h.Catalog.Reports {
		if !slices.ContainsFunc(h.course, func(l walkthrough.CoursePart) bool { return l.First.Scenario == sc && !l.IsPrimer }) {
			all = append(all, classOption{sc.Title, sc.Issue + " · no walkthrough", address.Of(sc, sc.Default(), nil).String()})
		}
	}
	return all
}

// describeLength returns words such as "8 chapters, 21 minutes". The chapters for maintainers do not count.
func describeLength(l walkthrough.CoursePart) string {
	chapters := 0
	minutes := 0
	for i, about := range l.Abouts {
		if !about.Maintainers {
			chapters++
			minutes += l.Minutes[i]
		}
	}
	return lengthInWords(chapters, minutes)
}

func lengthInWords(chapters, minutes int) string {
	return sentences.Count(chapters, "chapter", "chapters") + ", " + sentences.Count(minutes, "minute", "minutes")
}
