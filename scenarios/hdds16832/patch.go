package hdds16832

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// diffs holds the source diffs of the patch, and of the null check. Package ha records their calls.
var diffs = map[string][]engine.Hunk{
	"add-always":            {patchHunk},
	"null-check":            {nullCheckHunk},
	"add-always-null-check": {patchHunk, nullCheckHunk},
}

var (
	patchHunk = engine.Hunk{Function: "addOMNodeToPeers", Lines: []string{
		"create |   if no provider: provider = copy(peers)",
		"else   | - else: provider.add(node)",
		"always | + provider.add(node)",
		"peers  |   peers.add(node)",
	}}
	nullCheckHunk = engine.Hunk{Function: "downloadSnapshot", Lines: []string{
		"get      |   node = provider.get(leader)",
		"null     | + if node == null: throw IOException",
		"download |   download the checkpoint from node",
	}}
)

// findRace returns the race behind a failure: a leader that om1's snapshot provider lacks purges its log before
// om1 has caught up.
func findRace(at engine.Moment) engine.Race {
	failed := engine.StateAt[state](at.Trace, at.Harm)
	l := failed.leader()
	if l <= om1 || failed.oms[om1].members.Provider.Has(l) || failsOnOldConfiguration(at) {
		return engine.Race{}
	}
	purgedAt := func(step int) int8 { return engine.StateAt[state](at.Trace, step).ring[l].Purged }
	step := kit.LastStep(at.Trace, at.Harm, func(step int, e engine.EventInfo) bool {
		return e.Action == "snapshot" && purgedAt(step) > purgedAt(step-1)
	})
	return engine.Race{
		Step: step, Label: "Catch up first", Question: "What if om1 catches up before the purge?",
		Answer: func(end engine.Moment) string {
			isInstall := func(_ int, e engine.EventInfo) bool { return e.Action == "install" }
			hasInstalled := kit.LastStep(end.Trace, end.Step, isInstall) >= step
			return kit.Only(!hasInstalled && !engine.StateAt[state](end.Trace, end.Step).needsCheckpoint(om1), "it needs no checkpoint")
		},
		Text:  fmt.Sprintf("%s purges its log before om1 has caught up. The order only exposes the bug.", omTitles[l]),
		First: kit.EventsOf(omKeys[om1], "heal", "replicate:"+omKeys[l], "learn", "conf", "apply"),
		Until: func(s engine.State) bool { return s.(state).oms[om1].applied >= purgedAt(step) },
	}
}
