package walkthroughview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/address"
	"interleave/engine/teach/notes"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
)

// A shownChapter is one chapter of a walkthrough, as one reader sees it. Its field at says how far the reader has
// come: what they have answered, and which step is playing.
type shownChapter struct {
	View
	walkthrough.Chapter
	whole       *walkthrough.Walkthrough
	index       int // position in whole.Chapters
	at          address.Chapter
	lecture     *walkthrough.Lecture // nil outside a lecture
	position    int                  // in lecture.Stops
	isPrinted   bool
	names       diagramNames  // what the text can point at; nil in a handout
	notedPlaces []notes.Place // those that a reader's note points at
}

func (v View) newShownChapter(whole *walkthrough.Walkthrough, at address.Chapter) shownChapter {
	i, _ := walkthrough.Find(whole.Abouts(), at)
	l := shownChapter{View: v, Chapter: whole.Chapters[i], whole: whole, index: i, at: at}
	l.lecture, l.position = walkthrough.FindStop(v.Lectures, at)
	return l
}

// resolve returns the canonical address of the chapter that at refers to, with the chapter's name.
// It drops the digest, and an answer or a step that the chapter no longer has. note is a warning if
// an older link may have shown another state or question. ok is false for an unknown name.
func resolve(at address.Chapter, whole *walkthrough.Walkthrough) (to address.Chapter, note string, ok bool) {
	i, exact := walkthrough.Find(whole.Abouts(), at)
	if i < 0 {
		return at, "", false
	}
	if !exact {
		note = fmt.Sprintf("This link is for chapter %d of an older walkthrough, so you see the nearest one.", at.N)
	}
	if name, isMoved := movedAnswer(at, whole); isMoved {
		return address.Chapter{Scenario: at.Scenario, Name: name}, questionChanged, true
	}
	if same, ok := findFormerState(at, whole, i); ok {
		to, note = withFormerChoice(same, at, whole.Chapters[i])
		return to, note, true
	}
	digest := at.Digest
	isFormer := whole.Chapters[i].Replaces(at)
	at.Digest = ""
	if answersOtherQuestion(at, whole.Chapters[i]) {
		at = withoutChoice(at, whole.Chapters[i])
		note = strings.TrimSpace(note + " " + questionChanged)
	}
	at.N = 0
	at.Name = whole.Chapters[i].Name
	l := shownChapter{Chapter: whole.Chapters[i], whole: whole, index: i, at: at}
	if l.asksOnlyOrder() { // an older link may hold the answer to a question that has been removed
		if l.at.Guess != ownOrderGuess || l.at.Answer == "" {
			l.at.Guess = ""
		}
		if l.at.Answer != "" && !walkthrough.IsDetourKey(l.at.Answer) {
			l.at.Answer = address.Revealed
		}
	} else if l.isTurnDone() && !l.revealsVote() {
		l.at.Guess = "" // the chapter's form always submits the guess
	}
	if !l.hasValidAddress() {
		l.at = l.addressAfterPlayback()
	}
	if !l.hasValidAddress() {
		l.at = l.at.Plain()
	}
	l.at = l.withKnownCells()
	if note != "" {
		return l.at, note, true
	}
	if isFormer || (digest != "" && digest != l.digest()) {
		note = "The walkthrough has changed since this link was made."
	}
	return l.at, note, true
}

// digest returns the digest of the state shown.
func (l shownChapter) digest() string {
	return l.shownPart().Trace().View(l.shownState().Step).Digest()
}

// answersOtherQuestion reports whether an address that leads to c answers a question that c does not ask. There are
// three cases: its choice is not among c's choices, it has a guess although c has no move, or it has an order that
// was chosen in a chapter that c has replaced.
func answersOtherQuestion(at address.Chapter, c walkthrough.Chapter) bool {
	if at.Guess == ownOrderGuess || at.Answer == walkthrough.RivalKey {
		return slices.Contains(c.WasNamed, at.Name)
	}
	key := cmp.Or(at.Guess, at.Answer)
	if c.Ask == nil || key == "" || key == address.Revealed || walkthrough.IsDetourKey(key) {
		return false
	}
	_, isOffered := c.Ask.Choose(key)
	return !isOffered || c.Move == nil && at.Answer == ""
}

