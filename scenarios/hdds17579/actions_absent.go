package hdds17579

import (
	"cmp"
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// Each function here returns why a setup does not have an event at all, or "" if it has.

func (m *model) needsMember(x int8) string {
	if m.members.Has(x) {
		return ""
	}
	return "this run has only one OM"
}

// needsPossibleLeader leaves out om3, which only votes and follows.
func (m *model) needsPossibleLeader(at engine.At) string {
	if why := m.needsMember(at[0]); why != "" {
		return why
	}
	if at[0] == om3 {
		return "om3 never leads here"
	}
	return ""
}

func (m *model) needsLeaderAndPeer(at engine.At) string {
	return cmp.Or(m.needsPossibleLeader(at), m.needsMember(at[1]))
}

func (m *model) needsElection(at engine.At) string {
	switch {
	case m.needsPossibleLeader(at) != "":
		return m.needsPossibleLeader(at)
	case namedVoter(at) != noOM && m.members.Len() == 1:
		return "a single OM needs no vote"
	case at[0] == om1 && m.members.Len() > 1 && m.maxTerms == 2 && m.setup.Is("crash", "off"):
		return "om1 led first. It can lead again with terms=3"
	}
	return ""
}

// needsUnreachableLeader requires a fault that can keep the new leader from the old one.
func (m *model) needsUnreachableLeader(at engine.At) string {
	switch {
	case m.members.Len() == 1:
		return "a single OM has nobody to hear from"
	case m.setup.Is("cut", "off") && m.setup.Is("crash", "off"):
		return "an old leader always hears from the new one here. It needs a partition or a crash"
	}
	return m.needsPossibleLeader(at)
}

func (m *model) needsApplyQueue(at engine.At) string {
	if why := m.needsMember(at[0]); why != "" {
		return why
	}
	if !m.applying.Has(at[0]) {
		return "om3 only votes here. It does more with third=full"
	}
	return ""
}

func (m *model) needsApplyingFollower(at engine.At) string {
	if m.members.Len() == 1 {
		return "a single OM has nobody to hear from"
	}
	return m.needsApplyQueue(at)
}

// needsDoubleBuffer requires an OM whose flushes are events of their own.
func (m *model) needsDoubleBuffer(at engine.At) string {
	if why := m.needsApplyQueue(at); why != "" {
		return why
	}
	if m.flushingAtOnce.Has(at[0]) {
		return omNames[at[0]] + " flushes each write at once here"
	}
	return ""
}

func (m *model) needsWaitingCallback(at engine.At) string {
	if why := m.needsPossibleLeader(at); why != "" {
		return why
	}
	if !m.versions[at[0]].CallbackWaits {
		return omNames[at[0]] + " does not wait in notifyLeaderReady"
	}
	return ""
}

func (m *model) needsReadMode(at engine.At) string {
	if !m.readModes[at[1]] {
		return fmt.Sprintf("clients do not read this way with reads=%s", m.setup.Get("reads"))
	}
	return m.needsApplyQueue(at)
}

// needsReadIndex requires reads that go through Ratis, and so the read option LINEARIZABLE.
func (m *model) needsReadIndex(at engine.At) string {
	switch {
	case !m.readOptions.Linearizable:
		return "no read goes through Ratis with option=default"
	case !m.readModes[om.NoHint] && !m.readModes[om.LeaderOnly] && !m.readModes[om.AllowFollower]:
		return fmt.Sprintf("no read goes through Ratis with reads=%s", m.setup.Get("reads"))
	}
	return m.needsApplyQueue(at)
}

// needsTimeout requires that a read can wait for ever: because of a fault, or for a signal. Otherwise a
// timeout leads to no state that a run without the read lacks.
func (m *model) needsTimeout(at engine.At) string {
	if why := m.needsReadIndex(at); why != "" {
		return why
	}
	if m.faultless && !m.waitsForSignal[at[0]] {
		return "no read waits long enough here. It needs a lock, a pause, a partition or a crash"
	}
	return ""
}

func (m *model) needsService(at engine.At) string {
	if m.service == noService {
		return "there is no service with service=off"
	}
	return m.needsPossibleLeader(at)
}

// needsFault requires that a setting is on, and that the OM has the part which the fault hits.
func (m *model) needsFault(setting string) func(engine.At) string {
	return func(at engine.At) string {
		if why := kit.NotOff(m.setup, setting); why != "" {
			return why
		}
		switch setting {
		case "stall":
			return m.needsApplyQueue(at)
		case "pause":
			return m.needsDoubleBuffer(at)
		}
		return m.needsMember(at[0])
	}
}
