package stepview

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/web/internal/page"
)

// Answer is the tab "Why?" of a model.
type Answer struct {
	lines      []answerLine    // cause, deciding step, harm and patch; none if no version meets the bug
	report     button          // to the report's run, if there are no lines
	deeper     button          // to the page with details
	details    templ.Component // nil: nobody has asked for them
	isEmptyRun bool
	versions   []Version // how the run ends with each
}

// answerLine is one line of an answer. It may begin with a step: "At step 55, while …".
type answerLine struct {
	term  string
	lead  string // before the step
	step  button
	text  string
	links []button
}

// explainedRun is the run that "Why?" speaks of.
type explainedRun struct {
	forecast *analysis.Forecast
	at       address.Address
	role     engine.SetupRole // of its versions, if they are not those of the page
	lead     string           // before a step
}

// explainedRun returns the page's run if it breaks a rule. Otherwise it is the same run as shipped,
// or with the patch if only that does harm.
func (p *narrator) explainedRun(rule string) explainedRun {
	r := explainedRun{forecast: p.run.forecast, at: p.run.a.Alone(p.run.second), lead: "At "}
	under := func(role engine.SetupRole, lead string) explainedRun {
		other := r
		if setup, ok := compare.WithRole(p.run.setup, role); ok && setup != p.run.setup {
			at := p.run.withoutTail().Under(setup)
			p.run.try(func() { other = explainedRun{p.run.forecastOf(setup, at.Schedule), at, role, lead} })
		}
		return other
	}
	if cmp.Or(rule, r.forecast.RuleAt(r.at.Step)) != "" {
		return r
	}
	if r = under(engine.SetupShipped, "As shipped, at "); r.forecast.RuleAt(r.at.Step) != "" {
		return r
	}
	if patched := under(engine.SetupPatched, "With the patch, at "); patched.forecast.End == analysis.Harm || patched.forecast.End == analysis.Healed {
		return patched
	}
	return r
}

// answerWhy explains a rule, or for "" the one at hand.
func (p *narrator) answerWhy(rule string) *Answer {
	r := p.explainedRun(rule)
	f, at, lead := r.forecast, r.at, r.lead
	why := f.Why(cmp.Or(rule, f.RuleAt(at.Step)))
	if why.Rule == "" || p.run.trace.Len() == 0 {
		return &Answer{report: p.run.presetButton("Open the report’s run", engine.ReportPresetName), isEmptyRun: p.run.trace.Len() == 0, versions: p.versionEndings()}
	}
	p.owe(f)
	stepOf := func(n int) button {
		b := button{label: fmt.Sprint("step ", n), link: p.run.link(stepInto(at, f, n), fmt.Sprint("k.", n))}
		if f != p.run.forecast && p.run.long() {
			b.link = page.Link{Go: fmt.Sprintf("as.%s.%d", r.role, min(n, len(at.Schedule)))}
		}
		return b
	}
	decided := answerLine{term: "Decided", text: "Searching for the deciding step…"}
	if !f.IsPending {
		decided.lead, decided.step, decided.text = lead, stepOf(why.Deciding), strings.TrimPrefix(", "+why.Held+".", ", .")
		decided.links = p.escapeButtons(at, f, why)
	}
	harm := answerLine{term: "Harm", text: why.Harm}
	if why.HarmStep >= 0 {
		harm.lead, harm.step, harm.text = lead, stepOf(why.HarmStep), ". "+why.Harm
	}
	if f.End == analysis.Open { // no step of the run has decided it
		decided.lead, harm.lead = "Not yet. In one order at ", "In that order at "
	}
	cause := answerLine{term: "Cause", text: cmp.Or(why.Cause, p.run.a.Scenario.Mechanic, "The run breaks the rule “"+why.Title+"”.")}
	a := &Answer{lines: []answerLine{cause, decided, harm}, versions: p.versionEndings()}
	if patch, ok := p.patchLine(why); ok {
		a.lines = append(a.lines, patch)
	}
	if n := cmp.Or(max(why.HarmStep, 0), why.Deciding); n > 0 && n <= MaxShortenEvents && f.End != analysis.Open && !p.run.long() {
		broken := stepInto(at, f, n)
		a.lines[1].links = append(a.lines[1].links, button{label: "Shorten this run", link: p.ruleLink(broken, "shorten", why.Rule)})
		a.deeper = button{id: "what-it-takes", label: "Which events does it take?", link: p.ruleLink(broken, "why", why.Rule)}
		a.deeper.link.Href += "#what-else"
	}
	return a
}

// ruleLink leads to a page about a rule that is broken at an address.
func (p *narrator) ruleLink(at address.Address, name, rule string) page.Link {
	return page.Link{Href: address.With(p.run.places.Beside(at, name), "of="+url.QueryEscape(rule))}
}

// escapeButtons lead to an order that ends well, at the step where it takes another event.
func (p *narrator) escapeButtons(at address.Address, f *analysis.Forecast, why analysis.Why) []button {
	e := f.Escape
	if e.Schedule == nil || why.HarmStep < 0 || len(e.Schedule) > maxLinkedEvents {
		return nil
	}
	to := at.Onto(e.Schedule, min(e.From+1, len(e.Schedule)))
	return []button{{id: "escape", label: "See an order that ends well", link: page.Link{Href: p.run.places.Href(to)}}}
}

// patchLine says what the patch does, and at which step of this run.
func (p *narrator) patchLine(why analysis.Why) (line answerLine, ok bool) {
	patched, ok := compare.WithRole(p.run.setup, engine.SetupPatched)
	if !ok {
		return line, false
	}
	line, base := answerLine{term: "Patch", text: why.Patch}, p.run.withoutTail()
	p.run.try(func() {
		f := p.run.forecastOf(patched, base.Schedule)
		if n := f.Marks.Acts; n >= 0 && !p.run.long() {
			line.links = []button{{label: fmt.Sprint("See it act at step ", n), link: page.Link{Href: p.run.places.Href(stepInto(base.Under(patched), f, n))}}}
			line.text = cmp.Or(line.text, p.run.capitalize(f.ActsLine())+".")
		}
	})
	line.text = cmp.Or(line.text, "It changes nothing in this run.")
	return line, true
}
