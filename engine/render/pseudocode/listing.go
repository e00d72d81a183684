package pseudocode

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/render/diagram"
)

// lineChange says what a version does to a line.
type lineChange string

// The changes, as the first column of a diff has them.
const (
	lineKept    lineChange = " "
	lineAdded   lineChange = "+"
	lineRemoved lineChange = "-"
)

// codeLine is a line of a diff, and what it did in a call.
type codeLine struct {
	Key, Text  string
	Change     lineChange
	Ran        bool
	Value      string
	IsDecisive bool
}

// codeHunk is a function of a diff, with one of its calls.
type codeHunk struct {
	Function string
	Lines    []codeLine
	Call     *engine.Call // nil if the run has none to show
	Step     int          // of Call
	IsOn     bool         // Call ran the changed code
	// PrecedesUpgrade means that Call ran the unpatched code, on a node that has the patch by the step shown.
	PrecedesUpgrade bool
}

// codeListing is the diff of one version.
type codeListing struct {
	Version engine.Option
	IsPatch bool
	Hunks   []codeHunk // nil if the version has no diff
}

// patchListing returns the version of the scenario's patch, or false if that has no diff.
func patchListing(s *engine.Scenario) (engine.Option, bool) {
	if patched, ok := s.Patched(); ok {
		for _, sw := range s.Switches {
			if key := patched.Get(sw.Key); sw.Version && s.Diffs[key] != nil {
				return findChoice(sw, key), true
			}
		}
	}
	return engine.Option{}, false
}

func findChoice(sw engine.Switch, key string) engine.Option {
	return sw.Choices[max(0, slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return o.Key == key }))]
}

// versionOf returns the version that made a call, and false if that is the unpatched code.
func versionOf(setup engine.Setup, call *engine.Call) (version engine.Option, isChanged bool) {
	for _, sw := range setup.Scenario().Switches {
		if sw.Version && sw.Component == call.Component {
			version = findChoice(sw, cmp.Or(call.Version, setup.Get(sw.Key)))
			return version, version.Key != sw.Choices[0].Key
		}
	}
	return version, false
}

// plainListing returns the diff of a version, without calls.
func plainListing(s *engine.Scenario, version engine.Option) codeListing {
	patch, _ := patchListing(s)
	listing := codeListing{Version: version, IsPatch: version.Key == patch.Key}
	if !listing.IsPatch { // no text has the title of the patch
		listing.Version.Title = version.Title
	}
	for _, declared := range s.Diffs[version.Key] {
		hunk := codeHunk{Function: declared.Function}
		for _, line := range declared.Lines {
			hunk.Lines = append(hunk.Lines, parseLine(line))
		}
		listing.Hunks = append(listing.Hunks, hunk)
	}
	return listing
}

func parseLine(declared string) codeLine {
	key, text, hasKey := strings.Cut(declared, "| ")
	if !hasKey {
		key = ""
		text = declared
	}
	line := codeLine{Key: strings.TrimSpace(key), Text: text, Change: lineKept}
	for _, change := range []lineChange{lineKept, lineAdded, lineRemoved} {
		if rest, ok := strings.CutPrefix(text, string(change)+" "); ok {
			line.Text = rest
			line.Change = change
		}
	}
	return line
}

// stepCall is a call with its step, and the diff that shows it.
type stepCall struct {
	*engine.Call
	step    int
	version engine.Option // the patch, if the call ran the unpatched code
	isOn    bool
}

// A runFailure is the failure that a listing explains.
type runFailure struct {
	step         int  // -1: the run has none
	isInevitable bool // at the step shown
}

// listingAt returns the diff to show at a step of a run, or false if the patch has no diff. One hunk shows the
// call that mainCall chooses. Each other hunk shows the nearest call of its function with the same subject.
func listingAt(setup engine.Setup, trace engine.Trace, step int, failure runFailure) (codeListing, bool) {
	s := setup.Scenario()
	patch, ok := patchListing(s)
	if !ok {
		return codeListing{}, false
	}
	calls := collectCalls(setup, trace.Steps[:step+1], patch)
	if failure.step < 0 {
		markRetries(calls)
	}
	candidates := candidateCalls(calls, trace, step, failure)
	if len(candidates) == 0 {
		return plainListing(s, chosenVersion(setup, patch)), true
	}
	main := slices.Index(calls, candidates[mainCall(candidates, failure.step)])
	if !calls[main].isRelevantAt(trace, step, failure) {
		return plainListing(s, chosenVersion(setup, patch)), true
	}
	listing := plainListing(s, calls[main].version)
	direction := -1 // the hunks are in the order in which they run
	for i := range listing.Hunks {
		hunk := &listing.Hunks[i]
		for n := main; n >= 0 && n < len(calls); n += direction {
			if call := calls[n]; call.Function == hunk.Function && call.Subject == calls[main].Subject {
				if !call.isOn || call.version.Key == listing.Version.Key {
					hunk.mark(call)
					_, isPatchedNow := diagram.NodeVersion(setup, trace, step, call.Component)
					hunk.PrecedesUpgrade = isPatchedNow && !call.isOn
				}
				break
			}
		}
		if hunk.Function == calls[main].Function {
			direction = 1
		}
	}
	return listing, true
}

