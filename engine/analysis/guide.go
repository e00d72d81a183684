package analysis

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
)

// Guide is what a page says about the future of one run, and where its Next leads.
type Guide struct {
	// Boxes has the run's own versions and the patch, or the shipped ones and the patch if the run
	// has that already. Without a patch there is one box.
	Boxes []Box
	// GivesEndings is true if each box says how the run ends. Otherwise each gives its outlook, or
	// all are pending.
	GivesEndings bool
	// Way is the run followed by the way to the harm that the box of its own versions announces, at
	// the step shown. It is nil if Next follows the run and its tail.
	Way *Account

	of        *Account
	announced *Account // like Way, but from any step
}

// Box is the answer of a [Guide] for one choice of versions.
type Box struct {
	Ending
	Setup   engine.Setup
	Of      *Account        // nil if the model fails
	Failure *engine.Failure // how it fails
}

// Guide returns the guide of a run that is shown alone. The account must have a forecast.
//
// The boxes give the endings if the run's own steps do or decide harm in either version, if the run
// does not fit its settings, and from a preset's last step on. Otherwise they give the outlooks.
func (a *Account) Guide() *Guide {
	g, isOpen := &Guide{of: a, GivesEndings: a.hasFinishedPreset()}, false
	for _, setup := range comparedSetups(a.At.Setup) {
		b := Box{Setup: setup}
		b.Failure = engine.Contain(func() {
			b.Of = a.Under(setup)
			isSettled, isPending := b.Of.isSettled()
			g.GivesEndings, isOpen = g.GivesEndings || isSettled, isOpen || isPending
		})
		g.Boxes = append(g.Boxes, b)
	}
	for i := range g.Boxes {
		if b := &g.Boxes[i]; b.Failure == nil {
			b.Failure = engine.Contain(func() { b.Ending = g.answer(b.Of, isOpen) })
		}
		if b := &g.Boxes[i]; b.Failure != nil {
			b.Of = nil
		}
	}
	if !g.GivesEndings && !isOpen {
		g.announced = resultOrZero(a.announcedWay)
	}
	if a.shownStep() == a.Forecast.Own {
		g.Way = g.announced
	}
	return g
}

// comparedSetups returns the setups of the boxes of a [Guide].
func comparedSetups(own engine.Setup) []engine.Setup {
	shipped, _ := compare.WithRole(own, engine.SetupShipped)
	switch patched, hasPatch := compare.WithRole(own, engine.SetupPatched); {
	case !hasPatch || patched == shipped:
		return []engine.Setup{own}
	case own == patched:
		return []engine.Setup{shipped, own}
	default:
		return []engine.Setup{own, patched}
	}
}

// hasFinishedPreset reports whether the step shown is the last one of a preset, or in its tail.
func (a *Account) hasFinishedPreset() bool {
	_, events, err := a.At.Scenario.Preset(a.At.Preset)
	return err == nil && len(events) > 0 && len(a.WithoutTail().Schedule) == len(events) && a.At.Step >= len(events)
}

// isSettled reports whether the run's own steps do or decide harm, or do not fit the settings.
// isPending is true if only a search can tell, which the source has declined.
func (a *Account) isSettled() (isSettled, isPending bool) {
	needsSearch := func() bool {
		f := a.Forecast
		return f.IsPending && (f.End == Open && !f.IsKnown(f.Own) || !f.IsKnown(a.shownStep()))
	}
	settled := func() bool {
		f, now := a.Forecast, a.Forecast.At(a.shownStep())
		return f.End == Harm || f.End == Healed || f.End == Unfit || now == Decided || now == Unfit
	}
	if !settled() && needsSearch() {
		a.ensureDecidedSteps()
	}
	return settled(), !settled() && needsSearch()
}

// answer returns what the box of an account says. isOpen means that a search may still change the
// question.
func (g *Guide) answer(a *Account, isOpen bool) Ending {
	switch {
	case g.GivesEndings:
		return g.endingBesideOther(a)
	case isOpen:
		return Ending{Outcome: a.Forecast.End, Text: sayLookingAhead, IsPending: true, Rejected: a.At.Setup.Rejected()}
	}
	o := a.Outlook()
	return Ending{Outcome: a.Forecast.End, Sign: o.Sign, Text: o.Text, IsPending: o.IsPending, Rejected: a.At.Setup.Rejected(), Outlook: o}
}

// endingBesideOther returns the ending of an account, without blaming its version for what the other
// box has too.
func (g *Guide) endingBesideOther(a *Account) Ending {
	e := a.RunEnding()
	for _, other := range g.Boxes {
		switch {
		case other.Of == nil || other.Of == a:
		case e.Sign == Bad && other.Of.Forecast.breaks(a.Forecast.endingRule()):
			return a.Forecast.Ending(nil)
		case e.Outcome == Unfit && other.Of.Forecast.End != Unfit:
			e.Text, e.Fitting = sayNoHarm, ""
		}
	}
	return e
}

// announcedWay returns the account of the run up to the step shown, followed by the way to harm
// from there, or nil if none is known.
func (a *Account) announcedWay() *Account {
	step, way := a.shownStep(), a.Outlook().Way
	if len(way) == 0 {
		return nil
	}
	return a.getOrCreate(a.At.Onto(slices.Concat(a.Forecast.Schedule[:step], way), step)).ensureDecidedSteps()
}

// Explain is like [Account.Explain], and agrees with the boxes. Before the harm that an ending names,
// it explains that one. If an outlook announces harm, it explains the defect that is there now, or
// else that harm, and not the tail. It offers no cure without the harm that the box of the patch
// announces.
func (g *Guide) Explain(rule string) (e Explanation) {
	switch a, f, step := g.of, g.of.Forecast, g.of.shownStep(); {
	case rule == "" && g.GivesEndings && f.Own > 0 && step < f.endingStep() && !f.doesHarm(step):
		e = a.Explain(f.endingRule())
	case rule != "" || g.announced == nil || f.Own == 0:
		e = a.Explain(rule)
	case f.At(step) == Dormant:
		e = a.Explain(f.brokenCauseRule(step))
	default:
		if e = g.announced.explainRun("", step); g.Way == nil {
			e.Patched = nil // its step would not be one of the timeline
		}
	}
	if !g.GivesEndings && rule == "" && e.Version != "" && e.HarmStep >= 0 {
		e = g.explainOtherWay(e)
	}
	last, o := len(e.Lines)-1, g.Boxes[len(g.Boxes)-1].Outlook
	if len(g.Boxes) == 2 && o != nil && o.Harm == HarmPossible && !o.isOtherProblem && !e.tellsRemainingHarm && last >= 0 && e.Lines[last].Topic == OfPatch {
		e.Lines[last].Text += " " + fmt.Sprintf(sayPatchedRisk, g.of.Forecast.describeRisk(o.Rule))
	}
	return e
}

// explainOtherWay returns the explanation of the way to harm that the box of the other version
// announces. If there is none, it returns e.
func (g *Guide) explainOtherWay(e Explanation) Explanation {
	for _, b := range g.Boxes {
		if b.Of == g.of || b.Outlook == nil {
			continue
		}
		if way := resultOrZero(b.Of.announcedWay); way != nil {
			e = way.explainRun("", b.Of.shownStep())
			e.Version, e.Patched = versionName(b.Setup), nil // its step would not be one of the timeline
		}
	}
	return e
}
