package patch

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore/checkplan"
	"interleave/engine/patchspec"
	"interleave/engine/report/assess"
)

// MayHavePoint is false if an address cannot be the run of a point, unless that is a plain preset. It replays nothing,
// so a page can ask it about every run of a reader.
func (p *Plan) MayHavePoint(at address.Address) bool {
	return slices.ContainsFunc(p.outlines(), func(o runOutline) bool { return o.fits(at) })
}

// A runOutline is what answer.txt tells about the run of a point without a replay. An outline may fit other runs too,
// but never misses the point's own.
type runOutline struct {
	setup  engine.Setup
	events engine.Schedule // the run begins with them
	isFix  bool            // the run has the settings of setup, with any version but the unpatched one
}

// fits reports whether an address may show the outlined run.
func (o runOutline) fits(at address.Address) bool {
	if !at.Schedule.HasPrefix(o.events) {
		return false
	}
	if !o.isFix {
		return at.Setup == o.setup
	}
	return assess.Settings(o.setup, at.Setup) == "" && at.Setup != Without(at.Setup)
}

// outlinePoints returns the outlines of the points whose runs may be more than a preset: recordings, fixes and
// follow-ups. It skips a point that has a mistake.
func (p *Plan) outlinePoints() (all []runOutline) {
	s := p.scenario
	for _, statement := range p.statements {
		if run, _, err := p.findRecordedRun(statement.Value("recorded")); err == nil {
			all = append(all, runOutline{setup: run.Setup, events: run.Schedule})
			continue
		}
		if statement.Topic != patchspec.Fixes && statement.Topic != patchspec.FollowUp {
			continue
		}
		if preset, hasPreset := checkplan.PresetOf(s, statement); hasPreset {
			if setup, events, err := p.adjustRun(preset, statement); err == nil {
				all = append(all, runOutline{setup: setup, events: events, isFix: true})
			}
		} else if setups := checkplan.SetupsOf(s, statement); setups != nil { // it may get the report's run
			_, events, _ := s.Preset(engine.ReportPresetName)
			all = append(all, runOutline{setup: setups[0], events: events, isFix: true})
		}
	}
	return all
}
