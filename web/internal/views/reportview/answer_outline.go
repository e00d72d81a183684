package reportview

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/report/compared"
	"interleave/engine/report/fix"
	"interleave/web/internal/places"
)

// A runOutline is what answer.txt tells about the run of a point without a replay. The run itself is known only from
// the [plan], which replays all points. An outline may fit other runs too, but never misses the point's own.
type runOutline struct {
	setup  engine.Setup
	events engine.Schedule // the run begins with them
	isFix  bool            // the run has the settings of setup, with any version but the unpatched one
}

// fits reports whether an address may show the outlined run.
func (o runOutline) fits(at address.Address) bool {
	if !hasPrefix(at.Schedule, o.events) {
		return false
	}
	if !o.isFix {
		return at.Setup == o.setup
	}
	return fix.Settings(o.setup, at.Setup) == "" && at.Setup != withoutPatch(at.Setup)
}

// outlinePoints returns the outlines of the points whose runs may be more than a preset: recordings, fixes and
// follow-ups. It skips a point that has a mistake.
func outlinePoints(s *engine.Scenario) (all []runOutline) {
	entries, _, _ := parseEntries(s.Answer)
	recordings := compared.Parse(s.Compared)
	for _, e := range entries {
		if run, _, err := findRecordedRun(s, recordings, e.recorded); err == nil {
			all = append(all, runOutline{setup: run.Setup, events: run.Schedule})
		} else if e.topic == topicFixes {
			all = appendFixOutline(all, s, e)
		}
	}
	for _, statement := range fix.ParseAnswer(s.Answer) {
		if statement.Topic != places.FollowUpTopic {
			continue
		}
		var e entry // a follow-up has the same lines as a fix
		for _, line := range statement.Lines {
			e.parseAttribute(line)
		}
		all = appendFixOutline(all, s, e)
	}
	return all
}

// appendFixOutline appends the outline of a point about a fix. A point without a preset may get the report's run, in
// the settings of its search.
func appendFixOutline(all []runOutline, s *engine.Scenario, e entry) []runOutline {
	name := cmp.Or(e.preset, engine.ReportPresetName)
	i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == name })
	if i < 0 {
		return all
	}
	words := s.Presets[i].Setup + " " + e.set
	if e.preset == "" {
		words = e.search
	}
	setup, err := s.Setup(words)
	if err != nil {
		return all
	}
	_, events, _ := s.Preset(name)
	return append(all, runOutline{setup: setup, events: events, isFix: true})
}
