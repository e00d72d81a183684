package hdds16832

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// versions returns the versions that an OM can run.
func versions() []engine.Option {
	return []engine.Option{
		{
			Key:    "shipped",
			Title:  "unpatched",
			Note:   "addOMNodeToPeers creates the snapshot provider from the peer list before it adds the new OM to that list",
			Leaves: "the OM that started alone cannot install a checkpoint from the first OM that was bootstrapped",
		},
		{
			Key:    "add-always",
			Title:  "always add the new OM",
			Note:   "the patch. The new OM is added to the snapshot provider, even if that was just created",
			Closes: "every snapshot provider has all peers, so an OM can install a checkpoint from any leader",
			Leaves: "an OM that started alone and runs other code. The patch on the others does not help it",
		},
		{
			Key:    "put-first",
			Title:  "add first, then copy",
			Note:   "the new OM is added to the peer list before the snapshot provider copies it",
			Closes: "the same as the patch",
			Leaves: "the same as the patch. This way is not in the ticket",
		},
		{
			Key:    "null-check",
			Title:  "null check",
			Note:   "mentioned in the ticket. An unknown leader causes an IOException, which the OM handles",
			Closes: "the unhandled NullPointerException",
			Leaves: "the snapshot provider still lacks the peer, and the OM stays behind",
		},
		{
			Key:    "catch-all",
			Title:  "catch every exception",
			Note:   "installSnapshotFromLeader handles every exception, not only IOException",
			Closes: "the unhandled NullPointerException",
			Leaves: "the snapshot provider still lacks the peer. This way is not in the ticket",
		},
		{
			Key:      "add-always-null-check",
			Title:    "patch + null check",
			Note:     "the patch, and the null check that the ticket mentions",
			Closes:   "the same as the patch, and the unhandled NullPointerException after an old configuration has removed the leader",
			Leaves:   "that install still fails, and the leader has to notify the OM again",
			HasPatch: true,
		},
	}
}

func switches() []engine.Switch {
	var all []engine.Switch
	for _, arg := range omArgs {
		all = append(all, engine.Switch{Key: arg.Name, Component: arg.Name, Title: "version", Version: true, Choices: versions()})
	}
	return all
}

func settings() []engine.Switch {
	return []engine.Switch{
		{Key: "scale", Title: "size", Choices: []engine.Option{
			{Key: "small", Title: "small", Note: "the snapshot threshold and the purge gap are 3. A write is one entry"},
			{Key: "report", Title: "as in the ticket", Note: "the snapshot threshold and the purge gap are 50. A write stands for 47 entries, a change of members for 2"},
		}},
		{Key: "peers", Title: "how the OMs start", Choices: []engine.Option{
			{Key: "alone", Title: "om1 starts alone", Note: "om2 and om3 are bootstrapped later"},
			{Key: "config", Title: "all three together", Note: "each OM has the other two in its configuration"},
		}},
		{Key: "purge", Title: "log purge", Choices: []engine.Option{
			{Key: "snapshot", Title: "up to the Ratis snapshot", Note: "ozone.om.ratis.log.purge.upto.snapshot.index=true, the default"},
			{Key: "min-commit", Title: "what all members have committed", Note: "ozone.om.ratis.log.purge.upto.snapshot.index=false",
				Closes: "only in this model with Ratis 3.2.1, om1 needs no checkpoint. On release 2.2.0 it still stayed behind when the leader's log began exactly at its next entry",
				Leaves: "the snapshot provider still lacks the peer, and the log grows while a member is away. Since Ratis 3.3.0, om1 can still be notified to install a checkpoint, and fail"},
		}},
		{Key: "ratis", Title: "Ratis", Choices: []engine.Option{
			{Key: "3-2-1", Title: "3.2.1", Note: "what Ozone 2.2.0 has. In this model, an OM installs a checkpoint only if the leader has purged its next entry"},
			{Key: "master", Title: "3.3.0-SNAPSHOT", Note: "an OM can also be notified if the leader has purged the entry before the next one (RATIS-2487)",
				Closes: "an entry that the leader could not send",
				Leaves: "a member whose checkpoint ends where the leader's log begins can be notified forever (RATIS-2500, fixed in 3.3.1)"},
			{Key: "3-3-1", Title: "3.3.1", Note: "what the ticket has. An OM is also notified if the leader has purged the entry before the next one, unless its own checkpoint ends there",
				Closes: "an entry that the leader could not send, and the endless notifications of RATIS-2500",
				Leaves: "om1 can need a checkpoint even if the purge waits for all OMs"},
		}},
		kit.OnOff("decommission", "decommissioning", "om2 may be decommissioned and bootstrapped again, which adds it to the snapshot provider"),
		kit.OnOff("cut", "partitions", "an OM may be partitioned from the others, and there is room for more entries"),
		kit.OnOff("crash", "crashes", "an OM may crash and restart"),
		kit.OnOff("overlap", "overlap with a bootstrap", "an election and a Ratis snapshot need not wait until a bootstrap is complete"),
	}
}
