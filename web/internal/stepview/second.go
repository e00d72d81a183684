package stepview

import (
	"fmt"
	"maps"
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// Runs are those that the page shows.
func (u *Run) Runs() []*Run {
	if u.other == nil {
		return []*Run{u}
	}
	return []*Run{u, u.other}
}

// joined returns the run with the board of both runs. Without a second run it is u itself.
func (u *Run) joined() *Run {
	if u.other == nil {
		return u
	}
	both, b := *u, u.other
	both.before, both.after = compare.Join(u.before, b.before), compare.Join(u.after, b.after)
	both.beforeCells, both.afterCells = nil, nil
	both.red, both.last = maps.Clone(u.red), maps.Clone(u.last)
	both.apart = map[string]bool{}
	for _, key := range compare.Cells(u.after, b.after) {
		both.apart[key] = true
	}
	for key := range b.red {
		both.red[compare.Second+key] = true
	}
	for key, n := range b.last {
		both.last[compare.Second+key] = n
	}
	return &both
}

// outcomeWords say whether a run breaks a rule, for the head of its columns. A state graph has no rules.
func (u *Run) outcomeWords() (tone, says string) {
	switch n := u.firstViolationStep(); {
	case n >= 0:
		return "bad", fmt.Sprintf("breaks a rule at step %d", n)
	case u.analysis.Status() == analysis.Unchecked:
		return "", ""
	}
	return "ok", "breaks no rule"
}

// difference is the headline of two runs: where they differ first.
func (u *Run) difference() Verdict {
	v := Verdict{Key: sentences.NoDifference, Step: -1}
	d, ok := u.firstDifference()
	switch {
	case u.setup == u.other.setup:
		v.Key, v.More = sentences.OneVersion, sentences.GiveAnother
	case ok:
		v.Key = d.Says(u.a.Scenario, sentences.Capitalize(u.other.versionWords()))
		if d.Step != u.a.Step {
			v.More, v.Step, v.Shortcut = sentences.SeeAt(d.Step), d.Step, "d"
		}
	case u.trace.Len() == 0:
		v.Key, v.More = sentences.NothingWrong, sentences.Choose
	}
	return v
}

// firstDifference is the first of the whole schedule that a reader looks for.
func (u *Run) firstDifference() (compare.Difference, bool) {
	var asked []string
	for _, r := range u.Runs() {
		if about, ok := r.analysis.MainViolation(); ok {
			asked = about.Cells
			break
		}
	}
	return u.replays.Pair(u.setup, u.other.setup, u.a.Schedule).Telling(asked...)
}

// comparison is the button of two runs: to their first difference, or to the answer about the
// second version. One that is shown alone leads back to both.
func (u *Run) comparison() (label string, link page.Link) {
	if u.other == nil {
		return "Compare both versions", u.look("")
	}
	if d, ok := u.firstDifference(); ok && d.Step > u.a.Step {
		return "Go to the first difference", u.to(d.Step)
	}
	if u.other.setup.Name() == "patched" {
		return "Does the patch fix it?", page.Link{Href: u.places.Check(u.other.setup)}
	}
	return "", page.Link{}
}

// choices are the events that can happen at the step shown, in one of two runs at least, and
// those that cannot.
func (u *Run) choices() (can, cannot []engine.Choice) {
	can, cannot = u.trace.Next(u.a.Step)
	if u.other == nil {
		return can, cannot
	}
	has := func(c engine.Choice) bool {
		return slices.ContainsFunc(can, func(o engine.Choice) bool { return o.Event.Code == c.Event.Code })
	}
	there, _ := u.other.choices()
	can = append(can, slices.DeleteFunc(there, has)...)
	return can, slices.DeleteFunc(cannot, has)
}

// only names the run in which alone an event can happen. It is empty if both can have it.
func (u *Run) only(code string) string {
	if u.other == nil {
		return ""
	}
	var able []*Run
	for _, r := range u.Runs() {
		n, _ := r.m.Find(code)
		if _, _, reason := r.m.Step(r.State(), n); reason == "" {
			able = append(able, r)
		}
	}
	if len(able) != 1 {
		return ""
	}
	return "only " + able[0].versionWords()
}

// look leads to the two runs of an address, shown in another way.
func (u *Run) look(run string) page.Link {
	l := u.a.Look
	l.Run = run
	return u.link(u.a.Looking(l), "x."+run)
}

// looks are the names of the ways to show two runs.
var looks = []struct{ run, label string }{{"", "both versions"}, {"a", "the first version"}, {"b", "the second version"}, {"diff", "all differences"}}

// comparing leads to this run beside the same schedule with the patch, or as shipped. It leads
// nowhere if there is no other version, or two runs are compared already.
func (u *Run) comparing() page.Link {
	other := compare.Counterpart(u.setup)
	if u.a.Compares() || !other.Exists() || !u.a.Scenario.Origin.CanBranch() {
		return page.Link{}
	}
	return u.link(u.a.Beside(other.Setup), "pair")
}
