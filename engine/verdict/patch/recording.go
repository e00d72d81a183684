package patch

import (
	"errors"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore/checkplan"
	"interleave/engine/patchspec"
	"interleave/engine/report/conformance"
)

// A RealRun says how a point's run was repeated on a real build of the system. The zero value means that it was not.
type RealRun struct {
	Build    string
	Steps    int    // how many steps of the point's run it took
	Citation string // the recording and the values that were read; empty for a listed preset

	isStalled bool // the recording still waits for the goal of the point's property, which its control reaches
}

// useRecording replaces a point's run with the recording that it cites. It returns an error unless the recording has
// the point's versions and ends as the point says.
func (p *Plan) useRecording(r *replayedPoint) error {
	citation := r.Value("recorded")
	if citation == "" {
		p.useListedPreset(r)
		return nil
	}
	run, build, err := p.findRecordedRun(citation)
	if err != nil {
		return err
	}
	// A stall need not violate the property in a replay, because the model may end it by a fair event that the real
	// build never took. So accept a recording that still waits for its goal, if the point also cites a control run.
	// The control shows that the wait was not just a passing one.
	isStalled := r.Value("control") != "" && p.isUnmet(run, r.Property)
	mustPass := r.Topic == patchspec.Fixes || r.Topic == patchspec.FollowUp
	mustViolate := !mustPass && !isStalled && !checkplan.IsCost(p.scenario, r.Statement)
	differs := func(sw engine.Switch) bool { return sw.Version && run.Setup.Get(sw.Key) != r.Setup.Get(sw.Key) }
	switch {
	case slices.ContainsFunc(p.scenario.Switches, differs):
		return errors.New("its recording has other versions")
	case mustPass && p.violates(run.Setup, run.Schedule, r.Property):
		return errors.New("its recording violates the property")
	case mustViolate && !p.violates(run.Setup, run.Schedule[:run.Step], r.Property):
		return errors.New("its recording does not violate the property")
	}
	if citation := r.Value("control"); citation != "" {
		control, controlBuild, err := p.findRecordedRun(citation)
		if err != nil {
			return err
		}
		if controlBuild != build || p.isUnmet(control, r.Property) || p.violates(control.Setup, control.Schedule, r.Property) {
			return errors.New("its control violates the property too, or is of another build")
		}
	}
	if slices.Equal(run.Schedule, r.Run.Schedule) {
		run.Preset = r.Run.Preset // this gives a shorter link, and gives the run its title
	}
	r.Run = run
	r.Real = RealRun{Build: build, Steps: len(run.Schedule), Citation: citation, isStalled: isStalled}
	return nil
}

// useListedPreset trusts the author's statement in compared.txt that a real build ran the point's preset unchanged.
// It applies only if compared.txt has no recordings that the point could cite.
func (p *Plan) useListedPreset(r *replayedPoint) {
	if p.compared().Recordings != nil || r.isOtherFix { // the list says nothing about other fixes than the patch
		return
	}
	listed := p.compared().Of(r.Value("preset"))
	for _, run := range listed {
		isShown := slices.ContainsFunc(listed, func(other conformance.Run) bool {
			return other.Reproduced && other.Change == "" && other.Build == run.Build
		})
		if isShown && run.Fixed == r.isRerun {
			r.Real = RealRun{Build: run.Build, Steps: len(r.Run.Schedule)}
		}
	}
}

// missingBuild returns a build on which a preset was tried, if it has shown its failure on none. Otherwise it returns "".
func (p *Plan) missingBuild(preset string) (build string) {
	for _, run := range p.compared().Of(preset) {
		if run.Reproduced {
			return ""
		}
		if !run.Fixed {
			build = run.Build
		}
	}
	return build
}

// findRecordedRun returns the address of the step at which the values of a citation were read.
func (p *Plan) findRecordedRun(citation string) (run address.Address, build string, err error) {
	rec, ok := p.compared().FindRecording(citation)
	if !ok {
		return run, "", fmt.Errorf("compared.txt has no recording %q", citation)
	}
	setup, err := p.scenario.Setup(rec.Setup)
	if err != nil {
		return run, "", err
	}
	events, unknown := p.scenario.Schedule(rec.Events)
	if len(unknown) > 0 || rec.Step > len(events) {
		return run, "", errors.New("its recording does not fit the model's events")
	}
	return address.Of(p.scenario, setup, events).AtStep(rec.Step), rec.Build, nil
}

// isUnmet reports whether a liveness property still awaits its goal at the step of an address.
func (p *Plan) isUnmet(run address.Address, property string) bool {
	return slices.ContainsFunc(p.backend.Replay(run.Setup, run.Schedule).Steps[run.Step].Properties, func(v engine.PropertyStatus) bool {
		return v.Property == property && v.Kind == engine.KindEventually && v.Reason != ""
	})
}
