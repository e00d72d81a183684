package commentary

import (
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/analysis"
	"interleave/engine/internal/cssnumber"
	"interleave/engine/render/diagram"
	"interleave/engine/render/textwidth"
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
)

// Banner is the block of text above the diagram: a headline, and what a page adds to it. Only Name is required.
type Banner struct {
	Headline
	Name    string           // the banner's label, and the ID of its line
	Diagram *diagram.Diagram // supplies the definitions of the terms in the text
	Premise string           // what Play shows first, instead of the headline
	Skipped string           // why the event did not happen

	Captions [2]string // the event in each of two compared runs, if they differ

	Remark     string // a sentence about the rest of the run; Links, if set, must include it
	RemarkStep int    // the step that Remark is about, or -1

	Links       templ.Component // the links after the line
	LinksLength int             // their length in characters, without Remark
	Sequel      templ.Component // the button that continues the story, such as "Now with the patch"
	Buttons     templ.Component
}

// Banner returns all words above the diagram of the step. Without a verdict, as for an opened file, the run is
// judged by its violations alone.
func (com Commentary) Banner(drawn *diagram.Diagram) Banner {
	b := Banner{RemarkStep: -1}
	s := com.scenario()
	switch {
	case com.Verdict == nil:
		b = com.plainBanner(drawn.Scene.Outlook)
	case com.Result.Run().Status() == analysis.Unchecked:
		b = com.describeUnchecked()
		b.Text = com.Headline(drawn.Scene).Text
	default:
		b.Headline = com.Headline(drawn.Scene)
	}
	b.Text = sentences.HumanizeSettings(s, b.Text)
	b.Line = sentences.HumanizeSettings(s, b.Line)
	b.Diagram = drawn
	if com.Step == 0 {
		b.Premise = s.Premise
	}
	return b
}

// String returns the banner's words as one paragraph, for a link preview or a note.
func (b Banner) String() string {
	if b.Text != "" {
		b.Text += "."
	}
	parts := []string{b.Text, b.Skipped, b.Mark, b.Line, b.Note.String(), b.Remark}
	if b.IsOutcome {
		parts = []string{b.Mark, b.Text, b.Line, b.Note.String(), b.Remark}
	}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), " ")
}

// Caption returns the event of a model's step in the words of the story.
func (com Commentary) Caption() string { return com.caption(com.Step) }

// Event is like [Commentary.Caption], but does not tell what the event leads to. It needs only com.Result.
func (com Commentary) Event() string {
	if com.Step == 0 {
		return com.caption(0)
	}
	return com.capitalize(com.extended().Headline(com.Step))
}

// Capitalize prepares a clause for a page with [sentences.HumanizeSettings]. It capitalizes the first letter, unless the
// clause begins with the title of a component, such as "om2".
func (com Commentary) Capitalize(clause string) string { return com.capitalize(clause) }

// DescribeLaterFailure returns a sentence such as "This run fails later, at step 15." if a model's run first fails at
// one of its own steps after the step shown. Otherwise it returns "".
func (com Commentary) DescribeLaterFailure() string {
	if f := com.extended(); f != nil && com.Step < f.Landmarks.Failure && f.Landmarks.Failure <= f.StepsBeforeTail {
		return fmt.Sprintf("This run fails later, at step %d.", f.Landmarks.Failure)
	}
	return ""
}

// describeStart returns the headline of step 0 in a run of the given length.
func (com Commentary) describeStart(length int) string {
	if length == 0 && com.saved == nil && traceinfo.Of(com.scenario()).Origin.CanBranch() {
		return "Choose what happens first"
	}
	if name := traceinfo.Of(com.scenario()).StartName; name != "" {
		return sentences.Capitalize(name) + " in the file"
	}
	return "The start: nothing has happened yet"
}

// LengthClass returns a CSS class for the length of the headline's text. The banner has a fixed height, so the class
// lets the line below make room for a long text.
func (h Headline) LengthClass() string { return lengthClass(len(h.Text)) }

// lengthClass returns "" up to 60 characters, then "long", "longer" and "longest".
func lengthClass(characters int) string {
	return []string{"", "long", "longer", "longest"}[min(3, max(0, characters-31)/30)]
}

// textWidth estimates the width of the headline in em, including its sign. The style sheet uses it to choose the
// font size.
func (h Headline) textWidth() string {
	const tightSetting = 0.96 // a headline has less space between its letters than text in the diagram
	text := h.Text
	if h.IsOutcome {
		text = h.Mark + " " + text
	}
	return cssnumber.Format(tightSetting * textwidth.Of(text))
}

func (b Banner) lineClass() string {
	return lengthClass((len(b.Skipped) + len(b.Line) + len(b.Remark) + b.LinksLength) / 2)
}
