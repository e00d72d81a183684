package stepview

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/timeline"
	"interleave/web/internal/page"
	"interleave/web/internal/reorder"
	"interleave/web/internal/replays"
)

// At a failure, the tab "Story" asks a question such as "What if om2 evicts first?". Its link plays that order,
// and keeps the failing run as a branch. The address does not hold the question. The next page finds it again by
// replaying the branch, so a hand-made address cannot claim an answer that the replay does not give.

// A whatIf is the run in which the two racing events behind a failure happen in the opposite order. The zero value
// means that there is no such run.
type whatIf struct {
	reorder.Alternative
	behindRival int // moving the racing event to this step gives the same order; 0 if no move does
}

// question returns the text of the link to the other order.
func (w whatIf) question() string {
	return cmp.Or(w.Question, "Try the other order: "+sentences.Uncapitalize(w.Label))
}

// condition returns the words with which the answer begins.
func (w whatIf) condition() string {
	if rest, ok := strings.CutPrefix(w.Question, "What if "); ok {
		return "If " + strings.TrimSuffix(rest, "?")
	}
	return "In the other order"
}

// whatIfs caches a whatIf for each failure of one run. Each is computed by a replay when a page
// first needs it.
type whatIfs struct {
	byFailure sync.Map // from the step of a failure to its whatIf
	failures  func() []int
}

// whatIfsOf returns the cached whatIfs of the run f. They share one entry of the summary cache, which keeps only a
// few entries.
func whatIfsOf(r *Run, f *analysis.Forecast) *whatIfs {
	return replays.Summary(r.replays, replays.Subject{Setup: f.Setup, Forecast: f}, f.Schedule, func() *whatIfs {
		return &whatIfs{failures: sync.OnceValue(func() []int { return failureSteps(f) })}
	})
}

// failureSteps returns the steps of f at which the story may ask a question.
func failureSteps(f *analysis.Forecast) []int {
	steps := []int{f.Marks.Harm}
	for _, e := range timeline.OfForecast(f).Events {
		if e.Look() == "failure" {
			steps = append(steps, e.Step)
		}
	}
	return slices.Compact(steps)
}

// otherOrder returns the opposite order of the race behind r's failure at the given step. It returns the zero value
// unless the model names a race whose opposite order avoids that failure.
func otherOrder(r *Run, failure int) whatIf { return otherOrderOf(r, r.account, failure) }

// otherOrderOf is like otherOrder for any run of r's model.
func otherOrderOf(r *Run, failing *analysis.Account, failure int) (w whatIf) {
	if failure <= 0 || failure > maxVariantEvents {
		return w
	}
	f := failing.Forecast
	known := &whatIfsOf(r, f).byFailure
	if cached, ok := known.Load(failure); ok {
		return cached.(whatIf)
	}
	r.tryModelCall(func() {
		if other, ok := reorder.Find(r.source, f, failing.Summarize(failure).Rule, failure); ok {
			w = whatIf{other, other.BehindRival(f)}
		}
		known.Store(failure, w)
	})
	return w
}

// otherOrderButton returns the link that plays the race behind a failure the other way round, up to its answer.
// Without a race, it leads to some order that avoids the failure. It is the zero button unless a replay or a
// search has found one.
func otherOrderButton(r *Run, failure int) button {
	if failure <= 0 || r.hasLongAddress() || !r.offers(withOutlooks) {
		return button{}
	}
	if other := otherOrder(r, failure); other.Schedule != nil {
		asking := r.account.At
		start := other.Step - 1
		// A branch holds only MaxBranch events. Shorten the failing run, so that it can be kept as one.
		if longest := start + address.MaxBranch; failure <= longest && longest < len(asking.Schedule) {
			asking.Schedule = asking.Schedule[:longest]
		}
		arranged := asking.Onto(other.Schedule, len(other.Schedule))
		arranged.Look.Ending = true
		return playButton(r, "other-order", other.question(), arranged, start)
	}
	if to, ok := r.account.EscapeLink(); ok && len(to.Schedule) <= maxLinkedEvents {
		to.Look.Ending = true
		return button{id: "escape", label: "See how to avoid it", link: page.Link{Href: r.places.Href(to)}}
	}
	return button{}
}

