package stepview

import (
	"fmt"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/export"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// Headline holds the sentence about what has just happened, and the verdict under it.
type Headline struct {
	Text       string
	SkipReason string // why that could not happen; empty: it did
	Verdict    Verdict
	Endings    *Endings // for the panel; nil for an opened file and in a challenge
	Buttons    []button

	sequel      button         // the main button, which plays a related run, such as "Now with the patch"
	question    button         // a link after the verdict, such as "Does it hold in every order?"
	evidence    button         // "See the evidence", if the verdict warns of other runs
	sideStep    button         // a less prominent link, such as "Try it yourself"
	isOutcome   bool           // Text states the run's outcome, so it gets the verdict's colour and symbol
	isDense     bool           // Text is set in smaller type
	stage       *stage.Stage   // supplies the explanations of the terms in Text
	premise     string         // the scenario's introduction, which Play shows at step 0
	captions    [2]string      // of two runs, if they differ; each stands in the title of its run
	titles      titleSentences // of two runs
	jump        page.Link      // to the step that the verdict names
	walkthrough string         // the URL of the chapter from which the reader came, or ""
}

// setHeadline sets the page's headline to text, with v under it. It also sets the page's tone to
// that of v, and the text that a screen reader announces.
func (p *Page) setHeadline(text string, v Verdict) {
	r := p.Run
	v.Key = sentences.Spell(r.addr.Scenario, v.Key)
	h := Headline{Text: sentences.Spell(r.addr.Scenario, text), Verdict: v, stage: r.Stage()}
	if v.Step >= 0 {
		h.jump = p.position.link(v.Step)
	}
	if r.addr.Left.Name != "" && r.places.HasWalk(r.addr.Scenario) {
		h.walkthrough = walkthroughURL(r)
	}
	p.Headline = h
	p.Tone = v.Tone
	p.Announcement = h.announcement(r, p.position)
}

// Verdict is the line under the headline.
type Verdict struct {
	Tone     fix.Tone
	Mark     string // a symbol, such as ✓, that repeats the tone
	Key      string // the verdict itself
	More     string // what the rest of the run does
	Step     int    // the step that More is about, or -1
	Shortcut string // the keyboard shortcut that leads to Step, or ""
	HasWhy   bool   // the tab "Story" explains it
	Next     button // a link to where the reader may want to go next
}

func newVerdict(tone fix.Tone, key string) Verdict {
	return Verdict{Tone: tone, Mark: tone.Mark(), Key: key, Step: -1}
}

// bannerVerdict returns the line under a banner's headline as a Verdict.
func bannerVerdict(b export.NarrativeBanner) Verdict {
	return Verdict{Tone: b.Tone, Mark: b.Mark, Key: b.Line, More: b.Remark, Step: b.RemarkStep}
}

// State returns the verdict on the step. If the headline itself states the outcome, the verdict's Key is the
// headline's text.
func (h Headline) State() Verdict {
	v := h.Verdict
	if h.isOutcome {
		v.Key = h.Text + "."
	}
	return v
}

func (h Headline) banner() export.NarrativeBanner {
	v := h.Verdict
	b := export.NarrativeBanner{Name: "verdict", Stage: h.stage, Premise: h.premise, Skipped: h.SkipReason, Remark: v.More, RemarkStep: v.Step}
	b.Text = h.Text
	b.Line = v.Key
	b.IsOutcome = h.isOutcome
	b.IsDense = h.isDense
	b.Tone = v.Tone
	b.Mark = v.Mark
	b.NamesFinding = h.evidence.link.IsSet()
	return b
}

// String returns both lines as plain text. For two runs, it includes their titles.
func (h Headline) String() string {
	b := h.banner()
	b.Line = joinNonEmpty(" ", b.Line, h.titles.captions, h.titles.outcomes)
	return b.String()
}

// headline says what has just happened, and under it what is true now.
func headline(h Headline) templ.Component {
	b := h.banner()
	b.Links = headlineLinks(h)
	b.LinksLength = len(h.question.label + h.Verdict.Next.label)
	b.Buttons = headlineButtons(h.Buttons)
	if h.sequel.link.IsSet() {
		b.Sequel = h.sequel.render("btn primary sequel")
	}
	return bannerWithEvidence(b, h.evidence)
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
	v := h.Verdict
	step := fmt.Sprintf("Step %d of %d.", at.step, at.lastDrawn())
	if r.addr.Step == 0 && !r.offers(withAccount|withSecondRun) {
		return page.Announcement(step, v.Key, v.More)
	}
	changes := ""
	if r.offers(withVariables) {
		changes = changeSummary(r)
	}
	headline := step + " " + h.Text + ". " + v.Key
	if h.titles.outcomes != "" { // they come last, since they are the same at every step
		return page.Announcement(joinNonEmpty(" ", headline, h.titles.captions), withFullStop(v.More), h.titles.outcomes)
	}
	return page.Announcement(headline, v.More, changes)
}

func withFullStop(text string) string {
	if text == "" || strings.HasSuffix(text, ".") {
		return text
	}
	return text + "."
}

// bareNarrative returns the narrative of r without an [analysis.Guide], so that it starts no search and does not
// say how the run can end. An opened file has no other narrative.
func (r *Run) bareNarrative() export.Narrative {
	account := r.account
	if account == nil {
		account = analysis.NewPageAccount(r.source, r.addr.Alone(r.isSecond))
	}
	return export.Narrative{Account: account, Timeline: r.timeline(), Step: r.addr.Step}
}

func (r *Run) capitalize(clause string) string { return r.bareNarrative().Capitalize(clause) }

// walkthroughURL returns the URL of the walkthrough chapter from which the reader came, or else of
// the first chapter.
func walkthroughURL(r *Run) string {
	if r.addr.Left.Name != "" {
		return r.places.Path(r.addr.Left.String())
	}
	return r.places.Tour(r.addr.Scenario, false)
}

// hasWatchedMainRun reports whether the reader has watched a main run up to its failure or its end. The main runs
// are the report's own run and the shorter run that the start page plays.
func hasWatchedMainRun(r *Run) bool {
	s := r.addr.Scenario
	report, _ := r.places.ReportRun(s)
	short, _ := places.PictureRun(r.places, s)
	for _, run := range []address.Address{report, short} {
		isThatRun := r.addr.Preset != "" && r.addr.Preset == run.Preset && r.setup == run.Setup
		if isThatRun && (hasFailed(r) || r.addr.Step >= len(run.Schedule)) {
			return true
		}
	}
	return false
}
