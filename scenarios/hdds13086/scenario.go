// Package hdds13086 is a model of HDDS-13086: a datanode repaired one container twice at
// once, because the two commands listed different peers. With the fix it can miss a peer.
package hdds13086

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
		ID: "hdds-13086", Issue: "HDDS-13086", Revision: 1,
		URL:      "https://issues.apache.org/jira/browse/HDDS-13086",
		Area:     "Datanode",
		Standing: engine.Standing{Commit: "08c565a3", Date: "2025-08-06", Fixed: true, Release: "2.1.0", Unreleased: true},
		Title:    "The same repair runs twice at once",
		Impact:   "Two threads of a datanode repair one container.",
		Rests:    []string{"04", "05"},
		Mechanic: "SCM names the other copies in each order, and after a copy has moved they are others. " +
			"Two orders that named different copies were different work for a datanode, so it ran both at once. " +
			"With the fix they are the same work. The later order is dropped, and so is the datanode that only it names.",
		Trigger: []string{
			"SCM orders a datanode to repair a copy, and names two others to ask.",
			"One of those two copies moves to another datanode.",
			"SCM sends the order again with the new names, while the first one still waits.",
		},
		Components: []engine.Component{
			{Key: "scm", Title: "scm", Note: "knows where the copies of c1 are"},
			{Key: "d1", Title: "d1", Note: "the datanode that repairs its copy"},
			{Key: "d2", Title: "d2", Note: "has a copy"},
			{Key: "d3", Title: "d3", Note: "has a copy until it moves"},
			{Key: "d4", Title: "d4", Note: "gets that copy"},
		},
		Picture: []engine.Holding{
			{Who: "SCM ordered", Cell: "scm/left", Says: ordered},
			{Who: "datanode runs", Cell: "d1/running", Says: running, Rule: "one-at-a-time"},
		},
		Switches:   switches(),
		Setups:     setups(),
		Presets:    presets(),
		Challenges: challenges(),
		Questions:  questions(),
		Severity:   severity,
		Releases:   releases,
		Build:      machine,
		Bounds:     func(engine.Setup) string { return "one container, two threads, three orders, one move" },
		Anchors:    []string{datanode.Anchors()},
		LeavesOut: []string{
			"What two repairs do to one copy when both write to it. That they run at once is the bug here.",
			"The repair itself: d1 asks each datanode that its order names. One without a copy answers with an error, and each other one answers.",
			"The repairs of the other copies. SCM orders those, too, and d4 may get from d1 what d1 does not get from d4.",
			"A new leader of SCM: HDDS-16804 shows what becomes of an order then.",
		},
	})
}
