package storyview

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/systems"
	"interleave/engine/walk"
	"interleave/web/internal/page"
)

// lesson is a chapter at an address.
type lesson struct {
	View
	walk.Chapter
	whole, version *walk.Walk // all chapters, and those of the version that somebody reads
	i              int        // position in the version
	at             address.Chapter
	isPrinted      bool
}

func (v View) newLesson(whole *walk.Walk, at address.Chapter) lesson {
	version := whole.Version(at.Short)
	i, _ := walk.Find(version.Abouts(), at)
	return lesson{View: v, Chapter: version.Chapters[i], whole: whole, version: version, i: i, at: at}
}

// Resolve finds the chapter that an address means. The result has its name. It has an answer or
// a step only if the chapter has that, which may have changed since the address was made. note
// says that an older link leads to another chapter than it did. ok is false for an unknown
// name.
func Resolve(at address.Chapter, whole *walk.Walk) (to address.Chapter, note string, ok bool) {
	version := whole.Version(at.Short)
	i, exact := walk.Find(version.Abouts(), at)
	if i < 0 && at.Short { // it is in the long version alone
		at.Short = false
		return Resolve(at, whole)
	}
	if i < 0 {
		return at, "", false
	}
	if !exact {
		note = fmt.Sprintf("This link is for chapter %d of an older walkthrough, so you see the nearest one.", at.N)
	}
	at.N, at.Name, at.Short = 0, version.Chapters[i].Name, at.Short && version != whole
	l := lesson{Chapter: version.Chapters[i], version: version, i: i, at: at}
	if l.asksOnlyOrder() { // an older link may answer a question that stood beside the orders
		if l.at.Guess != ownOrder || l.at.Answer == "" {
			l.at.Guess = ""
		}
		if l.at.Answer != "" && !walk.IsDetourKey(l.at.Answer) {
			l.at.Answer = address.Revealed
		}
	} else if l.isDone() {
		l.at.Guess = "" // the form of the turn sends it along
	}
	if !l.exists() {
		l.at = l.end()
	}
	if !l.exists() {
		l.at = at.Plain()
	}
	return l.at, note, true
}

// exists reports whether the chapter has the answer, the guess and the step of its address.
func (l lesson) exists() bool {
	isOffered := func(key string) bool {
		return l.Ask != nil && slices.ContainsFunc(l.Ask.Choices, func(c walk.Choice) bool { return c.Key == key })
	}
	switch at, w := l.at, l.way(); {
	case at.Way && (at.Step < w.from || at.Step >= w.to):
		return false
	case at.Guess == ownOrder:
		return l.asksOnlyOrder() && l.hasPlayedOrder()
	case at.Guess != "":
		return l.Move != nil && (at.Answer == "" && !at.Way || l.detour() != nil) && isOffered(at.Guess)
	case l.detour() != nil:
		return true
	case at.Answer == address.Revealed:
		return l.Waits()
	default:
		return at.Answer == "" || isOffered(at.Answer)
	}
}

// isDone reports whether the reader has had the chapter's turn: its question and its move.
func (l lesson) isDone() bool { return l.Waits() && l.at.Answer != "" && l.detour() == nil }

// isOpen reports whether the reader's turn is still to come.
func (l lesson) isOpen() bool { return l.Waits() && l.at.Answer == "" }

// isWatching reports whether the steps that the reader has chosen are still playing. Their result is
// told afterwards.
func (l lesson) isWatching() bool { return l.Waits() && l.at.Answer != "" && l.at.Way }

// narration returns the text that stands above the stage.
func (l lesson) narration() string {
	if l.isWatching() {
		return l.render(l.Before.Text, l.Before)
	}
	return l.render(l.part().Text, l.part())
}

// canMove reports whether the stage waits for the reader.
func (l lesson) canMove() bool { return l.isOpen() && !l.at.Way }

// part returns the part of the chapter that the page shows.
func (l lesson) part() walk.Part {
	switch d := l.detour(); {
	case d != nil && d.Text == "":
		part := d.Part
		part.Text = l.Before.Text
		return part
	case d != nil:
		return d.Part
	case l.isDone():
		return l.Shown
	}
	return l.First()
}

