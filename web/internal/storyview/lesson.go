package storyview

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/address"
	"interleave/engine/ozone/terms"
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
	if l := (lesson{Chapter: version.Chapters[i], version: version, i: i, at: at}); !l.exists() {
		at = at.Plain()
	}
	return at, note, true
}

// exists reports whether the chapter has the answer or the step of its address.
func (l lesson) exists() bool {
	switch {
	case l.at.Way:
		first, last := l.leadInSteps(l.i)
		return first <= l.at.Step && l.at.Step < last
	case l.at.Answer == "":
		return true
	case l.Ask == nil || l.at.Answer == address.Revealed:
		return l.Ask != nil
	}
	_, ok := l.Ask.Choose(l.at.Answer)
	return ok
}

// awaitsAnswer reports whether the chapter waits for an answer.
func (l lesson) awaitsAnswer() bool { return l.Ask != nil && l.at.Answer == "" }

func (l lesson) isAnswered() bool { return l.Ask != nil && l.at.Answer != "" }

// part returns the part of the chapter that the page shows.
func (l lesson) part() walk.Part {
	if l.isAnswered() {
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

// leadInSteps returns the first of the steps that lead to a chapter from the one before it, and the
// step with which the chapter begins. They are equal if it shows another run, or goes back.
func (l lesson) leadInSteps(i int) (first, last int) {
	to := l.version.Chapters[i].First()
	last = to.At.Step
	if i == 0 {
		return last, last
	}
	step, fresh, back := to.Since(l.version.Chapters[i-1].Shown)
	if fresh || back || step == last {
		return last, last
	}
	return step + 1, last
}

// href returns the address of another chapter of the same version.
func (l lesson) href(c walk.Chapter) string {
	return l.Places.Path(address.Chapter{Scenario: l.at.Scenario, Name: c.Name, Short: l.at.Short}.String())
}

// nextStepURL returns the address of the next step on the way, or of the chapter.
func (l lesson) nextStepURL() string {
	next := l.at.On(l.at.Step + 1)
	if _, last := l.leadInSteps(l.i); next.Step == last {
		next = l.at.Plain()
	}
	return l.Places.Path(next.String())
}

// answerURL returns the address that answers the question. The page begins at the result.
func (l lesson) answerURL(key string) string {
	at := l.at.Plain()
	at.Answer = key
	return l.Places.Path(at.String()) + "#outcome"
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

// exitLinks returns the links that follow the last chapter. The first is the main button.
func (l lesson) exitLinks() []page.NavLink {
	if !l.isEnd() {
		return nil
	}
	sc := l.at.Scenario
	ways := []page.NavLink{{Label: "Try it yourself", Href: l.Places.Path("/s/" + sc.ID)}}
	if l.at.Short {
		ways = append(ways, l.otherVersionLink())
	}
	if len(sc.Challenges) > 0 {
		ways = append(ways, page.NavLink{Label: "Cause the bug yourself", Href: l.Places.Challenges(sc)})
	}
	return append(ways, page.NavLink{Label: "All reports", Href: l.Places.Path("/")})
}

// terms returns the words of the glossary that the page explains, each once.
func (l lesson) terms() (all []terms.Term) {
	text := l.part().Text
	if l.Ask != nil {
		text += l.Ask.Text
		for _, o := range l.Ask.Choices {
			text += o.Text
			if !l.awaitsAnswer() || l.isPrinted {
				text += o.Why
			}
		}
		if l.isPrinted {
			text += l.Shown.Text
		}
	}
	for _, mark := range placeholders.FindAllStringSubmatch(text, -1) {
		name, _, _ := strings.Cut(mark[2], "|")
		if t, ok := terms.Find(name); ok && !slices.Contains(all, t) {
			all = append(all, t)
		}
	}
	return all
}

// menuLinks returns the links of the menu.
func (l lesson) menuLinks() []page.NavLink {
	worksheet := page.NavLink{Label: "Worksheet to print", Href: l.Places.Path(address.Whole(l.at.Scenario))}
	if other := l.otherVersionLink(); other.Href != "" {
		return []page.NavLink{other, worksheet}
	}
	return []page.NavLink{worksheet}
}
