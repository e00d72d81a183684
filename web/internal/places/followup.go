package places

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/report/fix"
)

// FollowUpTopic begins the statements of answer.txt that declare a [FollowUp].
const FollowUpTopic = "follow-up"

// A FollowUp is the run of a preset that fails with the patch, replayed with a further change that prevents that
// failure.
type FollowUp struct {
	Says    string // a clause
	Preset  string
	Run     address.Address // at its last event
	From    int             // the last step before the change takes effect
	Mistake error           // why the declaration is wrong, or nil; Run is set only if it is nil
}

// FollowUps returns the follow-ups that a report's answer.txt declares. It panics if the model does.
func FollowUps(s *engine.Scenario) (all []FollowUp) {
	for _, statement := range fix.ParseAnswer(s.Answer) {
		if statement.Topic != FollowUpTopic {
			continue
		}
		f := FollowUp{Says: statement.Says}
		f.Mistake = f.replay(s, statement.Lines)
		all = append(all, f)
	}
	return all
}

// FollowUpOf returns the follow-up that prevents the failure of a preset, if the report has one.
func FollowUpOf(s *engine.Scenario, preset string) (FollowUp, bool) {
	for _, f := range FollowUps(s) {
		if f.Mistake == nil && f.Preset == preset {
			return f, true
		}
	}
	return FollowUp{}, false
}

// replay sets the preset and the run from the indented lines of a statement.
func (f *FollowUp) replay(s *engine.Scenario, lines []string) error {
	values := map[string]string{}
	for _, line := range lines {
		key, value, _ := strings.Cut(line, " ")
		if !slices.Contains([]string{"preset", "set", "then", "headline"}, key) {
			return fmt.Errorf("%q is none of preset, set, then and headline with its value", line)
		}
		values[key] = value
	}
	i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == values["preset"] })
	if i < 0 {
		return fmt.Errorf("there is no preset %q", values["preset"])
	}
	preset := s.Presets[i]
	own, events, _ := s.Preset(preset.Name)
	changed, err := s.Setup(preset.Setup + " " + values["set"])
	if err != nil {
		return err
	}
	more, unknown := s.Schedule(values["then"])
	if len(unknown) > 0 {
		return fmt.Errorf("no event is called %s", engine.Quote(unknown[0]))
	}
	events = slices.Concat(events, more)
	without := engine.Replay(own.Machine(), events)
	with := engine.Replay(changed.Machine(), events)
	switch {
	case fix.Violates(without, preset.Headline) != fix.Yes:
		return errors.New("its preset does not violate the property")
	case fix.Violates(with, preset.Headline) == fix.Yes:
		return errors.New("that version violates the property too")
	}
	f.Preset = preset.Name
	f.Run = address.Of(s, changed, events)
	f.Run.Preset = preset.Name
	for f.From < len(events) && with.Steps[f.From+1].State == without.Steps[f.From+1].State {
		f.From++
	}
	return nil
}
