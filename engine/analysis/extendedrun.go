package analysis

import (
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/internal/replicas"
)

// Outcome says where a step stands, or how a run ends.
type Outcome string

// The outcomes, spelled as in JSON. Where several apply to a step, the first one counts.
const (
	Failed     Outcome = "harm"    // the run has failed, and has not recovered
	Inevitable Outcome = "decided" // a failure is inevitable if the system is left alone; only for a step, never for an ending
	Recovered  Outcome = "healed"  // the run has failed, and the data is right again
	Latent     Outcome = "dormant" // there is a latent defect, but no failure
	Infeasible Outcome = "unfit"   // nothing is violated, but no version can take one of the steps so far
	OK         Outcome = "well"    // nothing is violated, and no failure is known to be inevitable
	Open       Outcome = "open"    // the tail fails, but another order may not; only for an ending, never for a step
)

// Sign is the symbol shown with a step or an ending.
type Sign string

// The signs.
const (
	NoSign  Sign = ""
	Good    Sign = "✓" // a search or a replay has shown that it ends well
	Bad     Sign = "✕" // a failure has happened or is inevitable
	Warning Sign = "▲" // there is a latent defect, or a failure is possible
)

// Landmarks are the key steps of a run and its tail. A field is -1 if there is no such step.
type Landmarks struct {
	Inevitable int // the step from which the first failure is inevitable
	Latent     int // the first step with a latent defect
	Failure    int // the first step that fails
	Recovered  int // the first step at which the data is right again
	Acts       int // the first step at which this version behaves differently from the unpatched one
	Agree      int // the step from which the replicas agree again until the end
	Infeasible int // the first step that no version can take
}

// ExtendedRun is a run with its tail: what happens after its last step if the system is left alone.
// It depends only on the setup and the schedule. Callers must not modify it.
type ExtendedRun struct {
	Setup           engine.Setup
	Trace           engine.Trace    // the own steps, then the tail; an unmet liveness property is violated at the last step
	Schedule        engine.Schedule // the events of Trace
	StepsBeforeTail int             // the number of the run's own steps, before the tail
	Stop            Stop            // why the tail ends
	End             Outcome         // while isPending, Open may still turn into Failed or Recovered
	Landmarks       Landmarks
	// IsPending is true if [ExtendedRun.Search] has something to add.
	IsPending bool
	Escape    Escape // set by Search

	declarations
	steps     []stepState
	loopStart int    // the first step of the final loop if Stop is InLoop and the trace has all of it, or 0
	usedUp    string // the name of the bound, if Stop is AtModelBound
	actsLine  string // see ActsLine
	undone    string // see findUndoneWork
	awaited   wait   // see findAwaited
	// exemptions has the violations that pages do not count: see exemption.go.
	exemptions []exemption
	// actingVersion names the version that takes effect at Landmarks.Acts: "the patch", or a title in quotes.
	actingVersion string
	// decisions has, for each property whose violation is a failure of this run, the step from which that
	// violation was inevitable. Its keys are indexes into properties. Search sets it.
	decisions map[int]decision
	// compareReplicas computes its result once for all copies of the extended run.
	compareReplicas func() *replicas.Run
	counter         *replicas.Counter // see Counter
	derived         *sync.Map         // see derive
}

// fate says whether a failure can be avoided from a step, if only fair events follow.
type fate int8

const (
	unknown fate = iota
	safe         // some order has no further failure
	doomed       // every order fails
)

// A stepState is what an extended run knows about one step.
type stepState struct {
	outcome   Outcome
	fate      fate
	failure   int    // the step at which the latest failure began, or -1
	mustBreak uint64 // if it is doomed: the properties that the first failure of every order violates
}

