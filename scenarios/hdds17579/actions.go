package hdds17579

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

type action = engine.Action[state]

var (
	omNames     = []string{"om1", "om2", "om3"}
	omArgs      = kit.Replicas("om", 3)
	modeNames   = []string{"no-hint", "default", "leader-only", "allow-follower", "local-lease"}
	bucketNames = []string{"b1", "b2"}
	// statusSays are the statuses of a leader in words.
	statusSays = []string{"not the leader", "not ready yet", "ready"}
	wayNames   = []string{"OMNotLeaderException", "OMLeaderNotReadyException", "local", "Ratis"}
	modeArgs   = []engine.Arg{
		{Name: "no-hint", Title: "a read without a hint", Short: "n", N: int8(om.NoHint)}, {Name: "default", Title: "a default read", Short: "d", N: int8(om.DefaultRead)},
		{Name: "leader-only", Title: "a leader-only read", Short: "l", N: int8(om.LeaderOnly)}, {Name: "allow-follower", Title: "an allow-follower read", Short: "f", N: int8(om.AllowFollower)},
		{Name: "local-lease", Title: "a local-lease read", Short: "s", N: int8(om.LocalLease)},
	}
	bucketArgs = []engine.Arg{{Name: "b1", Short: "1", N: 0}, {Name: "b2", Short: "2", N: 1}}
)

// actions returns all actions, in the order of the list of events.
func (m *model) actions() []action {
	return slices.Concat(m.logActions(), m.applyActions(), m.readActions(), m.serviceActions(), m.environment())
}

// one is an action of a single OM.
func one(a action) action {
	a.Each = engine.Each(omArgs)
	return a
}

// with is an action of an OM and something else.
func with(second []engine.Arg, a action) action {
	for _, x := range omArgs {
		for _, y := range second {
			a.Each = append(a.Each, []engine.Arg{x, y})
		}
	}
	return a
}

// votes are the elections by the vote of an OM that is not the old leader. The
// number of a voter is one more than the OM's, because 0 is none.
func votes() [][]engine.Arg {
	pairs := engine.Pairs(omArgs)
	for _, pair := range pairs {
		pair[1].N++
	}
	return pairs
}

// says is the words of an event at an OM.
func says(of func(s *state, x int8) (sentence, brief string)) func(*state, engine.At) engine.Words {
	return func(s *state, at engine.At) engine.Words {
		sentence, brief := of(s, at[0])
		return engine.Words{Sentence: omNames[at[0]] + " " + sentence, Brief: brief}
	}
}

func (m *model) logActions() []action {
	return []action{
		one(action{Name: "write", Key: "w", Group: engine.GroupClient, Component: "client", Label: "client writes to {0}", Brief: "write to {0}", Absent: m.electable,
			Ozone: "OzoneManagerRatisServer.submitRequest", Unless: m.blocksWrite, Do: m.submit, Says: m.saysWrite}),
		{Name: "replicate", Key: "r", Group: engine.GroupLog, Fair: true, Each: engine.Pairs(omArgs), Label: "{0} sends {1} the next entry", Absent: m.between,
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksReplicate, Do: m.replicate, Says: m.saysReplicate},
		one(action{Name: "commit", Key: "c", Group: engine.GroupLog, Fair: true, Label: "{0} commits what a majority has", Absent: m.electable,
			Ozone: "LeaderStateImpl.updateCommit", Unless: m.blocksCommit, Do: func(s *state, at engine.At, _ *engine.Recorder) { s.ring.Advance(at[0]) },
			Says: func(s *state, at engine.At) engine.Words { return s.ring.CommitWords(omNames, at[0], raft.Plain) }}),
		one(action{Name: "learn", Key: "l", Group: engine.GroupLog, Fair: true, Label: "{0} gets a heartbeat from the leader", Absent: m.learns,
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksLearn, Do: m.learn,
			Says: func(s *state, at engine.At) engine.Words {
				return s.ring.LearnWords(omNames, s.leader(), at[0], raft.Plain)
			}}),
		one(action{Name: "elect", Key: "el", Group: engine.GroupLog, Sign: engine.Election, Label: "{0} becomes the leader", Absent: m.elects,
			Ozone: "OzoneManager.transferLeadership", Unless: m.blocksElect, Do: m.elect, Says: m.saysElect}),
		{Name: "elect", Key: "el", Group: engine.GroupLog, Sign: engine.Election, Each: votes(), Label: "{0} becomes the leader, with the vote of {1}", Absent: m.elects,
			Ozone: "LeaderElection.run", Unless: m.blocksElect, Do: m.elect, Says: m.saysElect},
		one(action{Name: "step-down", Key: "sd", Group: engine.GroupLog, Fair: true, Label: "{0} meets a higher term and steps down", Absent: m.stepsDown,
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksStepDown, Do: m.stepDown,
			Says: says(func(*state, int8) (string, string) { return "meets a higher term and steps down", "step down" })}),
	}
}

