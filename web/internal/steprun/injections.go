package steprun

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/sentences"
	"interleave/web/internal/faults"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// Injections returns the faults and elections, of all nodes, that the run's settings do not allow, but that
// another setting might allow after the step shown.
func (r *Run) Injections() []faults.Injection {
	if r.cachedInjections == nil && r.Offers(WithFaults) {
		past := engine.Trace{Machine: r.machine, Steps: r.trace.Steps[:r.addr.Step+1]}
		// A panic is reported if the reader opens that setup.
		_ = engine.Contain(func() { r.cachedInjections = r.replays.Injections(r.setup, past) })
	}
	return r.cachedInjections
}

// Inject returns the event of f. Its link changes a setting, and then takes the fault or the election.
func (r *Run) Inject(f faults.Injection) LinkedEvent {
	from := r.replays.Carry(r.addr, f.Setup)
	to := from.Then(f.Event.Event)
	command := "inject." + f.Change.Key + "." + f.Change.Choice + "." + f.Event.Code
	e := LinkedEvent{Choice: f.Choice, Link: r.Link(to, command), IsInjected: true}
	if e.Link.Href != "" {
		e.Link.Href = address.With(e.Link.Href, InjectionNote(from, to, from.Step-r.addr.Step, f))
	}
	e.Words.Sentence = f.Event.Label
	for _, sw := range r.addr.Scenario.Settings {
		if sw.Key == f.Change.Key {
			e.Setting = "sets “" + sentences.Capitalize(sw.Title) + "” to " + setupwords.Chosen(f.Setup, sw).Title
		}
	}
	e.Lost = len(from.Loses(to)) > 0
	return e
}

// InjectionNote returns a query string that makes the page after the injection f say what else has changed: a
// dropped branch, a changed setting, or inserted steps. from is the run in the new setup, into which the given
// number of steps were inserted, and to is that run followed by f.
func InjectionNote(from, to address.Address, inserted int, f faults.Injection) string {
	allowed := ""
	if IsElection(f.Event) {
		allowed = address.AllowedNote(f.Change)
	}
	return page.JoinNonEmpty("&", from.DroppedNote(to), allowed, address.InsertedNote(inserted))
}
