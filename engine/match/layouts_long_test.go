//go:build long

package match_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine/match"
)

// TestLayouts checks that real logs keep their answer, their nodes and a run, however the files are named
// and grouped, and whatever lies beside them.
func TestLayouts(t *testing.T) {
	for _, pattern := range []string{
		"17458-report/*",
		"17458-report/om?.log",
		"17458-report/om1.log",
		"17458-two-snapshots/*",
		"17579-report/om*",
		"16832-report/om*",
		"16804-report/*",
		"16810-a/*",
	} {
		t.Run(pattern, func(t *testing.T) {
			t.Parallel()
			s := reportOf(pattern)
			files := realLogs(t, pattern)
			want := grounds(match.Diagnosis(linesOf(t, s, files)))
			for i, layout := range slices.Sorted(maps.Keys(layouts)) {
				for seed := range map[bool]int{true: 1, false: *seeds}[testing.Short()] {
					random := rand.New(rand.NewPCG(uint64(seed), uint64(i)))
					all := processesOf(random, files)
					lines, err := readFolder(t, s, arrange(random, layout, all))
					if err != nil {
						t.Errorf("%s, seed %d: reading the files: %v", layout, seed, err)
						continue
					}
					role := map[bool]string{true: "om", false: "datanode"}[strings.HasPrefix(slices.Min(slices.Collect(maps.Keys(files))), "om")]
					nodes := len(slices.DeleteFunc(slices.Clone(lines.Nodes()), func(n match.Node) bool { return n.Role != role }))
					if got := grounds(match.Diagnosis(lines)); got != want {
						t.Errorf("%s, seed %d: the diagnosis is\n%s\nwant\n%s", layout, seed, got, want)
					}
					wantNodes := len(slices.DeleteFunc(all, func(p process) bool { return p.role != role }))
					if nodes != wantNodes {
						t.Errorf("%s, seed %d: found %d nodes of the role %s, want %d: %+v", layout, seed, nodes, role, wantNodes, lines.Nodes())
					}
					if seed == 0 && i%5 == 0 && !testing.Short() {
						if f := lines.Best(t.Context(), match.Setups(s), match.DefaultLimits); f.Verdict() != match.Fits || len(f.Fit.Schedule) == 0 {
							t.Errorf("%s: the verdict is %s with the stops %+v, want a fit with at least one event", layout, f.Verdict(), f.Stops)
						}
					}
				}
			}
		})
	}
}
