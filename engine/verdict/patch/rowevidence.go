package patch

import (
	"slices"

	"interleave/engine"
	"interleave/engine/answer"
	"interleave/engine/explore/rollout"
	"interleave/engine/internal/carry"
	"interleave/engine/report/compared"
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
	if p.Topic == answer.Reproduced || p.Topic == answer.Fixes {
		return slices.IndexFunc(r.Rows, func(row Row) bool { return row.hasFormOf(r.Scenario, p) })
	}
	return slices.IndexFunc(r.Rows, func(row Row) bool { return slices.ContainsFunc(row.Statements, p.Equal) })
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
func (r Row) hasFormOf(s *engine.Scenario, p Point) bool {
	property := rollout.PropertiesOf(s, p.Statement)[0]
	if !r.IsTicketBug || !r.HasProperty(property) {
		return false
	}
	preset := p.Value("preset")
	isTicketRun := p.IsImplied || preset == engine.ReportPresetName
	if r.isMain && isTicketRun || slices.ContainsFunc(r.Statements, p.Equal) {
		return true
	}
	if preset != "" {
		return slices.Contains(r.Presets(), preset)
	}
	return slices.ContainsFunc(rollout.SetupsOf(s, p.Statement), func(setup engine.Setup) bool {
		return slices.Contains(r.Searches, rollout.Search{Base: Without(setup), Property: property})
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
	if own, isAllowed := p.Table.Grid.Columns[column].On(Without(setup), row.Nodes); !isAllowed || own != setup {
		return false
	}
	sign := row.Cells[column].Sign
	if sign.IsFailure() {
		isStalled := point.Real.isStalled && row.HasProperty(point.Property)
		return isStalled || p.hasFailure(row, setup, events)
	}
	if sign != Passes || point.Topic != answer.Fixes || p.hasFailure(row, setup, events) {
		return false
	}
	return p.hasFailure(row, Without(setup), events) || p.repeatsFixedPreset(point, row)
}

// repeatsFixedPreset reports whether a point's recording has all events of a preset of the row, which fails unpatched
// and which compared.txt lists as fixed on that build. The recording's own events may not fail, since it omits those that
// the build refused: the patch of HDDS-17579 refuses an early write, and only the retry remains.
func (p *Plan) repeatsFixedPreset(point Point, row Row) bool {
	isFixed := func(run compared.Run) bool { return run.Fixed && run.Build == point.Real.Build }
	return slices.ContainsFunc(row.Presets(), func(preset string) bool {
		_, events, err := p.scenario.Preset(preset)
		if err != nil || carry.Steps(events, point.Run.Schedule) == nil {
			return false
		}
		return slices.ContainsFunc(p.compared().Of(preset), isFixed) && p.hasFailure(row, Without(point.Run.Setup), events)
	})
}

// A replayedCheck is one property in some events.
type replayedCheck struct {
	setup            engine.Setup
	events, property string
}

// hasFailure reports whether some events violate a property of a row. It keeps its answers, since every Check page asks
// about the same few runs.
func (p *Plan) hasFailure(row Row, setup engine.Setup, events engine.Schedule) bool {
	codes := p.scenario.Codes(events)
	return slices.ContainsFunc(row.Searches, func(search rollout.Search) bool {
		key := replayedCheck{setup, codes, search.Property}
		violates, isKnown := p.violations.Load(key)
		if !isKnown {
			violates, _ = p.violations.LoadOrStore(key, p.violates(setup, events, search.Property))
		}
		return violates.(bool)
	})
}
