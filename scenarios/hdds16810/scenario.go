// Package hdds16810 is a model of HDDS-16810: a datanode repairs its replica from an incomplete
// one, and takes over the BCSID of a block. Then it claims commits that it does not have.
//
// The default setup is the start of the report's schedule A.
package hdds16810

import (
	"embed"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

//go:embed *.txt stories
var files embed.FS

// Scenario is the report as data.
func Scenario() *engine.Scenario {
	return kit.Report(files, engine.Scenario{
		ID: "hdds-16810", Issue: "HDDS-16810", Revision: 2,
		URL:      "https://issues.apache.org/jira/browse/HDDS-16810",
		Area:     "Datanode",
		Standing: engine.Standing{Commit: "78d5650c", Date: "2026-08-23"},
		Title:    "A copy with a hole becomes the master",
		Impact:   "It claims to be complete, so it gets copied.",
		Rests:    []string{"07", "25", "27"},
		Mechanic: "A datanode repairs its copy from another one. If it got everything that it asked for, it claims the newest commit that it got. " +
			"It never asks how much the other copy claims. That copy may lack a piece itself, and still have newer blocks. " +
			"Then the repaired copy claims a commit that neither of them has.",
		Trigger: []string{
			"One copy has damaged data, and a second copy gets only the rest of it.",
			"A third copy repairs itself with the second one.",
			"It takes over the newest commit number, although a piece is missing.",
		},
		Components: []engine.Component{
			{Key: "d1", Title: "d1", Note: "applied every commit"},
			{Key: "d2", Title: "d2", Note: "empty at the start"},
			{Key: "d3", Title: "d3", Note: "the report's victim"},
			{Key: "d4", Title: "d4", Note: "only with spare=on"},
			{Key: "scm", Title: "SCM", Note: "acts only with scm=on"},
			{Key: "client", Title: "client", Note: "what its reads would get"},
		},
		Picture: []engine.Holding{
			{Who: "d3 claims", Cell: "d3/container/bcsid", Says: through},
			{Who: "d3 has", Cell: "d3/container/held", Says: through, Rule: "bcsid-held"},
		},
		Switches:   switches(),
		Settings:   settings(),
		Setups:     setups(),
		Presets:    presets(),
		Challenges: challenges(),
		Questions:  questions(),
		Severity:   severity,
		Releases:   releases,
		Scope:      scope,
		Build:      machine,
		Bounds:     bounds,
		Anchors:    []string{datanode.Anchors()},
		LeavesOut: []string{
			"Proof of what SCM does. The report read it from the code, and nobody ran it: how SCM closes, copies and deletes.",
			"Some damage is no claim of the report, but was tried in this project: missing bytes, a missing block file, copies that claim too much before the update, and another order of writing.",
			"Checksums. Two copies are equal if they list the same pieces, and none of them is damaged.",
			"A repair with nothing to do. Ozone writes the list of pieces once more. Here the repair ends at once.",
			"The way of the administrator's order. A datanode starts a repair when it likes, and asks the copies of that moment.",
			"Writes, pipelines and the Ratis log. The container is QUASI_CLOSED before the first step.",
			"Where a copy comes from. SCM wants three different origins to close a container, and a copy keeps its origin.",
			"Orders, with grain=round. Then a whole repair is one event, and any datanode may repair at any time.",
		},
	})
}