// askedWhatIf reports which "What if" question r answers. It returns the order that r follows, and the account of
// the failing branch on which the question was asked. The account is nil if r answers no question.
func askedWhatIf(r *Run) (whatIf, *analysis.Account) {
	if !r.addr.Look.Ending || !r.offers(withStrips) || r.addr.Scenario.Race == nil {
		return whatIf{}, nil
	}
	for _, branch := range r.addr.Branches {
		asking := analysis.NewPageAccount(r.replays.Known(), r.addr.Turn(branch))
		if asking.Forecast.Marks.Harm < 0 {
			continue
		}
		for _, failure := range whatIfsOf(r, asking.Forecast).failures() {
			if w := otherOrderOf(r, asking, failure); w.isFollowedBy(r) {
				return w, asking
			}
		}
	}
	return whatIf{}, nil
}

// isFollowedBy reports whether r has the events of the other order, and after them only those of its tail.
func (w whatIf) isFollowedBy(r *Run) bool {
	if w.Schedule == nil || !startsWith(r.addr.Schedule, w.Schedule) {
		return false
	}
	other := analysis.NewPageAccount(r.replays.Known(), address.Of(r.addr.Scenario, r.setup, w.Schedule))
	return startsWith(other.Forecast.Schedule, r.addr.Schedule)
}

// setWhatIfHeadline sets the headline if the run answers a "What if" question. Just before the run departs from the
// failing order, the headline is the question. At the end of the new order, it is the answer.
func (p *Page) setWhatIfHeadline() {
	r := p.Run
	r.tryModelCall(func() {
		w, asking := askedWhatIf(r)
		if asking == nil {
			return
		}
		switch {
		case r.addr.Step == len(w.Schedule):
			v := endingVerdict(r)
			v.Next = otherMomentsButton(r, w, asking)
			p.setHeadline(w.condition()+", "+w.answer(r.forecast), v)
			p.Headline.isOutcome = true
		case r.addr.Step == w.Step-1 && w.Question != "":
			p.setHeadline(w.Question, newVerdict("", r.narrative().Caption()+"."))
		}
	})
}

// endingVerdict says how r ends, at a step that has no failure.
func endingVerdict(r *Run) Verdict {
	o := r.narrative().Outcome()
	if o.Sign == analysis.Bad { // red would say that this step fails
		o.Sign = analysis.Warning
		o.Tone = fix.Warning
	}
	return Verdict{Tone: o.Tone, Mark: string(o.Sign), Key: strings.TrimSuffix(o.Sentence, "…") + ".", Step: -1}
}

// answer returns a clause on what comes of the other order, of which f is the forecast.
func (w whatIf) answer(f *analysis.Forecast) string {
	const avoided = "this failure does not happen"
	switch {
	case f.Marks.Harm >= 0:
		return "the run can fail in another way"
	case w.Answer == nil:
		return avoided
	}
	return cmp.Or(w.Answer(engine.Moment{Trace: f.Trace, Step: len(w.Schedule), Harm: -1, Acts: f.Marks.Acts}), avoided)
}

// otherMomentsButton returns "Try other moments". It opens the failing run, whose account is asking, with one of
// the racing events moved behind the other, so that the reader can drag it elsewhere. It is the zero button unless
// that move avoids the failure.
func otherMomentsButton(r *Run, w whatIf, asking *analysis.Account) button {
	if w.behindRival == 0 {
		return button{}
	}
	failing := asking.At
	isOtherOrder := func(b address.Branch) bool { return slices.Equal(failing.Path(b), w.Schedule) }
	failing.Branches = slices.DeleteFunc(slices.Clone(failing.Branches), isOtherOrder)
	failing.Preset = presetOf(failing)
	strips := asking.Forecast.StepInto(failing, w.Step).Moved(address.Move{To: w.behindRival, IsPatched: roleWord(r.setup) == patchedWord})
	return button{id: "other-moments", label: "Try other moments", link: page.Link{Href: r.places.Href(strips)}}
}

// presetOf returns the name of the preset that has the setup and the events of an address, or "". A branch
// does not keep that name.
func presetOf(a address.Address) string {
	for _, preset := range a.Scenario.Presets {
		if setup, events, _ := a.Scenario.Preset(preset.Name); setup == a.Setup && slices.Equal(events, a.Schedule) {
			return preset.Name
		}
	}
	return ""
}
