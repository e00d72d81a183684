package stepview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/export"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/web/internal/page"
)

// Headline holds the sentence about what has just happened, and the verdict under it.
type Headline struct {
	Text       string
	SkipReason string // why that could not happen; empty: it did
	Verdict    Verdict
	Endings    *Endings // for the panel; nil for an opened file and in a challenge
	Buttons    []button

	sequel      button       // plays what follows the failure or the end of the run
	sideStep    button       // a second way on, as a link
	isOutcome   bool         // Text says what has come of the run, and has the tone and the mark of the verdict
	stage       *stage.Stage // explains its terms
	premise     string       // Play begins with it where the story is out of sight
	jump        page.Link    // to the step that the verdict names
	walkthrough string       // the URL of the chapter from which the reader came, or ""
}

func newHeadline(r *Run, at position, text string, v Verdict) Headline {
	v.Key = sentences.Spell(r.addr.Scenario, v.Key)
	h := Headline{Text: sentences.Spell(r.addr.Scenario, text), Verdict: v, stage: r.Stage()}
	if v.Step >= 0 {
		h.jump = at.link(v.Step)
	}
	if r.addr.Left.Name != "" && r.places.HasWalk(r.addr.Scenario) {
		h.walkthrough = walkthroughURL(r)
	}
	return h
}

// State returns what is true at the step, whichever of the two lines says it.
func (h Headline) State() Verdict {
	v := h.Verdict
	if h.isOutcome {
		v.Key = h.Text + "."
	}
	return v
}

// headline says what has just happened, and under it what is true now.
func headline(h Headline) templ.Component {
	v := h.Verdict
	b := export.NarrativeBanner{Name: "verdict", Stage: h.stage, Premise: h.premise, Skipped: h.SkipReason,
		Links: headlineLinks(h), LinksLength: len(v.More) + len(v.Next.label), Buttons: headlineButtons(h.Buttons)}
	b.Text, b.Line, b.IsOutcome, b.Tone, b.Mark = h.Text, v.Key, h.isOutcome, v.Tone, v.Mark
	if h.sequel.link.IsSet() {
		b.Sequel = h.sequel.render("btn primary sequel")
	}
	return b.Render()
}

// textLengthClass returns the CSS class that fits a text into the box of a headline.
func textLengthClass(text string) string {
	var b export.NarrativeBanner
	b.Text = text
	return b.LengthClass()
}

// addButton adds a control beside the headline.
func (h *Headline) addButton(id, label string, link page.Link) {
	h.Buttons = append(h.Buttons, button{id: id, label: label, link: link})
}

// announcement returns the event and the verdict as text for a screen reader. For an opened file,
// whose events have only names, it also counts the changes.
func (h Headline) announcement(r *Run, at position) string {
	v, step := h.Verdict, fmt.Sprintf("Step %d of %d.", at.step, at.lastDrawn())
	if r.addr.Step == 0 && !r.offers(withAccount|withSecondRun) { // two runs are headed by their outcomes
		return page.Announcement(step, v.Key, v.More)
	}
	changes := ""
	if r.offers(withVariables) {
		changes = changeSummary(r)
	}
	return page.Announcement(step+" "+h.Text+". "+v.Key, v.More, changes)
}

// eventHeadline returns the event of the step shown as a headline. At step 0 it returns a fixed
// text, such as "The start: nothing has happened yet".
func eventHeadline(r *Run) string {
	switch n := r.addr.Step; {
	case r.trace.Len() == 0 && r.addr.Scenario.Origin.CanBranch():
		return "Choose what happens first"
	case n == 0:
		return "The start: nothing has happened yet"
	}
	return r.capitalize(r.Sentence())
}

// capitalize begins a sentence with a capital, unless it begins with the name of a component.
func (r *Run) capitalize(sentence string) string {
	s := r.addr.Scenario
	if slices.ContainsFunc(s.Components, func(c engine.Component) bool { return strings.HasPrefix(sentence, s.TitleOf(c.Key)) }) {
		return sentence
	}
	return sentences.Capitalize(sentence)
}

// skipReason returns why the event of the step shown did not happen, or "".
func skipReason(r *Run) string {
	if step := r.trace.Steps[r.addr.Step]; !step.Happened() {
		return "It cannot happen here: " + step.Reason + "."
	}
	return ""
}

// walkthroughURL returns the URL of the walkthrough chapter from which the reader came, or else of
// the first chapter.
func walkthroughURL(r *Run) string {
	if r.addr.Left.Name != "" {
		return r.places.Path(r.addr.Left.String())
	}
	return r.places.Tour(r.addr.Scenario, false)
}
