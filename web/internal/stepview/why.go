package stepview

import (
	"cmp"
	"fmt"
	"net/url"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/web/internal/page"
)

// Answer is the tab "Why?" of a model.
type Answer struct {
	lines         []answerLine    // cause, deciding step, harm and patch
	report        button          // to the report's run, if the lines are about that
	detailsButton button          // to the page with details
	details       templ.Component // nil: nobody has asked for them
	isAboutReport bool            // this run shows no bug in any version, so the report's is explained
	versions      []Version       // how the run ends with each
}

// answerLine is one line of an answer. It may begin with a step: "At step 55, while …".
type answerLine struct {
	term  string
	lead  string // before the step
	step  button
	text  string
	links []button
}

// newWhyAnswer returns the content of the tab "Why?" for a rule, or for the rule of the step shown
// if rule is empty.
func (nr *narrator) newWhyAnswer(rule string) *Answer {
	e := nr.run.account.Explain(rule)
	a := &Answer{isAboutReport: e.Of == nil, versions: nr.versionEndings()}
	for _, point := range e.Lines {
		line := answerLine{term: string(point.Topic), lead: point.Lead, text: point.Text, links: nr.answerLineLinks(e, point.Topic)}
		if point.Step >= 0 {
			line.step = button{label: fmt.Sprint("step ", point.Step), link: nr.stepLink(e.Of, point.Step)}
		}
		a.lines = append(a.lines, line)
	}
	if broken, ok := nr.violationAddress(e); ok {
		a.detailsButton = button{id: "what-it-takes", label: "Which events does it take?", link: nr.whyOrShortenLink(broken, "why", e.Rule)}
		a.detailsButton.link.Href += "#what-else"
	}
	if a.isAboutReport && nr.run.addr.Preset != engine.ReportPresetName {
		a.report = nr.run.presetButton("Open the report’s run", engine.ReportPresetName)
	}
	return a
}

// stepLink returns the link to step n of account's run. account must be that of the page's run, or
// of the same events with the shipped or the patched versions.
func (nr *narrator) stepLink(account *analysis.Account, n int) page.Link {
	command := fmt.Sprint("k.", n)
	for _, role := range []engine.SetupRole{engine.SetupShipped, engine.SetupPatched} {
		if account != nr.run.account && account == nr.run.account.UnderRole(role) {
			command = fmt.Sprintf("as.%s.%d", role, min(n, len(account.At.Schedule)))
		}
	}
	return nr.run.link(account.Forecast.StepInto(account.At, n), command)
}

// violationAddress returns the address of e's harmful step, or else of the step that decides the
// harm. ok is false if there is no such step, or the run is too long to shorten or explain.
func (nr *narrator) violationAddress(e analysis.Explanation) (at address.Address, ok bool) {
	n := cmp.Or(max(e.HarmStep, 0), e.Deciding)
	if e.Of == nil || n <= 0 || n > MaxShortenEvents || e.Of.Forecast.End == analysis.Open || nr.run.hasLongAddress() {
		return at, false
	}
	return e.Of.Forecast.StepInto(e.Of.At, n), true
}

// answerLineLinks returns the links that end the line about topic in the tab "Why?", such as
// "Shorten this run" or "See it act at step 5". It returns nil if none applies.
func (nr *narrator) answerLineLinks(e analysis.Explanation, topic analysis.Topic) (links []button) {
	switch topic {
	case analysis.OfDecision, analysis.OfDefect:
		if e.HarmStep >= 0 {
			links = nr.harmlessOrderButtons(e.Of)
		}
		if broken, ok := nr.violationAddress(e); ok {
			links = append(links, button{label: "Shorten this run", link: nr.whyOrShortenLink(broken, "shorten", e.Rule)})
		}
	case analysis.OfPatch:
		if e.Patched != nil {
			n := e.Patched.Forecast.Marks.Acts
			links = []button{{label: fmt.Sprint("See it act at step ", n), link: nr.stepLink(e.Patched, n)}}
		}
	}
	return links
}

// whyOrShortenLink returns the link to the page that explains (name "why") or shortens (name
// "shorten") the run at the given address, where the rule is broken.
func (nr *narrator) whyOrShortenLink(at address.Address, name, rule string) page.Link {
	return page.Link{Href: address.With(nr.run.places.Beside(at, name), "of="+url.QueryEscape(rule))}
}

// harmlessOrderButtons returns a button to an order of events without harm, at the step where that
// diverges from this run. It returns nil if none is known, or it is too long for a link.
func (nr *narrator) harmlessOrderButtons(account *analysis.Account) []button {
	to, ok := account.EscapeLink()
	if !ok || len(to.Schedule) > maxLinkedEvents {
		return nil
	}
	label := "See an order without harm"
	if account.Forecast.Escape.EndsWell {
		label = "See an order that ends well"
	}
	return []button{{id: "escape", label: label, link: page.Link{Href: nr.run.places.Href(to)}}}
}
