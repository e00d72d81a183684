package fix

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
)

// Answer is yes, no, or nothing yet.
type Answer int

// The answers.
const (
	Unknown Answer = iota // no search has decided it
	Yes
	No
)

// Found returns the result of a search of a setup, and false while there is none.
type Found func(engine.Setup) (r explore.Result, ok bool)

// Case is the part of a judgement that needs no search.
type Case struct {
	property, title    string // the property by which the patch is judged
	unpatched, patched engine.Setup
	hasPatch, merged   bool
	proofs             []Proof
	limits             []limitationPreset
	stated             stated
}

// Judgement is the answer for one report.
type Judgement struct {
	Property string // the property by which the patch is judged; empty if the report names none
	Title    string // of the property
	Bug      Answer // whether the unpatched version violates the property
	Steps    int    // length of the shortest run that does
	HasPatch bool
	Merged   bool    // the patch is more than a proposal
	Fixed    Answer  // whether the patched version always satisfies the property and the safeguards
	Proofs   []Proof // of the property, and then of each safeguard
	// Regressions has the titles of other properties that fail only with the patch, such as "A write can
	// succeed". A patch with any is no plain fix, even if Fixed is Yes.
	Regressions []string
	States      int    // that the search of the patched version found
	Scope       string // which cases that search covers
	Open        []Open // the known limits of the patch
	Unsure      int    // presets that may show a limit, which no search has decided

	stated stated
}

// New replays the presets that show the bug of a scenario and the limits of its patch. It panics
// if the model does.
func New(s *engine.Scenario) *Case {
	c := &Case{property: s.FixRule, merged: s.Standing.Fixed || s.Standing.Later != "", stated: readStated(s)}
	c.unpatched = s.Default() // a draft may declare no setups
	if unpatched, ok := s.Unpatched(); ok {
		c.unpatched = unpatched
	}
	c.patched, c.hasPatch = s.Patched()
	for _, p := range s.Presets {
		if !p.IsReport() && !p.IsLimit() {
			continue
		}
		setup, events, err := s.Preset(p.Name)
		if err != nil {
			panic(err) // a scenario that is ready has read it
		}
		if p.IsReport() {
			c.property = cmp.Or(c.property, p.Headline)
			c.title = propertyTitle(setup, c.property)
		} else {
			c.limits = append(c.limits, newLimit(p, KindOfPreset(s.Answer, p.Name), setup, events))
		}
	}
	if c.hasPatch {
		c.proofs = c.newProofs(s)
	}
	return c
}

// propertyTitle returns the title of a property, or "" if the setup does not have it.
func propertyTitle(setup engine.Setup, property string) string {
	m := setup.Machine()
	for _, v := range m.Check(m.Start()) {
		if v.Property == property {
			return v.Title
		}
	}
	return ""
}

// Judge answers with what searches have found by now.
//
// It does not matter whether a property is required. If the patched version violates an optional property,
// that is still a failure. The patch then counts as not fixing the bug, or as having a known limitation.
func (c *Case) Judge(found Found) Judgement {
	j := Judgement{Property: c.property, Title: c.title, HasPatch: c.hasPatch, Merged: c.merged, stated: c.stated}
	if r, ok := found(c.unpatched); ok {
		if a, ok := r.Answer(c.property); ok {
			j.Bug = isViolated(a)
			j.Steps = len(a.Schedule)
		}
	}
	if !c.hasPatch {
		return j
	}
	j.Scope = Scope(c.patched)
	j.Proofs, j.Fixed = c.evaluateProofs(found)
	j.States = j.Proofs[0].States
	for _, l := range c.limits {
		switch l.isConfirmed(found) {
		case Yes:
			j.Open = append(j.Open, l.toOpenLimit(found))
		case Unknown:
			j.Unsure++
		}
	}
	with, _ := found(c.patched)
	for _, a := range with.Answers {
		if c.isRegression(a, found) {
			j.Regressions = append(j.Regressions, a.Title)
		}
	}
	j.Open = append(j.Open, c.undeclaredLimitations(with, j.Open, found)...)
	return j
}

// isRegression reports whether a required property fails only with the patch. The properties by which the patch is
// judged do not count. A reachable-property that the patch makes unreachable is a regression, unless it is known
// to be unreachable without the patch too.
func (c *Case) isRegression(a explore.Answer, found Found) bool {
	if !a.Failed() || a.Optional || c.isProofProperty(a.Name) {
		return false
	}
	unpatched := canViolate(found, withoutPatch(c.patched), a.Name)
	return unpatched == No || unpatched == Unknown && a.Kind == engine.KindReachable
}

// isProofProperty reports whether a property is one of those by which the patched setup is judged.
func (c *Case) isProofProperty(property string) bool {
	return slices.ContainsFunc(c.proofs, func(p Proof) bool { return p.Property == property && p.Setup == c.patched })
}

// isViolated reports whether a search has shown that a property can be violated.
func isViolated(a explore.Answer) Answer {
	switch {
	case a.Failed():
		return Yes
	case a.Verdict == engine.Holds || a.Verdict == engine.Reached:
		return No
	}
	return Unknown
}

// canViolate reports whether the search of a setup has shown that a property can be violated.
func canViolate(found Found, setup engine.Setup, property string) Answer {
	r, searched := found(setup)
	if a, ok := r.Answer(property); searched && ok {
		return isViolated(a)
	}
	return Unknown
}

func negateAnswer(a Answer) Answer {
	return map[Answer]Answer{Yes: No, No: Yes}[a]
}
