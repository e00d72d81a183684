// Package stepview serves the page of a state. There are four kinds: of a model, of an opened file,
// of a pair of runs and of a challenge. Each has a builder in a file page_KIND.go, which fills a
// [Page] with plain values: [Bar], [Headline], [Stage], [Timeline] and one for each tab. X.go makes
// such a value from a [Run], and X.templ shows it. Only handler*.go read requests and start searches.
package stepview

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/stage"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/replays"
	"interleave/web/internal/results"
)

// maxLinkedEvents is the length of a run up to which each control repeats its
// address; beyond it the page has the address once, as a form. With links, the page of a run of
// 2,000 events would have megabytes.
const maxLinkedEvents = 200

// Run is one replay of an address, at the step that it shows. It knows no other run.
//
// trace is that of analysis, and has all steps. before and after are its views at the steps from
// and a.Step. A builder may set the fields under "by the kind of page" before it makes any part.
type Run struct {
	places    *places.Places
	replays   *replays.Cache
	source    analysis.Source // of its account
	onFailure func(*engine.Failure)
	a         address.Address
	second    bool         // it is the second run of the address
	setup     engine.Setup // in which the schedule is replayed
	m         engine.Machine
	analysis  *analysis.Run
	trace     engine.Trace
	from      int // the step from which changes count

	before, after           engine.View
	beforeCells, afterCells cellIndex
	drawn                   *stage.Stage        // see Stage
	bands                   map[int]*stage.Band // see bandTo
	outlined                *runOutline         // see outline

	// By the kind of page:
	searches   searches           // what they have found
	account    *analysis.Account  // of a model
	forecast   *analysis.Forecast // that of the account
	caption    string             // tells it from the run beside it: "as shipped"; empty: it is alone
	isAskable  bool               // a reader can put its values into a question
	hidesAhead bool               // cells that foretell the result of an event are not shown
}

// searches looks up the results of setups. The zero value knows none.
type searches struct {
	summarize func(engine.Setup) page.SearchSummary
	lookup    func(engine.Setup) (r results.Finding, ok bool)
}

// summary returns the newest result of a setup in a line.
func (s searches) summary(setup engine.Setup) page.SearchSummary {
	if s.summarize == nil {
		return page.SearchSummary{}
	}
	return s.summarize(setup)
}

// latest returns the newest result of a setup, if there is one.
func (s searches) latest(setup engine.Setup) (results.Finding, bool) {
	if s.lookup == nil {
		return results.Finding{}, false
	}
	return s.lookup(setup)
}

// NewRun replays the run that an address shows, and of two the first. It calls onFailure when the
// model fails in a part of the page that says so and leaves the rest whole.
func NewRun(p *places.Places, r *replays.Cache, a address.Address, onFailure func(*engine.Failure)) *Run {
	return newRun(p, r, a, a.Look.Run == "b", onFailure)
}

func newRun(p *places.Places, r *replays.Cache, a address.Address, second bool, onFailure func(*engine.Failure)) *Run {
	run := analysis.ReplayWith(r.Replay, a.Alone(second))
	t, from := run.Trace, max(0, a.Step-1)
	return &Run{places: p, replays: r, source: r.Known(), onFailure: onFailure, a: a, second: second, setup: run.Setup, m: t.Machine,
		analysis: run, trace: t, from: from, before: t.View(from), after: t.View(a.Step)}
}

// Trace returns the replayed run.
func (u *Run) Trace() engine.Trace { return u.trace }

// Setup returns the one in which the schedule is replayed.
func (u *Run) Setup() engine.Setup { return u.setup }

// State returns the state that is shown.
func (u *Run) State() engine.State { return u.trace.Steps[u.a.Step].State }

// Sentence returns the event of the step that is shown, in words.
func (u *Run) Sentence() string {
	if u.a.Step == 0 {
		return "The start"
	}
	return u.trace.Words(u.a.Step).Sentence
}

// first returns the view of the first run.
func (u *Run) first() engine.View {
	if u.second {
		return engine.Replay(u.a.Setup.Machine(), u.a.Schedule[:u.a.Step]).View(u.a.Step)
	}
	return u.after
}

// Digest returns the code of the shown state in a link.
func (u *Run) Digest() string { return u.a.DigestOf(u.first()) }

// Stamped returns the address of the state with the model's revision and the digest.
func (u *Run) Stamped() address.Address { return u.a.At(u.a.Step).Stamped(u.Digest()) }

// try fills a part of the page. If the model fails there, the rest of the page stays whole, and ok
// is false.
func (u *Run) try(do func()) (ok bool) {
	f := engine.Contain(do)
	if f != nil {
		u.onFailure(f.In(u.a.Scenario.ID))
	}
	return f == nil
}

// long reports whether each control would repeat a long address. That of a recorded run is
// short: it has the file and the step.
func (u *Run) long() bool {
	return u.a.Scenario.Origin.CanBranch() && len(u.a.Schedule) > maxLinkedEvents
}

// link leads to another address, by a button of the form in a long run.
func (u *Run) link(a address.Address, button string) page.Link {
	if u.long() {
		return page.Link{Go: button}
	}
	return page.Link{Href: u.places.Href(a)}
}

// to leads to a step of the run.
func (u *Run) to(n int) page.Link { return u.link(u.a.At(n), fmt.Sprintf("k.%d", n)) }

// presetButton leads to a preset. It leads nowhere if there is none of that name.
func (u *Run) presetButton(label, preset string) button {
	if at, ok := u.places.Preset(u.a.Scenario, preset); ok {
		return button{label: label, link: page.Link{Href: u.places.Href(at)}}
	}
	return button{}
}

// button begins what a button does to this run, if it is the second one.
func (u *Run) button() string {
	if u.second {
		return "w."
	}
	return ""
}

// look leads to the two runs of an address, shown in another way.
func (u *Run) look(run string) page.Link {
	l := u.a.Look
	l.Run = run
	return u.link(u.a.Looking(l), "x."+run)
}
