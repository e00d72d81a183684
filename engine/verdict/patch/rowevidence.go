package patch

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore/checkplan"
	"interleave/engine/internal/carry"
	"interleave/engine/patchspec"
	"interleave/engine/report/conformance"
)

// This file tells which points belong to a row, and which of its cells a real build has shown.

// RowOf returns the index of the row that a point is about, or -1.
func (r Result) RowOf(p Point) int {
	if !r.HasPatch() || p.Group.Effect == OtherFix {
		return -1
	}
	if i := slices.IndexFunc(r.Rows, func(row Row) bool { return row.isNamedBy(p) }); i >= 0 {
		return i
	}
	if p.Topic != patchspec.Reproduced && p.Topic != patchspec.Fixes {
		return slices.IndexFunc(r.Rows, func(row Row) bool { return slices.ContainsFunc(row.Statements, p.Equal) })
	}
	// Several forms of the bug may have a point's preset. Then its property decides.
	property := checkplan.PropertiesOf(r.Scenario, p.Statement)[0]
	hasForm := func(row Row) bool { return row.IsTicketBug && row.hasFormOf(r.Scenario, p, property) }
	if i := slices.IndexFunc(r.Rows, func(row Row) bool { return hasForm(row) && row.HasProperty(property) }); i >= 0 {
		return i
	}
	return slices.IndexFunc(r.Rows, hasForm)
}

// isNamedBy reports whether a point is the row's first statement, or stands in for the author of the row.
func (r Row) isNamedBy(p Point) bool {
	if r.isUnstated() && statementOf(r).Equal(p.Statement) {
		return true
	}
	return r.Statements != nil && r.Statement().Equal(p.Statement)
}

// hasFormOf reports whether a point about the ticket's bug is about the row's form of it. A shared property is not
// enough: Kafka also loses a record without a restart, but its row is about the loss after one.
func (r Row) hasFormOf(s *engine.Scenario, p Point, property string) bool {
	preset := p.Value("preset")
	isTicketRun := p.IsImplied || preset == engine.ReportPresetName
	if r.isMain && isTicketRun || slices.ContainsFunc(r.Statements, p.Equal) {
		return true
	}
	if preset != "" {
		return slices.Contains(r.Presets(), preset)
	}
	return slices.ContainsFunc(checkplan.SetupsOf(s, p.Statement), func(setup engine.Setup) bool {
		return slices.Contains(r.Searches, checkplan.Search{Base: Without(setup), Property: property})
	})
}

// ShowsCell reports whether a real build has shown what a cell of a row says. The point must be about that row.
//
// Its recording must have the versions of the column. For a ✕ it must have the row's failure. For a ✓ it must lack that
// failure, although the same events have it unpatched.
func (p *Plan) ShowsCell(point Point, row Row, column int) bool {
	if !point.IsReal() {
		return false
	}
	setup := point.Run.Setup
	events := point.Run.Schedule[:point.Real.Steps]
	fails := func(in engine.Setup) bool { return p.hasFailure(row, events, setup, in) }
	if own, isAllowed := p.Table.Grid.Columns[column].On(Without(setup), row.Nodes); !isAllowed || own != setup {
		return false
	}
	sign := row.Cells[column].Sign
	if sign.IsFailure() {
		isStalled := point.Real.isStalled && row.HasProperty(point.Property)
		return isStalled || fails(setup)
	}
	if sign != Passes || point.Topic != patchspec.Fixes || fails(setup) {
		return false
	}
	return fails(Without(setup)) || p.repeatsFixedPreset(point, row)
}

// repeatsFixedPreset reports whether a point's recording has all events of a preset of the row, which fails unpatched
// and which compared.txt lists as fixed on that build. The recording's own events may not fail, since it omits those that
// the build refused: the patch of HDDS-17579 refuses an early write, and only the retry remains.
func (p *Plan) repeatsFixedPreset(point Point, row Row) bool {
	unpatched := Without(point.Run.Setup)
	isFixed := func(run conformance.Run) bool { return run.Fixed && run.Build == point.Real.Build }
	return slices.ContainsFunc(row.Presets(), func(preset string) bool {
		_, events, err := p.scenario.Preset(preset)
		if err != nil || carry.Steps(events, point.Run.Schedule) == nil {
			return false
		}
		return slices.ContainsFunc(p.compared().Of(preset), isFixed) && p.hasFailure(row, events, unpatched, unpatched)
	})
}

// A replayedCheck is one property in the events of one setup, replayed in another or the same.
type replayedCheck struct {
	events, property string
	from, to         engine.Setup
}

// hasFailure reports whether the events of one setup violate a property of a row in another, with the events that only
// the other needs. It keeps its answers, since every Check page asks about the same few runs.
func (p *Plan) hasFailure(row Row, events engine.Schedule, from, to engine.Setup) bool {
	codes := p.scenario.Codes(events)
	return slices.ContainsFunc(row.Searches, func(search checkplan.Search) bool {
		key := replayedCheck{codes, search.Property, from, to}
		violates, isKnown := p.violations.Load(key)
		if !isKnown {
			violates, _ = p.violations.LoadOrStore(key, p.violates(to, p.carry(events, from, to), search.Property))
		}
		return violates.(bool)
	})
}

// carry returns the events of one setup, and between them those that only another setup needs.
func (p *Plan) carry(events engine.Schedule, from, to engine.Setup) engine.Schedule {
	if from == to {
		return events
	}
	return carry.Events(events, []engine.Machine{p.backend.Replay(from, nil).Machine}, p.backend.Replay(to, nil).Machine)
}
