package fix

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/explore"
	"interleave/engine/sentences"
)

// Open is a known limitation of a patch: a failure that remains with it, or that it adds.
type Open struct {
	Says      string // a sentence
	Property  string // the property that is violated
	Title     string // of the property
	Setup     engine.Setup
	Preset    string          // that shows it; if empty, Schedule does
	Schedule  engine.Schedule // from a search
	Step      int             // of the preset that shows a [Cost]
	Unpatched engine.Setup    // the same settings without the patch
	Origin    Origin
	Kind      Kind   // that answer.txt gives its preset
	Ours      bool   // the model found it, and the report does not have it
	FoundIn   string // where it is described, if not in the report
}

// Origin says whether a limit exists without the patch, too.
type Origin int

// The origins of a limit.
const (
	NotCompared    Origin = iota // the setup has not been searched without the patch
	AsBefore                     // the same run violates the property without the patch
	ByAnotherRun                 // the property is violated without the patch, but not in this run
	NewWithPatch                 // a complete search shows that the property holds without the patch
	WorseWithPatch               // the same run violates the property without the patch, but in fewer places
	Cost                         // the patch adds it, and it violates no property
)

// IsAdded reports whether the patch adds a limit, or a part of it.
func (o Origin) IsAdded() bool { return o == NewWithPatch || o == WorseWithPatch || o == Cost }

// String returns the label of an origin, such as "as before".
func (o Origin) String() string {
	return [...]string{
		"not yet compared with the unpatched version", "as before", "violated before too, in another run", "new with the patch",
		"worse with the patch", "a cost of the patch, which violates no property",
	}[o]
}

// Source returns who found the limit.
func (o Open) Source() string {
	if o.Ours {
		return engine.OursWords
	}
	return "in " + cmp.Or(o.FoundIn, "the report")
}

// A limitationPreset is a preset that is meant to show a known limit of the patch, with the results of
// its replays.
type limitationPreset struct {
	preset            engine.Preset
	kind              Kind
	setup, unpatched  engine.Setup
	title             string // of its property
	violates          Answer // whether its run violates the property
	violatesUnpatched Answer // whether the same events do so without the patch
	isWorse           bool   // with the patch the property names more cells
}

func newLimit(p engine.Preset, kind Kind, setup engine.Setup, events engine.Schedule) limitationPreset {
	unpatched := withoutPatch(setup)
	l := limitationPreset{preset: p, kind: kind, setup: setup, unpatched: unpatched, title: propertyTitle(setup, p.Headline)}
	var with, without []string
	l.violates, with = findViolation(engine.Replay(setup.Machine(), events), p.Headline)
	l.violatesUnpatched, without = findViolation(engine.Replay(unpatched.Machine(), events), p.Headline)
	l.isWorse = l.violatesUnpatched == Yes && len(with) > len(without) &&
		!slices.ContainsFunc(without, func(cell string) bool { return !slices.Contains(with, cell) })
	return l
}

// withoutPatch returns a setup with the same settings and the unpatched versions.
func withoutPatch(setup engine.Setup) engine.Setup {
	if base := compare.Baseline(setup); base.Relation == compare.Unpatched {
		return base.Setup
	}
	return setup
}

// isConfirmed reports whether the preset shows a known limitation. A preset with a cost always does. Otherwise its
// own run decides if it can: a run that meets a liveness property shows a way out, and no limitation. If the run
// leaves it open, a search decides.
func (l limitationPreset) isConfirmed(found Found) Answer {
	if l.preset.CostAt > 0 {
		return Yes
	}
	if l.violates != Unknown {
		return l.violates
	}
	return canViolate(found, l.setup, l.preset.Headline)
}

func (l limitationPreset) toOpenLimit(found Found) Open {
	o := Open{
		Property: l.preset.Headline, Title: l.title, Setup: l.setup, Preset: l.preset.Name,
		Step: l.preset.CostAt, Unpatched: l.unpatched, Kind: l.kind, Ours: l.preset.Tag() != "", FoundIn: l.preset.FoundIn,
	}
	if l.preset.Title != "" {
		o.Says = sentences.Sentence(l.preset.Title)
	}
	switch {
	case l.preset.CostAt > 0:
		o.Origin = Cost
	case l.isWorse:
		o.Origin = WorseWithPatch
	default:
		o.Origin = classifyLimitOrigin(l.violatesUnpatched, found, l.unpatched, l.preset.Headline)
	}
	return o
}

// classifyLimitOrigin says whether a known limitation also exists without the patch. sameRun says whether its run
// violates the property in the unpatched setup. One such run shows that the limitation is old, but only a complete
// search shows that it is new.
func classifyLimitOrigin(sameRun Answer, found Found, unpatched engine.Setup, property string) Origin {
	if sameRun == Yes {
		return AsBefore
	}
	return map[Answer]Origin{Yes: ByAnotherRun, No: NewWithPatch}[canViolate(found, unpatched, property)]
}

// undeclaredLimitations returns the required properties that the patched setup itself violates, unless a
// preset shows a limit in that setup.
func (c *Case) undeclaredLimitations(r explore.Result, known []Open, found Found) []Open {
	if slices.ContainsFunc(known, func(o Open) bool { return o.Setup == c.patched }) {
		return nil
	}
	var all []Open
	for _, a := range r.Answers {
		if !a.Failed() || a.Optional || c.isProofProperty(a.Name) {
			continue
		}
		// A state that the patch makes unreachable has no run to show. Judge lists it as a regression instead.
		if !a.Found() && c.isRegression(a, found) {
			continue
		}
		unpatched := withoutPatch(c.patched)
		sameRun := Violates(engine.Replay(unpatched.Machine(), a.Schedule), a.Name)
		all = append(all, Open{
			Says: "This property is violated: “" + a.Title + "”.", Property: a.Name, Title: a.Title, Setup: c.patched, Schedule: a.Schedule,
			Unpatched: unpatched, Origin: classifyLimitOrigin(sameRun, found, unpatched, a.Name), Ours: true,
		})
	}
	return all
}
