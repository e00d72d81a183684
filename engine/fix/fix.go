// Package fix answers what readers ask about a report: is the bug real, does the patch fix
// it, and what does the patch leave open? Each answer rests on a search or on a replay.
package fix

import (
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/sentences"
)

// Answer is yes, no, or nothing yet.
type Answer int

// The answers.
const (
	Unknown Answer = iota // no search has decided it
	Yes
	No
)

// Found gives what a search found in a setup; ok is false while there is no result.
type Found func(engine.Setup) (r explore.Result, ok bool)

// Case is the part of the answer that needs no search.
type Case struct {
	rule, title      string // property that the preset "report" is about
	shipped, patched engine.Setup
	hasPatch         bool
	limits           []limit
}

// limit is a preset that shows what the patch may leave open.
type limit struct {
	preset engine.Preset
	setup  engine.Setup
	title  string // of its rule
	shown  Answer // whether its own run breaks the rule
}

// Judgement is the answer for one report.
type Judgement struct {
	Rule     string // property that the report is about; empty: it names none
	Title    string // of the rule
	Bug      Answer // whether the shipped version breaks the rule
	Steps    int    // length of the shortest run that does
	HasPatch bool
	Fixed    Answer // whether the patched version always keeps it
	States   int    // that the search of the patched version found
	Open     []Open
	Unsure   int // presets that may show something open: no search has decided it
}

// Open is something that the patch does not fix.
type Open struct {
	Says     string // a sentence
	Rule     string // property that breaks
	Title    string // of the rule
	Setup    engine.Setup
	Preset   string          // that shows it; empty: Schedule does
	Schedule engine.Schedule // from a search
}

// New replays the presets that show what the patch of a scenario leaves open: "limit", and
// those whose names begin with "limit-". It panics if the model does.
func New(s *engine.Scenario) *Case {
	c := &Case{}
	c.shipped, _ = s.Named("shipped")
	c.patched, c.hasPatch = s.Named("patched")
	for _, p := range s.Presets {
		if p.Name != "report" && p.Name != "limit" && !strings.HasPrefix(p.Name, "limit-") {
			continue
		}
		setup, events, err := s.Preset(p.Name)
		if err != nil {
			panic(err) // a scenario that is ready has read it
		}
		run := engine.Replay(setup.Machine(), events)
		if p.Name == "report" {
			c.rule, c.title = p.Headline, title(run, p.Headline)
			continue
		}
		c.limits = append(c.limits, limit{p, setup, title(run, p.Headline), breaks(run, p.Headline)})
	}
	return c
}

// title is that of a rule; empty: the run's setup does not have it.
func title(run engine.Trace, rule string) string {
	for _, v := range run.Steps[0].Verdicts {
		if v.Property == rule {
			return v.Title
		}
	}
	return ""
}

// Judge answers with what searches have found by now.
//
// It does not matter whether somebody promises a rule. A patched version that breaks one
// which nobody promised still does harm, so that is neither "fixed" nor "nothing open".
func (c *Case) Judge(found Found) Judgement {
	j := Judgement{Rule: c.rule, Title: c.title, HasPatch: c.hasPatch}
	if r, ok := found(c.shipped); ok {
		if a, ok := r.Answer(c.rule); ok {
			j.Bug, j.Steps = not(kept(a)), len(a.Schedule)
		}
	}
	if !c.hasPatch {
		return j
	}
	with, searched := found(c.patched)
	if a, ok := with.Answer(c.rule); searched && ok {
		j.Fixed, j.States = kept(a), with.States
	}
	for _, l := range c.limits {
		switch l.stays(found) {
		case Yes:
			j.Open = append(j.Open, Open{Says: sentences.Sentence(l.preset.Title), Rule: l.preset.Headline, Title: l.title, Setup: l.setup, Preset: l.preset.Name})
		case Unknown:
			j.Unsure++
		}
	}
	j.Open = append(j.Open, c.unexplained(with, j.Open)...)
	return j
}

// unexplained are the promised rules that the patched version itself breaks, if no preset
// says so.
func (c *Case) unexplained(r explore.Result, known []Open) []Open {
	for _, o := range known {
		if o.Setup == c.patched {
			return nil
		}
	}
	var all []Open
	for _, a := range r.Answers {
		if a.Failed() && !a.Unpromised && a.Name != c.rule {
			all = append(all, Open{Says: "This rule breaks: “" + a.Title + "”.", Rule: a.Name, Title: a.Title, Setup: c.patched, Schedule: a.Schedule})
		}
	}
	return all
}

// stays reports whether the patch leaves open what a preset is about. The preset's own run
// decides it if it can: one that ends well shows a way out. Otherwise a search does.
func (l limit) stays(found Found) Answer {
	if l.shown != Unknown {
		return l.shown
	}
	r, ok := found(l.setup)
	if a, has := r.Answer(l.preset.Headline); ok && has {
		return not(kept(a))
	}
	return Unknown
}

// kept reports whether a search has shown that a rule is always kept.
func kept(a explore.Answer) Answer {
	switch {
	case a.Failed():
		return No
	case a.Verdict == engine.Holds || a.Verdict == engine.Reached:
		return Yes
	}
	return Unknown
}

func not(a Answer) Answer {
	return map[Answer]Answer{Yes: No, No: Yes}[a]
}
