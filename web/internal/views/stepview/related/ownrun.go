package related

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

// OwnRunButton returns the button that starts afresh, unpatched and with the settings of r.
func OwnRunButton(r *steprun.Run) controls.Button {
	unpatched, _ := compare.WithRole(r.Setup(), engine.SetupUnpatched)
	start := address.Of(r.Addr().Scenario, unpatched, PreludeOf(r))
	return controls.Button{ID: "try-it", Label: "Start your own run", Link: page.Link{Href: r.URLs().Href(start)}}
}

// PreludeOf returns the first steps of the report's run, which only set the system up, if r begins with them too.
// Otherwise it returns nil.
func PreludeOf(r *steprun.Run) engine.Schedule {
	report, _ := r.URLs().ReportRun(r.Addr().Scenario)
	n := r.Addr().Scenario.Prelude
	if n <= 0 || n > len(report.Schedule) || !r.Addr().Schedule.HasPrefix(report.Schedule[:n]) {
		return nil
	}
	return report.Schedule[:n:n]
}
