package reorder

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// maxReplayedSteps bounds the work for one strip. A longer run gets fewer moments, around its event.
const maxReplayedSteps = 8000

// Strip says how a run would end in one setup, with one of its events at each moment. It has been replayed
// and not searched, so it says nothing about other orders. Callers must not modify it.
type Strip struct {
	Setup   engine.Setup
	Moments []Moment // of consecutive steps
}

// Moment is the run with the event in the place of another step.
type Moment struct {
	To       int             // that step of the original run
	Schedule engine.Schedule // nil if the event cannot happen there
	Step     int             // of the event in Schedule
	LeftOut  int             // the events that the move has made impossible

	Outcome analysis.Outcome // never Open: a tail that fails is part of Schedule
	Sign    analysis.Sign    // of the run's box
	Name    string           // what the event does there, if the model names that
	Failure string           // in a few words, or ""
}

// IsPossible reports whether the event can happen at the moment.
func (m Moment) IsPossible() bool { return m.Schedule != nil }

// Helps reports whether the run ends well at some moment.
func (s Strip) Helps() bool {
	return slices.ContainsFunc(s.Moments, func(m Moment) bool { return m.Outcome == analysis.Well })
}

// Strips moves the event of a step of f, which must have happened, and replays each new schedule in the setups.
func Strips(f *analysis.Forecast, step int, setups ...engine.Setup) []Strip {
	all := make([]Strip, len(setups))
	source := &replaying{Source: analysis.Replaying(), machines: map[engine.Setup]engine.Machine{f.Setup: f.Trace.Machine}}
	count := maxReplayedSteps / lastStep(f)
	first := max(1, min(step-count/2, lastStep(f)-count))
	for to := first; to <= min(first+count, lastStep(f)); to++ {
		run, ok := move(f, step, to)
		var account *analysis.Account
		if ok {
			account = analysis.NewPageAccount(source, address.Of(f.Setup.Scenario(), f.Setup, run.schedule).At(run.step))
			account = withFailingTail(source, account.Under(setups[0]))
		}
		for i, setup := range setups {
			var m Moment
			if ok {
				m = judge(withFailingTail(source, account.Under(setup)))
			}
			m.To, m.LeftOut = to, run.leftOut
			all[i].Setup, all[i].Moments = setup, append(all[i].Moments, m)
		}
	}
	return all
}

// withFailingTail makes a tail that fails part of the run, so that its outcome needs no search.
func withFailingTail(source analysis.Source, account *analysis.Account) *analysis.Account {
	f := account.Forecast
	if f.End != analysis.Open {
		return account
	}
	return analysis.NewPageAccount(source, f.StepInto(account.At, f.Trace.Len()).At(account.At.Step))
}

// judge returns the moment of a run whose address shows the moved event.
func judge(account *analysis.Account) Moment {
	f, step := account.Forecast, account.At.Step
	if !f.Trace.Steps[step].Happened() {
		return Moment{}
	}
	m := Moment{Schedule: account.At.Schedule, Step: step, Outcome: f.End, Name: f.Trace.KeyEvent(step).Name, Failure: f.HarmLabel()}
	for _, box := range account.GuideToEndings().Boxes {
		if box.Setup == f.Setup {
			m.Sign = box.Sign
		}
	}
	return m
}

// replaying is a source that builds each machine once. The many runs of a strip would flush a server's caches.
type replaying struct {
	analysis.Source
	machines map[engine.Setup]engine.Machine
}

func (r *replaying) Replay(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	if r.machines[setup] == nil {
		r.machines[setup] = setup.Machine()
	}
	return engine.Replay(r.machines[setup], schedule)
}

func (r *replaying) Predict(setup engine.Setup, schedule engine.Schedule) *analysis.Forecast {
	return analysis.Predict(r.Replay, setup, schedule)
}
