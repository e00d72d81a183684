package analysis

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
)

// Outcome says where a step stands, or how a run ends.
type Outcome string

// The outcomes, spelled as in JSON. Where several apply to a step, the first one counts.
const (
	Harm    Outcome = "harm"    // a rule about data, answers or progress is broken, or was, and nothing has put it right
	Decided Outcome = "decided" // left alone, every order of events does harm; never an ending
	Healed  Outcome = "healed"  // harm was done, and the data is right again
	Dormant Outcome = "dormant" // a rule that describes a cause is broken, and nobody is harmed
	Unfit   Outcome = "unfit"   // nothing is broken, and no version can take one of the steps so far
	Well    Outcome = "well"    // no rule is broken, and harm is not known to be certain
	Open    Outcome = "open"    // only the tail does harm, and another order may not; never a step
)

// Sign is the symbol shown with a step or an ending.
type Sign string

// The signs.
const (
	NoSign  Sign = ""
	Good    Sign = "✓"
	Bad     Sign = "✕"
	Warning Sign = "▲"
)

// Landmarks are the steps of a run and its tail that tell its story. -1 means that there is none.
type Landmarks struct {
	Decided int // begins the decided steps that lead to Harm
	Dormant int // the first that breaks a rule about a cause
	Harm    int // the first harm
	Healed  int // the first at which the data is right again
	Acts    int // the first at which this version does something else than shipped
	Agree   int // from here to the end the replicas agree again
	Unfit   int // the first that no version can take
}

// Forecast is a run with its tail: what happens after its last step if the system is left alone.
// It depends only on the setup and the schedule. Callers must not modify it.
type Forecast struct {
	Setup    engine.Setup
	Trace    engine.Trace    // the own steps, then the tail; a missed progress rule is broken at its last step
	Schedule engine.Schedule // the events of Trace
	Own      int             // the number of own steps
	Stop     Stop            // why the tail ends
	End      Outcome         // while IsPending, Open may still turn into Harm or Healed
	Marks    Landmarks
	// IsPending is true if [Forecast.Search] has something to add.
	IsPending bool
	Escape    Escape // set by Search

	declared  engine.Ending
	roles     []ruleRole // of the rules, in the order of the verdicts
	steps     []stepState
	loopStart int    // the first step of the loop, if Stop is InLoop and the trace has all of it
	usedUp    string // if Stop is OutOfBudget
	actsLine  string
	// decisions has the deciding step of each rule that does harm, by its position. Search sets it.
	decisions map[int]decision
}

// A ruleRole says what it means that a rule is broken.
type ruleRole int8

const (
	ignored  ruleRole = iota // nobody promises it, or it only has to be reachable
	cause                    // nobody is harmed yet
	harmful                  // wherever it is broken
	progress                 // harm where an order rests or loops without it
)

// fate is what is known about the orders of fair events from a step.
type fate int8

const (
	unknown fate = iota
	safe         // one of them does no further harm
	doomed       // each of them does harm
)

// A stepState is what a forecast knows about one step.
type stepState struct {
	outcome   Outcome
	fate      fate
	harm      int    // the step that began the latest harm, or -1
	mustBreak uint64 // if it is doomed: the rules that every order breaks with its first harm
}

// Predict replays a schedule and its tail, and judges each step as far as that needs no search.
// It returns nil for an opened file. replay may be nil.
func Predict(replay Replayer, setup engine.Setup, schedule engine.Schedule) *Forecast {
	if setup.Scenario().FromFile() {
		return nil
	}
	if replay == nil {
		replay = replayUncached
	}
	f := newForecast(setup, replay(setup, schedule), schedule)
	f.markFirstImpossibleStep(replay)
	f.markFirstDifference(replay)
	f.markReplicaAgreement()
	f.setEndOutcome()
	f.IsPending = f.Marks.Harm > 0 || slices.ContainsFunc(f.steps, func(s stepState) bool { return !s.isOutcomeFinal() })
	return f
}

