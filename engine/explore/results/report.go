package results

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/explore"
)

// The limits of a stored search. A server repeats the search with the same limits.
const (
	MaxStates = 2_000_000
	MaxMemory = 400 << 20
)

// proofFactor multiplies MaxStates and MaxMemory for two kinds of search: of the patch in the report's own setup,
// and of the setups in Check's table. Only tests repeat these larger searches.
const proofFactor = 2

// The random runs of a setup that is too large to search.
const (
	Runs = 20_000
	Seed = 1
)

// reportHead is the first block of the file about the report's own setup.
const reportHead = "# What a search finds in the setup of the preset \"report\", or random runs if it is too large. Written by a test:\n" +
	"# go test -tags long ./scenarios/... -run TestLargeReportSetup -update\n"

// ReportSetups returns the setup of the preset "report" with the unpatched versions, and then with
// the patched ones if there is a patch. It returns nothing without that preset.
func ReportSetups(s *engine.Scenario) []engine.Setup {
	setup, _, err := s.Preset(engine.ReportPresetName)
	if err != nil || s.FromFile() {
		return nil
	}
	if base := compare.Baseline(setup); base.Relation == compare.Unpatched {
		setup = base.Setup
	}
	if patched := compare.Counterpart(setup); patched.Relation == compare.Patched {
		return []engine.Setup{setup, patched.Setup}
	}
	return []engine.Setup{setup}
}

// CheckReport searches each of [ReportSetups] that is not declared, or makes random runs of it if
// it is too large. It returns the text of [engine.Scenario.ReportVerdicts], which is empty if all
// are declared. If answer.txt has a statement about Check's table, the text has its searches too.
//
// The search of the patch may have twice [MaxStates]. That larger search is skipped if ReportVerdicts already has
// random runs for the setup. Remove the stored text to try it again.
func CheckReport(ctx context.Context, s *engine.Scenario) (string, error) {
	var b strings.Builder
	simulated := ReadSimulations(s)
	for i, setup := range ReportSetups(s) {
		if setup.Name() != "" {
			continue
		}
		m := setup.Machine()
		bounds := explore.Options{MaxStates: MaxStates, MaxMemory: MaxMemory}
		if _, isTooLarge := simulated[setup]; i > 0 && !isTooLarge {
			bounds = explore.Options{MaxStates: proofFactor * MaxStates, MaxMemory: proofFactor * MaxMemory}
		}
		r := explore.Search(ctx, m, bounds)
		if r.Ended == explore.Bounded {
			r = explore.Simulate(ctx, m, explore.SimulationOptions{Runs: Runs, Seed: Seed, UsedUp: explore.UsedUp(setup)})
		}
		if r.Ended != explore.Exhausted && r.Limit != explore.RunLimit {
			return "", fmt.Errorf("setup %s: %s", setup.Label(), r.Summary())
		}
		writeResult(&b, s, reportBlockHeading(setup), r)
	}
	if err := writeTable(ctx, &b, s); err != nil || b.Len() == 0 {
		return "", err
	}
	return reportHead + b.String(), nil
}

// reportBlockHeading returns the first line of the block of a setup that is not declared.
func reportBlockHeading(setup engine.Setup) string {
	return strings.TrimSpace("report " + setup.Label())
}

// ReadSimulations returns the stored results of random runs. Like [Read], it leaves out what no
// longer fits the model.
func ReadSimulations(s *engine.Scenario) map[engine.Setup]explore.Result {
	return parseReportVerdicts(s, true)
}

// parseReportVerdicts parses s.ReportVerdicts, the stored results for the setup of the report's
// run. It returns those of random runs if simulated is set, and otherwise those of searches.
func parseReportVerdicts(s *engine.Scenario, simulated bool) map[engine.Setup]explore.Result {
	known := map[engine.Setup]explore.Result{}
	if s.ReportVerdicts == "" {
		return known
	}
	setups := ReportSetups(s)
	for block := range strings.SplitSeq(strings.TrimSpace(s.ReportVerdicts), "\n\n") {
		lines := strings.Split(block, "\n")
		i := slices.IndexFunc(setups, func(u engine.Setup) bool { return reportBlockHeading(u) == lines[0] })
		if i < 0 || len(lines) < 2 {
			continue
		}
		if r, ok := readResult(setups[i], lines[1:]); ok && (r.Simulation != nil) == simulated {
			known[setups[i]] = r
		}
	}
	return known
}
