package hdds16092

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// versions returns the versions that an OM can run.
func versions() []engine.Option {
	return []engine.Option{
		{Key: "shipped", Title: "unpatched", Note: "a Ratis snapshot stores the applied index as the transaction index, whatever RocksDB has",
			Leaves: "right after a flush the applied index is old, so the snapshot lowers the transaction index"},
		{Key: "ordered", Title: "compare under a lock", Note: "the fix. A Ratis snapshot writes only a higher index, and a lock keeps flushes from coming between its comparison and its write",
			Closes: "the transaction index never falls",
			Leaves: "a transaction index that is too low already. An OM that restarts trusts it"},
		{Key: "compare", Title: "compare without a lock", Note: "half of the fix. A Ratis snapshot writes only a higher index, but a flush can come between its comparison and its write",
			Closes: "everything, as long as no new leader was elected just before",
			Leaves: "right after an election a flush can overtake the comparison"},
		{Key: "upgrade", Title: "upgrade to the fix", Note: "unpatched until the OM shuts down. It restarts with the fix",
			Leaves: "the shutdown before the upgrade still runs the old code"},
	}
}

func switches() []engine.Switch {
	var all []engine.Switch
	for x, arg := range omArgs {
		all = append(all, engine.Switch{
			Key:       arg.Name,
			Component: arg.Name,
			Title:     "version",
			Version:   true,
			Choices:   versions(),
			Absent: func(setup engine.Setup) string {
				if x > 0 && setup.Is("stops", "om1") {
					return "only om1 stops with stops=om1: set stops=all, or leave " + arg.Name + " at its default"
				}
				return ""
			},
		})
	}
	return all
}

func settings() []engine.Switch {
	return []engine.Switch{
		{Key: "log", Title: "requests", Choices: []engine.Option{
			{Key: "write", Title: "write a key", Note: "CreateKey, then CommitKey"},
			{Key: "publish", Title: "write, rename, clean up", Note: "a job writes the key tmp, renames it to data, and deletes tmp in case it is still there"},
			{Key: "rename", Title: "write, then rename", Note: "the same, and nobody cleans up"},
			{Key: "replace", Title: "delete, then rename", Note: "a new key takes the place of an old one"},
			{Key: "delete", Title: "delete a key", Note: "one request"},
			{Key: "followed", Title: "write, then an election", Note: "a new leader is elected after the write"},
			{Key: "touch", Title: "set the times of a key", Note: "one request, which changes a key and keeps its blocks"},
		}},
		{Key: "stops", Title: "who is stopped", Choices: []engine.Option{
			{Key: "om1", Title: "om1", Note: "only om1 is stopped"},
			{Key: "all", Title: "every OM", Note: "each once, one after the other"},
		}},
		{Key: "index", Title: "after an election", Choices: []engine.Option{
			{Key: "head", Title: "as today", Note: "HDDS-10798. The applied index passes a new leader's CONF entry once everything before it is flushed"},
			{Key: "h10546", Title: "as first fixed", Note: "HDDS-10546 alone, which no release has. The applied index passes a new leader's CONF entry only with the next flush"},
		}, Absent: func(setup engine.Setup) string {
			if !setup.Is("log", "followed") {
				return "an election comes after a write only with log=followed: set that, or leave index at its default"
			}
			return ""
		}},
		kit.OnOff("crash", "crashes", "an OM may crash, and then takes no Ratis snapshot"),
	}
}
