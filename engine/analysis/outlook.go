package analysis

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/sentences"
)

const lookingAhead = "Looking ahead…"

// Prospect says whether harm can follow a step. It is the short answer of an [Outlook].
type Prospect string

// The prospects, spelled as in JSON.
const (
	HarmDone       Prospect = "done"       // the outcome of the step is harm or healed
	HarmPossible   Prospect = "possible"   // some run from here does harm
	HarmImpossible Prospect = "impossible" // a complete search has found none, from here or in the whole setup
	HarmUnknown    Prospect = "unknown"    // neither has been shown
)

// Outlook says whether a run can still go wrong after a step, by any events that its setup allows.
type Outlook struct {
	Harm      Prospect
	IsPending bool // the source has declined the search, so Harm is still unknown
	Sign      Sign
	Text      string          // without a full stop; empty if harm is done
	Failure   *engine.Failure // set if a failure of the model ended the search

	// If harm is possible:
	Way        engine.Schedule // from the step up to the harm
	Rule       string          // the rule that Way breaks
	IsShortest bool            // a search has shown that no way is shorter
	IsStuck    bool            // the harm is a missed progress rule
	// Labels has the next events that affect whether harm follows. It may be nil.
	Labels map[engine.Event]Label
}

// Label says what an event decides. The zero value says nothing.
type Label int8

// The labels.
const (
	DoesHarm     Label = iota + 1 // the step that it leads to is harm
	DecidesHarm                   // left alone after it, every order does harm
	PreventsHarm                  // no order does harm after it
	EndsWell                      // the same, and the tail then ends well
	BeginsWay                     // the first event of Outlook.Way, if no event does or decides harm
)

// String returns the label in words.
func (l Label) String() string {
	return [...]string{"", "does the harm", "left alone, harm follows", "rules the harm out", "rules the harm out", "leads towards the harm"}[l]
}

// Outlook returns whether any events can still do harm after the step shown. It returns nil for an
// opened file, and if the step or the run is [Unfit]: it has an event that no version can take.
func (a *Account) Outlook() *Outlook {
	if f := a.Forecast; f == nil || f.End == Unfit || f.At(a.shownStep()) == Unfit {
		return nil
	}
	if a.outlook == nil {
		a.outlook = a.findOutlook()
		a.isPending = a.isPending || a.outlook.IsPending
	}
	return a.outlook
}

func (a *Account) findOutlook() *Outlook {
	step := a.shownStep()
	if a.Forecast.steps[step].harm >= 0 {
		if a.ensureDecidedSteps().Forecast.At(step) != Decided {
			return &Outlook{Harm: HarmDone}
		}
		return a.Forecast.harmPossibleOutlook(step, a.Forecast.tailPathToHarm(step), nil) // the data is right again, but not for long
	}
	f := a.Forecast
	own := f.ownPathToHarm(step)
	seen := a.source.LookAhead(f.outlookQueryAt(step, own.events != nil && f.Marks.Harm <= f.Own))
	switch {
	case seen == nil:
		return &Outlook{Harm: HarmUnknown, IsPending: true, Text: lookingAhead}
	case own.events != nil && (seen.way.events == nil || len(own.events) <= len(seen.way.events) || f.roles[seen.way.rule] == progress):
		// Prefer the run's own path to a shorter way of getting stuck, which is shown without a
		// step count and often only adds a fault.
		own.isShortest = seen.way.isShortest && len(own.events) == len(seen.way.events)
		return f.harmPossibleOutlook(step, own, seen.labels)
	case seen.way.events != nil && step+len(seen.way.events) <= address.MaxEvents:
		return f.harmPossibleOutlook(step, seen.way, seen.labels)
	case seen.isSafe:
		return f.safeOutlook()
	case seen.failure != nil:
		return &Outlook{Harm: HarmUnknown, Text: "In some order from here, the model fails", Failure: f.failureWithFullPath(*seen.failure, step)}
	case seen.runs > 0 && seen.way.events == nil:
		return &Outlook{Harm: HarmUnknown, Text: "No harm so far, and none in " + explore.Number(seen.runs) + " random runs from here"}
	}
	return &Outlook{Harm: HarmUnknown, Text: "No harm so far"}
}

// A harmPath is a run from a step to harm.
type harmPath struct {
	events     engine.Schedule // nil: there is none
	rule       int
	isShortest bool
}

// ownPathToHarm returns the path that the run and its tail take from a step to their first harm,
// without skipped events. It returns the zero value if that harm is not ahead, or too far for an
// address.
func (f *Forecast) ownPathToHarm(step int) harmPath {
	if f.Marks.Harm < step || f.Marks.Harm > address.MaxEvents {
		return harmPath{}
	}
	return f.pathBetween(step, f.Marks.Harm)
}

