package reportview

import (
	"errors"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/report/compared"
	"interleave/engine/report/fix"
)

// realRun describes how a point's run was repeated on a real build of the system. The zero value means that it was
// not.
type realRun struct {
	Build    string
	Steps    int    // how many steps of the point's run it took
	Citation string // the recording and the values that were read; empty for a listed preset
}

// useRecording replaces the entry's run with the recording that the entry cites. It returns an error unless the
// recording has the entry's versions and ends as the entry says.
func (r *replayedEntry) useRecording(s *engine.Scenario, c compared.Comparison) error {
	if r.recorded == "" {
		r.useListedPreset(c)
		return nil
	}
	run, build, err := findRecordedRun(s, c, r.recorded)
	if err != nil {
		return err
	}
	isCost := r.isCost || slices.ContainsFunc(s.Presets, func(p engine.Preset) bool { return p.Name == r.preset && p.CostAt > 0 })
	// A stall need not violate the property in a replay, because the model may end it by a fair event that the real
	// build never took. So accept a recording that still waits for its goal, if the entry also cites a control run.
	// The control shows that the wait was not just a passing one.
	isStalled := r.control != "" && isUnmet(run, r.property)
	switch {
	case slices.ContainsFunc(s.Switches, func(sw engine.Switch) bool { return sw.Version && run.Setup.Get(sw.Key) != r.setup.Get(sw.Key) }):
		return errors.New("its recording has other versions")
	case r.topic == topicFixes && violates(run.Setup, run.Schedule, r.property):
		return errors.New("its recording violates the property")
	case r.topic != topicFixes && !isCost && !isStalled && !violates(run.Setup, run.Schedule[:run.Step], r.property):
		return errors.New("its recording does not violate the property")
	}
	if r.control != "" {
		control, controlBuild, err := findRecordedRun(s, c, r.control)
		if err != nil {
			return err
		}
		if controlBuild != build || isUnmet(control, r.property) || violates(control.Setup, control.Schedule, r.property) {
			return errors.New("its control violates the property too, or is of another build")
		}
		r.isSafeUnpatched = control.Setup == withoutPatch(run.Setup) && !violates(control.Setup, run.Schedule, r.property)
	}
	if slices.Equal(run.Schedule, r.run.Schedule) {
		run.Preset = r.run.Preset // this gives a shorter link, and gives the run its title
	}
	r.run = run
	r.real = realRun{Build: build, Steps: len(run.Schedule), Citation: r.recorded}
	return nil
}

// useListedPreset trusts the author's statement in compared.txt that a real build ran the entry's preset unchanged.
// It applies only if compared.txt has no recordings that the entry could cite.
func (r *replayedEntry) useListedPreset(c compared.Comparison) {
	if c.Recordings != nil || r.isOtherFix { // the list says nothing about other fixes than the patch
		return
	}
	listed := c.Of(r.preset)
	for _, run := range listed {
		isShown := slices.ContainsFunc(listed, func(other compared.Run) bool {
			return other.Reproduced && other.Change == "" && other.Build == run.Build
		})
		if isShown && run.Fixed == r.isRerun {
			r.real = realRun{Build: run.Build, Steps: len(r.run.Schedule)}
		}
	}
}

// findRecordedRun returns the address of the step at which the values of a citation were read.
func findRecordedRun(s *engine.Scenario, c compared.Comparison, citation string) (run address.Address, build string, err error) {
	rec, ok := c.FindRecording(citation)
	if !ok {
		return run, "", fmt.Errorf("compared.txt has no recording %q", citation)
	}
	setup, err := s.Setup(rec.Setup)
	if err != nil {
		return run, "", err
	}
	events, unknown := s.Schedule(rec.Events)
	if len(unknown) > 0 || rec.Step > len(events) {
		return run, "", errors.New("its recording does not fit the model's events")
	}
	return address.Of(s, setup, events).At(rec.Step), rec.Build, nil
}

// isUnmet reports whether a liveness property still awaits its goal at the step of an address.
func isUnmet(run address.Address, property string) bool {
	return slices.ContainsFunc(engine.Replay(run.Setup.Machine(), run.Schedule).Steps[run.Step].Verdicts, func(v engine.Verdict) bool {
		return v.Property == property && v.Kind == engine.KindEventually && v.Reason != ""
	})
}

func violates(setup engine.Setup, events engine.Schedule, property string) bool {
	return fix.Violates(engine.Replay(setup.Machine(), events), property) == fix.Yes
}
