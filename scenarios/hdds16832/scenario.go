// Package hdds16832 is a model of HDDS-16832: an OM that started alone cannot install a
// checkpoint of the first OM that joined it.
//
// a is the original OM, b joins first, and c second. Pages show om1, om2 and om3. Links and
// commands keep the letters.
package hdds16832

import (
	"embed"
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

//go:embed *.txt stories
var files embed.FS

// Scenario is the report as data.
func Scenario() *engine.Scenario {
	return kit.Report(files, engine.Scenario{
		ID: "hdds-16832", Issue: "HDDS-16832", Revision: 2,
		URL:      "https://issues.apache.org/jira/browse/HDDS-16832",
		Area:     "Ozone Manager",
		Standing: engine.Standing{Commit: "78d5650c", Date: "2026-08-23"},
		Title:    "A server cannot catch up",
		Impact:   "Three servers seem to work, but only two do.",
		Rests:    []string{"15", "16", "17"},
		Mechanic: "An OM that starts alone has no list of addresses for downloads. It makes the list when the first other OM joins. " +
			"It copies its list of members for that, and adds the new OM to the members afterwards. So the copy never has the new OM. " +
			"When that OM leads, the original one may have to download everything from it. It finds no address, and an error that nobody handles ends the download. " +
			"The leader asks again and again.",
		Trigger: []string{
			"One OM starts alone, and two more join it.",
			"The first one that joined becomes the leader.",
			"The original OM falls behind. The leader deletes the log entries that it needs.",
		},
		Effects: []string{
			"The original OM cannot catch up while that leader leads. It stays a member, but no longer helps to reach a majority.",
			"If the other follower stops, too, writes hang.",
			"Only errors in the log file of the original OM show it, one for each failed download. No data is lost.",
			"A restart of the original OM helps: it makes its address list from the configuration then.",
		},
		Components: []engine.Component{
			{Key: "log", Title: "log", Note: "as the leader has it"},
			{Key: "a", Title: "om1", Note: "starts alone"},
			{Key: "b", Title: "om2", Note: "joins first"},
			{Key: "c", Title: "om3", Note: "joins second"},
			{Key: "client", Title: "client"},
		},
		Picture: []engine.Holding{
			{Who: "om2 has", Cell: "b/applied", Says: through},
			{Who: "om1 has", Cell: "a/applied", Says: through, Rule: "no-unhandled-error"},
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
		FixRule:    "catch-up", // a null check alone keeps the rule of the report's run
		Build:      machine,
		Bounds:     bounds,
		Anchors:    []string{ha.Anchors(), raft.Anchors()},
		LeavesOut:  leftOut,
	})
}

// leftOut is what Ozone has and the model does not.
var leftOut = []string{
	"Changes of members in two steps. Here one entry stands for both, and needs a majority of the old and of the new members.",
	"The time between running a write and saving it. A change of members is only saved with the next write or snapshot.",
	"Slow messages. A message and its answer are one event, and the leader knows at once how far another log agrees with its own.",
	"Votes. Every member that a candidate reaches takes the new term in the same event.",
	"Joining and leaving at the same time as anything else. Each ends before the next one, and before an election. " +
		"If om1 lost the lead before it had committed the entry that adds om2, it would never make an address list, also with the patch. The report does not have this.",
	"The storage of an OM that has left: it is gone at once.",
	"The first download of an OM that joins. In Ratis it is always asked to download first. Here it gets what it needs, as any other.",
	"An error of Ratis 3.2.1. A leader that has deleted the entry before the next one fails at each try (RATIS-2487). Here it sends the entry.",
	"An order to download that is older than the one under way. Ratis refuses it. Here any order completes a download.",
	"A download that ends at once. Here its result waits for the next order of the leader.",
	"A checkpoint that brings an OM nothing new. Ozone refuses it, and here no leader offers one.",
	"Log segments, and entries that a purge keeps. Only the leader saves snapshots here. In Ozone every OM does.",
	"The folder of a download, and time. A failed download takes no time here. In the report's run there were 100 to 200 in a second.",
	"Longer logs. There are 6 entries and 2 terms, 5 entries with crash=on, 4 with peers=config, and 11 entries and 3 terms with cut=on.",
}

// bounds returns the size of a setup in words.
func bounds(u engine.Setup) string {
	m := newModel(u)
	words := fmt.Sprintf("at most %d entries and %d terms", m.entries, m.terms)
	if u.Is("crash", "on") && u.Is("cut", "off") {
		words += ", one OM down at a time"
	}
	return words
}
