// Package hdds13086 is a model of HDDS-13086: a datanode reconciled one container twice at
// once, because the two commands listed different peers. With the fix it can miss a peer.
package hdds13086

import (
	"embed"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/engine/systems"
	"interleave/scenarios/kit"
)

//go:embed *.txt stories
var files embed.FS

// Scenario returns the report as data.
func Scenario() *engine.Scenario {
	return kit.Report(files, engine.Scenario{
		ID: "hdds-13086", Issue: "HDDS-13086", Revision: 1,
		System: systems.Ozone(),
		Area:   "Datanode",
		Standing: engine.Standing{
			Commit: "08c565a3", Date: "2025-08-06", Fixed: true, Release: "2.1.0", Unreleased: true,
			URL: "https://github.com/apache/ozone/commit/08c565a3fb68ff192eb3843227dc9e3219c05033",
		},
		Unreleased: true,
		Title:      "One container is reconciled twice at once",
		Impact:     "Two threads of a datanode work on the same replica.",
		Rests:      []string{"04", "05"},
		Goal:       "Make d1 reconcile one container twice at once.",
		Premise:    premise,
		Mechanic: "SCM lists the other replicas of a container as peers in each reconcile command, and the list changes when a replica moves. " +
			"A datanode took two commands with different peers for different tasks, so it ran both at once. " +
			"With the fix the later command is a duplicate. It is dropped, and so is the peer that only it lists.",
		Trigger: []string{
			"SCM tells a datanode to reconcile a container with two peers.",
			"The replica of one peer moves to another datanode.",
			"SCM sends the command again with the new peers, while the first task is still queued or running.",
		},
		Components: []engine.Component{
			{Key: "scm", Title: "SCM"},
			{Key: "d1", Title: "d1"},
			{Key: "d2", Title: "d2"},
			{Key: "d3", Title: "d3"},
			{Key: "d4", Title: "d4"},
		},
		Switches: switches(),
		Setups:   setups(),
		Presets:  presets(),
		Budgets: []engine.Budget{
			{Refusal: "this run has no more commands"},
			{Refusal: "the replica has moved already"},
		},
		Challenges: append(challenges(), walkthroughChallenges()...),
		Questions:  questions(),
		Severity:   severity,
		Releases:   releases,
		Build:      buildMachine,
		Ending:     ending,
		EventKinds: eventKinds,

		CaptionsTellChanges: true,

		Diffs:    diffs,
		Race:     findRace,
		Bounds:   func(engine.Setup) string { return "one container, two threads, three commands, one move" },
		Anchors:  []string{datanode.Anchors()},
		Symptoms: symptoms(),
		LeavesOut: []string{
			"What two reconciliations do to one replica when both write to it. That they run at once is the bug here.",
			"The reconciliation itself: d1 asks each peer that its command lists. One without a replica answers with an error, and each other one answers.",
			"The reconciliations of the other replicas. SCM requests those, too, and d4 may get from d1 what d1 does not get from d4.",
			"A new leader of SCM: HDDS-16804 shows what becomes of a command then.",
		},
	})
}

// The answers to "How bad is it?" and "Which releases?".
const (
	severity = "The pull request speaks of duplicate tasks in the queue. In this model two threads also reconcile one container at the same time. " +
		"What that does to the replica is not modelled."
	releases = "None, so there is nothing to backport. 1.4.1 and 2.0.0 have no reconciliation, " +
		"and 2.1.2, 2.2.2 and the branch of 2.3 have the fix, as 2.1.0 does (read, not run)."
)

// questions returns the questions that the page about the report offers.
func questions() []engine.Question {
	return []engine.Question{
		{Words: "Can d1 reconcile the same container twice at once?", Ask: `d1/running="d2+d3 d2+d4"`},
		{Words: "With the patch, can d1 still reconcile it twice at once?", Ask: `d1/running="d2+d3 d2+d4"`, Setup: "patched"},
		{Words: "With the patch, can d1 forget to ask d4?", Ask: "d1/peer/d4=lost", Setup: "patched"},
	}
}

// eventKinds groups the actions into the buttons that the diagram shows on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"request"}, Idle: "request"},
	{Actions: []string{"move"}, Idle: "move", Widest: "move replica"},
	{Actions: []string{"dispatch"}, Idle: "dispatch"},
	{Actions: []string{"pick"}, Idle: "take", Widest: "take task"},
	{Actions: []string{"finish"}, Idle: "finish", Widest: "finish with d3"},
	{Actions: []string{"give-up"}, Idle: "give up"},
}