// Extend replays a schedule and its tail, and judges each step as far as that needs no search. It
// returns nil if the scenario is an opened file. A nil replay means [engine.Replay], uncached.
func Extend(replay Replayer, setup engine.Setup, schedule engine.Schedule) *ExtendedRun {
	if setup.Scenario().FromFile() {
		return nil
	}
	if replay == nil {
		replay = replayUncached
	}
	own := replay(setup, schedule)
	f := newExtendedRun(setup, own, schedule, false)
	if resultOrZero(f.mayWait) {
		f = newExtendedRun(setup, own, schedule, true)
	}
	f.exempt(resultOrZero(func() []exemption { return f.findExemptions(replay) }))
	return f.complete(replay)
}

// complete finishes a new extended run, and returns it. It compares the run with other versions, compares the
// replicas, and sets End and isPending.
func (ext *ExtendedRun) complete(replay Replayer) *ExtendedRun {
	ext.awaited = resultOrZero(func() wait { return ext.findAwaited(replay) })
	ext.markImpossibleInEveryVersion(replay)
	ext.markDifferenceFromUnpatched(replay)
	ext.markReplicasAgreeAgain()
	ext.compareReplicas = sync.OnceValue(ext.newComparison)
	ext.derived = new(sync.Map)
	ext.counter = replicas.NewCounter(ext.Trace)
	ext.setEndOutcome()
	ext.undone = resultOrZero(func() string { return ext.findUndoneWork(replay) })
	ext.tryDeclarations()
	ext.IsPending = ext.Landmarks.Failure > 0 || slices.ContainsFunc(ext.steps, func(s stepState) bool { return !s.isOutcomeFinal() })
	return ext
}

// Enter returns the extended run for a reader who has stepped into the tail. It is a copy of ext in which those steps count
// as the run's own, so it needs no new replay or search. It returns nil unless schedule is the run followed by the
// start of its tail. It also returns nil if the tail was cut at its length limit.
func (ext *ExtendedRun) Enter(schedule engine.Schedule) *ExtendedRun {
	own := len(schedule)
	entersTail := own > ext.StepsBeforeTail && ext.Schedule.HasPrefix(schedule)
	if !entersTail || ext.Stop == AtLengthLimit {
		return nil
	}
	entered := *ext
	entered.StepsBeforeTail = own
	entered.derived = new(sync.Map)
	entered.setEndOutcome()
	return &entered
}

// newExtendedRun returns the extended run of the given trace, a replay of schedule: it adds the tail and
// judges each step. It does not compare other versions.
func newExtendedRun(setup engine.Setup, own engine.Trace, schedule engine.Schedule, excusesWaits bool) *ExtendedRun {
	f := newExtendedRunWithoutTail(setup, own)
	f.excusesWaits = excusesWaits
	f.addTail(own, schedule)
	f.judgeSteps()
	return f
}

// newExtendedRunWithoutTail returns an extended run whose properties are classified, but which has no tail and
// no outcomes yet.
func newExtendedRunWithoutTail(setup engine.Setup, own engine.Trace) *ExtendedRun {
	return &ExtendedRun{
		Setup:           setup,
		Trace:           own,
		StepsBeforeTail: own.Len(),
		Landmarks:       Landmarks{-1, -1, -1, -1, -1, -1, -1},
		declarations:    newDeclarations(setup, own.Steps[0].Properties),
	}
}

// leftAloneFrom returns the extended run of the run if the system is left alone from a step on.
func (ext *ExtendedRun) leftAloneFrom(step int) *ExtendedRun {
	own := engine.Trace{Machine: ext.Trace.Machine, Steps: ext.Trace.Steps[:step+1]}
	return newExtendedRun(ext.Setup, own.Further(nil), ext.Schedule[:step], ext.excusesWaits)
}

// resultOrZero returns the result of call, or the zero value if it panics. Pages then fall back on
// default text, and the scenario's lint reports the panic.
func resultOrZero[T any](call func() T) (result T) {
	_ = engine.CatchPanic(func() { result = call() })
	return result
}

// IsCause reports whether a property describes a cause, so that violating it causes no failure yet.
func (ext *ExtendedRun) IsCause(property string) bool {
	i := ext.propertyIndex(property)
	return i >= 0 && ext.roles[i] == cause
}

