package hdds16832

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/scenarios/kit"
)

type action = engine.Action[state]

var (
	omNames  = []string{"a", "b", "c"}       // in keys and links
	omTitles = []string{"om1", "om2", "om3"} // in words
	omArgs   = []engine.Arg{
		{Name: "a", Title: "om1", Short: "1", N: omA},
		{Name: "b", Title: "om2", Short: "2", N: omB},
		{Name: "c", Title: "om3", Short: "3", N: omC},
	}
)

// actions returns all actions, in the order of the list of events.
func (m *model) actions() []action {
	return slices.Concat(m.ringActions(), m.logActions(), m.applyActions(), m.installActions(), m.environment())
}

// one is an action of a single OM.
func one(a action) action {
	a.Each = engine.Each(omArgs)
	return a
}

// needs is the setting that an event exists by.
func (m *model) needs(setting string) func(engine.At) string {
	return func(engine.At) string { return kit.NotOff(m.setup, setting) }
}

func (m *model) ringActions() []action {
	return []action{
		one(action{Name: "start", Key: "st", Group: engine.GroupLog, Label: "{0} starts",
			Ozone: "OzoneManager.start", Unless: m.blocksStart, Do: m.startUp}),
		one(action{Name: "bootstrap", Key: "bs", Group: engine.GroupLog, Label: "{0} is bootstrapped into the ring",
			Ozone: "OzoneManager.bootstrap", Unless: m.blocksBootstrap, Do: m.bootstrap}),
		one(action{Name: "decommission", Key: "dc", Group: engine.GroupLog, Label: "{0} is decommissioned", Absent: m.needs("decommission"),
			Ozone: "OMAdminProtocolServerSideImpl.decommission → OzoneManagerRatisServer.removeOMFromRatisRing", Unless: m.blocksDecommission, Do: m.decommission}),
		one(action{Name: "elect", Key: "el", Group: engine.GroupLog, Sign: engine.Election, Label: "{0} becomes the leader",
			Ozone: "OzoneManager.transferLeadership", Unless: m.blocksElect, Do: m.elect,
			Says: func(s *state, at engine.At) engine.Words {
				return engine.Words{Sentence: omTitles[at[0]] + " becomes the leader", Brief: "elect"}
			}}),
		// Without a partition every OM that is up takes part in each election.
		one(action{Name: "step-down", Key: "sd", Group: engine.GroupLog, Fair: true, Label: "{0} meets a higher term and steps down", Absent: m.needs("cut"),
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksStepDown, Do: m.stepDown, Says: saysStepDown}),
	}
}

func (m *model) logActions() []action {
	return []action{
		one(action{Name: "write", Key: "w", Group: engine.GroupClient, Component: "client", Label: "client writes to {0}", Brief: "write to {0}",
			Ozone: "OzoneManagerRatisServer.submitRequest", Unless: m.blocksWrite, Do: m.write, Says: saysWrite}),
		{Name: "replicate", Key: "r", Group: engine.GroupLog, Fair: true, Each: engine.Pairs(omArgs), Label: "{0} sends {1} the next entry",
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksReplicate, Do: m.replicate, Says: m.saysReplicate},
		one(action{Name: "commit", Key: "c", Group: engine.GroupLog, Fair: true, Label: "{0} commits what a majority has",
			Ozone: "LeaderStateImpl.updateCommit", Unless: m.blocksCommit, Do: func(s *state, at engine.At, _ *engine.Recorder) { s.ring.Advance(at[0]) }, Says: m.saysCommit}),
		one(action{Name: "learn", Key: "l", Group: engine.GroupLog, Fair: true, Label: "{0} gets a heartbeat from the leader",
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksLearn, Do: m.learn, Says: m.saysLearn}),
	}
}

func (m *model) applyActions() []action {
	return []action{
		one(action{Name: "conf", Key: "cf", Group: engine.GroupApply, Fair: true, Label: "{0} applies a configuration entry",
			Ozone: "OzoneManagerStateMachine.notifyConfigurationChanged", Unless: m.blocksConf, Do: m.conf,
			Says: m.saysApply}),
		one(action{Name: "apply", Key: "a", Group: engine.GroupApply, Fair: true, Label: "{0} applies a write",
			Ozone: "OzoneManagerStateMachine.applyTransaction", Unless: m.blocksApply, Do: m.apply,
			Says: m.saysApply}),
		one(action{Name: "snapshot", Key: "sn", Group: engine.GroupLog, Fair: true, Label: "{0} takes a Ratis snapshot",
			Ozone: "OzoneManagerStateMachine.takeSnapshot", Unless: m.blocksSnapshot, Do: m.snapshot, Says: m.saysSnapshot}),
	}
}

func (m *model) installActions() []action {
	return []action{
		{Name: "notify", Key: "n", Group: engine.GroupLog, Fair: true, Each: engine.Pairs(omArgs), Label: "{0} notifies {1} to install a checkpoint",
			Ozone: "SnapshotInstallationHandler.notifyStateMachineToInstallSnapshot", Unless: m.blocksNotify, Do: m.notify,
			Says: func(_ *state, at engine.At) engine.Words {
				return engine.Words{Sentence: fmt.Sprintf("%s notifies %s to install a checkpoint", omTitles[at[0]], omTitles[at[1]]), Brief: "notify " + omTitles[at[1]]}
			}},
		one(action{Name: "install", Key: "in", Group: engine.GroupApply, Fair: true, Label: "{0} tries to download the checkpoint",
			Ozone: "OzoneManager.installSnapshotFromLeader", Unless: m.blocksInstall, Do: m.install, Says: m.saysInstall}),
		one(action{Name: "install-failed", Key: "if", Group: engine.GroupApply, Fair: true, Label: "{0} reports the error and drops the install",
			Ozone: "SnapshotInstallationHandler.notifyStateMachineToInstallSnapshot", Unless: m.blocksFailed, Do: m.failed,
			Says: func(_ *state, at engine.At) engine.Words {
				return engine.Words{Sentence: omTitles[at[0]] + " reports the error and drops the install", Brief: "log the error"}
			}}),
		one(action{Name: "reload", Key: "rl", Group: engine.GroupApply, Fair: true, Label: "{0} completes the checkpoint install", Brief: "finish install",
			Ozone: "ServerState.reloadStateMachine", Unless: m.blocksReload, Do: m.reload}),
	}
}

func (m *model) environment() []action {
	of := func(name, key, brief, label, setting string, unless func(*state, engine.At) engine.Reason, do func(*state, engine.At, *engine.Recorder)) action {
		return one(action{Name: name, Key: key, Group: engine.GroupEnvironment, Label: label, Brief: brief, Absent: m.needs(setting), Unless: unless, Do: do})
	}
	fault := func(a action) action {
		a.Sign = engine.Fault
		return a
	}
	return []action{
		fault(of("cut", "ct", "partition", "{0} is partitioned", "cut", m.blocksCut, func(s *state, at engine.At, _ *engine.Recorder) { s.cut = s.cut.With(at[0]) })),
		of("heal", "hl", "reconnect", "{0} reconnects", "cut", m.blocksHeal, func(s *state, at engine.At, _ *engine.Recorder) { s.cut = s.cut.Without(at[0]) }),
		fault(of("crash", "cx", "crash", "{0} crashes", "crash", m.blocksCrash, m.crash)),
		of("restart", "rs", "restart", "{0} restarts", "crash", m.blocksRestart, m.restart),
	}
}