// Enter returns the forecast of a schedule that has stepped further into the tail, without a new
// replay or search. It returns nil for any other schedule.
func (f *Forecast) Enter(schedule engine.Schedule) *Forecast {
	own := len(schedule)
	if own <= f.Own || own > len(f.Schedule) || f.Stop == AtBound || !slices.Equal(schedule, f.Schedule[:own]) {
		return nil
	}
	entered := *f
	entered.Own = own
	entered.setEndOutcome()
	return &entered
}

// newForecast adds the tail to a run and judges its steps, without a look at other versions.
func newForecast(setup engine.Setup, own engine.Trace, schedule engine.Schedule) *Forecast {
	f := newForecastWithoutTail(setup, own)
	f.addTail(own, schedule)
	f.judgeSteps()
	return f
}

// newForecastWithoutTail returns a forecast that has the roles of its rules, but no tail and no outcomes.
func newForecastWithoutTail(setup engine.Setup, own engine.Trace) *Forecast {
	f := &Forecast{Setup: setup, Trace: own, Own: own.Len(), Marks: Landmarks{-1, -1, -1, -1, -1, -1, -1}}
	if declare := setup.Scenario().Ending; declare != nil {
		f.declared = resultOrZero(func() engine.Ending { return declare(setup) })
	}
	for _, v := range own.Steps[0].Verdicts {
		f.roles = append(f.roles, f.classifyRule(v))
	}
	return f
}

// forecastFrom returns the forecast of the run if the system is left alone from a step on.
func (f *Forecast) forecastFrom(step int) *Forecast {
	own := engine.Trace{Machine: f.Trace.Machine, Steps: f.Trace.Steps[:step+1]}
	return newForecast(f.Setup, own.Further(nil), f.Schedule[:step])
}

// resultOrZero returns the result of call, or the zero value if it panics. A page then has plainer
// words, and the lint of the scenario reports the panic.
func resultOrZero[T any](call func() T) (result T) {
	_ = engine.Contain(func() { result = call() })
	return result
}

func (f *Forecast) classifyRule(v engine.Verdict) ruleRole {
	switch {
	case v.Unpromised || v.Kind == engine.KindReachable:
		return ignored
	case v.Kind == engine.KindEventually:
		return progress
	case f.ruleDeclaration(v.Property).IsCause:
		return cause
	}
	return harmful
}

// IsCause reports whether a rule describes a cause, so that breaking it harms nobody yet.
func (f *Forecast) IsCause(rule string) bool {
	i := f.ruleIndex(rule)
	return i >= 0 && f.roles[i] == cause
}

// ruleDeclaration returns what the scenario declares about a rule.
func (f *Forecast) ruleDeclaration(name string) engine.RuleEnding {
	for _, r := range f.declared.Rules {
		if r.Name == name {
			return r
		}
	}
	return engine.RuleEnding{Name: name}
}

// isBroken reports whether rule i is broken at a step. Nothing is before the start.
func (f *Forecast) isBroken(step, i int) bool {
	return step >= 0 && f.Trace.Steps[step].Verdicts[i].Outcome == engine.Broken
}

// firstViolationStep returns the first step that breaks rule i, or -1.
func (f *Forecast) firstViolationStep(i int) int {
	for step := 0; i >= 0 && step <= f.Trace.Len(); step++ {
		if f.isBroken(step, i) {
			return step
		}
	}
	return -1
}

// brokenKindsAt reports which kinds of rule are broken at a step, and whether the step does new
// harm.
func (f *Forecast) brokenKindsAt(step int) (hasCause, hasHarm, doesHarm bool) {
	for i, r := range f.roles {
		switch {
		case r == ignored || !f.isBroken(step, i):
		case r == cause:
			hasCause = true
		default:
			hasHarm, doesHarm = true, doesHarm || !f.isBroken(step-1, i)
		}
	}
	return hasCause, hasHarm, doesHarm
}

func (f *Forecast) doesHarm(step int) bool {
	_, _, does := f.brokenKindsAt(step)
	return does
}