// isViolated reports whether property i is violated at a step. It returns false for a negative step.
func (ext *ExtendedRun) isViolated(step, i int) bool {
	return step >= 0 && ext.Trace.Steps[step].Properties[i].Result == engine.Violated
}

// firstViolationStep returns the first step that violates property i, or -1.
func (ext *ExtendedRun) firstViolationStep(i int) int {
	for step := 0; i >= 0 && step <= ext.Trace.Len(); step++ {
		if ext.isViolated(step, i) {
			return step
		}
	}
	return -1
}

// violatedKindsAt classifies the violations at a step. hasCause reports a latent defect, and hasFailure a property whose
// violation is a failure. causesFailure reports that the step has newly violated such a property.
func (ext *ExtendedRun) violatedKindsAt(step int) (hasCause, hasFailure, causesFailure bool) {
	for i, r := range ext.roles {
		if r == ignored || !ext.isViolated(step, i) {
			continue
		}
		if r == cause {
			hasCause = hasCause || ext.hasLatentDefect(step, i)
		} else {
			hasFailure = true
			causesFailure = causesFailure || !ext.isViolated(step-1, i)
		}
	}
	return hasCause, hasFailure, causesFailure
}

func (ext *ExtendedRun) causesFailure(step int) bool {
	_, _, does := ext.violatedKindsAt(step)
	return does
}

// judgeSteps sets the outcome of each step, and Landmarks.Failure, Recovered and Latent, without a search.
// It also notes the steps from which the rest of the trace is a fair order without a failure.
func (ext *ExtendedRun) judgeSteps() {
	ext.steps = make([]stepState, len(ext.Trace.Steps))
	now := stepState{outcome: OK, failure: -1}
	for n := range ext.steps {
		hasCause, hasFailure, causesFailure := ext.violatedKindsAt(n)
		hasFailed := now.failure >= 0 // from then on, each step is either Failed or Recovered
		switch {
		case causesFailure && now.outcome != Failed:
			now.outcome = Failed
			now.failure = n
			setIfUnset(&ext.Landmarks.Failure, n)
		case now.outcome == Failed && !causesFailure && ext.isDataRestored(n, now.failure, hasFailure):
			now.outcome = Recovered
			setIfUnset(&ext.Landmarks.Recovered, n)
		case !hasFailed && hasCause:
			now.outcome = Latent
			setIfUnset(&ext.Landmarks.Latent, n)
		case !hasFailed:
			now.outcome = OK
		}
		ext.steps[n] = now
	}
	if ext.endsHarmlessly() {
		ext.steps[ext.Trace.Len()].fate = safe
	}
	for n := ext.Trace.Len() - 1; n >= 0; n-- {
		ext.steps[n].fate = ext.fateFromNextStep(n)
	}
}

func setIfUnset(mark *int, step int) {
	if *mark < 0 {
		*mark = step
	}
}

// isDataRestored reports whether the system has recovered at step from the failure that began at the
// step a failure. The scenario may have its own test for that. Otherwise the system has recovered once
// nothing but latent defects is violated, that is, when hasFailure is false.
func (ext *ExtendedRun) isDataRestored(step, failure int, hasFailure bool) bool {
	if ext.declared.IsRestored == nil {
		return !hasFailure
	}
	return callDeclared(ext.declared.IsRestored, ext.momentAt(step, failure))
}

// fateFromNextStep tells from step+1, without a search, whether a failure can be avoided after step. If
// the next event cannot happen, both steps have the same answer. If it is fair, causes no failure and
// leads to a safe step, the answer is safe. Otherwise it is unknown.
func (ext *ExtendedRun) fateFromNextStep(step int) fate {
	next := &ext.Trace.Steps[step+1]
	fate := ext.steps[step+1].fate
	switch {
	case !next.Happened():
		return fate
	case fate == safe && ext.Trace.Machine.Events()[next.Event].Fair && !ext.causesFailure(step+1):
		return safe
	}
	return unknown
}