func (m *model) applyActions() []action {
	entry := func(sentence, brief string, next func(o *member, s *state, x int8) int8) func(*state, engine.At) engine.Words {
		return says(func(s *state, x int8) (string, string) {
			i := next(&s.oms[x], s, x)
			return fmt.Sprintf(sentence, i, m.entryName(&s.ring[x], i)), fmt.Sprintf(brief, i)
		})
	}
	handed := func(o *member, _ *state, _ int8) int8 { return o.Handed + 1 }
	return []action{
		one(action{Name: "hand", Key: "h", Group: engine.GroupApply, Fair: true, Label: "{0} queues a write", Absent: m.applies,
			Ozone: "OzoneManagerStateMachine.applyTransaction", Unless: m.blocksHand, Do: m.hand,
			Says: entry("queues entry %d: %s", "queue %d", handed)}),
		one(action{Name: "conf", Key: "cf", Group: engine.GroupApply, Fair: true, Label: "{0} reaches a startup entry", Absent: m.applies,
			Ozone: "RaftServerImpl.applyLogToStateMachine", Unless: m.blocksConf, Do: m.conf,
			Says: entry("reaches entry %d: %s", "reach %d", handed)}),
		one(action{Name: "conf-end", Key: "ce", Group: engine.GroupApply, Fair: true, Label: "{0} returns from notifyLeaderReady", Absent: m.calls,
			Ozone: "OzoneManagerStateMachine.notifyLeaderReady", Unless: m.blocksConfEnd, Do: m.confEnd,
			Says: says(func(*state, int8) (string, string) { return "returns from notifyLeaderReady", "return" })}),
		one(action{Name: "apply", Key: "a", Group: engine.GroupApply, Fair: true, Label: "{0} applies a write", Absent: m.applies,
			Ozone: "OzoneManagerStateMachine.runCommand", Unless: m.blocksApply, Do: m.apply,
			Says: entry("applies entry %d: %s", "apply %d", func(o *member, s *state, x int8) int8 { return o.Next(&s.ring[x]) })}),
		one(action{Name: "swap", Key: "s", Group: engine.GroupFlush, Fair: true, Label: "{0} starts to flush", Absent: m.flushes,
			Ozone: "OzoneManagerDoubleBuffer.swapCurrentAndReadyBuffer", Unless: m.blocksSwap, Do: m.swap,
			Says: says(func(s *state, x int8) (string, string) {
				return "starts to flush " + m.entries(&s.ring[x], s.oms[x].Swapped, s.oms[x].Executed), "start flush"
			})}),
		one(action{Name: "flush", Key: "f", Group: engine.GroupFlush, Fair: true, Label: "{0} flushes its writes", Absent: m.flushes,
			Ozone: "OzoneManagerDoubleBuffer.flushBatch", Unless: m.blocksFlush, Do: m.flush,
			Says: says(func(s *state, x int8) (string, string) {
				return "flushes " + m.entries(&s.ring[x], s.oms[x].Flushed, s.oms[x].Swapped), "flush"
			})}),
	}
}

