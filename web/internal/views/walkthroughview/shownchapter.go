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
	addr        address.Chapter
	lecture     *walkthrough.Lecture // nil outside a lecture
	position    int                  // in lecture.Stops
	leftLecture *walkthrough.Lecture // in a primer, the lecture that has led there; or nil
	isPrinted   bool
	names       diagramNames  // what the text can point at; nil in a handout
	notedPlaces []notes.Place // those that a reader's note points at
}

func (v View) newShownChapter(whole *walkthrough.Walkthrough, at address.Chapter) shownChapter {
	i, _ := walkthrough.Find(whole.Abouts(), at)
	l := shownChapter{View: v, Chapter: whole.Chapters[i], whole: whole, index: i, addr: at}
	l.lecture, l.position = walkthrough.FindStop(v.Lectures, at)
	if whole.IsPrimer {
		l.leftLecture = l.lecture
		l.lecture = nil
	}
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
		return address.Chapter{Scenario: at.Scenario, Name: name, Lecture: at.Lecture}, questionChanged, true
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
	l := shownChapter{Chapter: whole.Chapters[i], whole: whole, index: i, addr: at}
	if l.asksOnlyOrder() { // an older link may hold the answer to a question that has been removed
		if l.addr.Guess != ownOrderGuess || l.addr.Answer == "" {
			l.addr.Guess = ""
		}
		if l.addr.Answer != "" && !walkthrough.IsDetourKey(l.addr.Answer) {
			l.addr.Answer = address.Revealed
		}
	} else if l.isTurnDone() && !l.revealsVote() {
		l.addr.Guess = "" // the chapter's form always submits the guess
	}
	if !l.hasValidAddress() {
		l.addr = l.addressAfterPlayback()
	}
	if !l.hasValidAddress() {
		l.addr = l.addr.Plain()
	}
	l.addr = l.withKnownCells()
	if note != "" {
		return l.addr, note, true
	}
	if isFormer || (digest != "" && digest != l.digest()) {
		note = "The walkthrough has changed since this link was made."
	}
	return l.addr, note, true
}

