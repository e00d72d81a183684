package checkcmd

import (
	"fmt"
	"slices"
	"strings"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/explore"
)

// describeMostVariedField returns a sentence about the state field with the most distinct values,
// which may explain why a search is large. It returns "" if the spread names no field.
func describeMostVariedField(spread engine.Spread) string {
	switch {
	case spread.Field == "":
		return ""
	case spread.Wraps:
		return fmt.Sprintf("The field %s takes nearly all 256 values of an int8. If it is a counter, it wraps around: give it a bound.", spread.Field)
	}
	return fmt.Sprintf("The field with the most values is %s, with at least %s.", spread.Field, explore.FormatNumber(spread.Values))
}

// mostVariedFieldSuffix returns text such as " · most values: brokers[].requests, 40" for the progress
// line: the state field with the most distinct values. It is "" if the spread names no field.
func mostVariedFieldSuffix(spread engine.Spread) string {
	if spread.Field == "" {
		return ""
	}
	return fmt.Sprintf(" · most values: %s, %s", spread.Field, explore.FormatNumber(spread.Values))
}

// writeModelWarnings writes hints for the model's author: the state field with the most distinct
// values, presets that no longer fit the model, actions that never happen, and oversights.
func (c checkResult) writeModelWarnings(out *app.TextBuilder) {
	if text := describeMostVariedField(c.result.Widest); text != "" {
		out.WriteLine("\n", text)
	}
	warnings := slices.Concat(
		stalePresetWarnings(c.at.Scenario),
		c.unusedActionWarnings(),
		c.missingFairWarnings(),
		draftOversights(c.at.Scenario, c.counterexamples()),
	)
	for _, w := range warnings {
		out.WriteEscaped("warning: ", w)
	}
}

// warnings returns the warnings about the scenario and the search, for the JSON output.
func (c checkResult) warnings() []string {
	all := c.at.Scenario.Warnings
	if c.result.Panic != nil || c.question != nil {
		return all
	}
	if c.result.Widest.Wraps {
		all = append(slices.Clip(all), describeMostVariedField(c.result.Widest))
	}
	return slices.Concat(all, stalePresetWarnings(c.at.Scenario), c.unusedActionWarnings())
}

// stalePresetWarnings returns a warning for each preset of a draft that no longer fits its model.
func stalePresetWarnings(s *engine.Scenario) []string {
	if !s.Draft {
		return nil
	}
	return s.StalePresets()
}

// unusedActionWarnings returns a warning if a search of a draft has shown that some actions never
// happen.
func (c checkResult) unusedActionWarnings() []string {
	unused := c.result.Unused
	switch {
	case !c.at.Scenario.Draft || len(unused) == 0 || len(c.at.Schedule) > 0:
		return nil
	case len(unused) == 1:
		return []string{"The action " + unused[0] + " never happens: its guard refuses it in every state."}
	}
	return []string{"The actions " + joinWithAnd(unused) + " never happen: their guards refuse them in every state."}
}

// joinWithAnd returns "a, b and c".
func joinWithAnd(names []string) string {
	if last := len(names) - 1; last > 0 {
		return strings.Join(names[:last], ", ") + " and " + names[last]
	}
	return strings.Join(names, "")
}

// setupWarnings collects the distinct warnings of several searches, and the setups that caused each.
type setupWarnings struct {
	texts  []string
	setups map[string][]string

	counterexamples []engine.Preset // the first one of each property
}

func (w *setupWarnings) add(setup string, c checkResult) {
	if w.setups == nil {
		w.setups = map[string][]string{}
	}
	for _, run := range c.counterexamples() {
		if !slices.ContainsFunc(w.counterexamples, func(p engine.Preset) bool { return p.Name == run.Name }) {
			w.counterexamples = append(w.counterexamples, run)
		}
	}
	for _, text := range append(slices.Concat(c.unusedActionWarnings(), c.missingFairWarnings()), describeMostVariedField(c.result.Widest)) {
		if text == "" {
			continue
		}
		w.setups[text] = append(w.setups[text], setup)
		if len(w.setups[text]) == 1 {
			w.texts = append(w.texts, text)
		}
	}
}

// text returns one line for each warning. The warnings about s itself come first. The warnings that w has
// collected from searches follow, each with the setups in which it occurred.
func (w *setupWarnings) text(s *engine.Scenario) string {
	const maxNamed = 4
	var out app.TextBuilder
	for _, text := range slices.Concat(s.Warnings, stalePresetWarnings(s), draftOversights(s, w.counterexamples)) {
		out.WriteEscaped("warning: ", text)
	}
	for _, text := range w.texts {
		setups := w.setups[text]
		if len(setups) > maxNamed {
			setups = append(setups[:maxNamed-1:maxNamed-1], fmt.Sprint(len(setups)-maxNamed+1, " more"))
		}
		out.WriteEscaped("warning in ", joinWithAnd(setups), ": ", text)
	}
	return out.String()
}