func (m *model) readActions() []action {
	return []action{
		with(modeArgs, action{Name: "read", Key: "rd", Group: engine.GroupClient, Fair: true, Component: "client", Label: "client sends {0} {1}", Brief: "read from {0}", Absent: m.offers,
			Ozone: "OzoneManagerProtocolServerSideTranslatorPB.submitReadRequestToOM", Unless: m.blocksRead, Do: m.arrive, Says: m.saysRead}),
		one(action{Name: "index", Key: "ix", Group: engine.GroupClient, Fair: true, Label: "{0} takes the read index", Absent: m.waits,
			Ozone: "RaftServerImpl.getReadIndex", Unless: m.blocksIndex, Do: m.index, Says: m.saysIndex}),
		one(action{Name: "serve", Key: "sv", Group: engine.GroupClient, Fair: true, Label: "{0} answers the read", Absent: m.waits,
			Ozone: "OzoneManagerStateMachine.query", Unless: m.blocksServe, Do: m.serve, Says: says(func(s *state, x int8) (string, string) {
				return "answers the read: " + m.found(s, x), "answer"
			})}),
		one(action{Name: "timeout", Key: "to", Group: engine.GroupClient, Fair: true, Label: "{0} fails the read after a timeout", Brief: "time out", Absent: m.expires,
			Ozone: "ReadRequests.ReadIndexQueue", Unless: m.blocksTimeout, Do: m.timeout}),
	}
}

func (m *model) serviceActions() []action {
	return []action{
		one(action{Name: "service-start", Key: "ss", Group: engine.GroupClient, Label: "{0} starts a background service", Absent: m.hasService,
			Ozone: "BackgroundService.PeriodicalTask.run", Unless: m.blocksServiceStart, Do: m.serviceStart, Says: says(func(s *state, x int8) (string, string) {
				return "starts a background service, which sees " + seen(s.oms[x].Executed), "start service"
			})}),
		one(action{Name: "service-submit", Key: "sb", Group: engine.GroupClient, Label: "{0} submits the request of its service", Absent: m.hasService,
			Ozone: "KeyDeletingService.submitPurgeKeysRequest", Unless: m.blocksServiceSubmit, Do: m.serviceSubmit, Says: says(func(s *state, _ int8) (string, string) {
				return "submits the request of its service, which saw " + seen(s.service.view), "submit request"
			})}),
	}
}

func (m *model) environment() []action {
	of := func(setting string, a action) action {
		a.Group = engine.GroupEnvironment
		a.Absent = m.needs(setting)
		return a
	}
	lock := func(sentence, brief string) func(*state, engine.At) engine.Words {
		return func(_ *state, at engine.At) engine.Words {
			return engine.Words{Sentence: fmt.Sprintf(sentence, omNames[at[0]], bucketNames[at[1]]), Brief: brief + " " + bucketNames[at[1]]}
		}
	}
	return []action{
		of("stall", with(bucketArgs, action{Name: "stall", Key: "st", Sign: engine.Fault, Label: "{0} locks bucket {1}", Unless: m.blocksStall, Do: m.stall, Says: lock("%s locks bucket %s", "lock")})),
		of("stall", with(bucketArgs, action{Name: "release", Key: "rl", Fair: true, Label: "{0} unlocks bucket {1}", Unless: m.blocksRelease, Do: m.release, Says: lock("%s unlocks bucket %s", "unlock")})),
		of("pause", one(action{Name: "pause", Key: "p", Sign: engine.Fault, Label: "{0} pauses flushing", Brief: "pause flush", Unless: m.blocksPause, Do: m.pause})),
		of("pause", one(action{Name: "unpause", Key: "u", Label: "{0} resumes flushing", Brief: "resume flush", Unless: m.blocksUnpause, Do: m.unpause})),
		of("cut", one(action{Name: "cut", Key: "ct", Sign: engine.Fault, Label: "{0} is partitioned", Brief: "partition", Unless: m.blocksCut, Do: m.cutOff})),
		of("cut", one(action{Name: "heal", Key: "hl", Label: "{0} reconnects", Brief: "reconnect", Unless: m.blocksHeal, Do: m.heal})),
		of("crash", one(action{Name: "crash", Key: "cx", Sign: engine.Fault, Label: "{0} crashes", Unless: m.blocksCrash, Do: m.crash})),
		of("crash", one(action{Name: "restart", Key: "rs", Label: "{0} restarts", Unless: m.blocksRestart, Do: m.restart})),
	}
}
