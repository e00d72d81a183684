package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/sentences"
	"interleave/web/internal/results"
)

// Known is what a search says about the state that is shown.
type Known struct {
	Here   string         `json:"here"`   // for the verdict; empty when there is nothing to say
	Note   string         `json:"note"`   // what the distances rest on
	Events map[string]Far `json:"events"` // by code, of those that can happen
	// Earlier: it rests on an earlier search, so a newer one may say something else.
	Earlier bool `json:"-"`
}

// Far is how far a violation is after an event.
type Far struct {
	Text string `json:"text"`
	Tone string `json:"tone"` // "near", "none-left" or empty
}

// The distances of an event.
var (
	unknown = Far{}
	never   = Far{sentences.NoneAfter, "none-left"}
)

// far words a number of events to a violation; 0: the event itself breaks
// something, or something is broken, and the page says which.
func far(events int) Far {
	if events <= 0 {
		return unknown
	}
	return Far{sentences.BreaksIn(events), "near"}
}

// Hold reports whether a search has found that all promised properties of a kind hold.
func Hold(r explore.Result, kind engine.Kind) bool {
	return r.Complete && !slices.ContainsFunc(r.Answers, func(a explore.Answer) bool {
		return a.Kind == kind && !a.Unpromised && a.Verdict != engine.Holds
	})
}

// happens reports whether all that must happen in the end is known to happen in this setup.
// Distances do not tell that.
func (u *Run) happens() bool {
	promised := func(v engine.Verdict) bool { return v.Kind == engine.KindEventually && !v.Unpromised }
	if !slices.ContainsFunc(u.trace.Steps[0].Verdicts, promised) {
		return true
	}
	if u.built == nil {
		return false
	}
	r, ok := u.built(u.setup)
	return ok && Hold(r.Result, engine.KindEventually)
}

// none is the distance where no rule that must always hold can break: all is well only if
// all that must happen does.
func none(happens bool) Far {
	if happens {
		return never
	}
	return unknown
}

// each gives each event that can happen its distance.
func (u *Run) each(k Known, after func(event int) Far) Known {
	k.Events = map[string]Far{}
	can, _ := u.trace.Next(u.a.Step)
	for _, c := range can {
		n, _ := u.m.Find(c.Event.Code)
		k.Events[c.Event.Code] = after(n)
	}
	return k
}

// Distances words what a search of the whole setup knows. r has distances.
func (u *Run) Distances(r explore.Result) Known {
	k := Known{Note: sentences.Checked(explore.Number(r.States))}
	happens := Hold(r, engine.KindEventually)
	switch n, ok := r.Distances.Of(u.State()); {
	case ok && n < 0:
		k.Here = noneCan(happens)
	case ok && n > 0:
		k.Here = sentences.BreaksIn(n) + "."
	}
	return u.each(k, func(event int) Far {
		next, _, _ := u.m.Step(u.State(), event)
		switch n, ok := r.Distances.Of(next); {
		case !ok:
			return unknown
		case n < 0:
			return none(happens)
		default:
			return far(n)
		}
	})
}

// noneCan says that nothing breaks from here on, or only that no rule does that must always
// hold.
func noneCan(happens bool) string {
	if happens {
		return sentences.NoneCan
	}
	return sentences.NoneAlways
}

// Harmless words what is known in a setup in which a search found nothing broken. An
// earlier search says nothing of single events.
func (u *Run) Harmless(r results.Finding) Known {
	if r.Earlier {
		return Known{Here: sentences.NoneEarlier, Note: sentences.Again, Earlier: true}
	}
	k := Known{Here: sentences.NoneCan, Note: sentences.Checked(explore.Number(r.States))}
	return u.each(k, func(int) Far { return never })
}

// Ahead words what was found on the way ahead from the state shown. Where nothing
// can happen the page says that, and there is no distance to speak of.
func (u *Run) Ahead(now explore.Ahead) Known {
	k := Known{}
	if now.Complete && len(now.After) == 0 {
		return u.each(k, func(int) Far { return unknown })
	}
	happens, states := u.happens(), explore.Number(now.States)
	switch {
	case now.Failure != nil:
		k.Note = now.Failure.Error() + "."
		return u.each(k, func(int) Far { return Far{Text: sentences.Fails} })
	case now.Complete:
		k.Note = sentences.Checked(states)
	default:
		k.Note = sentences.CheckedWithin(now.Within, states) + goesOn(now)
	}
	switch {
	case now.Nearest > 0 && u.IsBroken():
		k.Here = sentences.AnotherIn(now.Nearest)
	case now.Nearest > 0:
		k.Here = sentences.BreaksIn(now.Nearest) + "."
	case now.Complete && u.IsBroken():
		k.Here = sentences.NoOtherCan
	case now.Complete:
		k.Here = noneCan(happens)
	case now.Within > 0:
		k.Here = sentences.NoneWithin(now.Within)
	}
	return u.each(k, func(event int) Far {
		n, ok := now.After[event]
		switch {
		case ok && n >= 0:
			return far(n)
		case now.Complete:
			return none(happens)
		}
		return unknown
	})
}

// goesOn says whether the search goes on.
func goesOn(now explore.Ahead) string {
	switch now.Ended {
	case "":
		return " " + sentences.Searching
	case explore.Bounded:
		return " " + sentences.Limit(string(now.Bound))
	}
	return ""
}
