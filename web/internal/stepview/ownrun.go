package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/web/internal/page"
)

// ownRunButton returns the button that starts afresh, unpatched and with the settings of r.
func ownRunButton(r *Run) button {
	unpatched, _ := compare.WithRole(r.setup, engine.SetupShipped)
	start := address.Of(r.addr.Scenario, unpatched, preludeOf(r))
	return button{id: "try-it", label: "Start your own run", link: page.Link{Href: r.places.Href(start)}}
}

// preludeOf returns the first steps of the report's run, which only set the system up, if r begins with them too.
// Otherwise it returns nil.
func preludeOf(r *Run) engine.Schedule {
	report, _ := r.places.ReportRun(r.addr.Scenario)
	n := r.addr.Scenario.Prelude
	if n <= 0 || n > len(report.Schedule) || !startsWith(r.addr.Schedule, report.Schedule[:n]) {
		return nil
	}
	return report.Schedule[:n:n]
}

// awaitsFirstEvent reports whether r is a reader's own run to which they have added nothing yet.
func awaitsFirstEvent(r *Run) bool {
	if !r.isOwn || r.addr.Step < len(r.addr.Schedule) {
		return false
	}
	return len(r.addr.Schedule) == len(preludeOf(r))
}

// describeControls tells a reader where the events are. It names only faults that the model has.
func describeControls(r *Run) string {
	const events = "Click the events on the nodes."
	var faults []string
	for _, e := range r.machine.Events() {
		if e.Sign == engine.Fault {
			faults = append(faults, e.Action)
		}
	}
	switch canCrash := slices.Contains(faults, "crash"); {
	case canCrash && slices.Contains(faults, "cut"):
		return events + " Use ⋮ to crash or disconnect a node."
	case canCrash:
		return events + " Use ⋮ to crash a node."
	case faults != nil:
		return events + " Use ⋮ to inject a fault."
	}
	return events
}