// digest returns the digest of the state shown.
func (ch shownChapter) digest() string {
	return ch.shownPart().Trace().View(ch.shownState().Step).Digest()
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
func (ch shownChapter) hasValidAddress() bool {
	isOffered := func(key string) bool {
		return ch.Ask != nil && slices.ContainsFunc(ch.Ask.Choices, func(c walkthrough.Choice) bool { return c.Key == key })
	}
	at := ch.addr
	switch w := ch.playbackRange(); {
	case at.HasStep && (at.Step < w.from || at.Step >= w.to):
		return false
	case ch.revealsVote():
		return true
	case ch.Experiment != nil:
		if at.Answer != "" && ch.shownTrial() == nil {
			return false
		}
		return at.Guess == "" || (ch.votedTrial() != nil && !at.HasStep)
	case at.Guess == ownOrderGuess:
		return ch.asksOnlyOrder() && ch.showsOrderResult()
	case at.Guess != "":
		if ch.Move == nil {
			return false
		}
		hasOnlyGuessed := at.Answer == "" && !at.HasStep
		return (hasOnlyGuessed || ch.chosenDetour() != nil) && isOffered(at.Guess)
	case ch.chosenDetour() != nil:
		return true
	case at.Answer == address.Revealed:
		return ch.Waits()
	default:
		return at.Answer == "" || isOffered(at.Answer)
	}
}

// revealsVote reports whether the page shows the run of the experiment's cell on which a class has just voted.
func (ch shownChapter) revealsVote() bool {
	return ch.shownTrial() != nil && ch.addr.Guess == ch.addr.Answer
}

// isTurnDone reports whether the reader has answered the chapter's question and made its move.
func (ch shownChapter) isTurnDone() bool {
	return ch.Waits() && ch.addr.Answer != "" && ch.chosenDetour() == nil
}

// isTurnPending reports whether the reader's turn is still to come.
func (ch shownChapter) isTurnPending() bool { return ch.Waits() && ch.addr.Answer == "" }

// isPlayingChoice reports whether the steps that the reader has chosen are still playing. The page
// tells their result afterwards.
func (ch shownChapter) isPlayingChoice() bool {
	return ch.Waits() && ch.addr.Answer != "" && ch.addr.HasStep
}

// narrationHTML returns the text above the diagram, as HTML.
func (ch shownChapter) narrationHTML() string {
	if ch.isBetweenResults() {
		return ""
	}
	if ch.isPlayingChoice() || ch.votedTrial() != nil {
		return ch.renderNarration(ch.Before.Text, ch.Before)
	}
	narration := ch.renderNarration(ch.shownPart().Text, ch.shownPart())
	if ch.Summary && ch.showsVersus() {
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
func (ch shownChapter) premiseHTML() string {
	showsResult := !ch.isPlayingChoice() && ch.shownPart().Text != ch.First().Text
	if !showsResult && !ch.isBetweenResults() {
		return ""
	}
	return ch.renderNarration(ch.First().Text, ch.First())
}

// answeredQuestionHTML returns the chapter's question once the reader has answered it, or else "".
func (ch shownChapter) answeredQuestionHTML() string {
	switch {
	case ch.isTurnDone() && ch.Ask != nil:
		return ch.renderInline(ch.Ask.Text, ch.Before)
	case ch.showsOrderResult():
		return "Which order fails?"
	}
	return ""
}

// waitsForReader reports whether the reader can answer or move now: the turn is pending, and no
// steps are playing.
func (ch shownChapter) waitsForReader() bool { return ch.isTurnPending() && !ch.addr.HasStep }

// shownPart returns the part of the chapter that the page shows.
func (ch shownChapter) shownPart() walkthrough.NarratedState {
	switch d := ch.chosenDetour(); {
	case ch.shownTrial() != nil:
		return ch.shownTrial().NarratedState
	case ch.votedTrial() != nil:
		narrated := ch.votedTrial().NarratedState
		narrated.Text = ch.Before.Text
		narrated.Address = narrated.Address.AtStep(ch.votedTrial().From).Truncated()
		return narrated
	case d != nil && d.Text == "":
		narrated := d.NarratedState
		narrated.Text = ch.Before.Text
		return narrated
	case d != nil:
		return d.NarratedState
	case ch.isTurnDone():
		return ch.Shown
	}
	return ch.First()
}

// chapterNumber returns the number of the chapter, and how many there are. Chapters for maintainers
// are counted separately.
func (ch shownChapter) chapterNumber() (n, of int) {
	if ch.lecture != nil {
		return ch.position + 1, len(ch.lecture.Stops)
	}
	main := ch.whole.Main()
	if ch.Maintainers {
		return ch.index + 1 - main, len(ch.whole.Chapters) - main
	}
	return ch.index + 1, main
}

// chapterNumberLabel returns a label such as "Chapter 7 of 9".
func (ch shownChapter) chapterNumberLabel() string {
	n, of := ch.chapterNumber()
	if ch.Maintainers {
		return fmt.Sprintf("For maintainers, %d of %d", n, of)
	}
	return fmt.Sprintf("Chapter %d of %d", n, of)
}

func (ch shownChapter) addressURL(at address.Chapter) string { return ch.URLs.Path(at.String()) }

// chapterAddress returns the address of another chapter of the same walkthrough.
func (ch shownChapter) chapterAddress(c walkthrough.Chapter) address.Chapter {
	return address.Chapter{Scenario: ch.addr.Scenario, Name: c.Name, Lecture: ch.addr.Lecture, Text: ch.addr.Text}
}

func (ch shownChapter) chapterURL(c walkthrough.Chapter) string {
	return ch.addressURL(ch.chapterAddress(c))
}

// addressAfterChoice returns the address after the reader has chosen the answer with this key. If a
// move follows, the choice is only a guess until then.
func (ch shownChapter) addressAfterChoice(key string) address.Chapter {
	at := ch.addr.Plain()
	if ch.Move != nil {
		at.Guess = key
	} else {
		at.Answer = key
	}
	return at
}

// previousSlide returns where Page Up leads in the mode "Present": from an answer back to its question, and from a
// question to the previous chapter's answer. ok is false if Page Up does the same as Back.
func (ch shownChapter) previousSlide() (at address.Chapter, ok bool) {
	if ch.addr.Answer != "" {
		return ch.withProgress().Plain(), true
	}
	at, ok = ch.previousChapter()
	at.Answer = address.Revealed
	if ch.index == 0 { // a lecture's previous chapter is in another walkthrough, and drops the answer if it asks nothing
		return at, ok
	}
	return at, ch.whole.Chapters[ch.index-1].Waits()
}

// nextButtonTarget returns where the main button leads, and its label. It never skips a text or the result
// of the reader's turn. ok is false after the last chapter.
func (ch shownChapter) nextButtonTarget() (at address.Chapter, label string, ok bool) {
	switch {
	case ch.Waits() && ch.addr.HasStep, ch.isPlayingLeadIn():
		return ch.addressAfterPlayback(), "Next", true
	case ch.votedTrial() != nil:
		return ch.trialAddress(ch.votedTrial()), "Try it", true
	case ch.nextPoint() != nil && !ch.isUntouched():
		return ch.trialAddress(ch.nextPoint()), "Try another", true
	case ch.nextPoint() != nil:
		return ch.trialAddress(ch.nextPoint()), "Show me", true
	case ch.showsHarmlessOrder():
		return ch.addressAfterMove(), "Try the other", true
	case ch.isTurnPending() && ch.Experiment == nil, ch.chosenDetour() != nil:
		return ch.addressAfterMove(), "Show me", true
	}
	at, ok = ch.nextChapter()
	return at, "Next", ok
}

// isFinalChapter reports whether the chapter is the summary, after which most readers stop, or the
// very last one.
func (ch shownChapter) isFinalChapter() bool {
	return ch.Summary || ch.index == len(ch.whole.Chapters)-1
}

// glossaryText returns all texts of the chapter that may mark a word of the glossary.
func (ch shownChapter) glossaryText() string {
	text := ch.Before.Text + ch.Shown.Text
	if ch.Move != nil {
		text += ch.Move.Text
	}
	if ch.Experiment != nil {
		for _, t := range ch.Experiment.Trials {
			text += t.Text
		}
	}
	if ch.Ask != nil {
		text += ch.Ask.Text
		for _, o := range ch.Ask.Choices {
			text += o.Text + o.Why
		}
	}
	return text
}

// menuLinks returns the links of the menu.
func (ch shownChapter) menuLinks() []page.NavLink {
	href, _ := ch.handoutURLs()
	return []page.NavLink{ch.courseLink(), {Label: "Worksheet to print", Href: href}}
}

// hasOpenQuestion reports whether the chapter asks something that the page has not answered yet.
func (ch shownChapter) hasOpenQuestion() bool {
	if ch.Asks() && (ch.isTurnPending() || ch.isPlayingChoice()) {
		return true
	}
	return ch.Ask != nil && !ch.isTurnDone()
}

// isNextButtonPrimary reports whether the main button is highlighted. It is not while the reader should answer or
// move instead.
func (ch shownChapter) isNextButtonPrimary() bool {
	return !ch.waitsForReader() || ch.votedTrial() != nil || !ch.isUntouched()
}