// hasValidAddress reports whether the chapter has the answer, the guess and the step that its
// address names.
func (l shownChapter) hasValidAddress() bool {
	isOffered := func(key string) bool {
		return l.Ask != nil && slices.ContainsFunc(l.Ask.Choices, func(c walkthrough.Choice) bool { return c.Key == key })
	}
	at := l.at
	switch w := l.playbackRange(); {
	case at.HasStep && (at.Step < w.from || at.Step >= w.to):
		return false
	case l.revealsVote():
		return true
	case l.Experiment != nil:
		if at.Answer != "" && l.shownTrial() == nil {
			return false
		}
		return at.Guess == "" || (l.votedTrial() != nil && !at.HasStep)
	case at.Guess == ownOrderGuess:
		return l.asksOnlyOrder() && l.showsOrderResult()
	case at.Guess != "":
		if l.Move == nil {
			return false
		}
		hasOnlyGuessed := at.Answer == "" && !at.HasStep
		return (hasOnlyGuessed || l.chosenDetour() != nil) && isOffered(at.Guess)
	case l.chosenDetour() != nil:
		return true
	case at.Answer == address.Revealed:
		return l.Waits()
	default:
		return at.Answer == "" || isOffered(at.Answer)
	}
}

// revealsVote reports whether the page shows the run of the experiment's cell on which a class has just voted.
func (l shownChapter) revealsVote() bool { return l.shownTrial() != nil && l.at.Guess == l.at.Answer }

// isTurnDone reports whether the reader has answered the chapter's question and made its move.
func (l shownChapter) isTurnDone() bool {
	return l.Waits() && l.at.Answer != "" && l.chosenDetour() == nil
}

// isTurnPending reports whether the reader's turn is still to come.
func (l shownChapter) isTurnPending() bool { return l.Waits() && l.at.Answer == "" }

// isPlayingChoice reports whether the steps that the reader has chosen are still playing. The page
// tells their result afterwards.
func (l shownChapter) isPlayingChoice() bool { return l.Waits() && l.at.Answer != "" && l.at.HasStep }

// narrationHTML returns the text above the diagram, as HTML.
func (l shownChapter) narrationHTML() string {
	if l.isBetweenResults() {
		return ""
	}
	if l.isPlayingChoice() || l.votedTrial() != nil {
		return l.renderNarration(l.Before.Text, l.Before)
	}
	narration := l.renderNarration(l.shownPart().Text, l.shownPart())
	if l.Summary && l.showsVersus() {
		return summaryLabels.Replace(narration)
	}
	return narration
}

// summaryLabels gives the labels of a summary the colours of their cells in its two runs.
var summaryLabels = strings.NewReplacer(
	"<strong>Failure:", `<strong class="of-failure">Failure:`,
	"<strong>Harm:", `<strong class="of-failure">Harm:`,
	"<strong>Cause:", `<strong class="of-cause">Cause:`,
	"<strong>Fix:", `<strong class="of-fix">Fix:`,
)

// premiseHTML returns the text from before the reader's turn, once the page shows a different text for the result.
// Until then it returns "".
func (l shownChapter) premiseHTML() string {
	showsResult := !l.isPlayingChoice() && l.shownPart().Text != l.First().Text
	if !showsResult && !l.isBetweenResults() {
		return ""
	}
	return l.renderNarration(l.First().Text, l.First())
}

// answeredQuestionHTML returns the chapter's question once the reader has answered it, or else "".
func (l shownChapter) answeredQuestionHTML() string {
	switch {
	case l.isTurnDone() && l.Ask != nil:
		return l.renderInline(l.Ask.Text, l.Before)
	case l.showsOrderResult():
		return "Which order fails?"
	}
	return ""
}

// waitsForReader reports whether the reader can answer or move now: the turn is pending, and no
// steps are playing.
func (l shownChapter) waitsForReader() bool { return l.isTurnPending() && !l.at.HasStep }

// shownPart returns the part of the chapter that the page shows.
func (l shownChapter) shownPart() walkthrough.Part {
	switch d := l.chosenDetour(); {
	case l.shownTrial() != nil:
		return l.shownTrial().Part
	case l.votedTrial() != nil:
		part := l.votedTrial().Part
		part.Text = l.Before.Text
		part.At = part.At.At(l.votedTrial().From).Dropped()
		return part
	case d != nil && d.Text == "":
		part := d.Part
		part.Text = l.Before.Text
		return part
	case d != nil:
		return d.Part
	case l.isTurnDone():
		return l.Shown
	}
	return l.First()
}

// chapterNumber returns the number of the chapter, and how many there are. Chapters for maintainers
// are counted separately.
func (l shownChapter) chapterNumber() (n, of int) {
	if l.lecture != nil {
		return l.position + 1, len(l.lecture.Stops)
	}
	main := l.whole.Main()
	if l.Maintainers {
		return l.index + 1 - main, len(l.whole.Chapters) - main
	}
	return l.index + 1, main
}

