// Package stepview is the page of a state: an address and its replay in, a page out. Each
// template stands beside the code that it calls. The package reads no request and starts no search.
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

// Run is a replayed address. The templates of its page call its methods.
type Run struct {
	places        *places.Places
	replays       *replays.Cache
	onFailure     func(*engine.Failure)
	searchSummary func(engine.Setup) page.SearchSummary // what searches have found, in a line
	lookupResult  ResultLookup                          // nil: nothing is known
	a             address.Address
	setup         engine.Setup    // in which the schedule is replayed
	second        bool            // it is the second of the address
	other         *Run            // the second run beside this one; nil: one is shown
	apart         map[string]bool // cells that the two runs show differently
	drawn         *stage.Stage    // see Stage
	outlined      *runOutline     // see outline
	m             engine.Machine
	analysis      *analysis.Run
	trace         engine.Trace // of analysis
	before, after engine.View  // of the step that is shown, and of the one from which changes count
	beforeCells   cellIndex
	afterCells    cellIndex
	from          int             // the step from which changes count
	red           map[string]bool // cells that show what is broken
	last          map[string]int  // cell → the last step up to the one shown that changed it
}

// NewRun replays an address, under both setups if it shows two runs. It calls note when the model
// fails in a part of the page that says so and leaves the rest whole.
func NewRun(p *places.Places, r *replays.Cache, a address.Address, note func(*engine.Failure)) *Run {
	u := newSingleRun(p, r, a, a.Look.Run == "b", note)
	if a.Compares() && a.Look.Run != "a" && a.Look.Run != "b" {
		u.other = newSingleRun(p, r, a, true, note)
	}
	return u
}

func newSingleRun(p *places.Places, r *replays.Cache, a address.Address, second bool, note func(*engine.Failure)) *Run {
	run := analysis.ReplayWith(r.Replay, a.Alone(second))
	setup, t := run.Setup, run.Trace
	u := &Run{places: p, replays: r, onFailure: note, a: a, setup: setup, second: second, m: t.Machine, analysis: run, trace: t, after: t.View(a.Step), from: max(0, a.Step-1), red: map[string]bool{}}
	u.searchSummary = func(engine.Setup) page.SearchSummary { return page.SearchSummary{} }
	u.before = t.View(u.from)
	if a.Scenario.FromFile() {
		u.last = u.lastChangesOnStage()
	} else {
		u.last = r.LastChanges(setup, a.Schedule, a.Step)
	}
	for _, v := range u.analysis.Violations(a.Step) {
		for _, key := range v.Cells {
			u.red[key] = true
		}
	}
	return u
}

// withProvenance adds to a sentence where the result is from, unless the server has found it.
func withProvenance(f results.Finding, sentence string) string {
	if f.Earlier {
		return sentence + " (" + page.Earlier + ")"
	}
	return sentence
}

// ResultLookup returns the newest result of a setup; ok is false without one.
type ResultLookup func(engine.Setup) (r results.Finding, ok bool)

// WithResults adds what searches have found to the menus and the rules.
func (u *Run) WithResults(found func(engine.Setup) page.SearchSummary, built ResultLookup) *Run {
	u.lookupResult = built
	if u.a.Play.Name == "" { // a player is to find out
		u.searchSummary = found
	}
	if u.other != nil {
		u.other.WithResults(found, built)
	}
	return u
}

// Trace is the replayed run.
func (u *Run) Trace() engine.Trace { return u.trace }

// Setup is the one in which the schedule is replayed.
func (u *Run) Setup() engine.Setup { return u.setup }

// State is the state that is shown.
func (u *Run) State() engine.State { return u.trace.Steps[u.a.Step].State }

// Codes are those of the events that lead to it.
func (u *Run) Codes() []string {
	var codes []string
	for n := 1; n <= u.a.Step; n++ {
		codes = append(codes, u.trace.Event(n).Code)
	}
	return codes
}

// Sentence is the event of the step that is shown, in words.
func (u *Run) Sentence() string {
	if u.a.Step == 0 {
		return "The start"
	}
	return u.trace.Words(u.a.Step).Sentence
}

// first is the view of the first run.
func (u *Run) first() engine.View {
	if u.second {
		return engine.Replay(u.a.Setup.Machine(), u.a.Schedule[:u.a.Step]).View(u.a.Step)
	}
	return u.after
}

// Digest is the code of the shown state in a link.
func (u *Run) Digest() string { return u.a.DigestOf(u.first()) }

// Stamped is the address of the state with the model's revision and the digest.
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

// move leads to another step. It leads nowhere if there is none.
func (u *Run) move(n int) page.Link {
	if n < 0 || n > u.trace.Len() || n == u.a.Step {
		return page.Link{}
	}
	return u.to(n)
}