// position returns the number of the chapter, and how many there are. Chapters for maintainers
// count by themselves.
func (l lesson) position() (n, of int) {
	main := l.version.Main()
	if l.Maintainers {
		return l.i + 1 - main, len(l.version.Chapters) - main
	}
	return l.i + 1, main
}

// positionLabel says where the chapter is: "Chapter 7 of 9".
func (l lesson) positionLabel() string {
	n, of := l.position()
	if l.Maintainers {
		return fmt.Sprintf("For maintainers, %d of %d", n, of)
	}
	return fmt.Sprintf("Chapter %d of %d", n, of)
}

func (l lesson) url(at address.Chapter) string { return l.Places.Path(at.String()) }

// addressOf returns the address of another chapter of the same version.
func (l lesson) addressOf(c walk.Chapter) address.Chapter {
	return address.Chapter{Scenario: l.at.Scenario, Name: c.Name, Short: l.at.Short, Text: l.at.Text}
}

func (l lesson) href(c walk.Chapter) string { return l.url(l.addressOf(c)) }

// chosen returns the address after a choice: its outcome, or else the move that shows it.
func (l lesson) chosen(key string) address.Chapter {
	at := l.at.Plain()
	if l.Move != nil {
		at.Guess = key
	} else {
		at.Answer = key
	}
	return at
}

// next returns where the main button leads, and its label. It never passes the reader's turn
// unseen. ok is false after the last chapter.
func (l lesson) next() (at address.Chapter, label string, ok bool) {
	switch {
	case l.Waits() && l.at.Way:
		return l.end(), "Next", true
	case l.isOnRival():
		return l.moved(), "Try the other", true
	case l.isOpen(), l.detour() != nil:
		return l.moved(), "Show me", true
	case l.isEnd():
		return at, "", false
	}
	return l.addressOf(l.version.Chapters[l.i+1]), "Next", true
}

// otherVersionLink leads to the other version, the long or the short one: to the same chapter if that has
// it. It is empty if there is one version.
func (l lesson) otherVersionLink() page.NavLink {
	short := l.whole.Version(true)
	at := address.Chapter{Scenario: l.at.Scenario, Name: l.Name, Short: !l.at.Short}
	switch {
	case short == l.whole:
		return page.NavLink{}
	case l.at.Short:
		return page.NavLink{Label: fmt.Sprintf("All %d chapters", l.whole.Main()), Href: l.Places.Path(at.String())}
	case !l.Short:
		at.Name = short.Chapters[0].Name
	}
	return page.NavLink{Label: fmt.Sprintf("Short version: %d chapters", len(short.Chapters)), Href: l.Places.Path(at.String())}
}

// isEnd reports whether readers may stop after the chapter.
func (l lesson) isEnd() bool { return l.Summary || l.i == len(l.version.Chapters)-1 }

// terms returns the words of the glossary that the chapter uses, each once.
func (l lesson) terms() (all []engine.Term) {
	text := l.Before.Text + l.Shown.Text
	if l.Move != nil {
		text += l.Move.Text
	}
	if l.Ask != nil {
		text += l.Ask.Text
		for _, o := range l.Ask.Choices {
			text += o.Text + o.Why
		}
	}
	for _, mark := range placeholders.FindAllStringSubmatch(text, -1) {
		name, _, _ := strings.Cut(mark[2], "|")
		if t, ok := systems.Of(l.at.Scenario).Term(name); ok && !slices.Contains(all, t) {
			all = append(all, t)
		}
	}
	return all
}

// menuLinks returns the links of the menu.
func (l lesson) menuLinks() []page.NavLink {
	href, _ := l.handoutURLs(l.at, l.whole)
	worksheet := page.NavLink{Label: "Worksheet to print", Href: href}
	if other := l.otherVersionLink(); other.Href != "" {
		return []page.NavLink{other, worksheet}
	}
	return []page.NavLink{worksheet}
}