func (f *Forecast) pathBetween(step, harm int) harmPath {
	path := harmPath{events: engine.Schedule{}, rule: f.ruleIndex(f.brokenHarmRule(harm))}
	for n := step + 1; n <= harm; n++ {
		if f.Trace.Steps[n].Happened() {
			path.events = append(path.events, f.Schedule[n-1])
		}
	}
	return path
}

// tailPathToHarm returns the path from a decided step to the harm that follows if the system is
// left alone there.
func (f *Forecast) tailPathToHarm(step int) harmPath {
	alone := f.forecastLeftAloneFrom(step)
	if alone.loopStart > 0 { // the harm may come with the next round
		again := slices.Concat(alone.Schedule, alone.Schedule[alone.loopStart-1:])
		alone = newForecast(f.Setup, engine.Replay(f.Trace.Machine, again), again)
	}
	for n := step + 1; n <= alone.Trace.Len(); n++ {
		if alone.doesHarm(n) {
			return alone.pathBetween(step, n)
		}
	}
	return harmPath{events: engine.Schedule{}, rule: f.ruleIndex(alone.brokenHarmRule(alone.Trace.Len()))}
}

// failureWithFullPath returns the failure of a search that began at step, with the run's events up
// to that step in front of its own.
func (f *Forecast) failureWithFullPath(failure engine.Failure, step int) *engine.Failure {
	var codes []string
	for n := 1; n <= step; n++ {
		codes = append(codes, f.Trace.Event(n).Code)
	}
	return failure.In(f.Setup.Scenario().ID).Behind(codes)
}

func (f *Forecast) safeOutlook() *Outlook {
	o := &Outlook{Harm: HarmImpossible, Text: "No order does harm from here"}
	if f.End == Well && f.isTailComplete() && f.Setup.Rejected() == "" {
		o.Sign = Good
	}
	return o
}

// harmPossibleOutlook returns the [HarmPossible] outlook of step, from which path leads to harm.
// labels says what the next events do about that harm, and may be nil.
func (f *Forecast) harmPossibleOutlook(step int, path harmPath, labels map[engine.Event]Label) *Outlook {
	o := &Outlook{Harm: HarmPossible, Sign: Warning, Way: path.events, IsShortest: path.isShortest, Labels: labels}
	var rule engine.Verdict
	if path.rule >= 0 {
		rule = f.Trace.Steps[step].Verdicts[path.rule]
	}
	o.Rule, o.IsStuck = rule.Property, rule.Kind != engine.KindAlways
	risk, steps := f.ruleDeclaration(rule.Property).Risk, sentences.Count(len(path.events), "step", "steps")
	switch {
	case o.IsStuck:
		o.Text = cmp.Or(risk, "the system can get stuck")
	case path.isShortest || len(path.events) == 1:
		o.Text = fmt.Sprintf("%s, %s from here", cmp.Or(risk, ruleCanBreakText(rule)), steps)
	default:
		o.Text = fmt.Sprintf("%s within %s", cmp.Or(risk, ruleCanBreakText(rule)), steps)
	}
	o.Text = sentences.Capitalize(o.Text)
	if len(path.events) > 0 {
		o.Labels = labelFirstEvent(labels, path.events)
	}
	return o
}

// labelFirstEvent returns a copy of labels in which some event points towards the harm. way is a
// path to that harm, and must not be empty. Its first event gets [DoesHarm] if it is the only one,
// or else [BeginsWay] if no event is labelled as doing or deciding harm.
func labelFirstEvent(labels map[engine.Event]Label, way engine.Schedule) map[engine.Event]Label {
	all, showsWay := map[engine.Event]Label{}, false
	for event, label := range labels {
		all[event], showsWay = label, showsWay || label == DoesHarm || label == DecidesHarm
	}
	if len(way) == 1 {
		all[way[0]] = DoesHarm // also if it closes a loop, which the state alone does not show
	} else if !showsWay {
		all[way[0]] = BeginsWay
	}
	return all
}

// ruleCanBreakText returns a short clause that says that a rule can break.
func ruleCanBreakText(rule engine.Verdict) string {
	const longestTitle = 32
	if len(rule.Title) > longestTitle {
		return "a rule can break"
	}
	return "“" + rule.Title + "” can break"
}

// WayToHarm returns the address of the harm that [Outlook.Way] leads to, and false unless harm is
// possible. If the way leaves the run, the rest of the run is kept as a branch.
func (a *Account) WayToHarm() (address.Address, bool) {
	o := a.Outlook()
	if o == nil || o.Harm != HarmPossible {
		return address.Address{}, false
	}
	whole := slices.Concat(a.Forecast.Schedule[:a.shownStep()], o.Way)
	if isPrefix(whole, a.At.Schedule) {
		return a.At.InTail(0).At(len(whole)), true
	}
	return a.At.Onto(whole, len(whole)), true
}