// chapterNumberLabel returns a label such as "Chapter 7 of 9".
func (l shownChapter) chapterNumberLabel() string {
	n, of := l.chapterNumber()
	if l.Maintainers {
		return fmt.Sprintf("For maintainers, %d of %d", n, of)
	}
	return fmt.Sprintf("Chapter %d of %d", n, of)
}

func (l shownChapter) addressURL(at address.Chapter) string { return l.Places.Path(at.String()) }

// chapterAddress returns the address of another chapter of the same walkthrough.
func (l shownChapter) chapterAddress(c walkthrough.Chapter) address.Chapter {
	return address.Chapter{Scenario: l.at.Scenario, Name: c.Name, Lecture: l.at.Lecture, Text: l.at.Text}
}

func (l shownChapter) chapterURL(c walkthrough.Chapter) string {
	return l.addressURL(l.chapterAddress(c))
}

// addressAfterChoice returns the address after the reader has chosen the answer with this key. If a
// move follows, the choice is only a guess until then.
func (l shownChapter) addressAfterChoice(key string) address.Chapter {
	at := l.at.Plain()
	if l.Move != nil {
		at.Guess = key
	} else {
		at.Answer = key
	}
	return at
}

// previousSlide returns where Page Up leads in the mode "Present": from an answer back to its question, and from a
// question to the previous chapter's answer. ok is false if Page Up does the same as Back.
func (l shownChapter) previousSlide() (at address.Chapter, ok bool) {
	if l.at.Answer != "" {
		return l.withProgress().Plain(), true
	}
	at, ok = l.previousChapter()
	at.Answer = address.Revealed
	if l.index == 0 { // a lecture's previous chapter is in another walkthrough, and drops the answer if it asks nothing
		return at, ok
	}
	return at, l.whole.Chapters[l.index-1].Waits()
}

// nextButtonTarget returns where the main button leads, and its label. It never skips the result of
// the reader's turn. ok is false after the last chapter.
func (l shownChapter) nextButtonTarget() (at address.Chapter, label string, ok bool) {
	switch {
	case l.Waits() && l.at.HasStep:
		return l.addressAfterPlayback(), "Next", true
	case l.votedTrial() != nil:
		return l.trialAddress(l.votedTrial()), "Try it", true
	case l.nextPoint() != nil && !l.isUntouched():
		return l.trialAddress(l.nextPoint()), "Try another", true
	case l.nextPoint() != nil:
		return l.trialAddress(l.nextPoint()), "Show me", true
	case l.showsHarmlessOrder():
		return l.addressAfterMove(), "Try the other", true
	case l.isTurnPending() && l.Experiment == nil, l.chosenDetour() != nil:
		return l.addressAfterMove(), "Show me", true
	}
	at, ok = l.nextChapter()
	return at, "Next", ok
}

// isFinalChapter reports whether the chapter is the summary, after which most readers stop, or the
// very last one.
func (l shownChapter) isFinalChapter() bool {
	return l.Summary || l.index == len(l.whole.Chapters)-1
}

// glossaryText returns all texts of the chapter that may mark a word of the glossary.
func (l shownChapter) glossaryText() string {
	text := l.Before.Text + l.Shown.Text
	if l.Move != nil {
		text += l.Move.Text
	}
	if l.Experiment != nil {
		for _, t := range l.Experiment.Trials {
			text += t.Text
		}
	}
	if l.Ask != nil {
		text += l.Ask.Text
		for _, o := range l.Ask.Choices {
			text += o.Text + o.Why
		}
	}
	return text
}

// menuLinks returns the links of the menu.
func (l shownChapter) menuLinks() []page.NavLink {
	href, _ := l.handoutURLs()
	if href == "" {
		return []page.NavLink{l.courseLink()}
	}
	return []page.NavLink{l.courseLink(), {Label: "Worksheet to print", Href: href}}
}

// hasOpenQuestion reports whether the chapter asks something that the page has not answered yet.
func (l shownChapter) hasOpenQuestion() bool {
	if l.Asks() && (l.isTurnPending() || l.isPlayingChoice()) {
		return true
	}
	return l.Ask != nil && !l.isTurnDone()
}

// isNextButtonPrimary reports whether the main button is highlighted. It is not while the reader should answer or
// move instead.
func (l shownChapter) isNextButtonPrimary() bool {
	return !l.waitsForReader() || l.votedTrial() != nil || !l.isUntouched()
}
