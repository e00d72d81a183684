package reorder

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/verdict"
)

// maxReplayedSteps bounds the work for one strip. A longer run gets fewer moments, around its event.
const maxReplayedSteps = 8000

// Strip says how a run would end in one setup for each moment to which one of its events is moved. It comes from
// replays and not from a search, so it says nothing about other orders. Callers must not modify it.
type Strip struct {
	Setup   engine.Setup
	Moments []Moment // of consecutive steps
}

// Moment is the run with the event in the place of another step.
type Moment struct {
	To       int             // that step of the original run
	Schedule engine.Schedule // nil if the event cannot happen there
	Step     int             // of the event in Schedule

	Outcome analysis.Outcome // never Open: if the tail fails, its events are added to Schedule
	Sign    analysis.Sign    // the sign in the run's outcome box, as far as it is known without a search
	Name    string           // what the event does there, if the model names that
	Failure string           // the label of that box if the run fails, or ""
}

// IsPossible reports whether the event can happen at the moment.
func (m Moment) IsPossible() bool { return m.Schedule != nil }

// Helps reports whether the run ends well at some moment.
func (s Strip) Helps() bool {
	return slices.ContainsFunc(s.Moments, func(m Moment) bool { return m.Outcome == analysis.OK })
}

// Strips moves the event of a step of f, which must have happened, and replays each new schedule in the setups.
func Strips(f *analysis.ExtendedRun, step int, setups ...engine.Setup) []Strip {
	first, last := triedMoments(f, step)
	return stripsBetween(f, step, first, last, setups)
}

// triedMoments returns the first and the last moment to which the event of a step is moved in its strips.
func triedMoments(f *analysis.ExtendedRun, step int) (first, last int) {
	count := maxReplayedSteps / lastStep(f)
	first = max(1, min(step-count/2, lastStep(f)-count))
	return first, min(first+count, lastStep(f))
}

// BehindRival tries moving the race's event to just after its rival, the event that it races with.
// If the run then ends well, it returns the step to which the event was moved. It returns 0 if the
// run does not end well, or if the rival is not in the run or lies beyond the steps that are tried.
func (a Alternative) BehindRival(f *analysis.ExtendedRun) int {
	if _, last := triedMoments(f, a.Step); a.RivalStep == 0 || a.RivalStep > last {
		return 0
	}
	if !stripsBetween(f, a.Step, a.RivalStep, a.RivalStep, []engine.Setup{f.Setup})[0].Helps() {
		return 0
	}
	return a.RivalStep
}

// IsFixed reports whether the event of a step has been tried at all other moments of f, and can happen at none.
func IsFixed(f *analysis.ExtendedRun, step int) bool {
	first, last := triedMoments(f, step)
	for to := first; to <= last; to++ {
		if _, ok := move(f, step, to); ok && to != step {
			return false
		}
	}
	return first == 1 && last == lastStep(f)
}

func stripsBetween(f *analysis.ExtendedRun, step, first, last int, setups []engine.Setup) []Strip {
	all := make([]Strip, len(setups))
	source := &replaying{Backend: analysis.ReplayOnly(), machines: map[engine.Setup]engine.Machine{f.Setup: f.Trace.Machine}}
	for to := first; to <= last; to++ {
		run, ok := move(f, step, to)
		var result *analysis.Result
		if ok {
			result = analysis.Analyze(source, address.Of(f.Setup.Scenario(), f.Setup, run.schedule).AtStep(run.step))
			result = withFailingTail(source, result.WithSetup(setups[0]))
		}
		for i, setup := range setups {
			var m Moment
			if ok {
				if i > 0 { // without a search, the patch earns its ✓ only against a run that has failed unpatched
					result = withFailingTail(source, cmp.Or(result.WithRole(engine.SetupUnpatched), result))
				}
				m = judge(withFailingTail(source, result.WithSetup(setup)))
			}
			m.To = to
			all[i].Setup = setup
			all[i].Moments = append(all[i].Moments, m)
		}
	}
	return all
}

// withFailingTail appends the tail's events to the schedule if only the tail fails (the outcome is
// Open). The run itself then fails, so no search is needed to decide its outcome. Any other result
// is returned unchanged.
func withFailingTail(backend analysis.Backend, result *analysis.Result) *analysis.Result {
	f := result.Extended
	if f.End != analysis.Open {
		return result
	}
	return analysis.Analyze(backend, f.AddressAt(result.Address, f.Trace.Len()).AtStep(result.Address.Step))
}

// judge returns the outcome of a run as a Moment. The result's address must be at the step of the moved event.
func judge(result *analysis.Result) Moment {
	f := result.Extended
	step := result.Address.Step
	if !f.Trace.Steps[step].Happened() {
		return Moment{}
	}
	box := verdict.OfEnding(result).Own()
	m := Moment{Schedule: result.Address.Schedule, Step: step, Outcome: f.End, Sign: box.Sign, Name: f.Trace.KeyEvent(step).Name}
	if box.Sign == analysis.Bad {
		m.Failure = box.Label
	}
	return m
}

// replaying is an [analysis.Backend] that builds each machine once. Strips do not use the server's backend, because
// their many runs would push everything else out of its caches.
type replaying struct {
	analysis.Backend
	machines map[engine.Setup]engine.Machine
	report   *analysis.ExtendedRun // of the report's own run, with which each failure is compared
}

func (r *replaying) Replay(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	if r.machines[setup] == nil {
		r.machines[setup] = setup.Machine()
	}
	return engine.Replay(r.machines[setup], schedule)
}

func (r *replaying) Extend(setup engine.Setup, schedule engine.Schedule) *analysis.ExtendedRun {
	reported, events, err := setup.Scenario().Preset(engine.ReportPresetName)
	isReportRun := err == nil && reported == setup && slices.Equal(events, schedule)
	if !isReportRun {
		return analysis.Extend(r.Replay, setup, schedule)
	}
	if r.report == nil {
		r.report = analysis.Extend(r.Replay, setup, schedule)
	}
	return r.report
}
