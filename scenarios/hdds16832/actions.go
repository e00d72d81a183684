package hdds16832

import (
	"slices"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// An action has a guard, blocksX, which returns why it cannot happen, and an effect X. An event is an
// action with its arguments. A Fair one that stays possible happens sooner or later, and the others may
// never happen. Calls that begin with "record" only describe an event for the page.
//
// The bug has its cause in applyConf of this file, and fails in installFromLeader.
type action = engine.Action[state]

// actions returns all actions, in the order of the list of events.
func (m *model) actions() []action {
	return slices.Concat(m.ringActions(), m.logActions(), m.applyActions(), m.installActions(), m.faultActions())
}

// applyActions returns what an OM does with its committed entries.
func (m *model) applyActions() []action {
	return []action{
		{Name: "conf", Key: "cf", Group: engine.GroupApply, Fair: true, Each: argsForEachOM(),
			Ozone: "OzoneManagerStateMachine.notifyConfigurationChanged", Unless: m.blocksApplyConf, Do: m.applyConf},
		{Name: "apply", Key: "a", Group: engine.GroupApply, Fair: true, Each: argsForEachOM(),
			Ozone: "OzoneManagerStateMachine.applyTransaction", Unless: m.blocksApplyWrite, Do: m.applyWrite},
		{Name: "snapshot", Key: "sn", Group: engine.GroupLog, Fair: true, Each: argsForEachOM(),
			Ozone: "OzoneManagerStateMachine.takeSnapshot", Unless: m.blocksTakeSnapshot, Do: m.takeSnapshot},
	}
}

// blocksApplyConf requires that the next committed entry is a configuration entry.
func (m *model) blocksApplyConf(s *state, at engine.At) engine.Reason {
	if why := s.blocksApplyNext(at[0]); !why.Well() {
		return why
	}
	if next := s.oms[at[0]].applied + 1; !s.ring[at[0]].At(next).Conf() {
		return engine.Because("entry {0} is a write", int(next))
	}
	return engine.Reason{}
}

// applyConf models OzoneManagerStateMachine.notifyConfigurationChanged. It applies a configuration
// entry, which changes the OM's peers but not its database. If the OM applies the same entry again
// after a crash, its peers stay as they are.
//
// [ha.Members.Update] calls addOMNodeToPeers for each new member. If the OM has no snapshot provider
// yet, that call creates one:
//
//   - Without the patch, the new provider lacks the new member.
//   - With the patch ([ha.Version.AddsAlways]), the member is added to the new provider.
func (m *model) applyConf(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	o := &s.oms[x]
	o.applied++
	if o.applied > o.lastConfApplied {
		o.lastConfApplied = o.applied
		o.members.Update(&m.rules[x], s.ring[x].At(o.applied).Ring, s.config, rec)
	}
}

// blocksApplyWrite requires that the next committed entry is a write.
func (m *model) blocksApplyWrite(s *state, at engine.At) engine.Reason {
	if why := s.blocksApplyNext(at[0]); !why.Well() {
		return why
	}
	if next := s.oms[at[0]].applied + 1; s.ring[at[0]].At(next).Conf() {
		return engine.Because("entry {0} is a configuration entry", int(next))
	}
	return engine.Reason{}
}

// applyWrite is OzoneManagerStateMachine.applyTransaction. The model flushes the write at once.
func (m *model) applyWrite(s *state, at engine.At, _ *engine.Recorder) {
	o := &s.oms[at[0]]
	o.applied++
	o.flushed = o.applied
}

// blocksApplyNext requires a committed entry that the OM has not applied, and that no downloaded
// checkpoint waits.
func (s *state) blocksApplyNext(x int8) engine.Reason {
	if why := s.blocksUnlessUp(x); !why.Well() {
		return why
	}
	o := &s.oms[x]
	n := &s.ring[x]
	switch {
	case o.install.Index > 0:
		return engine.Because("it waits to complete the checkpoint install")
	case o.applied >= n.Commit:
		return engine.Because("{0:om} has applied all that it knows to be committed", int(x))
	}
	return engine.Reason{}
}

// blocksTakeSnapshot requires that the threshold is reached. In the model only a leader takes snapshots.
func (m *model) blocksTakeSnapshot(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksUnlessUp(x); !why.Well() {
		return why
	}
	n := &s.ring[x]
	o := &s.oms[x]
	if why := s.ring.BlocksLead(x); !why.Well() {
		return why
	}
	if why := m.blocksOverlap(s); !why.Well() {
		return why
	}
	if since := m.logIndex(n, o.applied) - m.logIndex(n, n.Snapshot); since < m.snapshotThreshold {
		return engine.Because("only {0|entry|entries} since the last Ratis snapshot, and the threshold is {1}", since, m.snapshotThreshold)
	}
	return engine.Reason{}
}

// takeSnapshot is OzoneManagerStateMachine.takeSnapshot, which flushes all that is applied. Ratis then
// purges the log.
func (m *model) takeSnapshot(s *state, at engine.At, _ *engine.Recorder) {
	x := at[0]
	through := m.purgeIndex(s, x)
	s.oms[x].flushed = s.oms[x].applied
	s.ring[x].Snap(s.oms[x].applied)
	if through > 0 {
		s.ring[x].Purge(through)
	}
}

// purgeIndex returns the entry through which a snapshot would now purge the log, or 0 if the purge gap
// is not reached. Unless purgesToMinCommit is set, it does not spare what a follower still needs.
func (m *model) purgeIndex(s *state, x int8) int8 {
	n := &s.ring[x]
	through := s.oms[x].applied
	for i := range s.ring {
		if m.purgesToMinCommit && n.Members().Has(int8(i)) {
			through = min(through, s.ring[i].Commit)
		}
	}
	if m.logIndex(n, through)-m.logIndex(n, n.Purged) < m.purgeGap {
		return 0
	}
	return through
}

// blocksUnlessUp requires that the OM is running.
func (s *state) blocksUnlessUp(x int8) (why engine.Reason) {
	if s.oms[x].process != up {
		why = s.notUpReason(x)
	}
	return why
}

// notUpReason is a function of its own, so that the compiler inlines blocksUnlessUp.
func (s *state) notUpReason(x int8) engine.Reason {
	if s.oms[x].process == notStarted {
		return engine.Because("{0:om} has not started", int(x))
	}
	return engine.Because("{0:om} is down", int(x))
}

// blocksCall requires that both ends of a call are running and connected.
func (s *state) blocksCall(from, to int8) engine.Reason {
	if why := s.blocksUnlessUp(from); !why.Well() {
		return why
	}
	if why := s.blocksUnlessUp(to); !why.Well() {
		return why
	}
	switch {
	case s.partitioned.Has(from):
		return engine.Because("{0:om} is partitioned", int(from))
	case s.partitioned.Has(to):
		return engine.Because("{0:om} is partitioned", int(to))
	}
	return engine.Reason{}
}

// blocksIfLogFull bounds the model: it requires room for one more entry in an OM's log.
func (m *model) blocksIfLogFull(s *state, l int8) engine.Reason {
	if s.ring[l].Last >= m.maxEntries {
		return engine.Because("the log of this run is full: {0} entries", int(m.maxEntries))
	}
	return engine.Reason{}
}

// absentIfOff leaves an action out of the setups in which a setting is off.
func (m *model) absentIfOff(setting string) func(engine.At) string {
	return func(engine.At) string { return kit.NotOff(m.setup, setting) }
}

// argsForEachOM returns the arguments of an action that has one event for each OM.
func argsForEachOM() [][]engine.Arg { return engine.Each(omArgs) }
