package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/sentences"
	"interleave/web/internal/results"
)

// DistanceReport is what a search says about the state that is shown.
type DistanceReport struct {
	Here   string              `json:"here"`   // for the verdict; empty when there is nothing to say
	Note   string              `json:"note"`   // what the distances rest on
	Events map[string]Distance `json:"events"` // by code, of those that can happen
	// Earlier: it rests on an earlier search, so a newer one may say something else.
	Earlier bool `json:"-"`
}

// Distance is how far a violation is after an event.
type Distance struct {
	Text string `json:"text"`
	Tone string `json:"tone"` // "near", "none-left" or empty
}

// The distances of an event.
var (
	unknown = Distance{}
	never   = Distance{sentences.NoneAfter, "none-left"}
)

// distanceIn words a number of events to a violation; 0: the event itself breaks
// something, or something is broken, and the page says which.
func distanceIn(events int) Distance {
	if events <= 0 {
		return unknown
	}
	return Distance{sentences.BreaksIn(events), "near"}
}

// allHold reports whether a search has found that all promised properties of a kind hold.
func allHold(r explore.Result, kind engine.Kind) bool {
	return r.Complete && !slices.ContainsFunc(r.Answers, func(a explore.Answer) bool {
		return a.Kind == kind && !a.Unpromised && a.Verdict != engine.Holds
	})
}

// livenessHolds reports whether all that must happen in the end is known to happen in this setup.
// Distances do not tell that.
func livenessHolds(u *Run) bool {
	promised := func(v engine.Verdict) bool { return v.Kind == engine.KindEventually && !v.Unpromised }
	if !slices.ContainsFunc(u.trace.Steps[0].Verdicts, promised) {
		return true
	}
	r, ok := u.searches.latest(u.setup)
	return ok && allHold(r.Result, engine.KindEventually)
}

// safeDistance is the distance where no rule that must always hold can break: all is well only if
// all that must happen does.
func safeDistance(happens bool) Distance {
	if happens {
		return never
	}
	return unknown
}

// withEventDistances gives each event that can happen its distance.
func withEventDistances(u *Run, k DistanceReport, after func(event int) Distance) DistanceReport {
	k.Events = map[string]Distance{}
	can, _ := u.trace.Next(u.a.Step)
	for _, c := range can {
		n, _ := u.m.Find(c.Event.Code)
		k.Events[c.Event.Code] = after(n)
	}
	return k
}

// distancesFromSearch words what a search of the whole setup knows. r has distances.
func distancesFromSearch(u *Run, r explore.Result) DistanceReport {
	k := DistanceReport{Note: sentences.Checked(explore.Number(r.States))}
	happens := allHold(r, engine.KindEventually)
	switch n, ok := r.Distances.Of(u.State()); {
	case ok && n < 0:
		k.Here = safeSentence(happens)
	case ok && n > 0:
		k.Here = sentences.BreaksIn(n) + "."
	}
	return withEventDistances(u, k, func(event int) Distance {
		next, _, _ := u.m.Step(u.State(), event)
		switch n, ok := r.Distances.Of(next); {
		case !ok:
			return unknown
		case n < 0:
			return safeDistance(happens)
		default:
			return distanceIn(n)
		}
	})
}

// safeSentence says that nothing breaks from here on, or only that no rule does that must always
// hold.
func safeSentence(happens bool) string {
	if happens {
		return sentences.NoneCan
	}
	return sentences.NoneAlways
}

// distancesInSafeSetup words what is known in a setup in which a search found nothing broken. An
// earlier search says nothing of single events.
func distancesInSafeSetup(u *Run, r results.Finding) DistanceReport {
	if r.Earlier {
		return DistanceReport{Here: sentences.NoneEarlier, Note: sentences.Again, Earlier: true}
	}
	k := DistanceReport{Here: sentences.NoneCan, Note: sentences.Checked(explore.Number(r.States))}
	return withEventDistances(u, k, func(int) Distance { return never })
}

// distancesFromLookAhead words what was found on the way ahead from the state shown. Where nothing
// can happen the page says that, and there is no distance to speak of.
func distancesFromLookAhead(u *Run, now explore.Ahead) DistanceReport {
	k := DistanceReport{}
	if now.Complete && len(now.After) == 0 {
		return withEventDistances(u, k, func(int) Distance { return unknown })
	}
	happens, states := livenessHolds(u), explore.Number(now.States)
	switch {
	case now.Failure != nil:
		k.Note = now.Failure.Error() + "."
		return withEventDistances(u, k, func(int) Distance { return Distance{Text: sentences.Fails} })
	case now.Complete:
		k.Note = sentences.Checked(states)
	default:
		k.Note = sentences.CheckedWithin(now.Within, states) + progressSentence(now)
	}
	switch {
	case now.Nearest > 0 && u.IsBroken():
		k.Here = sentences.AnotherIn(now.Nearest)
	case now.Nearest > 0:
		k.Here = sentences.BreaksIn(now.Nearest) + "."
	case now.Complete && u.IsBroken():
		k.Here = sentences.NoOtherCan
	case now.Complete:
		k.Here = safeSentence(happens)
	case now.Within > 0:
		k.Here = sentences.NoneWithin(now.Within)
	}
	return withEventDistances(u, k, func(event int) Distance {
		n, ok := now.After[event]
		switch {
		case ok && n >= 0:
			return distanceIn(n)
		case now.Complete:
			return safeDistance(happens)
		}
		return unknown
	})
}

// progressSentence says whether the search goes on.
func progressSentence(now explore.Ahead) string {
	switch now.Ended {
	case "":
		return " " + sentences.Searching
	case explore.Bounded:
		return " " + sentences.Limit(string(now.Bound))
	}
	return ""
}