// isRelevantAt is false for an old routine call of another node, whose values would read as the result of this step.
func (c stepCall) isRelevantAt(trace engine.Trace, step int, failure runFailure) bool {
	hasFailed := failure.step >= 0 && step >= failure.step
	return c.Decisive != "" || hasFailed || c.step == step || c.Component == trace.Event(step).Component
}

// markRetries finds the calls that retry work which an earlier call has postponed. It replaces each by a copy
// whose decisive line is the line that postponed the work.
func markRetries(calls []stepCall) {
	type work struct{ component, function, argument string }
	postponedAt := map[work]string{}
	for i, call := range calls {
		w := work{call.Component, call.Function, call.Argument}
		if call.Postpones {
			postponedAt[w] = call.Decisive
		}
		if _, ran := call.Values[postponedAt[w]]; ran && call.Decisive == "" {
			retry := *call.Call
			retry.Decisive = postponedAt[w]
			calls[i].Call = &retry
		}
	}
}

// candidateCalls returns the calls that a step may show. Normally these are all calls. Once the failure is
// inevitable or has happened, they are only the calls up to the failure, by the components involved in it. Before
// the step of the failure, such a call must also have a decisive line.
func candidateCalls(calls []stepCall, trace engine.Trace, step int, failure runFailure) []stepCall {
	isAhead := step < failure.step
	if failure.step < 0 || isAhead && !failure.isInevitable {
		return calls
	}
	involved := involvedComponents(trace, failure.step)
	return slices.DeleteFunc(slices.Clone(calls), func(c stepCall) bool {
		if c.step > failure.step || !involved[c.Component] {
			return true
		}
		return isAhead && c.Decisive == ""
	})
}

// involvedComponents returns the components that have a part in the failure at the given step: their values
// violate a property, or they call a function in that step.
func involvedComponents(trace engine.Trace, failure int) map[string]bool {
	involved := map[string]bool{}
	for _, v := range trace.Violations(failure) {
		for _, cell := range v.Cells {
			component, _, _ := strings.Cut(cell, "/")
			involved[component] = true
		}
	}
	for _, call := range trace.Steps[failure].Effects.Calls {
		involved[call.Component] = true
	}
	return involved
}

// mainCall returns the index of the call to show: the latest decisive call up to the failure. In a run that fails,
// it prefers calls of unpatched code, and then calls with the same subject as the failing step's first call.
// Without a decisive call, it returns the latest call in which a line ran.
func mainCall(calls []stepCall, failure int) int {
	main := len(calls) - 1
	best := 0
	for main > 0 && len(calls[main].Values) == 0 {
		main--
	}
	failing := slices.IndexFunc(calls, func(c stepCall) bool { return c.step == failure })
	for i, call := range calls {
		rank := 0
		if failure >= 0 && !call.isOn {
			rank += 2
		}
		if failing >= 0 && call.Subject == calls[failing].Subject {
			rank++
		}
		isAfterFailure := failure >= 0 && call.step > failure
		if call.Decisive != "" && !isAfterFailure && rank >= best {
			main = i
			best = rank
		}
	}
	return main
}

// collectCalls returns the calls of some steps, without those that the diff of their version leaves out.
func collectCalls(setup engine.Setup, steps []engine.Step, patch engine.Option) (calls []stepCall) {
	for n := range steps {
		for _, call := range steps[n].Effects.Calls {
			version, isOn := versionOf(setup, call)
			if !isOn {
				version = patch
			}
			hunks := setup.Scenario().Diffs[version.Key]
			if hunks == nil || slices.ContainsFunc(hunks, func(h engine.Hunk) bool { return h.Function == call.Function }) {
				calls = append(calls, stepCall{call, n, version, isOn})
			}
		}
	}
	return calls
}

// chosenVersion returns the first version of a setup that is not the unpatched code, or else patch.
func chosenVersion(setup engine.Setup, patch engine.Option) engine.Option {
	for _, sw := range setup.Scenario().Switches {
		if key := setup.Get(sw.Key); sw.Version && key != sw.Choices[0].Key {
			return findChoice(sw, key)
		}
	}
	return patch
}

func (h *codeHunk) mark(call stepCall) {
	h.Call = call.Call
	h.Step = call.step
	h.IsOn = call.isOn
	for i := range h.Lines {
		line := &h.Lines[i]
		line.Value, line.Ran = call.Values[line.Key]
		line.IsDecisive = line.Ran && line.Key == call.Decisive
	}
}
