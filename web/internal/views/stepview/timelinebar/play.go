package timelinebar

import (
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/web/internal/steprun"
)

// player is what the script needs to play a run.
type player struct {
	nextViolation    int   // the next step that violates a property; 0: none does
	isAtFirstFailure bool  // a page that is opened at this step offers Replay
	known            []int // the steps of key events at which Play does not pause; see knownKeyEvents
}

func newPlayer(runs []*steprun.Run) *player {
	r := runs[0]
	p := &player{nextViolation: nextViolatingStep(r), isAtFirstFailure: showsFirstFailure(r)}
	if r.Offers(steprun.FeatureVerdict) {
		r.TryModelCall(func() { p.known = cachedKnownKeyEvents(r) })
	}
	return p
}

func (p *player) attributes() templ.Attributes {
	a := templ.Attributes{"data-breaks": fmt.Sprint(p.nextViolation), "data-at-first-failure": p.isAtFirstFailure}
	if p.known != nil {
		a["data-known"] = strings.Trim(fmt.Sprint(p.known), "[]")
	}
	return a
}

// cachedKnownKeyEvents caches the result of [knownKeyEvents]. The result can change once the unpatched run has been
// searched, so the results before and after that search are cached apart.
func cachedKnownKeyEvents(r *steprun.Run) []int {
	unpatched := r.Result().WithRole(engine.SetupUnpatched)
	if unpatched == nil {
		return nil
	}
	topic := fmt.Sprint("known, pending: ", unpatched.Extended.IsPending)
	return steprun.Summarize(r, topic, func() []int { return knownKeyEvents(r, unpatched.Extended) })
}

// knownKeyEvents returns the steps of the key events at which Play need not pause, because they tell nothing new.
// All of them come after the patch has taken effect. A key event is known if it repeats an earlier key event, or if
// it only marks convergence, which the last headline reports. It is also known if the unpatched run has it at the
// same step and can still pass there. Once the unpatched run has failed, even an equal event is part of the fix.
func knownKeyEvents(r *steprun.Run, unpatched *analysis.ExtendedRun) (known []int) {
	f := r.Ahead()
	if f != r.OwnExtendedRun() || f.Landmarks.Acts < 0 {
		return nil
	}
	told := map[string]bool{}
	for _, e := range r.Timeline().Events {
		n := e.Step
		if n <= f.Landmarks.Acts {
			continue
		}
		isBareConvergence := e.Look() == "converged" && f.Trace.KeyEvent(n).Name == "" && n < f.Trace.Len()
		isFlagged := slices.ContainsFunc(f.Flags(), func(flag analysis.Flag) bool { return flag.Step == n })
		if isBareConvergence {
			known = append(known, n)
			continue
		}
		if isFlagged {
			continue // a turning point of this run, whatever the reader has seen before
		}
		if told[e.Name] || isSameUnpatched(f, unpatched, n) {
			known = append(known, n)
		} else {
			told[e.Name] = true
		}
	}
	return known
}

// isSameUnpatched reports whether the unpatched run has the same key event as f at step n, and can still pass there.
func isSameUnpatched(f, unpatched *analysis.ExtendedRun, n int) bool {
	if n > unpatched.Trace.Len() || !unpatched.Trace.Steps[n].Happened() {
		return false
	}
	canStillPass := unpatched.OutcomeAt(n) == analysis.OK || unpatched.OutcomeAt(n) == analysis.Latent
	isSameEvent := unpatched.Schedule[n-1] == f.Schedule[n-1] && unpatched.Trace.KeyEvent(n).Name == f.Trace.KeyEvent(n).Name
	return canStillPass && isSameEvent
}

// showsFirstFailure reports whether the step shown is the first one at which Play stops for a failure.
func showsFirstFailure(r *steprun.Run) bool {
	failures := r.Timeline().Violations
	return len(failures) > 0 && failures[0] == r.Addr().Step
}

// nextViolatingStep returns the next step that violates a property, or 0 if none does.
func nextViolatingStep(r *steprun.Run) int {
	for _, n := range r.Timeline().Violations {
		if n > r.Addr().Step && r.Offers(steprun.FeatureFuture) {
			return n
		}
	}
	return 0
}
