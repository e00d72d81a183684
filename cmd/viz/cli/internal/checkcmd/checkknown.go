package checkcmd

import (
	"slices"
	"strings"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/report/assess"
	"interleave/engine/report/checktable"
	"interleave/engine/verdict"
	"interleave/engine/verdict/patch"
)

// A search covers only one setup. This file adds the stored results of other setups, as the Check page does.

// An earlierFailure is a setup with other settings, in which a stored search shows that the same versions fail.
type earlierFailure struct {
	Flag     string `json:"flag" says:"the flag that selects that setup"`
	Property string `json:"property" says:"name of a property that is violated there"`
	Settings string `json:"settings" says:"the settings that differ"`
}

func earlierFailures(setup engine.Setup) (rows []earlierFailure) {
	stored := results.Read(setup.Scenario())
	table := verdict.TableOf(setup.Scenario())
	declared := table.ViolationsElsewhere(setup, func(other engine.Setup) (explore.Result, bool) {
		r, ok := stored[other]
		return r, ok
	})
	for _, f := range declared {
		if verdict.OfProperty(f.Setup, f.Answer).IsOpen() { // it only waits, or reaches a bound
			continue
		}
		rows = append(rows, earlierFailure{setupFlag(f.Setup), f.Answer.Name, assess.Settings(f.Setup, setup)})
	}
	// The table of the Check page also has setups that the report does not declare. If the model panics in such a
	// setup, that must not change the exit status of this check. The user sees the panic when checking that setup.
	_ = engine.CatchPanic(func() {
		for _, f := range table.OtherFailures(setup, results.FindInTable) {
			if other := f.Run.Setup; !slices.ContainsFunc(declared, func(d checktable.Violation) bool { return d.Setup == other }) {
				rows = append(rows, earlierFailure{setupFlag(other), f.Property, assess.Settings(other, setup)})
			}
		}
	})
	return rows
}

// setupFlag returns the flag that selects a setup, such as "--setup patched" or "--set om2=wait,oms=3".
func setupFlag(setup engine.Setup) string {
	if name := setup.Name(); name != "" {
		return "--setup " + name
	}
	return "--set " + strings.ReplaceAll(setup.Label(), " ", ",")
}

// hasPatchedNode reports whether some component of a setup runs the patch.
func hasPatchedNode(setup engine.Setup) bool {
	unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
	patched, hasPatch := compare.WithRole(setup, engine.SetupPatched)
	return hasPatch && slices.ContainsFunc(patched.Against(unpatched), func(a engine.Assignment) bool { return setup.Is(a.Key, a.Choice) })
}

// judgePatch returns what the stored searches say about the patch, together with those of this command. ok is false if
// there is nothing to say, so a draft without stored results gets no verdict from a single search.
func judgePatch(s *engine.Scenario, checked ...checkResult) (result patch.Result, ok bool) {
	found := func(setup engine.Setup) (explore.Result, bool) {
		for _, c := range checked {
			if c.at.Setup == setup && c.result.Complete && len(c.at.Schedule) == 0 {
				return c.result, true
			}
		}
		return results.FindInTable(setup)
	}
	_ = engine.CatchPanic(func() { result = patch.Of(s).Judge(found) }) // as in earlierFailures
	return result, result.HasPatch() && (result.Tone() != assess.Neutral || result.Findings != nil)
}

// describePatch returns a paragraph on the result of judgePatch, or "".
func describePatch(s *engine.Scenario, checked ...checkResult) string {
	result, ok := judgePatch(s, checked...)
	if !ok {
		return ""
	}
	var out app.TextBuilder
	out.WriteLine("\nthe patch, in all settings that were searched:")
	out.WriteEscaped("  ", result.Summary().String())
	for _, f := range result.Findings {
		out.WriteEscaped("  ", f.Label, " (", f.Evidence(), "): ", f.Sentence())
	}
	return out.String()
}
