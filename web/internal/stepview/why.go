package stepview

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/sentences"
	"interleave/web/internal/codeview"
	"interleave/web/internal/page"
)

// Answer is the tab "Why?" of a model.
type Answer struct {
	lines         []answerLine
	order         *orderLine      // nil if no other order is known to avoid the failure
	code          []runCode       // for each run, if the model has it
	afterLines    button          // to the other order, if no line has a place for it
	folded        []answerLine    // the patch in words, and the point of no return
	orders        []button        // to other orders of the run's events
	detailsButton button          // to the page with details
	details       templ.Component // nil: nobody has asked for them
	versions      []Version       // how the run ends with each
}

// runCode is the code of one run, with its name in a comparison.
type runCode struct {
	*codeview.Code
	caption string
}

// A topic says what a line of an answer is about.
type topic string

const (
	ofOrigin topic = "origin" // the run is ours
	ofRun    topic = "run"    // it has no failure
	ofRisk   topic = "risk"
	ofOrder  topic = "order"
	ofCause  topic = "cause"
	ofCure   topic = "cure"
	ofPatch  topic = "patch"
	ofImpact topic = "impact"
)

var topicTerms = map[topic]string{
	ofOrigin: "About this run", ofRun: "In this run", ofRisk: "What can happen", ofOrder: "The order",
	ofCause: "The cause", ofCure: "Why it works", ofPatch: "The patch", ofImpact: "The impact",
}

// answerLine is one line of an answer. It may begin with a step: "At step 55: …".
type answerLine struct {
	topic topic
	term  string
	lead  string // before the step
	step  button
	text  string
	link  button
	move  button // follows the link
	code  []runCode
	marks string // the steps that the timeline marks while the pointer is on the line: "15 24"
}

func newLine(t topic, text string) answerLine {
	return answerLine{topic: t, term: topicTerms[t], text: text}
}

// newWhyAnswer returns the content of the tab "Why?" for a rule, or for the rule of the step shown
// if rule is empty.
func (nr *narrator) newWhyAnswer(rule string) *Answer {
	e := nr.explain(rule)
	a := &Answer{versions: nr.versionEndings(), order: nr.newOrderLine(e), code: nr.newRunCode(e), lines: nr.originLines()}
	switch {
	case nr.showsFailure(e) || rule != "" && e.Of != nil:
		nr.tellFailure(a, e)
	case nr.showsCure(e):
		nr.tellCure(a, e)
	default:
		nr.tellRisk(a, e)
	}
	a.lines = slices.DeleteFunc(a.lines, func(l answerLine) bool { return l.text == "" && l.code == nil })
	if len(a.lines) > 0 {
		ofRace := slices.IndexFunc(a.lines, func(l answerLine) bool { return l.link.id == "other-order" })
		a.lines[max(0, ofRace)].move = nr.helpfulMoveButton(e)
	}
	a.folded = append(a.folded, nr.pointOfNoReturn()...)
	if e.HarmStep >= 0 && a.order == nil {
		a.orders = append(a.orders, nr.harmlessOrderButton("escape", e.Of))
	}
	if broken, ok := nr.violationAddress(e); ok {
		a.orders = append(a.orders, button{label: "Shorten this run", link: nr.whyOrShortenLink(broken, "shorten", e.Rule)})
		a.detailsButton = button{id: "what-it-takes", label: "Which events are needed?", link: nr.whyOrShortenLink(broken, "why", e.Rule)}
		a.detailsButton.link.Href += "#what-else"
	}
	return a
}

// explain returns the explanation of a rule, or of the rule of the step shown. A failure that has
// happened goes before one that may still follow.
func (nr *narrator) explain(rule string) analysis.Explanation {
	r := nr.run
	if !r.offers(withGuide) {
		return r.account.Explain(rule)
	}
	e := r.guide.Explain(rule)
	if rule == "" && hasFailed(r) && !nr.showsFailure(e) {
		return r.guide.Explain(r.forecast.RuleAt(r.addr.Step))
	}
	return e
}

// newRunCode returns the code of each run at the step shown, or nil if the model has none.
func (nr *narrator) newRunCode(e analysis.Explanation) (all []runCode) {
	for _, r := range nr.runs {
		failure := -1
		if e.Of == r.account {
			failure = e.HarmStep
		}
		if code := codeview.Explaining(r.forecast, r.addr.Step, failure, nr.position.link); code != nil {
			all = append(all, runCode{code, sentences.Capitalize(r.caption)})
		}
	}
	return all
}

// termWithVersion adds to a heading the version that e is about, unless that is the one shown alone.
func (nr *narrator) termWithVersion(term string, e analysis.Explanation) string {
	if e.Version != "" {
		return term + ", " + sentences.Uncapitalize(versionTitle(e.Of.At.Setup))
	}
	return joinNonEmpty(", ", term, nr.run.caption)
}

// stepLink returns the link to step n of account's run. account must be that of the page's run, of
// the same events with the shipped or the patched versions, or of a way to harm.
func (nr *narrator) stepLink(account *analysis.Account, n int) page.Link {
	if nr.givesOutlooks() { // account may be that of a way to harm, which no command names
		return page.Link{Href: nr.run.places.Href(account.Forecast.StepInto(account.At, n))}
	}
	command := fmt.Sprint("k.", n)
	for _, role := range []engine.SetupRole{engine.SetupShipped, engine.SetupPatched} {
		if account != nr.run.account && account == nr.run.account.UnderRole(role) {
			command = fmt.Sprintf("as.%s.%d", role, min(n, len(account.At.Schedule)))
		}
	}
	return nr.run.link(account.Forecast.StepInto(account.At, n), command)
}

// givesOutlooks reports whether the boxes give outlooks, so that harm is at most possible.
func (nr *narrator) givesOutlooks() bool {
	return nr.run.offers(withGuide) && !nr.run.guide.GivesEndings
}

// violationAddress returns the address of e's harmful step, or else of the step that decides the
// harm. ok is false if there is no such step, if the reader has not chosen its way, or if the run is
// too long to shorten or explain.
func (nr *narrator) violationAddress(e analysis.Explanation) (at address.Address, ok bool) {
	n := cmp.Or(max(e.HarmStep, 0), e.Deciding)
	if e.Of == nil || n <= 0 || n > MaxShortenEvents || e.Of.Forecast.End == analysis.Open || nr.run.hasLongAddress() || e.HarmStep >= 0 && nr.givesOutlooks() {
		return at, false
	}
	return e.Of.Forecast.StepInto(e.Of.At, n), true
}

// whyOrShortenLink returns the link to the page that explains (name "why") or shortens (name
// "shorten") the run at the given address, where the rule is broken.
func (nr *narrator) whyOrShortenLink(at address.Address, name, rule string) page.Link {
	return page.Link{Href: address.With(nr.run.places.Beside(at, name), "of="+url.QueryEscape(rule))}
}

// harmlessOrderButton returns a button to an order of events without harm, at the step where that
// diverges from account's run. It is the zero button if none is known, or it is too long for a link.
func (nr *narrator) harmlessOrderButton(id string, account *analysis.Account) button {
	to, ok := account.EscapeLink()
	if !ok || len(to.Schedule) > maxLinkedEvents {
		return button{}
	}
	return button{id: id, label: "See how to avoid it", link: page.Link{Href: nr.run.places.Href(to)}}
}
