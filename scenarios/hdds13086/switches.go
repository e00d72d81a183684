package hdds13086

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// version is what code d1 runs.
type version struct {
	datanode.Version
	takesTurns bool // a task waits while another one reconciles its container
	givesUp    bool // a task ends at the first peer without a replica, as before HDDS-13519
}

// versions are the mechanisms of each version.
var versions = map[string]version{
	"shipped":       {Version: datanode.Version{ChecksTerm: true, PeersInKey: true}, givesUp: true},
	"container-key": {Version: datanode.Version{ChecksTerm: true}},
	"turns":         {Version: datanode.Version{ChecksTerm: true, PeersInKey: true}, takesTurns: true},
}

func switches() []engine.Switch {
	return []engine.Switch{{Key: "d1", Component: "d1", Title: "version", Version: true, Choices: []engine.Option{
		{Key: "shipped", Title: "before the fix", Note: "two tasks are equal if they have the same container and the same peers. No release has this version",
			Leaves: "d1 ends a reconciliation at the first peer that has no replica any more"},
		{Key: "container-key", Title: "compare only the container", Note: "the fix. Two tasks are equal if they have the same container",
			Closes: "two reconciliations of one container at the same time", Leaves: "d1 does not ask a peer that only the dropped command lists"},
		{Key: "turns", Title: "take turns", Note: "an idea of this model, in no version of Ozone. Both commands become tasks, and the second one waits for the first",
			Closes: "both"},
	}}}
}

// setups are the rows of the patch matrix.
func setups() []engine.NamedSetup {
	return []engine.NamedSetup{
		{Name: "shipped"},
		{Name: "patched", Set: "d1=container-key"},
		{Name: "container-key", Set: "d1=container-key"},
		{Name: "turns", Set: "d1=turns"},
	}
}

// presets are runs to look at. All their events happen.
func presets() []engine.Preset {
	return []engine.Preset{
		{Name: "report", Headline: "one-at-a-time", Events: "rq1.dp1.mv4.rq1.dp1.p1.p1",
			Title: "a replica moves between two commands, and d1 reconciles c1 twice at once"},
		{Name: "control", Headline: "one-at-a-time", Events: "rq1.dp1.rq1.dp1.p1.f3",
			Title: "no replica moves, so d1 drops the second command and misses nothing"},
		{Name: "patched", Headline: "one-at-a-time", Setup: "patched", Events: "rq1.dp1.mv4.rq1.dp1.p1",
			Title: "with the fix d1 drops the second command, whichever peers it lists"},
		{Name: "limit", Headline: "no-lost-peer", Setup: "patched", Events: "rq1.dp1.mv4.rq1.dp1.p1.f3", Ours: true,
			Title: "only the dropped command lists the new replica on d4, so d1 may not ask it"},
		{Name: "asked-again", Headline: "no-lost-peer", Setup: "patched", Events: "rq1.dp1.mv4.rq1.dp1.p1.f3.rq1.dp1.p1.f4", Ours: true,
			Title: "a third command lists d4 again, and d1 asks it"},
		{Name: "turns", Headline: "no-lost-peer", Setup: "turns", Events: "rq1.dp1.mv4.rq1.dp1.p1.f3.p1.f4", Ours: true,
			Title: "if the second task waits for the first, d1 asks all of them"},
		{Name: "gives-up", Headline: "no-lost-peer", Events: "rq1.dp1.mv4.p1.x3", Ours: true,
			Title: "before the fix d1 ends a reconciliation where it finds no replica, and may not ask d2"},
	}
}
