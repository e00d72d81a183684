package analysis

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
)

// Counterpart returns the setup with the shipped versions, or with the patched ones if it is
// already the shipped setup. It returns false if there is no such other setup.
//
// Deprecated: Use [Account.UnderRole].
func Counterpart(setup engine.Setup) (engine.Setup, bool) {
	other, ok := compare.WithRole(setup, engine.SetupShipped)
	if ok && other == setup {
		other, ok = compare.WithRole(setup, engine.SetupPatched)
	}
	return other, ok && other != setup
}

// PatchedCounterpart returns the setup with the patched versions. It returns false unless the given
// setup is a third version, neither shipped nor patched.
//
// Deprecated: Use [Account.UnderRole].
func PatchedCounterpart(setup engine.Setup) (engine.Setup, bool) {
	patched, ok := compare.WithRole(setup, engine.SetupPatched)
	other, _ := Counterpart(setup)
	return patched, ok && patched != setup && patched != other
}

// Searched is like [Forecast.Search], but cannot be cancelled. It returns nil if f is nil.
//
// Deprecated: Use [NewAccount].
func (f *Forecast) Searched() *Forecast {
	if f == nil {
		return nil
	}
	return Searching(context.Background()).Decide(f)
}

// Forecast replays r's events with [Predict], which continues the run after its last event and judges each
// step. It returns nil if the scenario was read from a file.
func (r *Run) Forecast() *Forecast {
	schedule := make(engine.Schedule, r.raw.Len())
	for n := range schedule {
		schedule[n] = r.raw.Event(n + 1).Event
	}
	return Predict(r.replay, r.Setup, schedule)
}

// Endings returns how the run ends, and then how it ends with another version if there is one.
//
// Deprecated: Use [Account.Endings].
func (f *Forecast) Endings(Replayer) []NamedEnding {
	ownEvents := f.Schedule[:f.Own] // without the tail
	lastStep := address.Of(f.Setup.Scenario(), f.Setup, ownEvents).At(len(ownEvents))
	all := NewAccount(nil, lastStep).Endings()
	return all[:min(len(all), 2)]
}

// Ending returns how the run ends. If the run has not failed but has no ✓ either, the sign and text say instead
// whether a failure can still follow the step shown. An ending that is still pending is returned as it is.
//
// Deprecated: Use [Account.RunEnding] or [Account.Outlook]. [Account.Judge] chooses between them.
func (a *Account) Ending() Ending {
	e := a.RunEnding()
	hasNotFailed := e.Outcome == Well || e.Outcome == Open
	if !hasNotFailed || e.IsPending || e.Sign == Good {
		return e
	}
	if o := a.Outlook(); o != nil && o.Harm != HarmDone {
		e.Sign = o.Sign
		e.Text = o.Text
		e.IsPending = o.IsPending
		e.Outlook = o
		e.Conclusion = o.Conclusion
	}
	return e
}

// Topics of earlier releases.
//
// Deprecated: No explanation uses these topics any more. The deciding step is in [Why], and [Forecast.Flags] names it.
const (
	OfDecision Topic = "Decided"
	OfDefect   Topic = "Defect"
)

// Verdict is like [Account.Judge], but also gives the endings if, in some version, the run waits for an event that
// the reader must choose, such as the restart of a node.
//
// Deprecated: Use [Account.Judge].
func (a *Account) Verdict(asksEnding bool) *Guide {
	g, isOpen := a.newGuide(boxSetups(a.At.Setup), asksEnding)
	isRunWaiting := func(b Box) bool { return b.Of != nil && b.Of.isWaiting() } // Of is the run in the box's version
	if !g.GivesEndings {
		g.GivesEndings = slices.ContainsFunc(g.Boxes, isRunWaiting)
	}
	return g.fill(isOpen, g.endingInBox)
}

// isWaiting reports whether the step shown is at or after the run's last own step, and the run ends without a failure
// but waits for the reader.
func (a *Account) isWaiting() bool {
	f := a.Forecast
	if a.shownStep() < f.Own {
		return false // the run has more steps of its own
	}
	endsWithoutFailure := f.End == Well
	return endsWithoutFailure && f.finalWait().holds
}

// Guide answers for at most two versions, with a [Box] for each. If the run is neither unpatched nor patched, they
// are its own versions and the patch. From a preset's last step on, the boxes say how the run ends. If such an
// ending is inconclusive and a failure is still possible, the box says that instead.
//
// Deprecated: Use [Account.Judge].
func (a *Account) Guide() *Guide {
	_, events, err := a.At.Scenario.Preset(a.At.Preset)
	isWholePreset := err == nil && len(events) > 0 && len(a.WithoutTail().Schedule) == len(events)
	return a.guideOfTwo(isWholePreset && a.At.Step >= len(events))
}

// GuideToEndings is like [Account.Guide], but its boxes give the endings in any case.
//
// Deprecated: Use [Account.Judge].
func (a *Account) GuideToEndings() *Guide { return a.guideOfTwo(true) }

func (a *Account) guideOfTwo(givesEndings bool) *Guide {
	setups := boxSetups(a.At.Setup)
	if len(setups) > 2 {
		const patched, own = 1, 2 // the order of boxSetups; the unpatched setup is left out
		setups = []engine.Setup{setups[own], setups[patched]}
	}
	g, isOpen := a.newGuide(setups, givesEndings)
	return g.fill(isOpen, func(a *Account) Ending {
		e := g.endingBesideOther(a)
		if e.Conclusion.Caveat == HaltsInTheEnd && a.audience.criteria.allowsWaits {
			if o := a.Outlook(); o != nil && (o.Harm == HarmPossible || o.IsPending) {
				return a.outlookAsEnding(o)
			}
		}
		return e
	})
}
