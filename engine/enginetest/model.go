package enginetest

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/quote"
	"interleave/engine/statespace"
)

// ModelFaults lists what a model lacks before its verdicts mean something, each with a remedy. A
// model needs a setup that violates a property, a setup that keeps it and makes progress, words for
// each event and reason, unique keys, and a list of what it leaves out. Lint fails on these faults.
// For a draft it only logs them.
func ModelFaults(s *engine.Scenario) []string {
	faults := duplicateKeyFaults(s)
	if len(s.LeavesOut) == 0 {
		faults = append(faults, "LeavesOut is empty: say what the model does not have, or its verdicts claim too much")
	}
	faults = append(faults, missingLabelFaults(s.Default().Machine())...)
	said := emptyReasonFaults(s.Default())
	if u, ok := s.Patched(); ok && len(said) == 0 {
		said = emptyReasonFaults(u)
	}
	return append(append(faults, said...), bugAndFixFaults(s)...)
}

// duplicateKeyFaults describes each key that two things of one kind share, which makes links and
// commands ambiguous.
func duplicateKeyFaults(s *engine.Scenario) []string {
	var faults []string
	once := func(what string, keys []string) {
		slices.Sort(keys)
		for i, key := range keys {
			if i > 0 && key == keys[i-1] {
				faults = append(faults, fmt.Sprintf("two %s are called %s: rename one", what, key))
			}
		}
	}
	var choosable, setups, presets, cells []string
	for _, c := range s.Choosable() {
		choosable = append(choosable, c.Key)
		var choices []string
		for _, o := range c.Choices {
			choices = append(choices, o.Key)
		}
		once("choices of "+c.Key, choices)
	}
	for _, n := range s.Setups {
		setups = append(setups, n.Name)
	}
	for _, p := range s.Presets {
		presets = append(presets, p.Name)
	}
	m := s.Default().Machine()
	for _, v := range m.View(m.Start(), nil).Values() {
		cells = append(cells, v.Key)
	}
	once("switches or settings", choosable)
	once("setups", setups)
	once("presets", presets)
	once("cells", cells)
	return faults
}

func missingLabelFaults(m engine.Machine) []string {
	var faults []string
	for _, e := range m.Events() {
		fault := fmt.Sprintf("the action %s has no label, so the terminal shows only its code: give it a Label, a sentence with {0} for its first argument", e.Action)
		if strings.TrimSpace(e.Label) == "" && !slices.Contains(faults, fault) {
			faults = append(faults, fault)
		}
	}
	return faults
}

// emptyReasonFaults describes each blocked action and each violated property that gives no reason in
// the first states of a setup. It names each of them once.
func emptyReasonFaults(u engine.Setup) []string {
	const most = 100 // states
	var faults []string
	m := u.Machine()
	space := m.Space(m.Start(), statespace.Limits{States: most})
	seen := map[string]bool{}
	say := func(what string, at int, format string, args ...any) {
		if !seen[what] {
			seen[what] = true
			faults = append(faults, fmt.Sprintf(format, args...)+describePathTo(m, space, at))
		}
	}
	worker := space.Worker()
	for n := 0; n < space.Len(); n++ {
		if n == space.Expanded() {
			worker.Expand(n, n+1)
			worker.Commit()
		}
		state := space.State(n)
		can := space.Enabled(n, nil)
		for _, c := range m.Choices(state) {
			if i, _ := m.Find(c.Event.Code); strings.TrimSpace(c.Reason) == "" && !slices.Contains(can, i) {
				say(c.Event.Action, n, "%s cannot happen and does not say why: give the guard of %s a reason with words", c.Event.Code, c.Event.Action)
			}
		}
		for _, v := range m.Check(state) {
			if v.Result == engine.Violated && strings.TrimSpace(v.Reason) == "" {
				say(v.Property, n, "%s is violated and does not say how: name the component and the values", v.Property)
			}
		}
	}
	return faults
}

// describePathTo returns the events that lead to state n, such as ", after r1.r2".
func describePathTo(m engine.Machine, space statespace.Space, n int) string {
	var codes []string
	for n > 0 {
		var event int
		n, event = space.Parent(n)
		codes = append(codes, m.Events()[event].Code)
	}
	if codes == nil {
		return ", at the start"
	}
	slices.Reverse(codes)
	return ", after " + strings.Join(codes, ".")
}

// bugAndFixFaults returns a fault unless one declared setup violates the report's property, and
// another keeps it and makes progress. A search that was stopped is no evidence of a fault.
func bugAndFixFaults(s *engine.Scenario) []string {
	report, ok := s.ReportPreset()
	if !ok {
		return []string{`no preset is called "report": add one with the failing run. In a draft, {Name: "report"} finds the shortest`}
	}
	if report.Headline == "" {
		return []string{"the preset report has no Headline, so no property judges the patch: set it"}
	}
	found := declaredSetupResults(s)
	violated := report.Headline
	has := func(verdict engine.Outcome) bool {
		return slices.ContainsFunc(found, func(r explore.Result) bool {
			a, ok := r.Answer(violated)
			return ok && a.Verdict == verdict
		})
	}
	if !has(engine.Violated) && !has(engine.Unknown) {
		return []string{fmt.Sprintf("no declared setup violates %s, the property that the preset report is about: a model that cannot fail shows nothing", quote.Input(violated))}
	}
	idle := ""
	for i, r := range found {
		a, _ := r.Answer(violated)
		if a.Verdict == engine.Unknown {
			return nil
		}
		if a.Verdict != engine.Holds {
			continue
		}
		if slices.ContainsFunc(r.Answers, mayShowProgress) {
			return nil
		}
		idle = s.Setups[i].Name
	}
	if idle != "" {
		return []string{fmt.Sprintf("%s holds in %s, and so it would if nothing happened there: add an eventually- or a reachable-property that the fix meets", violated, idle)}
	}
	return []string{fmt.Sprintf("%s holds in no declared setup: add a version with the fix, and a setup of it", violated)}
}

// mayShowProgress reports whether an answer is about a liveness or reachability property that is met, or is
// still undecided. Unlike an invariant, such a property can show that the model gets something done.
func mayShowProgress(a explore.PropertyResult) bool {
	if a.Kind == engine.KindAlways {
		return false
	}
	return a.Verdict == engine.Holds || a.Verdict == engine.Reached || a.Verdict == engine.Unknown
}

// declaredSetupResults returns a search result for each declared setup. It takes the result from verdicts.txt,
// which the large test compares with new searches. For a setup that the file lacks, it runs a short search.
func declaredSetupResults(s *engine.Scenario) []explore.Result {
	const most = 20_000
	kept := results.Read(s)
	var found []explore.Result
	for _, n := range s.Setups {
		u, _ := s.Named(n.Name)
		r, ok := kept[u]
		if !ok {
			r = explore.Search(context.Background(), u.Machine(), explore.Options{MaxStates: most})
		}
		found = append(found, r)
	}
	return found
}
