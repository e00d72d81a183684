package hdds16832

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/scenarios/kit"
)

// timeline shows how an OM comes to need a checkpoint from a peer that its snapshot provider lacks.
func (m *model) timeline() engine.Timeline[state] {
	return engine.Timeline[state]{
		Names: map[string]string{
			"start": "Starts", "decommission": "Decommissioned", "elect": "Elected", "step-down": "Steps down", "reload": "Done",
			"cut": "Partitioned", "heal": "Reconnects", "crash": "Crashes", "restart": "Restarts",
		},
		KeyEvent: m.keyEvent, MessageLabel: m.messageLabel,
		Window:   "defect: the snapshot provider lacks a peer",
		Nodes:    omArgs,
		InWindow: func(s *state, x int8) bool { return s.oms[x].missingPeers() != 0 },
		Values: []engine.MainValue{
			{Key: "applied", Label: "Applied index", Converges: true}, {Key: "provider", Label: "Peers of the snapshot provider"},
			{Key: "purged", Label: "Log purged up to"}, {Key: "install", Label: "Checkpoint install"},
		},
	}
}

func (m *model) keyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	x := t.At[0]
	was, is := &t.Before.oms[x], &t.After.oms[x]
	name := omTitles[x]
	key.Node = omArgs[x].Name
	switch {
	case t.Action == "start" && m.startsAlone:
		key.Name = "Starts alone"
		key.Caption = name + " starts as the only OM"
		key.IsPrecondition = true
	case t.Action == "bootstrap" && m.allowsOverlap:
		key.Name = "Joins"
		key.Caption = name + "’s bootstrap begins"
	case t.Action == "conf" && is.hasDroppedSource() && !was.hasDroppedSource():
		source := omTitles[is.install.From]
		key.Name = "Removes " + source
		key.Caption = name + " applies an old configuration, and removes " + source + " from its provider"
		key.Subject = key.Node + "/provider"
	case t.Action == "conf" && x == om1: // only om1 can have started without a snapshot provider
		for _, peer := range omArgs {
			if is.members.Nodes.Has(peer.N) && !was.members.Nodes.Has(peer.N) {
				key.Name = "Adds " + peer.Title
				key.Caption = name + " adds " + peer.Title + " as a peer"
				key.Subject = key.Node + "/peers/" + peer.Name
				key.From = logCell(x, is.applied)
				switch {
				case is.members.Provider.Has(peer.N):
					key.Caption = name + " adds " + peer.Title + " to its peers and its provider"
					key.From = key.Subject
					key.Subject = providerSlot(is, x, peer.N)
				case is.members.HasProvider && !was.members.HasProvider:
					key.Caption += ", but creates its snapshot provider without " + peer.Title
				default:
					key.Caption += ", but not to its snapshot provider"
				}
			}
		}
	case t.Action == "snapshot" && t.After.ring[x].Purged > t.Before.ring[x].Purged:
		key.Name = "Purges log"
		key.Caption = name + " purges old log entries"
		key.Subject = logCell(x, t.After.ring[x].Purged)
		for _, peer := range omArgs {
			if t.After.oms[peer.N].process == up && t.After.ring.Behind(x, peer.N) {
				key.Caption = name + "’s snapshot purges entries that " + peer.Title + " lacks"
			}
		}
	case t.Action == "elect":
		key.Caption = name + " becomes the leader"
	case t.Action == "reload":
		key.Caption = name + " tells Ratis that the checkpoint is installed"
		key.From = key.Node + "/install"
	case (t.Action == "start" || t.Action == "restart") && is.members.HasProvider:
		key.Caption = name + " " + t.Action + "s, and builds its snapshot provider from the configuration"
	case t.Action == "heal" && m.mustInstall(t.After, x):
		key.Caption = name + " reconnects, and needs a checkpoint"
		key.Subject = key.Node
		key.DecidedBy = logCell(t.After.leader(), t.After.ring[t.After.leader()].Purged)
	case t.Action == "heal" && canCatchUpFromLog(t.After, x):
		key.Caption = name + " reconnects, and needs no checkpoint"
	case t.Action == "write" && x == t.After.leader() && !m.canCommit(t.After):
		key.Name = "Write waits"
		key.Caption = name + " takes a write, which waits: too few OMs can store it"
	case t.Action == "commit" && x == t.After.leader() && !t.After.ring[x].At(t.After.ring[x].Commit).Conf():
		if behind := firstOM(t.After.needsCheckpoint); behind >= 0 {
			key.Name = "Commits write"
			key.Caption = name + " commits a write without " + omTitles[behind]
		}
	case t.Action == "install" && is.install.Status == ha.Downloaded:
		key.Name = "Installs checkpoint"
		key.Caption = name + " finds " + omTitles[is.install.From] + "’s address, and installs its checkpoint"
		key.Subject = key.Node + "/install"
		key.DecidedBy = providerSlot(is, x, is.install.From)
	case t.Action == "install":
		key.Name = "Install fails"
		key.NamesFailure = true
		key.Caption = name + " fails to download a checkpoint"
		if from := was.install.From; !was.members.Provider.Has(from) {
			key.Caption = name + " has no address for " + omTitles[from] + ", so the download fails"
			key.Subject = key.Node + "/install"
			key.DecidedBy = providerSlot(is, x, from)
		}
		key.Caption += kit.Only(is.install.Status != ha.Failed, ", but the error is handled")
	}
	return key
}

func logCell(x, entry int8) string { return fmt.Sprint(omArgs[x].Name, "/log/", entry) }

// providerSlot names a peer's slot in the snapshot provider of OM x, or the whole provider if x does not know that peer.
func providerSlot(o *ozoneManager, x, peer int8) string {
	switch {
	case o.members.Provider.Has(peer):
		return omArgs[x].Name + "/provider/" + omArgs[peer].Name
	case o.members.Nodes.Has(peer):
		return omArgs[x].Name + "/not-in-provider/" + omArgs[peer].Name
	}
	return omArgs[x].Name + "/provider"
}

// canCatchUpFromLog reports whether a running OM lacks entries, and the leader has purged none of them.
func canCatchUpFromLog(s *state, x int8) bool {
	l := s.leader()
	if l < 0 || s.oms[x].process != up {
		return false
	}
	lacksEntries := s.ring[x].Last < s.ring[l].Last
	return lacksEntries && s.ring.Match(l, x) >= s.ring[l].Purged
}

// canCommit reports whether a majority is running, connected to the leader, and in no need of a checkpoint.
func (m *model) canCommit(s *state) bool {
	l := s.leader()
	count := 0
	members := s.ring[l].Members()
	for x := range int8(oms) {
		isConnectedMember := members.Has(x) && (x == l || s.areConnected(l, x))
		if isConnectedMember && s.oms[x].process == up && !m.mustInstall(s, x) {
			count++
		}
	}
	return 2*count > members.Len()
}