// judgeSteps sets the outcome of each step from the steps before it. It marks a step as safe if the
// rest of the trace is an order without harm.
func (f *Forecast) judgeSteps() {
	f.steps = make([]stepState, len(f.Trace.Steps))
	now := stepState{outcome: Well, harm: -1}
	for n := range f.steps {
		hasCause, hasHarm, doesHarm := f.brokenKindsAt(n)
		switch {
		case doesHarm && now.outcome != Harm:
			now.outcome, now.harm = Harm, n
			setIfUnset(&f.Marks.Harm, n)
		case now.outcome == Harm && !doesHarm && f.isDataRestored(n, now.harm, hasHarm):
			now.outcome = Healed
			setIfUnset(&f.Marks.Healed, n)
		case now.harm >= 0:
		case hasCause:
			now.outcome = Dormant
			setIfUnset(&f.Marks.Dormant, n)
		default:
			now.outcome = Well
		}
		f.steps[n] = now
	}
	if f.endsHarmlessly() {
		f.steps[f.Trace.Len()].fate = safe
	}
	for n := f.Trace.Len() - 1; n >= 0; n-- {
		f.steps[n].fate = f.fateFromNextStep(n)
	}
}

func setIfUnset(mark *int, step int) {
	if *mark < 0 {
		*mark = step
	}
}

func (f *Forecast) isDataRestored(step, harm int, hasHarm bool) bool {
	if f.declared.IsRestored == nil {
		return !hasHarm
	}
	return resultOrZero(func() bool { return f.declared.IsRestored(f.momentAt(step, harm)) })
}

// fateFromNextStep returns what the fate of the next step shows about a step.
func (f *Forecast) fateFromNextStep(step int) fate {
	next, fate := &f.Trace.Steps[step+1], f.steps[step+1].fate
	switch {
	case !next.Happened():
		return fate
	case fate == safe && f.Trace.Machine.Events()[next.Event].Fair && !f.doesHarm(step+1):
		return safe
	}
	return unknown
}

// setEndOutcome sets End. The tail is only one order, so its harm alone decides nothing.
func (f *Forecast) setEndOutcome() {
	own, last := f.steps[f.Own], f.steps[f.Trace.Len()]
	switch isHarmed := own.harm >= 0 || own.outcome == Decided; {
	case isHarmed && last.outcome == Healed && !f.loopDoesHarm():
		f.End = Healed
	case isHarmed:
		f.End = Harm
	case last.harm >= 0 || last.outcome == Decided:
		f.End = Open
	default:
		f.End = last.outcome
	}
}

func (s stepState) isOutcomeFinal() bool { return s.outcome == Harm || s.fate != unknown }

// At returns the outcome of a step of the run or of its tail.
func (f *Forecast) At(step int) Outcome { return f.steps[step].outcome }

// IsKnown reports whether the outcome of a step is final. If not, the step may be decided: the
// search is pending, or has reached its bound.
func (f *Forecast) IsKnown(step int) bool { return f.steps[step].isOutcomeFinal() }

// Sign returns the symbol of a step. A step is good only where the system has come to rest.
func (f *Forecast) Sign(step int) Sign {
	switch outcome := f.At(step); {
	case outcome == Harm:
		return Bad
	case outcome == Unfit:
		return NoSign
	case outcome != Well:
		return Warning
	case step > 0 && step == f.Trace.Len() && f.isTailComplete() && f.Setup.Rejected() == "":
		return Good
	}
	return NoSign
}

// isTailComplete reports whether the tail shows all that happens.
func (f *Forecast) isTailComplete() bool { return f.Stop == AtRest || f.Stop == InLoop }

// isHarmless reports whether the run and its tail do no harm.
func (f *Forecast) isHarmless() bool { return f.Marks.Harm < 0 && f.End != Unfit }

// StepInto returns the address of a step of the run or its tail, up to the longest run that an
// address can hold. The entered part of the tail becomes part of the run.
func (f *Forecast) StepInto(at address.Address, step int) address.Address {
	at.Tail = 0
	if step = min(step, f.Trace.Len(), address.MaxEvents); step > len(at.Schedule) {
		return at.Onto(f.Schedule[:step:step], step)
	}
	return at.At(step)
}

// Failure returns the address of the first harm, with as much of the tail as leads there.
func (f *Forecast) Failure() (address.Address, bool) {
	step := f.Marks.Harm
	if step < 0 || step > address.MaxEvents {
		return address.Address{}, false
	}
	return address.Of(f.Setup.Scenario(), f.Setup, slices.Clip(f.Schedule[:max(step, f.Own)])).At(step), true
}
