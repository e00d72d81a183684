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

// Forecast replays r's events with [Predict], which adds the tail and judges each step. It returns
// nil for an opened file.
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
	all := NewAccount(nil, address.Of(f.Setup.Scenario(), f.Setup, f.Schedule[:f.Own]).At(f.Own)).Endings()
	return all[:min(len(all), 2)]
}

// Ending returns how the run ends. If that ending is [Well] or [Open], is not pending and has no ✓, the sign and text
// come from the outlook instead. They then say whether a failure can still follow the step shown.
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
// Deprecated: No explanation has them. [Why] has the deciding step, and [Forecast.Flags] names it.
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
	g.GivesEndings = g.GivesEndings || slices.ContainsFunc(g.Boxes, func(b Box) bool { return b.Of != nil && b.Of.isWaiting() })
	return g.fill(isOpen, g.endingInBox)
}

// isWaiting reports whether the step shown is at or after the run's last own step, and the run ends without a failure
// but waits for the reader.
func (a *Account) isWaiting() bool {
	return a.shownStep() >= a.Forecast.Own && a.Forecast.End == Well && a.Forecast.finalWait().holds
}

// Guide is like [Account.Verdict], but has no box for the unpatched version beside mixed ones. Its boxes give
// the endings only from a preset's last step on, and a possible failure replaces an inconclusive ending.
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
		setups = []engine.Setup{setups[2], setups[1]}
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