// setEndOutcome sets ext.End. A failure that occurs only in the tail gives [Open], because the tail is
// just one of the possible orders.
func (ext *ExtendedRun) setEndOutcome() {
	own := ext.steps[ext.StepsBeforeTail]
	last := ext.steps[ext.Trace.Len()]
	switch hasFailed := own.failure >= 0 || own.outcome == Inevitable; {
	case hasFailed && last.outcome == Recovered && !ext.loopCausesFailure():
		ext.End = Recovered
	case hasFailed:
		ext.End = Failed
	case last.failure >= 0 || last.outcome == Inevitable:
		ext.End = Open
	default:
		ext.End = last.outcome
	}
}

func (s stepState) isOutcomeFinal() bool { return s.outcome == Failed || s.fate != unknown }

// OutcomeAt returns the outcome of a step of the run or of its tail.
func (ext *ExtendedRun) OutcomeAt(step int) Outcome { return ext.steps[step].outcome }

// IsKnown reports whether the outcome of a step is final. If not, a failure may be unavoidable there
// ([Inevitable]), but the search for that has not run yet or has reached its limit.
func (ext *ExtendedRun) IsKnown(step int) bool { return ext.steps[step].isOutcomeFinal() }

// Sign returns the sign of a step. It is ✕ if a failure has happened or is inevitable, even after a recovery, and ▲
// for a latent defect. It is ✓ only for the last step of the run and its tail, if that step is [OK] and is not step
// 0. The system must also rest or loop there without having halted, in a version that the report does not reject.
// Other steps have no sign.
func (ext *ExtendedRun) Sign(step int) Sign {
	switch outcome := ext.OutcomeAt(step); {
	case outcome == Failed || outcome == Inevitable || outcome == Recovered:
		return Bad
	case outcome == Latent:
		return Warning
	case outcome == OK && ext.isLastStep(step) && ext.canVouchForEnd():
		return Good
	}
	return NoSign
}

// isLastStep reports whether a step is the last event of the run and its tail. Step 0 is no event.
func (ext *ExtendedRun) isLastStep(step int) bool { return step > 0 && step == ext.Trace.Len() }

// canVouchForEnd reports whether an end without a violation deserves ✓. It does not if the system has merely
// halted, if the work at stake is never done, if the report rejects the version, or if a function of the model has
// panicked.
func (ext *ExtendedRun) canVouchForEnd() bool {
	if !ext.endsAlive() || ext.undone != "" {
		return false
	}
	return ext.Setup.Rejected() == "" && !ext.hasPanicked()
}

// isTailComplete reports whether the tail ends at rest or in a loop, and so was not cut short.
func (ext *ExtendedRun) isTailComplete() bool { return ext.Stop == AtRest || ext.Stop == InLoop }

// passes reports whether the run and its tail have no failure.
func (ext *ExtendedRun) passes() bool { return ext.Landmarks.Failure < 0 && ext.End != Infeasible }

// AddressAt returns the given address of ext's run, moved to step. If step lies in the tail, the
// events up to it become part of the run. step is capped at the tail's end and at
// [address.MaxEvents].
func (ext *ExtendedRun) AddressAt(at address.Address, step int) address.Address {
	at.Tail = 0
	step = min(step, ext.Trace.Len(), address.MaxEvents)
	if step > len(at.Schedule) {
		return at.BranchTo(ext.Schedule[:step:step], step)
	}
	return at.AtStep(step)
}

// Failure returns the address of the first failure, with as much of the tail as leads there. It
// returns false if there is no failure, or it lies beyond step [address.MaxEvents].
func (ext *ExtendedRun) Failure() (address.Address, bool) {
	step := ext.Landmarks.Failure
	if step < 0 || step > address.MaxEvents {
		return address.Address{}, false
	}
	return address.Of(ext.Setup.Scenario(), ext.Setup, slices.Clip(ext.Schedule[:max(step, ext.StepsBeforeTail)])).AtStep(step), true
}

// EndsWell reports whether a replay has shown that the run ends without a failure.
func (ext *ExtendedRun) EndsWell() bool { return ext.End == OK && ext.Sign(ext.Trace.Len()) == Good }
